package model

import "cmp"

// History limits how much of a job's history is kept.
type History struct {
	// Runs is the number of ended runs to keep in memory, at most 10,000. Defaults to 100.
	Runs int `codec:"r,omitempty" json:"runs,omitempty"`
	// Age is the maximum time for which ended runs can be read, from memory or from the archive. By default, runs stay in
	// memory for 7 days, the newest five stay regardless of their age, and the archive has no limit for the job.
	Age Duration `codec:"a,omitempty" json:"age,omitempty"`
	// Outcomes is the time for which the outcomes of scheduled times are kept in memory, if they should outlive the runs.
	Outcomes Duration `codec:"o,omitempty" json:"outcomes,omitempty"`
	// Archive is false if the job's runs and outcomes are discarded when they leave memory. Defaults to true.
	Archive *bool `codec:"ar,omitempty" json:"archive,omitempty"`
}

// Or returns the limits with each unset value taken from defaults.
func (h History) Or(defaults History) History {
	return History{cmp.Or(h.Runs, defaults.Runs), cmp.Or(h.Age, defaults.Age), cmp.Or(h.Outcomes, defaults.Outcomes), cmp.Or(h.Archive, defaults.Archive)}
}

// IsArchived reports whether runs and outcomes go to the archive when they leave memory.
func (h History) IsArchived() bool { return h.Archive == nil || *h.Archive }

// OutcomeAge returns the maximum age of an archived outcome, or 0 if the job has no limit. Age is the one of a run.
func (h History) OutcomeAge() Duration {
	if h.Age == 0 {
		return 0
	}
	return max(h.Age, h.Outcomes)
}

// Limits of a job's history.
const (
	DefaultHistoryRuns = 100
	DefaultHistoryAge  = Duration(7 * 24 * 3600 * 1e9)
	// NewestRuns is the number of ended runs that are exempt from DefaultHistoryAge.
	NewestRuns = 5
	// firesPerRun: the ledger reaches further back than the runs, since an
	// outcome costs a tenth of a run.
	firesPerRun  = 10
	KeptVersions = 10
	// MaxOutcomes is the maximum number of ledger rows for a job that keeps outcomes by age. It is enough for two years
	// of a job that runs every minute.
	MaxOutcomes = 1 << 20
	// MaxDeletedJobs is the maximum number of deleted jobs whose history is kept.
	MaxDeletedJobs = 100_000
	// MaxHistoryBytes limits the memory that a job's ended runs, other than the latest, take in each replica. A run
	// with thousands of shards takes megabytes.
	MaxHistoryBytes = 64 << 20
)

// KeepRuns returns how many ended runs are kept.
func (h History) KeepRuns() int {
	if h.Runs == 0 {
		return DefaultHistoryRuns
	}
	return h.Runs
}

// KeepNewest returns how many of the newest ended runs are kept regardless of their age.
func (h History) KeepNewest() int {
	if h.Age != 0 {
		return 0
	}
	return min(NewestRuns, h.KeepRuns())
}

// KeepFires returns how many outcomes of fires are kept.
func (h History) KeepFires() int {
	if h.Outcomes != 0 {
		return MaxOutcomes
	}
	return h.KeepRuns() * firesPerRun
}

// KeepOutcomesFor returns how long the outcomes of fires are kept.
func (h History) KeepOutcomesFor() Duration { return cmp.Or(h.Outcomes, h.KeepFor()) }

// KeepFor returns how long ended runs are kept, apart from those of KeepNewest.
func (h History) KeepFor() Duration {
	if h.Age == 0 {
		return DefaultHistoryAge
	}
	return h.Age
}

