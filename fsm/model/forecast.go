package model

// ForecastQuery is a request for the fires that are due in a time range.
type ForecastQuery struct {
	Jobs Selector
	// Range begins now if From is unset. If To is unset, it lasts an hour or, for a single job, a day or until the
	// job's next scheduled time.
	Range
	Now Time
	// Without, Down and Voters hold the IDs of the nodes that are assumed to be down, that are down, and that vote.
	Without, Down, Voters map[string]bool
	// Offset and Limit select the rows of each list. Limit also limits the number of groups.
	Offset, Limit int
	// Step is the width of the bins; zero requests no bins. Group is "job", "ns", "label:KEY" or empty.
	Step  Duration
	Group string
}

// Forecast lists the jobs that are due in a time range, divided into past and future.
type Forecast struct {
	// Now is the current cluster time, which divides the past from the future.
	Now Time `json:"now"`
	// Without lists the names of the nodes that were assumed to be down.
	Without []string `json:"without,omitempty"`
	// NoQuorum is a cause that is set if too few voting servers would remain for the cluster to work.
	NoQuorum *Cause `json:"no_quorum,omitempty"`
	// Past describes the outcomes of past times. It is omitted if the range does not include the past.
	Past *DueList `json:"past,omitempty"`
	// Future predicts the outcomes of future times if nothing changes. It is omitted if the range does not include the
	// future.
	Future *DueList `json:"future,omitempty"`
	// Bins counts the future times by interval. It is set only if the request has step.
	Bins *DueBins `json:"bins,omitempty"`
	// Notes lists the places where a limit on computation has made the response less exact.
	Notes []string `json:"notes,omitempty"`
}

// DueList lists the jobs that are due in a time range. Jobs with problems come first, frequent jobs come last, and the
// others are sorted by time.
type DueList struct {
	Range
	// Jobs is the number of jobs that are due, including those that are not listed.
	Jobs int `json:"jobs"`
	// Times is the number of scheduled times of all these jobs.
	Times int `json:"times"`
	// Verdicts counts these jobs by their verdict.
	Verdicts map[string]int `json:"verdicts"`
	// Items lists the jobs of this page.
	Items []DueJob `json:"items"`
}

// Verdicts for future times. VerdictSkipped is also used for past times.
const (
	VerdictRuns     = "runs"
	VerdictWaits    = "waits"
	VerdictReplaces = "replaces"
	VerdictSkipped  = "skipped"
)

// Verdicts for past times.
const (
	VerdictSucceeded = "succeeded"
	VerdictFailed    = "failed"
	VerdictCancelled = "cancelled"
	VerdictLate      = "late"
	// VerdictRan means that the fire ran, but its run has no result yet or the result was not kept.
	VerdictRan       = "ran"
	VerdictUndecided = "undecided"
	// VerdictUnrecorded means that the ledger has no row for a scheduled time.
	VerdictUnrecorded = "unrecorded"
)

// DueJob summarizes the scheduled times of one job in a time range.
type DueJob struct {
	// Job identifies the job.
	Job JobKey `json:"job"`
	// Count is the number of the job's scheduled times in the range.
	Count int `json:"count"`
	// Times lists the first ten future times.
	Times []Time `json:"times,omitempty"`
	// Skipped lists the entries of times that a blackout or a calendar skips.
	Skipped []Time `json:"skipped,omitempty"`
	// Verdict is the most serious outcome of any of the job's times. For the future it is runs, waits, replaces or
	// skipped. For the past it is succeeded, ran, late, undecided, unrecorded, cancelled, failed or skipped.
	Verdict string `json:"verdict"`
	// Affected is the number of scheduled times to which the verdict applies.
	Affected int `json:"affected"`
	// At is the first scheduled time to which the verdict applies.
	At Time `json:"at"`
	// Cause explains the verdict for the first time to which it applies.
	Cause *Cause `json:"cause,omitempty"`
	// Estimated is true if the verdict depends on an estimate of how long runs will take.
	Estimated bool `json:"estimated,omitempty"`
	// Fire is the record of the first time to which the verdict applies, if that time is in the past.
	Fire *Fire `json:"fire,omitempty"`
}

// DueBins counts future scheduled times in intervals of equal length, regardless of their verdict.
type DueBins struct {
	// From is the start of the first interval.
	From Time `json:"from"`
	// Step is the length of each interval.
	Step Duration `json:"step"`
	// Counts holds the number of scheduled times in each interval.
	Counts []int `json:"counts"`
	// Groups holds separate counts for each group. It is set only if the request has group.
	Groups []DueGroup `json:"groups,omitempty"`
}

// DueGroup counts the future scheduled times of one job, namespace or label value.
type DueGroup struct {
	// Name identifies the job, the namespace or the label value.
	Name string `json:"name"`
	// Counts holds the number of scheduled times in each interval.
	Counts []int `json:"counts"`
}
