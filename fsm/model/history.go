package model

import "cmp"

// History bounds what is kept of a job's past. Zero fields mean the defaults.
type History struct {
	Runs int      `codec:"r,omitempty" json:"runs,omitempty"`
	Age  Duration `codec:"a,omitempty" json:"age,omitempty"`
	// Outcomes is for how long rows of the ledger are kept, if they are to outlive the runs.
	Outcomes Duration `codec:"o,omitempty" json:"outcomes,omitempty"`
}

// Limits of what is kept of a job.
const (
	DefaultHistoryRuns = 100
	DefaultHistoryAge  = Duration(7 * 24 * 3600 * 1e9)
	// firesPerRun: the ledger reaches further back than the runs, since an
	// outcome costs a tenth of a run.
	firesPerRun  = 10
	KeptVersions = 10
	// MaxOutcomes bounds the ledger of a job that keeps outcomes by their age: two years of minutes.
	MaxOutcomes = 1 << 20
	// MaxDeletedJobs bounds the deleted jobs that keep a history.
	MaxDeletedJobs = 100_000
	// MaxHistoryBytes bounds the memory that the ended runs of a job take in each
	// replica, apart from its last one: those of thousands of shards take megabytes.
	MaxHistoryBytes = 64 << 20
)

// KeepRuns returns how many ended runs are kept.
func (h History) KeepRuns() int {
	if h.Runs == 0 {
		return DefaultHistoryRuns
	}
	return h.Runs
}

// KeepFires returns how many outcomes of fires are kept.
func (h History) KeepFires() int {
	if h.Outcomes != 0 {
		return MaxOutcomes
	}
	return h.KeepRuns() * firesPerRun
}

// KeepOutcomesFor returns for how long outcomes of fires are kept.
func (h History) KeepOutcomesFor() Duration { return cmp.Or(h.Outcomes, h.KeepFor()) }

// KeepFor returns for how long ended runs are kept.
func (h History) KeepFor() Duration {
	if h.Age == 0 {
		return DefaultHistoryAge
	}
	return h.Age
}

// JobStats counts what has become of a job's fires, and how much of its past is
// kept.
type JobStats struct {
	Namespace string `codec:"ns" json:"namespace"`
	Job       string `codec:"j" json:"job"`
	// Ran and Skipped count the fires, Skipped by reason.
	Ran     uint64            `codec:"r" json:"ran"`
	Skipped map[string]uint64 `codec:"s,omitempty" json:"skipped,omitempty"`
	// Runs and Fires are how many ended runs and decided fires are kept now.
	Runs  int `codec:"kr" json:"kept_runs"`
	Fires int `codec:"kf" json:"kept_fires"`
	// Bytes is what those runs take, see Run.
	Bytes int `codec:"kb,omitempty" json:"kept_bytes,omitempty"`
	// FailedInRow is how many runs have failed since the last one that succeeded.
	FailedInRow int `codec:"fr,omitempty" json:"failed_in_row,omitempty"`
	// FailingSince is when the first of those ended, LastEndedAt when the latest run did, and LastSuccessAt
	// when the latest one succeeded.
	FailingSince  Time `codec:"fs,omitempty" json:"failing_since,omitzero"`
	LastEndedAt   Time `codec:"le,omitempty" json:"last_ended_at,omitzero"`
	LastSuccessAt Time `codec:"ls,omitempty" json:"last_success_at,omitzero"`
	// FailedFor is the Recency of the newest of those runs. An older success does not end the failures.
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
	// Stall is set while the job does no work although its runs do not fail, and says why.
	Stall *Cause `codec:"sl,omitempty" json:"stall,omitempty"`
	// MissedAt is the latest fire time that was missed, if no run for that time or a later one has started since.
	MissedAt Time `codec:"ma,omitempty" json:"missed_at,omitzero"`
	// Late: the latest fire that ran started late.
	Late bool `codec:"la,omitempty" json:"late,omitempty"`
	// Backfills is how many requests for past times are kept.
	Backfills int   `codec:"bf,omitempty" json:"-"`
	Sums      *Sums `codec:"su,omitempty" json:"-"`
	// Use has the tasks that are placed by load.
	Use []TaskUse `codec:"us,omitempty" json:"use,omitempty"`
}

// JobKey returns the name of the job.
func (s *JobStats) JobKey() JobKey { return JobKey{s.Namespace, s.Job} }

// Failing reports whether the job's latest runs have failed, or the job is stalled.
func (s *JobStats) Failing() bool { return s.FailedInRow > 0 || s.Stall != nil }

// DeletedJob is what is left of a job for the sake of its outcomes and versions.
type DeletedJob struct {
	Job `codec:"j"`
	// History and Labels are those of its last version, which goes before its sums do.
	History History  `codec:"h"`
	Labels  LabelSet `codec:"l,omitempty"`
}
