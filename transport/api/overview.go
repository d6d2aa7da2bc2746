package api

import (
	"context"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// JobStateDeleted selects the deleted jobs whose history is still kept.
const JobStateDeleted = "deleted"

// JobFilterStates returns the states by which jobs can be filtered.
func JobFilterStates() []string { return append(JobStates(), JobStateDeleted) }

// JobStates returns the states of the jobs that exist.
func JobStates() []string { return []string{"active", "paused", "shadow", "failing", "late", "missed"} }

// JobOrders returns the orders in which jobs can be listed.
func JobOrders() []string { return []string{"name", "next", "-last_end"} }

// JobFilter selects the jobs to list, and their order.
type JobFilter struct {
	Selection
	// States contains values of JobStates. If it is not empty, a job must be in one of them. Sort is one of JobOrders.
	States []string
	Sort   string
}

// JobList is one page of a list of jobs.
type JobList struct {
	List[Job]
	// Total is the number of jobs that match the filters. It is omitted if the request has a page_token.
	Total *int `json:"total,omitempty"`
}

// FindJobs lists the jobs that match a filter.
func (c *Client) FindJobs(ctx context.Context, f JobFilter, page Page, opt Read) (JobList, error) {
	q := f.query("state", strings.Join(f.States, ","), "sort", f.Sort)
	page.put(q)
	return readOne[JobList](ctx, c, "/v1/jobs", q, opt)
}

// Summary is an overview of the selected jobs during a window that ends now.
type Summary struct {
	// Range is the window, up to now.
	model.Range
	// Jobs counts the jobs by state: active, paused, shadow, failing, late and missed. A job can be in several states.
	Jobs map[string]int `json:"jobs"`
	// Running is the number of runs that have started and not ended.
	Running int `json:"running"`
	// Waiting is the number of runs that are late and have not started.
	Waiting int `json:"waiting"`
	// Nodes is the number of nodes, excluding those that have left the cluster.
	Nodes int `json:"nodes"`
	// NodesReady is the number of nodes that accept work.
	NodesReady int `json:"nodes_ready"`
	// Bins counts the fires and runs of the window in 60 equal intervals.
	Bins Bins `json:"bins"`
	// Due counts the scheduled times of the window.
	Due LedgerCount `json:"due"`
	// Skipped counts the scheduled times of the window that were skipped.
	Skipped LedgerCount `json:"skipped"`
	// FailedRuns is the number of failed runs that ended in the window, however they were started.
	FailedRuns int `json:"failed_runs"`
	// Attention holds explanations for the ten jobs that have most recently failed or missed a scheduled time.
	Attention []Why `json:"attention"`
	// Pauses lists the active bulk pauses.
	Pauses []model.Pause `json:"pauses"`
	// Incomplete is set if fires or runs of the window may be missing from bins.
	Incomplete *Incomplete `json:"incomplete,omitempty"`
}

// LedgerCount counts scheduled times.
type LedgerCount struct {
	// Times is the number of scheduled times.
	Times int `json:"times"`
	// Rows is the number of fires that record them. One fire can represent many skipped times.
	Rows int `json:"rows"`
}

// Bins counts fires, and runs without a fire, by the time at which they were due. Each list divides the time range into
// equal intervals.
type Bins struct {
	// All holds the total count for each interval.
	All []int `json:"all"`
	// Failed holds the number of failed runs for each interval.
	Failed []int `json:"failed"`
	// Skipped holds the number of skipped times for each interval.
	Skipped []int `json:"skipped"`
	// AsPlanned holds, for each interval, the number of skipped times whose reason is shadow or calendar. It is omitted
	// if there are none.
	AsPlanned []int `json:"as_planned,omitempty"`
	// Active holds the number of pending and running runs for each interval. It is omitted if there are none.
	Active []int `json:"active,omitempty"`
}

// Values that only a timeline and a grid have.
const (
	// StateHealed is the state of a time whose work another run has done.
	StateHealed = "healed"
	// ReasonNoWork accompanies the state skipped for an idle run.
	ReasonNoWork = "no_work"
)

// Timeline shows past fires and runs on a time axis. For future times, use GET /v1/upcoming.
type Timeline struct {
	model.Range
	// Total is the number of rows on all pages.
	Total int `json:"total"`
	// Rows lists the rows of this page.
	Rows []TimelineRow `json:"rows"`
	// Items holds the individual fires and runs. It is omitted if there are more than 10,000 or if bins were requested;
	// each row then has bins instead.
	Items *TimelineItems `json:"items,omitempty"`
}

// TimelineRow is one row of a timeline: a job or a group of jobs.
type TimelineRow struct {
	// Key identifies the row. Depending on the grouping, it is "namespace/name", a namespace, the value of a label, or
	// the name of a node.
	Key string `json:"key"`
	// KeptFrom is the time from which the row's history is complete. It is null if no history has been removed.
	KeptFrom model.Time `json:"kept_from"`
	// Bins counts the row's fires and runs by interval. It is set only if the timeline has no items.
	Bins *Bins `json:"bins,omitempty"`
}

// TimelineItems holds fires, and runs without a fire, as parallel arrays of equal length, sorted by row and time.
type TimelineItems struct {
	// Row holds the index of each item's row in the rows of the timeline.
	Row []int `json:"row"`
	// Job holds each item's job, as "namespace/name".
	Job []string `json:"job"`
	// Due holds the time at which each item was due, in Unix milliseconds.
	Due []int64 `json:"due"`
	// For holds the scheduled time that each healed or backfilled run is for, in Unix milliseconds, and 0 for other items.
	// It is omitted if there is no such run.
	For []int64 `json:"for,omitempty"`
	// Start holds the start time of each item in Unix milliseconds, or 0 if it has not started.
	Start []int64 `json:"start"`
	// End holds the end time of each item in Unix milliseconds, or 0 if it has not ended. For an item that represents
	// several skipped times, it is the last of these times.
	End []int64 `json:"end"`
	// State holds the state of each item: the state of its run, skipped, ran if the run's result was not kept, or an
	// empty string for an undecided fire without a run. A time that another run has made up is healed, and an idle run is
	// skipped with the reason no_work.
	State []string `json:"state"`
	// Reason holds the reason for each item's state, or an empty string.
	Reason []string `json:"reason"`
	// Run holds the ID of each item's run, or an empty string.
	Run []string `json:"run"`
	// Count holds the number of scheduled times that each item represents.
	Count []int `json:"count"`
}

// Timezones reports the time zones of the requested jobs.
type Timezones struct {
	// Zones maps "namespace/name" to the first time zone that the job's schedules specify. The zone is UTC if they
	// specify none, or if the job is unknown.
	Zones map[string]string `json:"zones"`
	// Deleted lists the requested jobs that are being deleted, or that have been deleted and still have a history.
	Deleted []string `json:"deleted,omitempty"`
}

// Grid shows the state of each task of a job in its latest runs.
type Grid struct {
	// Tasks lists the names of the tasks of the newest version, followed by other tasks that the runs had.
	Tasks []string `json:"tasks"`
	// Columns lists the fires, and the runs without a fire, newest first.
	Columns []GridColumn `json:"columns"`
	// Incomplete is set if fires or runs may be missing from columns.
	Incomplete *Incomplete `json:"incomplete,omitempty"`
}

// GridColumn is one column of a grid: a fire, or a run without a fire.
type GridColumn struct {
	// Due is the time at which the fire or the run was due. For a run of a heal or a backfill, it is the time of the request.
	Due model.Time `json:"due"`
	// For is the past scheduled time that the run does its work for. It is set if a heal, a backfill or a retry with
	// latest started the run.
	For model.Time `json:"for,omitzero"`
	// StartedAt is the time at which the run started, or null if it has not started.
	StartedAt model.Time `json:"started_at"`
	// EndedAt is the time at which the run ended, or null if it has not ended.
	EndedAt model.Time `json:"ended_at"`
	// RetryWait is the total time between the ends of the run and its retries. The run's duration excludes it.
	RetryWait model.Duration `json:"retry_wait,omitempty"`
	// State is the state of the run, skipped, or ran if the run's result was not kept. It is empty for an undecided fire
	// without a run. A time that another run has made up is healed, and an idle run is skipped with the reason no_work.
	State string `json:"state"`
	// Reason is the reason for the state, if there is one.
	Reason string `json:"reason,omitempty"`
	// Cause explains why the time was skipped, or why the run was late or failed.
	Cause *model.Cause `json:"cause,omitempty"`
	// Count is the number of scheduled times that the column represents.
	Count int `json:"count"`
	// RunID is the ID of the run, if there is one.
	RunID string `json:"run_id,omitempty"`
	// Cells holds the state of each task, in the order of the grid's tasks. An empty string means that the run had no
	// such task, and omitted that the task was not part of the run. The list can be shorter than the list of tasks.
	Cells []string `json:"cells,omitempty"`
	// Durations holds the duration of each task, in the order of cells. It is 0s for a task that has not started or not
	// ended, and excludes the time between a failure and a retry.
	Durations []model.Duration `json:"durations,omitempty"`
}

// CellOmitted is the value in GridColumn.Cells for a task that was not part of its run.
const CellOmitted = "omitted"
