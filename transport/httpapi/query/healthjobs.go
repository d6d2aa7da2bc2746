package query

import (
	"cmp"
	"strings"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// maxStalledShards and maxStalledRuns bound the search of the queue for runs that wait after their start.
	// Each such run costs the decoding of a spec.
	maxStalledShards = 20_000
	maxStalledRuns   = 1000
)

func (h *Health) checkPauses() api.Finding {
	var found []api.Problem
	for _, p := range h.View.Settings().Pauses {
		if p.Namespace != "" && p.Namespace != cmp.Or(h.Jobs.Namespace, p.Namespace) {
			continue
		}
		text := h.text("jobs are paused: %s ran rota pause %s, %s ago", cmp.Or(p.By, h.text("an operator")), p.PauseScope, h.age(p.At))
		if p.Binding {
			text += h.text("; the pause is binding")
		}
		if p.Ending {
			text += h.text(", and its resume has not finished")
		}
		found = append(found, api.Problem{Text: text, Namespace: p.Namespace, Since: p.At})
	}
	return wording{
		ok: h.text("no bulk pause is active"), many: h.format("%d bulk pauses are active; %s"),
		advice: h.text("to end a bulk pause, run rota resume with the same flags"),
	}.finding(found, len(found))
}

// checkQuotas reports the namespaces that have reached a limit. A quota that is full is working as intended, so this is
// only information; checkWaiting reports the runs that wait too long because of it.
func (h *Health) checkQuotas() api.Finding {
	var found []api.Problem
	for q := range h.View.Quotas() {
		if q.Namespace != cmp.Or(h.Jobs.Namespace, q.Namespace) {
			continue
		}
		if full := h.fullLimits(q, h.View.QuotaUsage(q.Namespace)); len(full) > 0 {
			found = append(found, api.Problem{Namespace: q.Namespace, Text: h.text("namespace %s has reached its quota: %s", q.Namespace, strings.Join(full, h.text(", ")))})
		}
	}
	return wording{
		ok: h.text("no quota is full"), many: h.format("%d quotas are full; %s"),
		advice: h.text("see rota quotas; an admin raises a limit with rota quotas set"),
		status: api.HealthInfo,
	}.finding(found, len(found))
}

// fullLimits describes the limits of a quota that have been reached.
func (h *Health) fullLimits(q *model.Quota, usage model.QuotaUsage) (full []string) {
	check := func(name string, used int, limit *int) {
		if limit != nil && used >= *limit {
			full = append(full, h.text("%s %d of %d", name, used, *limit))
		}
	}
	check(h.text("weight"), usage.Weight, q.MaxWeight)
	check(h.text("jobs"), usage.Jobs, q.MaxJobs)
	check(h.text("waiting runs"), usage.Waiting, q.MaxWaiting)
	return full
}

// checkCalendars reports lists of days that end too soon. No work has gone wrong by that yet.
func (h *Health) checkCalendars() api.Finding {
	var found []api.Problem
	for c := range h.View.Calendars() {
		if text := h.CalendarWarning(c, h.Now.Time()); text != "" && c.Namespace == cmp.Or(h.Jobs.Namespace, c.Namespace) {
			found = append(found, api.Problem{Text: h.introduce(h.text("calendar %s lacks upcoming dates", c.Name), text), Namespace: c.Namespace})
		}
	}
	return wording{
		ok: h.text("no calendar ends soon"), many: h.format("%d calendars end soon; %s"),
		advice: h.text("add the missing days to the calendar's file and apply it"),
		status: api.HealthInfo,
	}.finding(found, len(found))
}

// troubledJobs counts the jobs that are in trouble, and describes those whose trouble is newest. A job that is
// paused has been seen to.
func (h *Health) troubledJobs(trouble func(*model.JobStats) (model.Time, bool), describe func(*catalog.Job) api.Problem) (found []api.Problem, count int) {
	newest := shortlist[*catalog.Job]{size: maxProblems}
	for j := range h.View.Catalog().Jobs(h.Jobs, model.JobKey{}) {
		if j.Row == nil || j.Stats == nil {
			continue
		}
		if since, is := trouble(j.Stats); is && !j.Row.Paused && !j.Row.Deleting {
			newest.add(-since, j)
		}
	}
	for since, j := range newest.all() {
		p := describe(j)
		p.Namespace, p.Job, p.Since = j.Key.Namespace, j.Key.Name, -since
		p.Text = h.withCause(p.Text, p.Cause)
		if s := h.View.SilenceOfJob(j.Key, h.Now); s != nil {
			p.Text += h.text(" (silenced until %s)", s.EndsAt.Seconds())
		}
		found = append(found, p)
	}
	return found, newest.total
}

func (h *Health) checkFailing() api.Finding {
	failing := func(s *model.JobStats) (model.Time, bool) {
		if s.FailedInRow == 0 && s.Stall != nil {
			return s.Stall.From, true
		}
		return s.FailingSince, s.FailedInRow > 0
	}
	return wording{ok: h.text("no job is failing"), many: h.format("%d jobs are failing; %s"), advice: h.text("see rota why JOB and rota logs JOB")}.
		finding(h.troubledJobs(failing, h.describeFailing))
}

