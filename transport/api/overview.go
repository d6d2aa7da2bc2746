package api

import (
	"context"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// JobStates are those by which jobs can be listed.
func JobStates() []string { return []string{"active", "paused", "shadow", "failing", "late", "missed"} }

// JobOrders are the orders in which jobs can be listed.
func JobOrders() []string { return []string{"name", "next", "-last_end"} }

// JobFilter says which jobs to list, and how.
type JobFilter struct {
	Selection
	// States are of JobStates; one must fit, if there are any. Sort is one of JobOrders.
	States []string
	Sort   string
}

// JobList is the answer of GET /v1/jobs.
type JobList struct {
	List[Job]
	// Total is how many jobs fit the filter. It is missing where a page_token was given.
	Total *int `json:"total,omitempty"`
}

// FindJobs lists the jobs that fit a filter.
func (c *Client) FindJobs(ctx context.Context, f JobFilter, page Page, opt Read) (JobList, error) {
	q := f.query("state", strings.Join(f.States, ","), "sort", f.Sort)
	page.put(q)
	return readOne[JobList](ctx, c, "/v1/jobs", q, opt)
}

// Summary is the answer of GET /v1/summary.
type Summary struct {
	// Range is the window, up to now.
	model.Range
	// Jobs counts them by state: active, paused, shadow, failing, late, missed. A job may have several.
	Jobs map[string]int `json:"jobs"`
	// Running and Waiting count runs: those that have started, and those that are late and have not.
	Running int `json:"running"`
	Waiting int `json:"waiting"`
	// Nodes counts those that have not left, NodesReady those that take work.
	Nodes      int `json:"nodes"`
	NodesReady int `json:"nodes_ready"`
	// Bins has the window in 60 parts.
	Bins Bins `json:"bins"`
	// Attention explains the ten jobs that have failed or missed a time most lately.
	Attention []Why         `json:"attention"`
	Pauses    []model.Pause `json:"pauses"`
}

// Bins counts fires, and runs without one, by when they were due. Each list has the range in equal parts.
type Bins struct {
	All     []int `json:"all"`
	Failed  []int `json:"failed"`
	Skipped []int `json:"skipped"`
	// AsPlanned counts those of Skipped whose reason is shadow or calendar. It is missing if there are none.
	AsPlanned []int `json:"as_planned,omitempty"`
}

// Timeline is the answer of GET /v1/timeline. What is to come is in GET /v1/upcoming.
type Timeline struct {
	model.Range
	// Total is how many rows there are, on all pages.
	Total int           `json:"total"`
	Rows  []TimelineRow `json:"rows"`
	// Items is missing if there are more than 10,000, or bins were asked for. Then the rows have bins.
	Items *TimelineItems `json:"items,omitempty"`
}

// TimelineRow is a job, or a group.
type TimelineRow struct {
	// Key is "namespace/name", a namespace, the value of a label, or the name of a node.
	Key string `json:"key"`
	// KeptFrom is from when on nothing of the row has been dropped; unset if nothing has.
	KeptFrom model.Time `json:"kept_from"`
	Bins     *Bins      `json:"bins,omitempty"`
}

// TimelineItems has fires, and runs without one, as columns of one length, by row and time.
type TimelineItems struct {
	// Row is a place in the rows of the answer.
	Row []int `json:"row"`
	// Job is "namespace/name".
	Job []string `json:"job"`
	// Due, Start and End are milliseconds since 1970, or 0. Of several skipped times End is the last.
	Due   []int64 `json:"due"`
	Start []int64 `json:"start"`
	End   []int64 `json:"end"`
	// State is that of the run, skipped, or ran if its result was not kept.
	State  []string `json:"state"`
	Reason []string `json:"reason"`
	Run    []string `json:"run"`
	// Count is for how many times the item stands.
	Count []int `json:"count"`
}

// Timezones is the answer of GET /v1/timezones.
type Timezones struct {
	// Zones has, by "namespace/name", the first zone that a job's schedules name; UTC if they name none, or
	// the job is not known.
	Zones map[string]string `json:"zones"`
	// Deleted lists the requested jobs that are being deleted, or that have been deleted and still have a history.
	Deleted []string `json:"deleted,omitempty"`
}

// Grid is the answer of GET /v1/jobs/{name}/grid.
type Grid struct {
	// Tasks are those of the newest version, and then others that the runs had.
	Tasks []string `json:"tasks"`
	// Columns are due times and runs without one, the newest first.
	Columns []GridColumn `json:"columns"`
}

// GridColumn is a due time, or a run without one.
type GridColumn struct {
	Due       model.Time `json:"due"`
	StartedAt model.Time `json:"started_at"`
	EndedAt   model.Time `json:"ended_at"`
	// State is that of the run, skipped, or ran if its result was not kept.
	State  string       `json:"state"`
	Reason string       `json:"reason,omitempty"`
	Cause  *model.Cause `json:"cause,omitempty"`
	// Count is for how many times the column stands.
	Count int    `json:"count"`
	RunID string `json:"run_id,omitempty"`
	// Cells has the state of each task, "" where the run had no such. It may be shorter than the tasks.
	Cells []string `json:"cells,omitempty"`
}
