package model

// Limits of backfills.
const (
	// MaxBackfills is the maximum number of backfill times that are stored for a job.
	MaxBackfills = 50_000
	MaxParallel  = 100
)

// Backfill is a past scheduled time for which a user has requested a run. While it is stored, repeating the request
// starts no further run.
type Backfill struct {
	// Namespace is the namespace of the job.
	Namespace string `codec:"ns" json:"namespace"`
	// Job is the name of the job.
	Job string `codec:"j" json:"job"`
	// Time is the past scheduled time.
	Time Time `codec:"t" json:"time"`
	// Row is the key of the ledger row that records the time as skipped. It is unset if the time was not skipped.
	Row Time `codec:"ro,omitempty" json:"-"`
	// Healed is true if a run has succeeded and was counted for that row.
	Healed bool `codec:"h,omitempty" json:"-"`
	// Trigger is the kind of request: heal or backfill.
	Trigger string `codec:"tr" json:"trigger"`
	// Queued is true while the time is waiting for its run. The run is created once fewer than parallel such runs of the
	// job are active.
	Queued bool `codec:"q,omitempty" json:"queued"`
	// Parallel is the maximum number of heal and backfill runs of the job that may be active at once.
	Parallel int `codec:"p,omitempty" json:"parallel"`
	// RunID is the ID of the latest run for this time.
	RunID string `codec:"r,omitempty" json:"run_id,omitempty"`
	// Result is the final state of the latest run. It is omitted until that run has ended.
	Result RunState `codec:"re,omitempty" json:"result,omitempty"`
	// By identifies who made the request.
	By string `codec:"b,omitempty" json:"by,omitempty"`
	// RequestedAt is the time of the request.
	RequestedAt Time `codec:"a" json:"requested_at"`
	// EndedAt is the time at which the latest run ended.
	EndedAt Time `codec:"e,omitempty" json:"ended_at,omitzero"`
	// Jitter is the amount by which the schedule's jitter has delayed Time.
	Jitter Duration `codec:"ji,omitempty" json:"-"`
	// Given is set if the request gave parameters.
	Given *BackfillParams `codec:"g,omitempty" json:"-"`
	// HadParams is set if the latest run was given parameters.
	HadParams bool `codec:"hp,omitempty" json:"-"`
	// Moved is the amount by which the schedule's calendar has moved Time.
	Moved Duration `codec:"md,omitempty" json:"-"`
	// Schedules selects the schedules whose parameters the run gets. It is valid for the versions that have ScheduleDigest.
	Schedules      ScheduleSet `codec:"sc,omitempty" json:"-"`
	ScheduleDigest string      `codec:"sd,omitempty" json:"-"`
	// UnlessDone is set if the time was requested because it had not succeeded. If an earlier run for the time succeeds
	// after all, that run becomes the run of the request.
	UnlessDone bool `codec:"ud,omitempty" json:"-"`
	// Again is the value of [Run.Again] for the run.
	Again bool `codec:"ag,omitempty" json:"-"`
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
