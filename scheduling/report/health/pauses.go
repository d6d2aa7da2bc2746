package health

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/transport/api"
)

// forgottenAfter is how long the pause of a job that no other job needs may last before it is overdue.
const forgottenAfter = 7 * model.Day

// pauseOverdueAt returns the time at which a pause is overdue. ifEndless applies to a pause that does not end by itself.
func pauseOverdueAt(p *model.Pause, ifEndless model.Time) model.Time {
	if p.Until != 0 {
		return p.Until.Add(model.Duration(api.DefaultOverdue))
	}
	return ifEndless
}

// pauseTerms describes the end and the reason of a pause.
func (h *Health) pauseTerms(p *model.Pause) (text string) {
	if p.Until != 0 {
		text += h.text("; the pause ends at %s", p.Until.Seconds())
	}
	if p.Reason != "" {
		text += h.text("; reason: %s", p.Reason)
	}
	return text
}

func (h *Health) describePause(job model.JobKey, p *model.Pause) string {
	return h.text("job %s was paused by %s at %s", job, cmp.Or(p.By, h.text("an operator")), p.At.Seconds()) + h.pauseTerms(p)
}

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
		found = append(found, api.Problem{
			Kind: model.ProblemBulkPause, Subject: p.String(), Namespace: p.Namespace, Text: text + h.pauseTerms(&p), Since: p.At, OverdueAt: pauseOverdueAt(&p, p.At.Add(intendedFor)),
		})
	}
	return wording{
		ok: h.text("no bulk pause is active"), many: h.format("%d bulk pauses are active; %s"),
		advice: h.text("to end a bulk pause, run rota resume with the same flags"),
	}.finding(found, len(found))
}

// checkSchedules reports the jobs that users have paused, and the schedules that end around now.
func (h *Health) checkSchedules() api.Finding {
	c, survey, chosen := h.collector(), h.survey(), scan.JobChooser(h.View, h.Jobs)
	for _, job := range survey.Paused {
		if !h.shows(job.Namespace) || !chosen(job.Key()) {
			continue
		}
		pause := new(h.View.CurrentPause(job))
		overdueAt := pauseOverdueAt(pause, pause.At.Add(forgottenAfter))
		c.add(h.onceOverdue(model.SeverityWarning, overdueAt), func() api.Problem {
			return api.Problem{
				Kind: model.ProblemJobPaused, Namespace: job.Namespace, Job: job.Name, Since: pause.At, OverdueAt: overdueAt, Text: h.describePause(job.Key(), pause),
				Fix: h.text(`run "rota resume %s"; if the pause is permanent, set paused = true in the job's file`, translation.ArgumentOf(job.Key())),
			}
		})
	}
	for _, e := range survey.Endings {
		since := warningFrom(e.From, e.At)
		if h.Now < since || h.Now > e.At.Add(warnAhead) {
			continue
		}
		if jobs := h.affected(e.Namespace, e.Jobs); jobs != nil {
			c.add(model.SeverityWarning, func() api.Problem {
				return api.Problem{
					Kind: model.ProblemScheduleEnds, Namespace: e.Namespace, Subject: e.At.Seconds(), Affected: jobs, Since: since,
					Text: h.text("%s will not be scheduled after %s", h.nameJobs(e.Namespace, jobs), e.At.Seconds()),
					Fix:  h.text("to continue the schedule, change or remove its not_after; otherwise delete the job after that time"),
				}
			})
		}
	}
	return c.finding(h.text("no job is paused by a user, and no schedule ends soon"))
}
