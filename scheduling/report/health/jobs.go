package health

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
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
		if r := fsm.First(h.View.ActiveRuns(j.Key)); r != nil {
			p.RunID = r.ID
		}
		return p
	}
	t, others := newestTrouble(j.Stats, func(t *model.Trouble) model.Time { return max(t.FailedFor, model.Time(t.FailedInRow)) })
	p := api.Problem{Text: h.text("job %s failed", h.nameGroup(j.Key, t.Group))}
	if t.FailedInRow > 1 {
		p.Text += h.text(" %d times in a row", t.FailedInRow)
	}
	r := h.View.Run(t.RunID)
	if t.Group.ID == "" && len(j.Stats.Troubled) <= 1 {
		r = h.unrepairedRun(j.Key)
	}
	if r != nil && r.State == model.RunFailed {
		p.Text += h.text(", %s ago", h.age(r.EndedAt))
		if r.For != 0 {
			p.Text += h.text(", in a run for %s", r.For.Seconds())
		}
		p.RunID, p.Cause = r.ID, r.Failure
	}
	p.Text += h.countOtherGroups(others)
	if t.Group.ID != "" {
		p.Fix = h.text(`a run with the same params must succeed; "rota dismiss %s" lists the failures`, translation.ArgumentOf(j.Key))
	}
	return p
}

// newestTrouble returns the trouble of a job with the latest time, and the number of other troubles that have one. At
// least one must have a time.
func newestTrouble(stats *model.JobStats, timeOf func(*model.Trouble) model.Time) (newest *model.Trouble, others int) {
	for _, t := range stats.Troubles() {
		if timeOf(t) == 0 {
			continue
		}
		others++
		if newest == nil || timeOf(t) > timeOf(newest) {
			newest = t
		}
	}
	return newest, others - 1
}

// nameGroup returns the name of a job, followed by the params of one of its groups.
func (h *Health) nameGroup(job model.JobKey, group model.ParamGroup) string {
	switch group.ID {
	case "":
		return job.String()
	case model.OtherGroups:
		return h.text("%s (with more than %d sets of params)", job, model.MaxTroubledGroups)
	}
	return h.text("%s (%s)", job, group)
}

func (h *Health) countOtherGroups(others int) string {
	if others == 0 {
		return ""
	}
	return h.text(" (further sets of params: %d)", others)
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

// checkMissed reports the jobs with a time that has caused the event missed, until a later run succeeds. A time that a
// restore has skipped may have run, so it is only a warning.
func (h *Health) checkMissed() api.Finding {
	anyRestored := false
	found, count := h.troubledJobs(func(s *model.JobStats) (model.Time, bool) {
		restored := onlyRestored(s)
		anyRestored = anyRestored || restored
		return s.MissedAt, s.MissedAt != 0 && !restored
	}, h.describeMissed)
	if anyRestored {
		more, restored := h.troubledJobs(func(s *model.JobStats) (model.Time, bool) { return s.MissedAt, onlyRestored(s) }, h.describeMissed)
		found, count = append(found, more...), count+restored
	}
	return wording{
		kind: model.ProblemJobMissed,
		ok:   h.text("no job has missed a scheduled time since its last success"), many: h.format("%d jobs have missed a scheduled time; %s"),
	}.ofFirst(found, count)
}

// onlyRestored reports whether a job has missed times, and the latest one of each group was skipped by a restore.
func onlyRestored(s *model.JobStats) bool {
	isOther := func(t *model.Trouble) bool { return t.MissedAt != 0 && t.MissedReason != model.ReasonRestored }
	return s.MissedAt != 0 && len(s.Troubled) > 0 && !slices.ContainsFunc(s.Troubled, isOther)
}

func (h *Health) describeMissed(j *catalog.Job) api.Problem {
	t, others := newestTrouble(j.Stats, func(t *model.Trouble) model.Time { return t.MissedAt })
	name, job := h.nameGroup(j.Key, t.Group), translation.ArgumentOf(j.Key)
	fire := cmp.Or(h.View.FireCovering(j.Key, t.MissedAt), &model.Fire{})
	from := model.Earliest(t.UndoneFrom, model.Earliest(fire.ScheduledAt, t.MissedAt))
	p := api.Problem{Text: h.text("job %s missed %s", name, t.MissedAt.Seconds()), Cause: fire.Cause}
	p.Fix = h.text(`see "rota why %s"; to make up the work, run "%s"`, job, (&model.Undone{From: from}).Command(job))
	switch {
	case t.MissedReason == model.UndoneCancelled:
		p.Text, p.Cause = h.text("job %s has not done its work for %s", name, t.MissedAt.Seconds()), fire.Failure
	case onlyRestored(j.Stats):
		p.Text, p.Severity = h.text("job %s may have missed %s", name, t.MissedAt.Seconds()), model.SeverityWarning
		p.Fix = h.text(`check whether it ran before the restore; "rota why %s" names the command that runs it`, job)
	}
	p.Text += h.countOtherGroups(others)
	return p
}
