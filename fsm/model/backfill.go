package model

// Bounds of backfills.
const (
	// MaxBackfills bounds the times that are remembered of a job.
	MaxBackfills = 50_000
	MaxParallel  = 100
)

// Backfill is a past time that a person has asked a job to run for. As long as it is kept, to ask again
// starts nothing.
type Backfill struct {
	Namespace string `codec:"ns" json:"namespace"`
	Job       string `codec:"j" json:"job"`
	Time      Time   `codec:"t" json:"time"`
	// Row is the key of the row of the ledger by which the time was skipped; unset if it was not.
	Row Time `codec:"ro,omitempty" json:"-"`
	// Healed: a run has succeeded, and was counted for that row.
	Healed bool `codec:"h,omitempty" json:"-"`
	// Trigger is heal or backfill.
	Trigger string `codec:"tr" json:"trigger"`
	// Queued: its run is made once fewer than Parallel such runs of the job are active.
	Queued   bool `codec:"q,omitempty" json:"queued"`
	Parallel int  `codec:"p,omitempty" json:"parallel"`
	// RunID is its latest run, Result how that ended.
	RunID       string   `codec:"r,omitempty" json:"run_id,omitempty"`
	Result      RunState `codec:"re,omitempty" json:"result,omitempty"`
	By          string   `codec:"b,omitempty" json:"by,omitempty"`
	RequestedAt Time     `codec:"a" json:"requested_at"`
	EndedAt     Time     `codec:"e,omitempty" json:"ended_at,omitzero"`
	// Jitter is the amount by which the schedule's jitter has delayed Time.
	Jitter Duration `codec:"ji,omitempty" json:"-"`
	// Given is set if the request gave parameters.
	Given *BackfillParams `codec:"g,omitempty" json:"-"`
	// HadParams is set if the latest run was given parameters.
	HadParams bool `codec:"hp,omitempty" json:"-"`
}

// BackfillParams are the parameters that a backfill request gives to each of its runs.
type BackfillParams struct {
	Params map[string]string `codec:"p"`
	// Version is the version of the job against which they were checked.
	Version uint64 `codec:"v"`
	// Trusted is set if an admin gave them. Values of an operator are valid only for Version.
	Trusted bool `codec:"t,omitempty"`
}

// MaxBackfillParamBytes bounds the size of a request's parameters multiplied by the number of its times.
const MaxBackfillParamBytes = 4 << 20

// JobKey returns the name of its job.
func (b *Backfill) JobKey() JobKey { return JobKey{b.Namespace, b.Job} }