func (h *Health) describeFailing(j *catalog.Job) api.Problem {
	if j.Stats.FailedInRow == 0 {
		p := api.Problem{Text: h.text("job %s is stalled", j.Key), Cause: j.Stats.Stall}
		if r := first(h.View.ActiveRuns(j.Key)); r != nil {
			p.RunID = r.ID
		}
		return p
	}
	p := api.Problem{Text: h.text("job %s failed", j.Key)}
	if n := j.Stats.FailedInRow; n > 1 {
		p.Text += h.text(" %d times in a row", n)
	}
	if r := h.unrepairedRun(j.Key); r != nil {
		p.Text += h.text(", %s ago", h.age(r.EndedAt))
		if r.For != 0 {
			p.Text += h.text(", in a run for %s", r.For.Seconds())
		}
		p.RunID, p.Cause = r.ID, r.Failure
	}
	return p
}

// unrepairedRun returns the latest failed run of a job that no other run has repeated successfully, or nil.
func (h *Health) unrepairedRun(job model.JobKey) *model.Run {
	repaired := 0
	for r := range h.View.RunsBack(job) {
		if r.State != model.RunFailed {
			continue
		}
		if successor, _ := h.View.SuccessorOf(r); successor == "" || h.View.RunActive(successor) {
			return r
		}
		if repaired++; repaired == lookBack {
			break
		}
	}
	return nil
}

func (h *Health) checkMissed() api.Finding {
	missed := func(s *model.JobStats) (model.Time, bool) { return s.MissedAt, s.MissedAt != 0 }
	return wording{
		ok: h.text("no job has missed its latest scheduled time"), many: h.format("%d jobs have missed a scheduled time; %s"),
		advice: h.text("see rota why JOB; to run the missed times, use rota heal"),
	}.
		finding(h.troubledJobs(missed, h.describeMissed))
}

func (h *Health) describeMissed(j *catalog.Job) api.Problem {
	p := api.Problem{Text: h.text("job %s missed %s", j.Key, j.Stats.MissedAt.Seconds())}
	if f := h.View.FireCovering(j.Key, j.Stats.MissedAt); f != nil {
		p.Cause = f.Cause
	}
	return p
}

func (h *Health) checkWaiting() api.Finding {
	before := h.Now.Add(-model.Duration(h.Overdue))
	longest := shortlist[*model.Run]{size: maxProblems}
	for r := range h.View.Catalog().Runs(catalog.RunQuery{Jobs: h.Jobs, States: []model.RunState{model.RunPending}}) {
		since := max(r.Row.CreatedAt, r.Row.NotBefore)
		if since >= before || r.Row.Retries > 0 || h.View.WaitsForResume(r.Row) {
			continue
		}
		if r.Row.OnPause() == model.PauseHolds || r.Row.Cause.Is(model.CausePaused) {
			since = max(since, h.View.Job(r.Row.JobKey()).ResumedAt)
		}
		if since < before {
			longest.add(since, r.Row)
		}
	}
	stalled := h.addStalled(&longest, before)
	var found []api.Problem
	for since, r := range longest.all() {
		p := api.Problem{Namespace: r.Namespace, Job: r.Job, RunID: r.ID, Since: since, Text: h.text("a run of job %s has been waiting for %s", r.JobKey(), h.age(since))}
		p.Cause = shardWaitsFor(h.View, r, cmp.Or(stalled[r.ID], h.View.Shard(r.ID, r.Gate, 0)), h.Waiting)
		p.Text = h.withCause(p.Text, p.Cause)
		found = append(found, p)
	}
	w := wording{ok: h.text("no run has been waiting longer than %s", h.Overdue), many: h.format("%d runs are overdue; %s"), advice: h.text("see rota top and rota why JOB")}
	blocked, queues := h.blockedQueues()
	if queues > 0 {
		w.many = h.format("%d runs or backfill queues are blocked; %s")
	}
	return w.finding(append(found, blocked...), longest.total+queues)
}

// blockedQueues counts the unpaused jobs whose backfill queue is blocked, and describes the first few. It visits only
// jobs that have a queue.
func (h *Health) blockedQueues() (found []api.Problem, count int) {
	chosen := jobChooser(h.View, h.Jobs)
	for key := range h.View.JobsWithQueuedBackfills() {
		if job := h.View.Job(key); job == nil || job.Paused || job.Deleting || !chosen(key) {
			continue
		}
		why := h.View.BackfillsBlocked(key)
		if why == "" {
			continue
		}
		if count++; count <= maxProblems {
			found = append(found, api.Problem{Namespace: key.Namespace, Job: key.Name,
				Text: h.text("the backfill queue of job %s is blocked, because %s", key, why)})
		}
	}
	return found, count
}

// addStalled adds the runs that have started or were retried, and have had a shard in the queue since before
// a time. It returns those shards by the ID of their run.
func (h *Health) addStalled(runs *shortlist[*model.Run], before model.Time) map[string]*model.Shard {
	first, chosen, seen := map[string]*model.Shard{}, jobChooser(h.View, h.Jobs), 0
	for s := range h.View.Pending() {
		if seen++; s.Line >= before || seen > maxStalledShards || len(first) == maxStalledRuns {
			break
		}
		if first[s.RunID] != nil || !chosen(s.JobKey()) {
			continue
		}
		if r := h.View.Run(s.RunID); r.State == model.RunRunning || r.Retries > 0 && !h.View.WaitsForResume(r) {
			first[r.ID] = s
			if since := queuedSince(h.View, r, s); since < before {
				runs.add(since, r)
			}
		}
	}
	return first
}
