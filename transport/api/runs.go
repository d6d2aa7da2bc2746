package api

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// RunFilter selects the runs to list. Fields with zero values are ignored.
type RunFilter struct {
	Namespace string
	Job       string
	State     model.RunState
}

// MinRunID is the minimum length of a prefix that can identify a run. The prefix must also be unique.
const MinRunID = 6

// IsRunID reports whether text has the form of a run's ID, which is a ULID, or of a sufficiently long prefix of one. It
// ignores case.
func IsRunID(text string) bool {
	const letters = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
	return len(text) >= MinRunID && strings.Trim(strings.ToUpper(text), letters) == "" // foreign characters stop Trim
}

func runPath(id string) string { return "/v1/runs/" + url.PathEscape(id) }

// Runs lists runs, newest first.
func (c *Client) Runs(ctx context.Context, filter RunFilter, page Page, opt Read) (List[model.Run], error) {
	q := queryOf("namespace", filter.Namespace, "job", filter.Job, "state", string(filter.State))
	return readList[model.Run](ctx, c, "/v1/runs", q, page, opt)
}

// RunQuery selects the runs to find. Fields with zero values are ignored.
type RunQuery struct {
	Selection
	// Period restricts the time that By selects: scheduled, started or ended. The default is ended if only failed runs are
	// selected, and otherwise scheduled.
	Period
	By               string
	States, Triggers []string
	// Node selects the runs that have started an attempt on this node.
	Node string
	// Reason matches the cause of a wait or a failure, either by its kind or by a part of its message.
	Reason string
	// StartedBy selects the runs that a person, a token, "job NAME" or "node NAME" has started.
	StartedBy string
	// Params selects the runs whose parameters have these values. Each has the form NAME=VALUE.
	Params []string
}

// FindRuns is like Runs, but has more filters.
func (c *Client) FindRuns(ctx context.Context, f RunQuery, page Page, opt Read) (List[model.Run], error) {
	q := f.query("from", f.From, "to", f.To, "by", f.By, "state", strings.Join(f.States, ","), "trigger", strings.Join(f.Triggers, ","), "node", f.Node, "reason", f.Reason,
		"started_by", f.StartedBy)
	for _, param := range f.Params {
		q.Add("param", param)
	}
	return readList[model.Run](ctx, c, "/v1/runs", q, page, opt)
}

// Run returns a run with its tasks, given its ID or a unique prefix of at least six characters. It also returns the log
// index of the response; pass that as Read.After to wait for the next change.
func (c *Client) Run(ctx context.Context, id string, opt Read) (Run, uint64, error) {
	return c.RunPart(ctx, id, RunPart{}, opt)
}

// CancelRun requests the cancellation of a run. Its processes may still be stopping when the call returns.
func (c *Client) CancelRun(ctx context.Context, id string) (Run, error) {
	return write[Run](ctx, c, request{method: http.MethodPost, path: runPath(id) + "/cancel"})
}

// CancelRun is the optional body of a request to cancel a run.
type CancelRun struct {
	// Force also stops the tasks that have run_if_stopped, and prevents them from starting.
	Force bool `json:"force,omitempty"`
}

// ForceCancelRun is like [Client.CancelRun], but it also stops the tasks with run_if_stopped.
func (c *Client) ForceCancelRun(ctx context.Context, id string) (Run, error) {
	return writeJSON[Run](ctx, c, request{method: http.MethodPost, path: runPath(id) + "/cancel"}, CancelRun{Force: true})
}

