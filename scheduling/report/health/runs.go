package health

import (
	"cmp"
	"time"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/errorline"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/needs"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/scheduling/report/internal/waits"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// maxWaitsSeen bounds the waiting shards that are examined.
	maxWaitsSeen = 50_000
	// maxTasksSeen bounds the tasks and shards of running runs that are searched for failures.
	maxTasksSeen = 20_000
	// A task takes unusually long after unusualFactor times the average or the usual duration of its job, whichever is
	// longer, but not before minUnusual.
	unusualFactor = 10
	minUnusual    = model.Duration(time.Hour)
)

// checkRuns reports the tasks that wait for an approval, a poll or another job's run, and the runs that take too long
// or have a failed shard.
func (h *Health) checkRuns() api.Finding {
	c, chosen, seen := h.collector(), scan.JobChooser(h.View, h.Jobs), 0
	tasks, runs := map[[2]string]bool{}, map[string]bool{}
	examine := func(s *model.Shard) {
		task := [2]string{s.RunID, s.Task}
		if !tasks[task] && chosen(s.JobKey()) && (h.addWait(c, s) || h.addLongTask(c, s)) {
			tasks[task], runs[s.RunID] = true, true
		}
	}
	for s := range waits.Shards(h.View) {
		seen++
		if seen > maxWaitsSeen {
			break
		}
		examine(s)
	}
	for s := range h.View.Held() {
		examine(s)
	}
	tasksSeen := 0
	for entry := range h.View.Catalog().Runs(catalog.RunQuery{Jobs: h.Jobs, States: []model.RunState{model.RunRunning}}) {
		if tasksSeen < maxTasksSeen {
			tasksSeen += h.addFailedShard(c, entry.Row)
		}
		if r := entry.Row; r.Slow && !runs[r.ID] {
			c.add(model.SeverityWarning, func() api.Problem {
				p := h.problemOfRun(model.ProblemRunSlow, r, r.StartedAt)
				p.Text = h.text("a run of job %s started at %s, and has exceeded its expected_duration", r.JobKey(), r.StartedAt.Seconds())
				return p
			})
		}
	}
	h.addDroppedSuccesses(c)
	return c.finding(h.text("no run is slow, or waits for an approval, a poll or another job"))
}

// addFailedShard adds a running run that has a failed shard, and returns the number of rows that it has read.
func (h *Health) addFailedShard(c *collector, r *model.Run) int {
	s, task, visited := scan.FailedShard(h.View, r)
	if s == nil {
		return visited
	}
	c.add(model.SeverityWarning, func() api.Problem {
		a := s.LastAttempt()
		p := h.problemOfRun(model.ProblemShardFailed, r, a.EndedAt)
		p.Text = h.text("task %s of job %s has failed, and the rest of the run continues", s.Task, r.JobKey())
		if task.Shards > 1 {
			p.Text = h.text("%d of %d shards of task %s of job %s have failed, and the rest of the run continues", task.Failed, task.Shards, s.Task, r.JobKey())
		}
		if node := h.View.NodeName(cmp.Or(a.Node, s.NodeID)); node != "" {
			p.Text += h.text("; a failure occurred on node %s", node)
		}
		p.Fix = h.text(`see "rota why %s"`, r.ID)
		return p
	})
	return visited
}

func (h *Health) problemOfRun(kind string, r *model.Run, since model.Time) api.Problem {
	return api.Problem{
		Kind: kind, Namespace: r.Namespace, Job: r.Job, RunID: r.ID, Since: since,
		Fix: h.text(`see "rota why %s"; if the job needs this long, give it a longer expected_duration`, r.ID),
	}
}

// intendedWait is a wait that a job asks for. deadline is unset if it has no timeout.
type intendedWait struct {
	kind            string
	since, deadline model.Time
}

// intendedWaitOf returns the wait of a shard; since is unset if there is none. A poll also waits while it checks.
func (h *Health) intendedWaitOf(s *model.Shard) intendedWait {
	switch {
	case s.Wait.Is(model.WaitApproval):
		return intendedWait{model.ProblemApproval, s.Current.StartedAt, s.Wait.Until}
	case s.Wait.Is(model.WaitRun):
		return intendedWait{model.ProblemAwaitedRun, s.Current.StartedAt, s.Wait.Until}
	case s.PollUntil != 0:
		if task := h.View.Spec(h.View.Run(s.RunID)).Task(s.Task); task != nil && task.Poll != nil {
			return intendedWait{model.ProblemPoll, s.PollUntil.Add(-task.Poll.Timeout), s.PollUntil}
		}
	}
	return intendedWait{}
}

// waitOverdueAt returns the time at which a wait of a job without an expected_duration becomes overdue.
func (h *Health) waitOverdueAt(job model.JobKey, w intendedWait) (at model.Time) {
	if w.deadline != 0 {
		at = lastQuarter(w.since, w.deadline)
	}
	if w.deadline == 0 || w.kind == model.ProblemApproval {
		at = model.Earliest(at, w.since.Add(intendedFor))
	}
	if w.kind != model.ProblemApproval { // people are too irregular
		at = model.Earliest(at, h.unusualAt(job, w.since))
	}
	if stats := h.View.Stats(job); stats != nil {
		at = max(at, w.since.Add(2*stats.UsualTook))
	}
	return at
}