// JobStats counts the outcomes of a job's fires, and the amount of history that is stored.
type JobStats struct {
	// Namespace is the namespace of the job.
	Namespace string `codec:"ns" json:"namespace"`
	// Job is the name of the job.
	Job string `codec:"j" json:"job"`
	// Ran is the number of fires that ran.
	Ran uint64 `codec:"r" json:"ran"`
	// Skipped counts the skipped fires by reason.
	Skipped map[string]uint64 `codec:"s,omitempty" json:"skipped,omitempty"`
	// Runs is the number of ended runs that are stored.
	Runs int `codec:"kr" json:"kept_runs"`
	// Fires is the number of decided fires that are stored.
	Fires int `codec:"kf" json:"kept_fires"`
	// Bytes is the approximate memory that the stored runs take on each server, in bytes.
	Bytes int `codec:"kb,omitempty" json:"kept_bytes,omitempty"`
	// FailedInRow is the number of runs that have failed since the last success. If the job has overlap_by, or params in
	// a schedule, each set of values is counted separately, and this is the highest count.
	FailedInRow int `codec:"fr,omitempty" json:"failed_in_row,omitempty"`
	// FailingSince is the time at which the first of these failed runs ended.
	FailingSince Time `codec:"fs,omitempty" json:"failing_since,omitzero"`
	// LastEndedAt is the time at which the latest run ended.
	LastEndedAt Time `codec:"le,omitempty" json:"last_ended_at,omitzero"`
	// LastSuccessAt is the time at which the latest successful run ended.
	LastSuccessAt Time `codec:"ls,omitempty" json:"last_success_at,omitzero"`
	// FailedFor is the Recency of the newest run counted in FailedInRow. An older success does not end the failures.
	FailedFor Time `codec:"ff,omitempty" json:"-"`
	// TimesDue counts how often the job has been due since its last success, and DueSince is the first of those
	// times. LastTook is the duration of that success.
	TimesDue int      `codec:"td,omitempty" json:"-"`
	DueSince Time     `codec:"ds,omitempty" json:"-"`
	LastTook Duration `codec:"lt,omitempty" json:"-"`
	// UsualTook is a long-term average of the durations of successful runs, which outlives the history. Averaged counts
	// the runs in it, up to a limit.
	UsualTook Duration `codec:"ut,omitempty" json:"-"`
	Averaged  int      `codec:"av,omitempty" json:"-"`
	// Stall explains why the job does no work although its runs do not fail. It is omitted if the job is not stalled.
	Stall *Cause `codec:"sl,omitempty" json:"stall,omitempty"`
	// MissedAt is the latest scheduled time that was missed. It is omitted once a run for that time or a later time has
	// succeeded.
	MissedAt Time `codec:"ma,omitempty" json:"missed_at,omitzero"`
	// Late is true if the latest fire that ran started late.
	Late bool `codec:"la,omitempty" json:"late,omitempty"`
	// Backfills is the number of stored backfill requests.
	Backfills int   `codec:"bf,omitempty" json:"-"`
	Sums      *Sums `codec:"su,omitempty" json:"-"`
	// Use lists the recent resource usage of the tasks that are placed by load.
	Use []TaskUse `codec:"us,omitempty" json:"use,omitempty"`
	// Turns counts the job's calls to each executor app. The map is replaced, never changed.
	Turns map[string]uint64 `codec:"tu,omitempty" json:"-"`
	// SucceededFor is the latest run.time of a successful run, and SucceededBefore the latest one before that.
	SucceededFor    Time `codec:"sf,omitempty" json:"-"`
	SucceededBefore Time `codec:"sb,omitempty" json:"-"`
	// UncountedSince is the earliest run.time of a successful run that did not advance run.last_success.
	UncountedSince Time `codec:"ucs,omitempty" json:"-"`
	// SuccessDroppedAt is when the success of a task was last forgotten because of [MaxTaskSuccesses].
	SuccessDroppedAt Time `codec:"sd,omitempty" json:"-"`
	// Spared is the number of ended runs that were last found to be kept for their callers or for a heal. It is set
	// only if they are many.
	Spared int `codec:"sp,omitempty" json:"-"`
	// Removed describes the ended runs that are no longer stored. The slice is replaced, never changed.
	Removed []RemovedRuns `codec:"rm,omitempty" json:"-"`
	// BackfillsRemovedUntil is the latest time at which a backfill request that is no longer stored was made or ended.
	BackfillsRemovedUntil Time `codec:"br,omitempty" json:"-"`
	// DiscardedUntil is the latest time of a run or an outcome that has left memory without going to the archive.
	DiscardedUntil Time `codec:"du,omitempty" json:"-"`
	// OtherSums counts the removed runs that no schedule started, as Sums counts the removed outcomes.
	OtherSums *Sums `codec:"os,omitempty" json:"-"`
	// Troubled is read with [JobStats.Troubles]. The slice is replaced, never changed.
	Troubled []*Trouble `codec:"tg,omitempty" json:"-"`
}

// MaxTaskSuccesses is the number of combinations of a task and params for which a job keeps run.task_last_success. It
// suffices for the calls of the largest sharded task.
const MaxTaskSuccesses = MaxShards

// RemovedRuns describes the runs of one job, state and trigger that have been removed from the history.
type RemovedRuns struct {
	State   RunState `codec:"s"`
	Trigger string   `codec:"t"`
	// From is the earliest time at which one of the runs was created or due, and Until is the latest time at which one
	// ended.
	From  Time `codec:"f"`
	Until Time `codec:"u"`
}

// HistoryLosses holds the times up to which history may be missing although no job records that. A zero field means
// that there is no such loss.
type HistoryLosses struct {
	// Unrecorded is the time of the upgrade to FeatureRemovedHistory. Earlier removals were not recorded.
	Unrecorded Time `codec:"u,omitempty"`
	// RestoredFrom and RestoredAt span the periods that restores have discarded, each from the time of its backup to its
	// own time. RestoredFrom is 0 after a restore without history.
	RestoredFrom Time `codec:"rf,omitempty"`
	RestoredAt   Time `codec:"ra,omitempty"`
	// Moved is the time of the latest restore of another cluster's backup. This cluster does not have the events of the
	// other one, or the part of its audit log that followed the backup.
	Moved Time `codec:"m,omitempty"`
	// MovedArchive is set if that restore has also brought the whole archive of the other cluster.
	MovedArchive bool `codec:"ma,omitempty"`
	// Forgotten is the latest time of a run or an outcome of a deleted job of which nothing is left.
	Forgotten Time `codec:"f,omitempty"`
}

// ArchiveLostUntil returns the time up to which archived records were left behind in another cluster, or 0.
func (l *HistoryLosses) ArchiveLostUntil() Time {
	if l.MovedArchive {
		return 0
	}
	return l.Moved
}

// JobKey returns the name of the job.
func (s *JobStats) JobKey() JobKey { return JobKey{s.Namespace, s.Job} }

// Failing reports whether the job's latest runs have failed, or the job is stalled.
func (s *JobStats) Failing() bool { return s.FailedInRow > 0 || s.Stall != nil }

// DeletedJob is the record of a deleted job, which is kept so that its outcomes and versions remain available.
type DeletedJob struct {
	Job `codec:"j"`
	// History and Labels are copied from the job's last version, because that version is removed before the job's sums
	// are.
	History History  `codec:"h"`
	Labels  LabelSet `codec:"l,omitempty"`
}

// RunRef identifies a run even if a later run has reused its idempotency key, and therefore its ID.
type RunRef struct {
	// ID is the ID of the run.
	ID string `json:"id"`
	// CreateIndex is the log index at which the run was created.
	CreateIndex uint64 `json:"create_index"`
}
