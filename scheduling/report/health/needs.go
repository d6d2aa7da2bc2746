package health

import (
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/needs"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// skippingFor is how long after its first skipped time the pause of a job that other jobs need becomes overdue.
const skippingFor = model.Duration(time.Hour)

// checkNeeds reports what the next runs of jobs, and the next messages of receivers, need and would not get.
func (h *Health) checkNeeds() api.Finding {
	c := h.collector()
	var timetables cronspec.Cache
	for _, u := range h.survey().Unmet {
		jobs := h.affected(u.Namespace, u.Jobs)
		if jobs == nil || u.Kind == model.ProblemUpstreamUnscheduled && h.runsWithoutSchedule(u) {
			continue
		}
		p := api.Problem{Kind: u.Kind, Namespace: u.Namespace, Subject: u.Subject, Affected: jobs}
		c.add(h.judgeUnmet(&p, u, &timetables), func() api.Problem {
			p.Text, p.Fix = h.describeUnmet(u, h.nameJobs(u.Namespace, jobs))
			return p
		})
	}
	for r := range h.View.Receivers() {
		for _, name := range r.Spec.Secrets() {
			secret := model.JobKey{Namespace: r.Spec.Namespace, Name: name}
			if !h.shows(secret.Namespace) || h.View.Secret(secret.Namespace, name) != nil {
				continue
			}
			c.add(model.SeverityWarning, func() api.Problem {
				p := api.Problem{Kind: model.ProblemNoSecret, Namespace: secret.Namespace, Subject: name}
				p.Text, p.Fix = h.describeMissingSecret(secret, h.text("receiver %s", r.Spec.Key()))
				return p
			})
		}
	}
	h.addUncovered(c)
	return c.finding(h.text("no job lacks a secret, a node, a pool or another job"))
}

// judgeUnmet returns the severity of an unmet need. If the need is unmet on purpose, it also sets the problem's times.
func (h *Health) judgeUnmet(p *api.Problem, u *needs.Unmet, timetables *cronspec.Cache) string {
	switch {
	case u.Kind == model.ProblemUpstreamIdle:
		upstream := h.View.Whole().Catalog().Job(model.KeyIn(u.Namespace, u.Subject))
		if !upstream.Row.Paused { // it is in shadow mode
			return model.SeverityWarning
		}
		pause := new(h.View.Whole().CurrentPause(upstream.Row))
		table, _ := timetables.Of(upstream.Version) // the firing loop reports an error
		overdueAt := pause.At.Add(intendedFor)
		if skipped := table.NextRun(pause.At).Time; skipped != 0 {
			overdueAt = skipped.Add(skippingFor)
		}
		p.Since, p.OverdueAt = pause.At, pauseOverdueAt(pause, overdueAt)
		return h.onceOverdue(model.SeverityDegraded, p.OverdueAt)
	case u.Kind != model.ProblemNoNode:
	case autoscalerMayMeet(&h.View.Whole().Settings().Autoscale, u):
		return model.SeverityInfo
	case u.Node != nil: // a drain is intended, and a lost or faulty node has its own alert
		p.Since, p.OverdueAt = u.Node.StatusSetAt, u.Node.StatusSetAt.Add(intendedFor)
		return h.onceOverdue(model.SeverityWarning, p.OverdueAt)
	}
	return model.SeverityWarning
}

// autoscalerMayMeet reports whether the autoscaler may provide a missing node once a run waits for it.
func autoscalerMayMeet(a *model.Autoscale, u *needs.Unmet) bool {
	switch {
	case !a.On() || u.Watched:
		return false
	case a.Provider == model.ProviderStandby:
		return u.Node != nil && u.Node.Status == model.NodeStandby && !a.Ignores(u.Node)
	}
	return u.Node == nil && !u.Pinned
}

// runsWithoutSchedule reports whether the removal of a job's schedules seems intended, because the job has run since
// or the edit is old.
func (h *Health) runsWithoutSchedule(u *needs.Unmet) bool {
	j := h.View.Whole().Catalog().Job(model.KeyIn(u.Namespace, u.Subject))
	latest := fsm.First(h.View.Whole().RunsBack(j.Key))
	return h.Now > j.Version.CreatedAt.Add(warnAhead) || latest != nil && latest.Version == j.Row.Version
}

// describeSharedJob is describeUnmet for a need of another namespace's job, of which it must reveal only times and results.
func (h *Health) describeSharedJob(u *needs.Unmet, jobs string) (text, fix string) {
	fix = h.text("ask the owner of that job, or change the jobs that need it")
	if u.Kind == model.ProblemBrokenLink {
		return h.text("%s cannot use job %s", jobs, u.Subject) + h.text(": ") + u.Detail, fix
	}
	return h.text("job %s does not run at present, but is needed by %s", u.Subject, jobs), fix
}

// describeUnmet describes an unmet need. jobs names the jobs that have it.
func (h *Health) describeUnmet(u *needs.Unmet, jobs string) (text, fix string) {
	aboutJobs := []string{model.ProblemBrokenLink, model.ProblemUpstreamIdle, model.ProblemUpstreamUnscheduled}
	if slices.Contains(aboutJobs, u.Kind) && model.IsForeign(u.Subject) {
		return h.describeSharedJob(u, jobs)
	}
	subject := model.JobKey{Namespace: u.Namespace, Name: u.Subject}
	switch u.Kind {
	case model.ProblemNoSecret:
		return h.describeMissingSecret(subject, jobs)
	case model.ProblemNoApp:
		return h.text("executor app %s is not declared, but is needed by %s", subject, jobs), h.text("declare the app in a job file, and apply that file")
	case model.ProblemPoolTooSmall:
		return h.text("pool %s is too small for %s: its limit is %d, and a task takes up to %d", u.Subject, jobs, u.Limit, u.Weight),
			h.text("raise the pool's limit, or lower the task's weight in that pool")
	case model.ProblemQuotaTooSmall:
		return h.text("the quota of namespace %s is too small for %s: its max_weight is %d, and a task weighs up to %d", u.Subject, jobs, u.Limit, u.Weight),
			h.text("see rota quotas; an admin raises a limit with rota quotas set")
	case model.ProblemBrokenLink:
		text = h.text("%s cannot use job %s", jobs, subject)
		return text + h.text(": ") + u.Detail, h.text(`change the reference, or restore the other job with "rota rollback %s"`, translation.ArgumentOf(subject))
	case model.ProblemUnscheduledWait:
		return h.text("%s will wait for a run of job %s that is not scheduled", jobs, subject) + h.text(": ") + u.Detail, h.text("align the schedules of the jobs")
	case model.ProblemUpstreamUnscheduled:
		return h.text("job %s no longer has a schedule, but is needed by %s", subject, jobs), h.text("give that job a schedule again; if it is started by hand now, run it once")
	case model.ProblemNeverDue:
		return h.text("%s will never be due again, because its blackouts or its calendar skip all of its times", jobs),
			h.text("correct the schedule; to disable the job, set paused = true instead")
	case model.ProblemUpstreamIdle:
		return h.describeIdleUpstream(h.View.Job(subject), jobs)
	}
	if u.Node != nil {
		return h.text("no node in use meets the requirements of %s (%s); node %s meets them, but has the status %s", jobs, u.Subject, u.Node.Name, h.statusName(u.Node.Status)),
			h.text(`return that node to service; "rota nodes %s" shows why it is out of use`, u.Node.Name)
	}
	return h.text("no node meets the requirements of %s (%s)", jobs, u.Subject), h.text(`add such a node, or change the requirements; "rota nodes" lists the nodes`)
}

func (h *Health) describeMissingSecret(secret model.JobKey, user string) (text, fix string) {
	return h.text("secret %s does not exist, but is needed by %s", secret, user), h.text(`store it with "rota secret put %s"`, translation.ArgumentOf(secret))
}

func (h *Health) describeIdleUpstream(upstream *model.Job, jobs string) (text, fix string) {
	key := upstream.Key()
	if !upstream.Paused {
		return h.text("job %s is in shadow mode, but is needed by %s", key, jobs), h.text(`start running it with "rota shadow release %s"`, translation.ArgumentOf(key))
	}
	return h.text("%s cannot proceed, because %s", jobs, h.describePause(key, new(h.View.CurrentPause(upstream)))),
		h.text(`run "rota resume %s", or pause the jobs that need it`, translation.ArgumentOf(key))
}