// unusualAt returns the time from which a task of a job has taken unusually long. It is unset if that is unknown.
func (h *Health) unusualAt(job model.JobKey, startedAt model.Time) model.Time {
	stats := h.View.Stats(job)
	average, known := stats.AverageDuration()
	if !known {
		return 0
	}
	return startedAt.Add(max(unusualFactor*max(average, stats.UsualDuration(0)), minUnusual))
}

// addWait adds the intended wait of a shard, and reports whether it has one.
func (h *Health) addWait(c *collector, s *model.Shard) bool {
	w := h.intendedWaitOf(s)
	if w.since == 0 {
		return false
	}
	r := h.View.Run(s.RunID)
	overdueAt, severity := r.SlowAt, model.SeverityDegraded
	if !r.Slow {
		overdueAt = cmp.Or(overdueAt, h.waitOverdueAt(s.JobKey(), w))
		severity = h.onceOverdue(severity, overdueAt)
	}
	var missing []string
	if w.kind == model.ProblemApproval {
		missing = needs.MissingApprovers(h.View, h.Now, h.SignInGroups, r, s.Task)
	}
	if missing != nil {
		overdueAt, severity = w.since, model.SeverityDegraded
	}
	c.add(severity, func() api.Problem {
		p := h.problemOfRun(w.kind, r, w.since)
		p.OverdueAt, p.Cause, p.Text = overdueAt, h.View.WaitCause(s), h.describeWait(s, w)
		if w.kind == model.ProblemApproval {
			p.Question = s.Wait.Message
			p.Fix = h.text(`run "rota approve %s %s" or "rota reject %[1]s %[2]s"`, r.ID, s.Task)
		}
		if missing != nil {
			p.Text = h.text("nobody can approve task %s of job %s: no token or sign-in group that may decide matches %s", s.Task, s.JobKey(), model.Few(missing, 5))
			p.Fix = h.text(`create a token for an approver, or correct the job and run "rota cancel %s"`, r.ID)
		}
		return p
	})
	return true
}

func (h *Health) describeWait(s *model.Shard, w intendedWait) (text string) {
	switch w.kind {
	case model.ProblemApproval:
		text = h.text("task %s of job %s has been waiting for approval since %s", s.Task, s.JobKey(), w.since.Seconds())
	case model.ProblemAwaitedRun:
		text = h.text("task %s of job %s has been waiting for a run of job %s since %s", s.Task, s.JobKey(), s.Wait.Job, w.since.Seconds())
	default:
		text = h.text("task %s of job %s has been polling without success since %s", s.Task, s.JobKey(), w.since.Seconds())
	}
	if w.deadline != 0 {
		text += h.text(", and times out at %s", w.deadline.Seconds())
	}
	if w.kind == model.ProblemPoll && len(s.Past) > 0 && !h.forAlerts {
		if line := errorline.Of(&s.Past[len(s.Past)-1]); line != "" {
			text += h.text("; the last poll printed: %s", line)
		}
	}
	return text
}

// addLongTask adds a running shard that has taken unusually long, and reports whether it has. It leaves out the jobs that
// set their own limits, and those that are already reported as stalled.
func (h *Health) addLongTask(c *collector, s *model.Shard) bool {
	since := s.Current.StartedAt
	if s.State != model.ShardRunning || h.Now < since.Add(minUnusual) {
		return false
	}
	at, version := h.unusualAt(s.JobKey(), since), h.View.Version(s.JobKey(), s.Version)
	if version == nil {
		return false
	}
	outline, stats := version.Outline(), cmp.Or(h.View.Stats(s.JobKey()), &model.JobStats{})
	unknown := at == 0
	if unknown && outline.Repeat != 0 { // such a job is never due again, so it cannot be found to be stalled
		at = since.Add(max(min(unusualFactor*outline.Repeat, intendedFor), unusualFactor*stats.LastTook))
	}
	hasLimit := outline.HasTimeout || outline.Expected != 0
	if at == 0 || h.Now < at || hasLimit || stats.Stall != nil {
		return false
	}
	c.add(model.SeverityWarning, func() api.Problem {
		p := h.problemOfRun(model.ProblemLongTask, h.View.Run(s.RunID), since)
		p.Text = h.text("task %s of job %s has been running since %s, although the job takes %s on average", s.Task, s.JobKey(), since.Seconds(), translation.Lasted(0, model.Time(stats.UsualTook)))
		if unknown {
			p.Text = h.text("task %s of job %s has been running since %s, and the job does not repeat until it ends", s.Task, s.JobKey(), since.Seconds())
		}
		return p
	})
	return true
}

// addDroppedSuccesses reports the jobs that have recently had to forget a value of run.task_last_success.
func (h *Health) addDroppedSuccesses(c *collector) {
	const reportedFor = 7 * model.Day
	for j := range h.candidateJobs() {
		if j.Row == nil || j.Stats == nil || j.Stats.SuccessDroppedAt == 0 || h.Now > j.Stats.SuccessDroppedAt.Add(reportedFor) {
			continue
		}
		c.add(model.SeverityWarning, func() api.Problem {
			return api.Problem{
				Kind: model.ProblemSuccessesDropped, Namespace: j.Key.Namespace, Job: j.Key.Name,
				Text: h.text("job %s has more than %d combinations of a task and params, so run.task_last_success is empty for the oldest ones", j.Key, model.MaxTaskSuccesses),
				Fix:  h.text("remove the params that differ in every run, or divide the work among several jobs"),
			}
		})
	}
}
