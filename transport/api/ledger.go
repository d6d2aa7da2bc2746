package api

import (
	"context"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// OutcomeUndecided selects, in a filter, the fires that have no outcome yet.
const OutcomeUndecided = "undecided"

// FireOutcomes returns the values by which fires can be filtered: the outcomes of fires and the results of their runs.
func FireOutcomes() []string {
	return []string{model.OutcomeRan, model.OutcomeSkipped, OutcomeUndecided, string(model.RunSucceeded), string(model.RunFailed), string(model.RunCancelled)}
}

// FireFilter selects rows of the ledger. A row must match one value of each list that is not empty.
type FireFilter struct {
	Selection
	Period
	// Outcomes contains values of FireOutcomes.
	Outcomes []string
	Reasons  []string
}

// FindFires lists the fires of all selected jobs, including deleted jobs, newest first.
func (c *Client) FindFires(ctx context.Context, f FireFilter, page Page, opt Read) (List[model.Fire], error) {
	q := f.query("from", f.From, "to", f.To, "outcome", strings.Join(f.Outcomes, ","), "reason", strings.Join(f.Reasons, ","))
	return readList[model.Fire](ctx, c, "/v1/fires", q, page, opt)
}

// Tally counts scheduled times by their outcomes.
type Tally struct {
	// Due is the total number of scheduled times: the sum of ran, skipped, waiting and unaccounted.
	Due int `json:"due"`
	// Ran is the number of scheduled times whose run has started. It includes succeeded, failed and cancelled, and also
	// runs that have not ended or whose result was not kept.
	Ran int `json:"ran"`
	// Succeeded is the number of scheduled times whose run succeeded.
	Succeeded int `json:"succeeded"`
	// Failed is the number of scheduled times whose run failed.
	Failed int `json:"failed"`
	// Cancelled is the number of scheduled times whose run was cancelled.
	Cancelled int `json:"cancelled"`
	// Skipped counts the skipped times by reason.
	Skipped map[string]int `json:"skipped"`
	// Healed is the number of skipped times for which a run has since succeeded.
	Healed int `json:"healed"`
	// Waiting is the number of scheduled times whose run is waiting to start.
	Waiting int `json:"waiting"`
	// Unaccounted is the number of scheduled times for which neither a fire nor a daily total is recorded.
	Unaccounted int `json:"unaccounted"`
	// OtherRuns counts the runs that neither a schedule nor the time of an upstream run started, by the time at which they were requested. The other fields do
	// not include them.
	OtherRuns RunCounts `json:"other_runs,omitzero"`
}

// RunCounts counts runs by their results.
type RunCounts struct {
	// Runs is the total number, which includes the runs that have not ended.
	Runs int `json:"runs"`
	// Succeeded is the number of runs that succeeded.
	Succeeded int `json:"succeeded"`
	// Failed is the number of runs that failed.
	Failed int `json:"failed"`
	// Cancelled is the number of runs that were cancelled.
	Cancelled int `json:"cancelled"`
}

// Add counts n runs in a state.
func (c *RunCounts) Add(state model.RunState, n int) {
	c.Runs += n
	switch state {
	case model.RunSucceeded:
		c.Succeeded += n
	case model.RunFailed:
		c.Failed += n
	case model.RunCancelled:
		c.Cancelled += n
	case model.RunPending, model.RunRunning:
	}
}

// Account counts the scheduled times of the selected jobs in a time range by their outcomes.
type Account struct {
	model.Range
	// WidenedBy identifies a job that has only daily totals at an end of the range. It is set if the range was therefore
	// widened to whole UTC days.
	WidenedBy *model.JobKey `json:"widened_by,omitempty"`
	Tally
	// Jobs is the number of selected jobs, including deleted jobs.
	Jobs int `json:"jobs"`
	// Checked is the number of jobs whose recorded fires were compared with their schedules. GET /v1/account/jobs makes
	// this comparison for every job.
	Checked int `json:"checked"`
	// Incomplete is set if the range includes days whose totals are no longer kept.
	Incomplete *Incomplete `json:"incomplete,omitempty"`
}

// JobAccount counts the scheduled times of one job in a time range by their outcomes.
type JobAccount struct {
	model.JobKey
	// Deleted is true if the job has been deleted.
	Deleted bool `json:"deleted"`
	model.Range
	Tally
	// FirstUnaccounted is the earliest scheduled time for which no outcome is recorded, if there is one.
	FirstUnaccounted model.Time `json:"first_unaccounted,omitzero"`
	// Incomplete is set if the range includes days whose totals are no longer kept.
	Incomplete *Incomplete `json:"incomplete,omitempty"`
}

// Account summarizes the outcomes of the scheduled times in a period.
func (c *Client) Account(ctx context.Context, s Selection, p Period) (Account, error) {
	return readOne[Account](ctx, c, "/v1/account", s.query("from", p.From, "to", p.To), Read{})
}

// JobAccounts lists the summary of each job's outcomes. A page may be shorter than requested.
func (c *Client) JobAccounts(ctx context.Context, s Selection, p Period, page Page) (List[JobAccount], error) {
	return readList[JobAccount](ctx, c, "/v1/account/jobs", s.query("from", p.From, "to", p.To), page, Read{})
}
