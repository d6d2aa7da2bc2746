package report

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// maxProblemLines bounds the problems that the lines of an explanation include.
const maxProblemLines = 3

// explainedKinds lists the problems that other parts of an explanation describe in more detail.
var explainedKinds = []string{
	model.ProblemJobFailing, model.ProblemJobMissed, model.ProblemJobPaused, model.ProblemRunWaiting, model.ProblemBackfillBlocked,
	model.ProblemNotifyFailing,
}

// problems adds the job's current problems.
func (e *explanation) problems() {
	if e.state.ProblemsOf == nil {
		return
	}
	e.answer.Problems = e.state.ProblemsOf(e.job.Key)
	added := 0
	for i := range e.answer.Problems {
		p := &e.answer.Problems[i]
		if added == maxProblemLines || e.explains(p) {
			continue
		}
		switch p.Severity {
		case model.SeverityInfo:
			e.line("Note: %s", p.Text)
		case model.SeverityWarning:
			e.line("Warning: %s", p.Text)
		default:
			e.line("Problem: %s", p.Text)
		}
		if added == 0 && p.Severity != model.SeverityInfo { // a retry or a manual run would meet the same problem
			e.suggestion = e.text("To fix it: %s", p.Fix)
		}
		added++
	}
}

// explains reports whether the explanation covers a problem without a line of its own.
func (e *explanation) explains(p *api.Problem) bool {
	switch {
	case p.RunID != "" && p.RunID == e.answer.RunID:
		return true
	case p.Kind == model.ProblemUpstreamIdle:
		return e.answer.Cause.Is(causeUpstream)
	}
	return slices.Contains(explainedKinds, p.Kind)
}

// triggerFails reports whether the explanation has a problem with a trigger of the same kind.
func (e *explanation) triggerFails(t model.Trigger) bool {
	kind := model.NodeErrorBootTrigger
	if t.Kind == model.TriggerPath {
		kind = model.NodeErrorPathTrigger
	}
	return slices.ContainsFunc(e.answer.Problems, func(p api.Problem) bool { return p.Kind == kind })
}