// RetryRun is the optional body of a request to retry a run.
type RetryRun struct {
	// Latest starts a new run of the job's current version instead of continuing the old run. The response has the
	// new run.
	Latest bool `json:"latest,omitempty"`
	// Update continues the run with the job's current version. It cannot be combined with latest.
	Update bool `json:"update,omitempty"`
	// Keep continues the run although there are doubts about the results that it keeps. Without it or from_tasks, such a
	// request is refused with the reason needs_answer, and the plan of the retry has the question. For a new run of some tasks,
	// it has the same meaning as in a request to start one.
	Keep bool `json:"keep,omitempty"`
	// Rebuilt declares that the latest side run for the run's time has written the results that the run needs again. Unlike
	// keep, it holds only if that side run has done its work, and no other run has started since.
	Rebuilt bool `json:"rebuilt,omitempty"`
	// FromTasks names at most 100 tasks that run again even if they have succeeded, with all tasks that follow them. If the
	// run has succeeded, they run in a new run of the job's current version, which the response has. It cannot be combined
	// with latest.
	FromTasks []string `json:"from_tasks,omitempty"`
	// MarkDone names at most 100 tasks that succeed without running, because a person has done their work. The request
	// is refused if that would pass an approval, or if their output is needed. It cannot be combined with latest.
	MarkDone []string `json:"mark_done,omitempty"`
	// MarkUnstarted lets mark_done pass the steps of called runs that never ran. Without it, such a request is refused.
	// The plan of the retry lists those steps. It requires mark_done.
	MarkUnstarted bool `json:"mark_unstarted,omitempty"`
}

// MaxFromTasks is the maximum length of RetryRun.FromTasks and of RetryRun.MarkDone.
const MaxFromTasks = model.MaxFromTasks

// RetryRunWith is like [Client.RetryRun] with options.
func (c *Client) RetryRunWith(ctx context.Context, id string, o RetryRun) (Run, error) {
	return writeJSON[Run](ctx, c, request{method: http.MethodPost, path: runPath(id) + "/retry"}, o)
}

// PlanRetry returns the tasks that [Client.RetryRunWith] would keep and run, and changes nothing. It does not check
// the job's overlap policy.
func (c *Client) PlanRetry(ctx context.Context, id string, o RetryRun) (model.RetryPlan, error) {
	return writeJSON[model.RetryPlan](ctx, c, request{method: http.MethodPost, path: runPath(id) + "/retry/plan"}, o)
}

// Decision is the optional body of a request to approve or reject a task.
type Decision struct {
	// Comment is a comment that is stored with the decision. It is one line of at most 1,024 bytes.
	Comment string `json:"comment,omitempty"`
	// Attempt is the number of the attempt that the caller has seen. If it is set, the request is refused once a retry
	// has made the task ask again.
	Attempt int `json:"attempt,omitempty"`
}

// Approve lets a task of the approval driver succeed.
func (c *Client) Approve(ctx context.Context, id, task string, d Decision) (Run, error) {
	return writeJSON[Run](ctx, c, request{method: http.MethodPost, path: taskPath(id, task) + "/approve"}, d)
}

// Reject makes a task of the approval driver fail.
func (c *Client) Reject(ctx context.Context, id, task string, d Decision) (Run, error) {
	return writeJSON[Run](ctx, c, request{method: http.MethodPost, path: taskPath(id, task) + "/reject"}, d)
}

// RetryLatest repeats a failed or cancelled run with the current version of its job, and returns the new run. That
// run has the trigger, the time and the given parameters of the old one, and its result counts for that time.
func (c *Client) RetryLatest(ctx context.Context, id string) (Run, error) {
	return writeJSON[Run](ctx, c, request{method: http.MethodPost, path: runPath(id) + "/retry"}, RetryRun{Latest: true})
}

// RetryRun resumes a failed or cancelled run. It repeats the work that did not succeed, and the tasks that depend on
// that work.
func (c *Client) RetryRun(ctx context.Context, id string) (Run, error) {
	return write[Run](ctx, c, request{method: http.MethodPost, path: runPath(id) + "/retry"})
}

// UpdateRun switches an active run to the current version of its job, for all work that has not started.
func (c *Client) UpdateRun(ctx context.Context, id string) (Run, error) {
	return write[Run](ctx, c, request{method: http.MethodPost, path: runPath(id) + "/update"})
}

