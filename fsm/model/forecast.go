package model

// ForecastQuery asks what is due in a range.
type ForecastQuery struct {
	Jobs Selector
	// Range begins now if From is unset. If To is, it lasts an hour; for one job a day, or to its next time.
	Range
	Now Time
	// Without, Down and Voters hold IDs of nodes: those taken to be down, those that are, those that vote.
	Without, Down, Voters map[string]bool
	// Offset and Limit choose rows of each list. Limit also bounds the groups.
	Offset, Limit int
	// Step is the width of bins; 0 asks for none. Group is "job", "ns", "label:KEY" or empty.
	Step  Duration
	Group string
}

// Forecast is what is due in a range, split at the present.
type Forecast struct {
	Now Time `json:"now"`
	// Without names the nodes that were taken to be down.
	Without []string `json:"without,omitempty"`
	// NoQuorum is set if too few voters would be left to decide anything.
	NoQuorum *Cause `json:"no_quorum,omitempty"`
	// Past is what happened, Future what would if nothing changes. Each is there if the range reaches into it.
	Past   *DueList `json:"past,omitempty"`
	Future *DueList `json:"future,omitempty"`
	Bins   *DueBins `json:"bins,omitempty"`
	// Notes say where a bound of the work has made the answer less exact.
	Notes []string `json:"notes,omitempty"`
}

// DueList has a row for each job that is due: problems first, frequent jobs last, otherwise by time.
type DueList struct {
	Range
	// Jobs and Times count all that are due, listed or not.
	Jobs  int `json:"jobs"`
	Times int `json:"times"`
	// Verdicts counts those jobs by their verdict.
	Verdicts map[string]int `json:"verdicts"`
	Items    []DueJob       `json:"items"`
}

// Verdicts on times to come. VerdictSkipped is one on past times, too.
const (
	VerdictRuns     = "runs"
	VerdictWaits    = "waits"
	VerdictReplaces = "replaces"
	VerdictSkipped  = "skipped"
)

// Verdicts on past times.
const (
	VerdictSucceeded = "succeeded"
	VerdictFailed    = "failed"
	VerdictCancelled = "cancelled"
	VerdictLate      = "late"
	// VerdictRan: there is no result yet, or none was kept.
	VerdictRan       = "ran"
	VerdictUndecided = "undecided"
	// VerdictUnrecorded: the schedule has times for which the ledger has no row.
	VerdictUnrecorded = "unrecorded"
)

// DueJob is the times of one job within a range.
type DueJob struct {
	Job JobKey `json:"job"`
	// Count is how often it is due. Times are the first ten of those to come.
	Count int    `json:"count"`
	Times []Time `json:"times,omitempty"`
	// Skipped are those of Times that a blackout or a calendar skips.
	Skipped []Time `json:"skipped,omitempty"`
	// Verdict is the gravest on any of its times. To come: runs, waits, replaces or skipped. Past: succeeded,
	// ran, late, undecided, unrecorded, cancelled, failed or skipped.
	Verdict string `json:"verdict"`
	// Affected is for how many times the verdict holds, At the first of them, and Cause the cause then.
	Affected int    `json:"affected"`
	At       Time   `json:"at"`
	Cause    *Cause `json:"cause,omitempty"`
	// Estimated: the verdict rests on how long runs will take.
	Estimated bool `json:"estimated,omitempty"`
	// Fire is the row of the ledger for that time, if it is past.
	Fire *Fire `json:"fire,omitempty"`
}

// DueBins counts the times to come, whatever their verdict.
type DueBins struct {
	// From is where the first bin begins, Step the width of each.
	From   Time       `json:"from"`
	Step   Duration   `json:"step"`
	Counts []int      `json:"counts"`
	Groups []DueGroup `json:"groups,omitempty"`
}

// DueGroup is the bins of a job, a namespace, or a value of a label.
type DueGroup struct {
	Name   string `json:"name"`
	Counts []int  `json:"counts"`
}
