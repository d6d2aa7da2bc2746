package health

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/scheduling/report/internal/waits"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// maxStalledShards and maxStalledRuns bound the search of the queue for runs that wait after their start.
	// Each such run costs the decoding of a spec.
	maxStalledShards = 20_000
	maxStalledRuns   = 1000
	// maxExplainedWaits bounds the runs of a namespace and kind whose causes are computed, which may involve every node.
	maxExplainedWaits = 50
)

// waitingRun is a run whose next shard has not started.
type waitingRun struct {
	*model.Run
	// shard is nil if the run itself has not started.
	shard *model.Shard
	// blocked is true if the wait needs an alert. Apply sends the event late only for a run that has not started.
	blocked bool
}

// checkWaiting reports the runs that have waited for longer than h.Overdue. It warns earlier if a task of a run that has
// started exceeds its job's late_after.
func (h *Health) checkWaiting() api.Finding {
	before := h.Now.Add(-model.Duration(h.Overdue))
	longest := scan.Shortlist[waitingRun]{Size: h.limit()}
	for r := range h.View.Catalog().Runs(catalog.RunQuery{Jobs: h.Jobs, States: []model.RunState{model.RunPending}}) {
		since := max(r.Row.CreatedAt, r.Row.NotBefore)
		if since >= before || r.Row.Retries > 0 || h.View.WaitsForResume(r.Row) {
			continue
		}
		if r.Row.OnPause() == model.PauseHolds || r.Row.Cause.Is(model.CausePaused) {
			since = max(since, h.View.Job(r.Row.JobKey()).ResumedAt)
		}
		if since < before {
			longest.Add(since, waitingRun{Run: r.Row})
		}
	}
	h.addStalled(&longest, before)
	var found []api.Problem
	explained := map[model.ProblemKey]int{}
	for since, r := range longest.All() {
		p := api.Problem{
			Kind: model.ProblemRunWaiting, Namespace: r.Namespace, Job: r.Job, RunID: r.ID, Since: since,
			Text: h.text("a run of job %s has been waiting for %s", r.JobKey(), h.age(since)),
		}
		if r.blocked {
			p.Kind, p.Text = model.ProblemRunBlocked, p.Text+h.text(" to start task %s", r.shard.Task)
		}
		if since >= before {
			p.Severity = model.SeverityWarning
		}
		class := model.ProblemKey{Kind: p.Kind, Namespace: p.Namespace}
		if explained[class] < maxExplainedWaits && h.Waiting != nil {
			explained[class]++
			p.Cause = waits.CauseOfShard(h.View, r.Run, cmp.Or(r.shard, h.View.Shard(r.ID, r.Gate, 0)), h.Waiting)
		}
		p.Text = h.withCause(p.Text, p.Cause)
		found = append(found, p)
	}
	w := wording{ok: h.text("no run has been waiting longer than %s", h.Overdue), many: h.format("%d runs are overdue; %s"), advice: h.text("see rota top and rota why JOB")}
	blocked, queues := h.blockedQueues()
	if queues > 0 {
		w.many = h.format("%d runs or backfill queues are blocked; %s")
	}
	return w.ofFirst(append(found, blocked...), longest.Total+queues)
}

// blockedQueues counts the unpaused jobs whose backfill queue is blocked, and describes the first few. It visits only
// jobs that have a queue.
func (h *Health) blockedQueues() (found []api.Problem, count int) {
	chosen := scan.JobChooser(h.View, h.Jobs)
	for key := range h.View.JobsWithQueuedBackfills() {
		if job := h.View.Job(key); job == nil || job.Paused || job.Deleting || !chosen(key) {
			continue
		}
		why := h.View.BackfillsBlocked(key)
		if why == "" {
			continue
		}
		count++
		if count <= h.limit() {
			found = append(found, api.Problem{Kind: model.ProblemBackfillBlocked, Namespace: key.Namespace, Job: key.Name,
				Text: h.text("the backfill queue of job %s is blocked, because %s", key, why)})
		}
	}
	return found, count
}

// addStalled adds the runs that have started or were retried, and that have a shard which is blocked or has been in the
// queue since before a time.
func (h *Health) addStalled(runs *scan.Shortlist[waitingRun], before model.Time) {
	examined, chosen, seen := map[string]bool{}, scan.JobChooser(h.View, h.Jobs), 0
	for s := range h.View.Pending() {
		seen++
		if s.Line >= h.Now || seen > maxStalledShards || len(examined) == maxStalledRuns {
			break
		}
		if examined[s.RunID] || !chosen(s.JobKey()) {
			continue
		}
		if r := h.View.Run(s.RunID); r.State == model.RunRunning || r.Retries > 0 && !h.View.WaitsForResume(r) {
			examined[r.ID] = true
			since := waits.QueuedSince(h.View, r, s)
			if blocked := h.isBlocked(r, s, since); blocked || since < before {
				runs.Add(since, waitingRun{r, s, blocked})
			}
		}
	}
}

// isBlocked reports whether a shard has been queued for longer than its job's late_after, while its run has made no
// progress. Shards that take turns on the available nodes are not blocked, however long the last of them waits.
func (h *Health) isBlocked(r *model.Run, s *model.Shard, since model.Time) bool {
	lateAfter := h.View.Spec(r).LateAfter
	before := h.Now.Add(-cmp.Or(lateAfter, model.Duration(h.Overdue)))
	expected := lateAfter == 0 && h.Now < r.SlowAt
	if expected || max(since, s.NotBefore) >= before {
		return false
	}
	for other := range h.View.Shards(r.ID) {
		if other.State.Held() && other.PollUntil == 0 || other.Current.EndedAt >= before {
			return false
		}
	}
	return true
}
