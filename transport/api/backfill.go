package api

import (
	"context"
	"encoding/json"
	"net/http"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// BackfillOptions selects the scheduled times to run, and controls how they run.
type BackfillOptions struct {
	// Period is the range of scheduled times. Its From is required.
	Period
	// Parallel is the maximum number of such runs of one job that are active at once, from 1 to 100. Zero means 1.
	Parallel int
	DryRun   bool
}

func (o BackfillOptions) post(path string, s Selection, pairs ...string) request {
	q := s.query(append(pairs, "from", o.From, "to", o.To, "parallel", unless0(int64(o.Parallel)), "dry_run", strconv.FormatBool(o.DryRun))...)
	return request{method: http.MethodPost, path: path, query: q}
}

// Backfilled is the result of a heal or a backfill. Its explanations are in Chinese if the header Accept-Language begins
// with zh.
type Backfilled struct {
	model.Range
	// DryRun is true if the request was a dry run, so nothing was queued.
	DryRun bool `json:"dry_run"`
	// Queued is the number of scheduled times that get a run, or are marked as done.
	Queued int `json:"queued"`
	// LeftOut is the number of scheduled times that get no run because they have already had one, or may have.
	LeftOut int `json:"left_out"`
	// Jobs lists the result for each job.
	Jobs []BackfilledJob `json:"jobs"`
	// Undecided is the number of times in left_out that are not done, and need a person's decision.
	Undecided int `json:"undecided,omitempty"`
	// Covered is the number of further times that need no run, because a later run has done their work.
	Covered int `json:"covered,omitempty"`
	// Questions has one question for each of the first 1,000 jobs with times that need a decision.
	Questions []*model.Question `json:"questions,omitempty"`
	// Times lists the first 1,000 times that a heal with the parameter undone, or a backfill with the parameter failed, has
	// found. The times that need a decision come first. Other heals list only those.
	Times []UndoneTime `json:"times,omitempty"`
	// NotIncluded counts the failed and cancelled times in the range that this kind of request does not repeat. A heal
	// with the parameter undone repeats them.
	NotIncluded *model.Undone `json:"not_included,omitempty"`
	// Unscheduled is the number of failed runs in the range that a heal with the parameter undone cannot repeat, because
	// they have no scheduled time.
	Unscheduled int `json:"unscheduled,omitempty"`
}

// MaxUndoneTimes is the maximum length of Backfilled.Times.
const MaxUndoneTimes = 1000

// UndoneTime is a scheduled time whose work was left undone by accident.
type UndoneTime struct {
	model.JobKey
	// Time is the scheduled time.
	Time model.Time `json:"time"`
	// State is failed, cancelled, missed, skipped, or not_run for a time of a backfill.
	State string `json:"state"`
	// RunID is the ID of the latest run for the time. It is omitted if the time was missed.
	RunID string `json:"run_id,omitempty"`
	// Cause explains why the run did not succeed, or why the time was missed.
	Cause *model.Cause `json:"cause,omitempty"`
	// Succeeded is the number of tasks and shards that have succeeded in that run. It is omitted if the run has left
	// memory.
	Succeeded int `json:"succeeded,omitempty"`
	// MayHaveRun is true if that run has failed because its node or its result was lost, so its work may have been done.
	MayHaveRun bool `json:"may_have_run,omitempty"`
	// Resumes is true if that run is resumed, so that what has succeeded does not run again. Otherwise the time gets a new
	// run.
	Resumes bool `json:"resumes,omitempty"`
	// MarksDone is true if the time is marked as done, so that nothing runs.
	MarksDone bool `json:"marks_done,omitempty"`
	// LeftOut explains why the time is not made up. The question for its job lists the possible answers.
	LeftOut string `json:"left_out,omitempty"`
	// NeedsParams is true if the time is left out even with the parameter again, because its run had params that a new run
	// would not get.
	NeedsParams bool `json:"needs_params,omitempty"`
	// Fix is a retry of that run with which a person can also settle a time that is left out.
	Fix string `json:"fix,omitempty"`
}

// BackfilledJob is the result of a heal or a backfill for one job.
type BackfilledJob struct {
	model.JobKey
	// Queued is the number of the job's scheduled times that get a run, or are marked as done.
	Queued int `json:"queued"`
	// LeftOut is the number of the job's scheduled times that get no run because they have already had one, or may have.
	LeftOut int `json:"left_out"`
	// Covered is the number of further times that need no run, because a later run has done their work.
	Covered int `json:"covered,omitempty"`
	// First is the job's earliest scheduled time in the range, whether or not it was queued.
	First model.Time `json:"first"`
	// Last is the job's latest scheduled time in the range, whether or not it was queued.
	Last model.Time `json:"last"`
	// Note explains why some of the times cannot run, either now or at all, or warns that they may have run.
	Note string `json:"note,omitempty"`
	// Part lists the tasks that run for each time, if a backfill has the parameter again together with from_tasks.
	Part *model.RetryPlan `json:"part,omitempty"`
	// Excluded counts the times that a backfill does not run because the job's schedules exclude them. They are not
	// included in left_out.
	Excluded ExcludedTimes `json:"excluded,omitzero"`
}

// ExcludedTimes counts the times that a job's schedules exclude, by reason.
type ExcludedTimes struct {
	// Bounds counts the times before not_before or after not_after.
	Bounds int `json:"bounds,omitempty"`
	// Blackout counts the times in a blackout.
	Blackout int `json:"blackout,omitempty"`
	// Calendar counts the times on days that only_on excludes.
	Calendar int `json:"calendar,omitempty"`
}

// Unqueued is the result of cancelling a job's backfills.
type Unqueued struct {
	// Times is the number of scheduled times that were removed from the queue.
	Times int `json:"times"`
}

// Heal runs the jobs once for each scheduled time that was skipped for one of the given reasons. If no reasons are
// given, it uses all reasons except calendar, shadow and restored. It is safe to repeat.
func (c *Client) Heal(ctx context.Context, s Selection, reasons []string, o BackfillOptions) (Backfilled, error) {
	return c.HealWith(ctx, s, HealRequest{BackfillOptions: o, Reasons: reasons})
}

// HealUndone makes up each time that has failed, was cancelled or was missed. It resumes a run of which a part has
// succeeded. If node is not empty, it takes only the times that involve the node with this name. A repeated call starts
// only the times that have failed again.
func (c *Client) HealUndone(ctx context.Context, s Selection, node string, o BackfillOptions) (Backfilled, error) {
	return c.HealWith(ctx, s, HealRequest{BackfillOptions: o, Undone: true, Node: node})
}

// HealRequest describes a heal with all its options.
type HealRequest struct {
	BackfillOptions
	// Reasons is as for [Client.Heal]. Undone and Node select the times as [Client.HealUndone] does.
	Reasons []string
	Undone  bool
	Node    string
	// Again gives each time a new run, even if that repeats work or may do so.
	Again bool
	// Answer continues the runs about which there are doubts. Its tasks require that one job is selected.
	Answer model.Answer
}

// HealWith is like [Client.Heal] and [Client.HealUndone], and can repeat work.
func (c *Client) HealWith(ctx context.Context, s Selection, h HealRequest) (Backfilled, error) {
	r := h.post("/v1/heal", s, "reason", strings.Join(h.Reasons, ","), "undone", ifTrue(h.Undone), "node", h.Node, "again", ifTrue(h.Again))
	if h.Answer.IsZero() {
		return write[Backfilled](ctx, c, r)
	}
	return writeJSON[Backfilled](ctx, c, r, h.Answer)
}

// Backfill runs a job once for each past scheduled time that has had no run. If again is true, it also runs the times
// that have had one. It is safe to repeat only if again is false.
func (c *Client) Backfill(ctx context.Context, key model.JobKey, again bool, o BackfillOptions) (Backfilled, error) {
	return write[Backfilled](ctx, c, o.post(backfillPath(key), Selection{Namespace: key.Namespace}, "again", strconv.FormatBool(again)))
}

// BackfillFailed runs a job again for each past time whose latest run has failed. The options need no From.
func (c *Client) BackfillFailed(ctx context.Context, key model.JobKey, o BackfillOptions) (Backfilled, error) {
	return write[Backfilled](ctx, c, o.post(backfillPath(key), Selection{Namespace: key.Namespace}, "failed", "true"))
}

// BackfillParams is the optional body of a backfill request.
type BackfillParams struct {
	// Params holds the parameter values for each run, by name. A value is a JSON string, number or boolean.
	Params map[string]json.RawMessage `json:"params,omitempty"`
	model.Answer
}

// BackfillRequest describes a backfill with all its options.
type BackfillRequest struct {
	BackfillOptions
	// Again also runs the times that have had a run, and Failed only those whose latest run has failed. With both,
	// each failed time gets a new run, even if its run could be resumed.
	Again, Failed bool
	// Params are given to each run.
	Params map[string]string
	// Answer is as in [HealRequest]. With Again and without Failed, its tasks and their dependents are the only ones that run.
	Answer model.Answer
}

// BackfillWith is like [Client.Backfill] and [Client.BackfillFailed], and can give parameters to the runs.
func (c *Client) BackfillWith(ctx context.Context, key model.JobKey, b BackfillRequest) (Backfilled, error) {
	r := b.post(backfillPath(key), Selection{Namespace: key.Namespace}, "again", strconv.FormatBool(b.Again), "failed", ifTrue(b.Failed))
	if len(b.Params) == 0 && b.Answer.IsZero() {
		return write[Backfilled](ctx, c, r)
	}
	return writeJSON[Backfilled](ctx, c, r, struct {
		Params map[string]string `json:"params,omitempty"`
		model.Answer
	}{b.Params, b.Answer})
}

// Backfills lists the past scheduled times that were requested for a job, oldest first.
func (c *Client) Backfills(ctx context.Context, key model.JobKey, page Page) (List[model.Backfill], error) {
	return readList[model.Backfill](ctx, c, backfillPath(key), jobQuery(key), page, Read{})
}

// BackfillState is a past scheduled time for which a run was requested, with the reason why it cannot start, if any.
type BackfillState struct {
	model.Backfill
	// Blocked explains why a queued time cannot start, and how to continue. It is omitted if the time is only waiting
	// for its turn.
	Blocked string `json:"blocked,omitempty"`
	// Covered is true if the time's own run has not succeeded, but a later run has done its work.
	Covered bool `json:"covered,omitempty"`
}

// BackfillStates is [Client.Backfills] with the reason why queued times are blocked.
func (c *Client) BackfillStates(ctx context.Context, key model.JobKey, page Page) (List[BackfillState], error) {
	return readList[BackfillState](ctx, c, backfillPath(key), jobQuery(key), page, Read{})
}

// CancelBackfills removes the scheduled times that have no run yet from a job's backfill queue.
func (c *Client) CancelBackfills(ctx context.Context, key model.JobKey) (Unqueued, error) {
	return write[Unqueued](ctx, c, request{method: http.MethodDelete, path: backfillPath(key), query: jobQuery(key)})
}

func backfillPath(key model.JobKey) string { return jobPath(key) + "/backfill" }