// RetryShards is a request to retry failed shards of one task.
type RetryShards struct {
	// Shards lists the numbers of the failed shards to retry, counted from 0. By default, all failed shards are retried.
	Shards []int `json:"shards,omitempty"`
	// Keep is as in a retry of the whole run. It matters only if the run has ended.
	Keep bool `json:"keep,omitempty"`
}

// RetryShards repeats the given failed shards of a task, or all its failed shards if none are given, and then the tasks
// that depend on it. The run must be active or failed.
func (c *Client) RetryShards(ctx context.Context, id, task string, shards []int) (Run, error) {
	return c.RetryShardsWith(ctx, id, task, RetryShards{Shards: shards})
}

// RetryShardsWith is like [Client.RetryShards] with options.
func (c *Client) RetryShardsWith(ctx context.Context, id, task string, o RetryShards) (Run, error) {
	return writeJSON[Run](ctx, c, request{method: http.MethodPost, path: taskPath(id, task) + "/retry"}, o)
}

// SetParallel is a request to change how many shards of a task run at once.
type SetParallel struct {
	// MaxParallel is the new limit, from 1 to 10,000. 0 restores the limit in the job's definition.
	MaxParallel int `json:"max_parallel"`
}

// SetParallel changes max_parallel of a task in one active run. Shards that are already running continue.
func (c *Client) SetParallel(ctx context.Context, id, task string, n int) (Run, error) {
	return writeJSON[Run](ctx, c, request{method: http.MethodPut, path: taskPath(id, task) + "/max-parallel"}, SetParallel{n})
}

func taskPath(id, task string) string { return runPath(id) + "/tasks/" + url.PathEscape(task) }

// LogQuery selects the output to read. The defaults are the run's only task, its first shard, the newest attempt, and
// both streams from the beginning.
type LogQuery struct {
	Task    string
	Shard   int
	Attempt int
	// Stream is "stdout", "stderr" or "both".
	Stream string
	// Tail limits the output to this many bytes from its end.
	Tail int64
	// Follow streams new output until the attempt has ended.
	Follow bool
	// Lines, if it is not 0, is the number of lines before the end of each stream to begin at.
	Lines int64
	// Since, if it is not empty, is the time of the first line: RFC 3339, or a duration before now.
	Since string
}

// values returns the parameters that select the attempt and the start of its output.
func (q *LogQuery) values() url.Values {
	return queryOf(
		"task", q.Task, "shard", unless0(int64(q.Shard)), "attempt", unless0(int64(q.Attempt)),
		"stream", q.Stream, "tail", unless0(q.Tail), "lines", unless0(q.Lines), "since", q.Since,
	)
}

// Logs returns a stream of the output of one attempt. The stream has no limit on its size or duration, and is not safe
// for concurrent use. The caller must close it, and can interrupt it by canceling ctx.
//
// If the connection breaks, the client reconnects for up to a minute and resumes without losing or repeating bytes. If
// that is impossible, reading returns an error that wraps ErrLogCut.
func (c *Client) Logs(ctx context.Context, runID string, query LogQuery) (io.ReadCloser, error) {
	q := query.values()
	if query.Follow {
		q.Set("follow", "true")
	}
	l := &logReader{ctx: ctx, client: c, want: query.Tail, next: map[string]int64{}, gaps: map[string]logGap{}, req: request{
		method: http.MethodGet, path: runPath(runID) + "/logs", query: q, header: http.Header{"Accept": {ChunkType}},
	}}
	if err := l.open(); err != nil {
		return nil, err
	}
	return l, nil
}

// NotificationFilter selects the notifications to list. Fields with zero values are ignored.
type NotificationFilter struct {
	Namespace string
	Job       string
	Status    model.NotificationStatus
}

// Notifications lists the pending notifications, and those that have recently failed or been dropped, newest first.
func (c *Client) Notifications(ctx context.Context, filter NotificationFilter, page Page, opt Read) (List[model.Notification], error) {
	q := queryOf("namespace", filter.Namespace, "job", filter.Job, "status", string(filter.Status))
	return readList[model.Notification](ctx, c, "/v1/notifications", q, page, opt)
}
