package report

import "github.com/rota-scheduler/rota/fsm/model"

const (
	// refusalsShownFor is how long an explanation mentions a refused call, and maxRefusalLines is how many it mentions.
	refusalsShownFor = 7 * model.Day
	maxRefusalLines  = 3
)

// refusedCalls adds the latest calls to the job that have started no run.
func (e *explanation) refusedCalls() {
	if e.job.Row == nil {
		return
	}
	shown := 0
	for call := range e.state.RefusedCalls(e.job.Key) {
		switch {
		case call.At < max(e.job.Row.CreatedAt, e.state.Now.Add(-refusalsShownFor)):
			return
		case shown == maxRefusalLines:
			e.detail("Earlier calls started no run either: rota events --kind call_refused")
			return
		case call.Subject != "":
			e.line("A call for %s at %s started no run: %s", call.Subject, call.At.Seconds(), call.Text)
		default:
			e.line("A call at %s started no run: %s", call.At.Seconds(), call.Text)
		}
		shown++
	}
}
