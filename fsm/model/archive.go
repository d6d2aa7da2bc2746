package model

import "slices"

// Archive is the replicated part of the archive. The records themselves are in the files of each server. A value is
// replaced, never changed.
type Archive struct {
	// Since is the log index after which the entries of this cluster add records.
	Since uint64 `codec:"s"`
	// Ancestors lists the parts of other clusters' logs whose records are the past of this cluster, oldest first.
	Ancestors []LogRange `codec:"a,omitempty"`
	// Erasures lists the latest erasures, oldest first.
	Erasures []Erasure `codec:"e,omitempty"`
	// LacksReplaced is set once a restore has discarded runs that were not archived, or the record of their removal.
	LacksReplaced bool `codec:"l,omitempty"`
}

// LogRange is the part of one cluster's log after the index After, up to and including the index Last.
type LogRange struct {
	Cluster string `codec:"c"`
	After   uint64 `codec:"a"`
	Last    uint64 `codec:"l"`
	// FromBackup is set if this cluster was restored from a backup of that cluster that lacked this part, or some of it.
	// The servers then need not have its records.
	FromBackup bool `codec:"b,omitempty"`
}

// Erasure records that an admin has erased the past of a run, a job or a namespace.
type Erasure struct {
	// Job has no name if the whole namespace was erased.
	Job JobKey `codec:"j"`
	// RunID is set if only that run was erased, and those in MoreRunIDs, which is sorted.
	RunID      string   `codec:"r,omitempty"`
	MoreRunIDs []string `codec:"m,omitempty"`
	// Index and At are those of the command. It erases the runs that had ended by Index, and the archived outcomes that
	// were due up to At.
	Index uint64 `codec:"i"`
	At    Time   `codec:"t"`
}

// Includes reports whether the erasure applies to a job.
func (e *Erasure) Includes(job JobKey) bool {
	return e.Job.Namespace == job.Namespace && (e.Job.Name == "" || e.Job.Name == job.Name)
}

// ErasesRun reports whether the erasure applies to a run of a job that it includes.
func (e *Erasure) ErasesRun(id string, modifyIndex uint64) bool {
	return modifyIndex <= e.Index && (e.RunID == "" || e.RunID == id || e.hasMore(id))
}

func (e *Erasure) hasMore(id string) bool {
	_, found := slices.BinarySearch(e.MoreRunIDs, id)
	return found
}

// MaxRelatedRuns is how many related runs the erasures of 30 days can name together. The state must remember their IDs.
const MaxRelatedRuns = 50_000

// ErasesFire reports whether the erasure applies to an outcome of a job that it includes.
func (e *Erasure) ErasesFire(scheduledAt Time) bool { return e.RunID == "" && scheduledAt <= e.At }
