package api

import (
	"context"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// OutcomeUndecided names in a filter the fires that have no outcome yet.
const OutcomeUndecided = "undecided"

// FireOutcomes are those by which fires can be listed: their own, and the results of their runs.
func FireOutcomes() []string {
	return []string{model.OutcomeRan, model.OutcomeSkipped, OutcomeUndecided, string(model.RunSucceeded), string(model.RunFailed), string(model.RunCancelled)}
}

// FireFilter says which rows of the ledger to list. Of each list one value must fit, unless it is empty.
type FireFilter struct {
	Selection
	Period
	// Outcomes are of FireOutcomes.
	Outcomes []string
	Reasons  []string
}

// FindFires lists outcomes of all the jobs that are chosen, deleted ones too, newest first.
func (c *Client) FindFires(ctx context.Context, f FireFilter, page Page, opt Read) (List[model.Fire], error) {
	q := f.query("from", f.From, "to", f.To, "outcome", strings.Join(f.Outcomes, ","), "reason", strings.Join(f.Reasons, ","))
	return readList[model.Fire](ctx, c, "/v1/fires", q, page, opt)
}

// Tally counts due times by their outcomes.
type Tally struct {
	// Due is the sum of Ran, Skipped, Waiting and Unaccounted.
	Due int `json:"due"`
	// Ran has Succeeded, Failed and Cancelled, and runs that have not ended or whose result was not kept.
	Ran       int `json:"ran"`
	Succeeded int `json:"succeeded"`
	Failed    int `json:"failed"`
	Cancelled int `json:"cancelled"`
	// Skipped counts by reason. Healed is for how many of them a run has succeeded since.
	Skipped map[string]int `json:"skipped"`
	Healed  int            `json:"healed"`
	// Waiting have a run that waits for its start.
	Waiting int `json:"waiting"`
	// Unaccounted are times of the schedules that neither a row of the ledger nor a daily sum stands for.
	Unaccounted int `json:"unaccounted"`
}

// Account is the answer of GET /v1/account.
type Account struct {
	model.Range
	// WidenedBy is set if the range was widened to whole days of UTC: a job that has only daily sums at its ends.
	WidenedBy *model.JobKey `json:"widened_by,omitempty"`
	Tally
	// Jobs counts those that were chosen, deleted ones too. Checked is of how many the ledger was compared with
	// the schedules, which GET /v1/account/jobs does for all.
	Jobs    int `json:"jobs"`
	Checked int `json:"checked"`
}

// JobAccount is the account of one job.
type JobAccount struct {
	model.JobKey
	Deleted bool `json:"deleted"`
	model.Range
	Tally
	// FirstUnaccounted is the first time that nothing stands for.
	FirstUnaccounted model.Time `json:"first_unaccounted,omitzero"`
}

// Account sums up the due times of a period.
func (c *Client) Account(ctx context.Context, s Selection, p Period) (Account, error) {
	return readOne[Account](ctx, c, "/v1/account", s.query("from", p.From, "to", p.To), Read{})
}

// JobAccounts lists the account of each job. A page may be shorter than was asked for.
func (c *Client) JobAccounts(ctx context.Context, s Selection, p Period, page Page) (List[JobAccount], error) {
	return readList[JobAccount](ctx, c, "/v1/account/jobs", s.query("from", p.From, "to", p.To), page, Read{})
}
