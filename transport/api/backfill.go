package api

import (
	"context"
	"encoding/json"
	"net/http"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// BackfillOptions says for which times jobs are to run, and how.
type BackfillOptions struct {
	// Period needs its From.
	Period
	// Parallel is how many such runs of a job may be active, 1 to 100; 0 is 1.
	Parallel int
	DryRun   bool
}

func (o BackfillOptions) post(path string, s Selection, pairs ...string) request {
	q := s.query(append(pairs, "from", o.From, "to", o.To, "parallel", unless0(int64(o.Parallel)), "dry_run", strconv.FormatBool(o.DryRun))...)
	return request{method: http.MethodPost, path: path, query: q}
}

// Backfilled is the answer of a heal or a backfill.
type Backfilled struct {
	model.Range
	DryRun bool `json:"dry_run"`
	// Queued counts the times that get a run, LeftOut those that have had one, or may have.
	Queued  int             `json:"queued"`
	LeftOut int             `json:"left_out"`
	Jobs    []BackfilledJob `json:"jobs"`
}

// BackfilledJob is the part of one job.
type BackfilledJob struct {
	model.JobKey
	Queued  int `json:"queued"`
	LeftOut int `json:"left_out"`
	// First and Last are of all its times in the range.
	First model.Time `json:"first"`
	Last  model.Time `json:"last"`
	// Note is what keeps some from running, now or for good.
	Note string `json:"note,omitempty"`
	// Excluded counts the times that a backfill does not run because the job's schedules exclude them. They are not
	// part of LeftOut.
	Excluded ExcludedTimes `json:"excluded,omitzero"`
}

// ExcludedTimes counts the times that a job's schedules exclude, by the reason.
type ExcludedTimes struct {
	// Bounds counts the times before not_before or after not_after.
	Bounds int `json:"bounds,omitempty"`
	// Blackout counts the times in a blackout.
	Blackout int `json:"blackout,omitempty"`
	// Calendar counts the times on days that only_on excludes.
	Calendar int `json:"calendar,omitempty"`
}

// Unqueued is the answer of DELETE /v1/jobs/{name}/backfill.
type Unqueued struct {
	// Times counts those that were taken out of the queue.
	Times int `json:"times"`
}

// Heal runs the jobs once for each time that was skipped for one of the reasons; without any, for each reason
// but restored. It is safe to repeat.
func (c *Client) Heal(ctx context.Context, s Selection, reasons []string, o BackfillOptions) (Backfilled, error) {
	return write[Backfilled](ctx, c, o.post("/v1/heal", s, "reason", strings.Join(reasons, ",")))
}

// Backfill runs a job once for each past time of its schedules that has had no run; with again, for the
// others too. Without again it is safe to repeat.
func (c *Client) Backfill(ctx context.Context, key model.JobKey, again bool, o BackfillOptions) (Backfilled, error) {
	return write[Backfilled](ctx, c, o.post(backfillPath(key), Selection{Namespace: key.Namespace}, "again", strconv.FormatBool(again)))
}

// BackfillFailed runs a job again for each past time whose latest run has failed. The options need no From.
func (c *Client) BackfillFailed(ctx context.Context, key model.JobKey, o BackfillOptions) (Backfilled, error) {
	return write[Backfilled](ctx, c, o.post(backfillPath(key), Selection{Namespace: key.Namespace}, "failed", "true"))
}

// BackfillParams is the optional body of a backfill request.
type BackfillParams struct {
	// Params are given to each run. A value is a JSON string, number or boolean.
	Params map[string]json.RawMessage `json:"params,omitempty"`
}

// BackfillRequest describes a backfill with all its options.
type BackfillRequest struct {
	BackfillOptions
	// Again also runs the times that have had a run, and Failed only those whose latest run has failed. At most one of
	// them may be set.
	Again, Failed bool
	// Params are given to each run.
	Params map[string]string
}

// BackfillWith is like [Client.Backfill] and [Client.BackfillFailed], and can give parameters to the runs.
func (c *Client) BackfillWith(ctx context.Context, key model.JobKey, b BackfillRequest) (Backfilled, error) {
	pairs := []string{"again", strconv.FormatBool(b.Again)}
	if b.Failed {
		pairs = append(pairs, "failed", "true")
	}
	r := b.post(backfillPath(key), Selection{Namespace: key.Namespace}, pairs...)
	if len(b.Params) == 0 {
		return write[Backfilled](ctx, c, r)
	}
	return writeJSON[Backfilled](ctx, c, r, map[string]any{"params": b.Params})
}

// Backfills lists the past times that a job was asked to run for, oldest first.
func (c *Client) Backfills(ctx context.Context, key model.JobKey, page Page) (List[model.Backfill], error) {
	return readList[model.Backfill](ctx, c, backfillPath(key), jobQuery(key), page, Read{})
}

// BackfillState is a past time that a job was asked to run for, with what keeps it from starting.
type BackfillState struct {
	model.Backfill
	// Blocked explains why a queued time cannot start, and how to continue. It is empty if the time only waits for its turn.
	Blocked string `json:"blocked,omitempty"`
}

// BackfillStates is [Client.Backfills] with the reason why queued times are blocked.
func (c *Client) BackfillStates(ctx context.Context, key model.JobKey, page Page) (List[BackfillState], error) {
	return readList[BackfillState](ctx, c, backfillPath(key), jobQuery(key), page, Read{})
}

// CancelBackfills takes the times out of a job's queue that have no run yet.
func (c *Client) CancelBackfills(ctx context.Context, key model.JobKey) (Unqueued, error) {
	return write[Unqueued](ctx, c, request{method: http.MethodDelete, path: backfillPath(key), query: jobQuery(key)})
}

func backfillPath(key model.JobKey) string { return jobPath(key) + "/backfill" }
