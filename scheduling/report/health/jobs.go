package health

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/transport/api"
)

// checkQuotas reports the namespaces that have reached a limit. A quota that is full is working as intended, so this is
// only information; checkWaiting reports the runs that wait too long because of it.
func (h *Health) checkQuotas() api.Finding {
	var found []api.Problem
	for q := range h.View.Quotas() {
		if q.Namespace != cmp.Or(h.Jobs.Namespace, q.Namespace) {
			continue
		}
		if full := h.fullLimits(q, h.View.QuotaUsage(q.Namespace)); len(full) > 0 {
			found = append(found, api.Problem{Namespace: q.Namespace, Subject: q.Namespace, Text: h.text("namespace %s has reached its quota: %s", q.Namespace, strings.Join(full, h.text(", ")))})
		}
	}
	return wording{
		ok: h.text("no quota is full"), many: h.format("%d quotas are full; %s"),
		advice: h.text("see rota quotas; an admin raises a limit with rota quotas set"),
		kind:   model.ProblemQuotaFull, severity: model.SeverityInfo,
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

// checkCalendars reports lists of days that end too soon. That is a warning if an active job uses the calendar.
func (h *Health) checkCalendars() api.Finding {
	var found []api.Problem
	for c := range h.View.Calendars() {
		if text := h.CalendarWarning(c, h.Now.Time()); text != "" && c.Namespace == cmp.Or(h.Jobs.Namespace, c.Namespace) {
			p := api.Problem{Text: h.introduce(h.text("calendar %s lacks upcoming dates", c.Name), text), Namespace: c.Namespace, Subject: c.Name}
			if jobs := h.affected(c.Namespace, h.survey().Calendars[c.Key()]); jobs != nil {
				p.Affected, p.Severity = jobs, model.SeverityWarning
			}
			found = append(found, p)
		}
	}
	return wording{
		ok: h.text("no calendar ends soon"), many: h.format("%d calendars end soon; %s"),
		advice: h.text("add the missing days to the calendar's file and apply it"),
		kind:   model.ProblemCalendarEnds, severity: model.SeverityInfo,
	}.finding(found, len(found))
}

// troubledJobs counts the jobs that are in trouble, and describes those whose trouble is newest. A job that is
// paused has been seen to.
func (h *Health) troubledJobs(trouble func(*model.JobStats) (model.Time, bool), describe func(*catalog.Job) api.Problem) (found []api.Problem, count int) {
	newest := scan.Shortlist[*catalog.Job]{Size: h.limit()}
	for j := range h.candidateJobs() {
		if j.Row == nil || j.Stats == nil {
			continue
		}
		if since, is := trouble(j.Stats); is && !j.Row.Paused && !j.Row.Deleting {
			newest.Add(-since, j)
		}
	}
	for since, j := range newest.All() {
		p := describe(j)
		p.Namespace, p.Job, p.Since = j.Key.Namespace, j.Key.Name, -since
		p.Text = h.withCause(p.Text, p.Cause)
		if s := h.View.SilenceOfJob(j.Key, h.Now); s != nil {
			p.Text += h.text(" (silenced until %s)", s.EndsAt.Seconds())
		}
		found = append(found, p)
	}
	return found, newest.Total
}

// candidateJobs yields the chosen jobs that may be failing or may have missed a time. Usually these are few, and it
// takes them from an index. If they are many, a pass over all jobs is faster than a lookup of each.
func (h *Health) candidateJobs() iter.Seq[*catalog.Job] {
	const few = 1000
	var jobs []*catalog.Job
	chosen, seen := scan.JobChooser(h.View, h.Jobs), 0
	for stats := range h.View.Whole().TroubledJobs() {
		seen++
		if seen > few || h.Jobs.Name != "" {
			return h.View.Catalog().Jobs(h.Jobs, model.JobKey{})
		}
		if j := h.View.Catalog().Job(stats.JobKey()); j != nil && chosen(j.Key) {
			jobs = append(jobs, j)
		}
	}
	return slices.Values(jobs)
}

func (h *Health) checkFailing() api.Finding {
	failing := func(s *model.JobStats) (model.Time, bool) {
		if s.FailedInRow == 0 && s.Stall != nil {
			return s.Stall.From, true
		}
		return s.FailingSince, s.FailedInRow > 0
	}
	return wording{kind: model.ProblemJobFailing, ok: h.text("no job is failing"), many: h.format("%d jobs are failing; %s"), advice: h.text("see rota why JOB and rota logs JOB")}.
		ofFirst(h.troubledJobs(failing, h.describeFailing))
}

func (h *Health) describeFailing(j *catalog.Job) api.Problem {
	if j.Stats.FailedInRow == 0 {
		p := api.Problem{Text: h.text("job %s is stalled", j.Key), Cause: j.Stats.Stall}
		if r := scan.First(h.View.ActiveRuns(j.Key)); r != nil {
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
		repaired++
		if repaired == scan.LookBack {
			break
		}
	}
	return nil
}

func (h *Health) checkMissed() api.Finding {
	missed := func(s *model.JobStats) (model.Time, bool) { return s.MissedAt, s.MissedAt != 0 }
	return wording{
		kind: model.ProblemJobMissed,
		ok:   h.text("no job has missed its latest scheduled time"), many: h.format("%d jobs have missed a scheduled time; %s"),
		advice: h.text("see rota why JOB; to run the missed times, use rota heal"),
	}.
		ofFirst(h.troubledJobs(missed, h.describeMissed))
}

func (h *Health) describeMissed(j *catalog.Job) api.Problem {
	p := api.Problem{Text: h.text("job %s missed %s", j.Key, j.Stats.MissedAt.Seconds())}
	if f := h.View.FireCovering(j.Key, j.Stats.MissedAt); f != nil {
		p.Cause = f.Cause
	}
	return p
}
