package health

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// failedScalingFor is how long a step that has failed is a problem if no later change succeeds.
const failedScalingFor = model.Duration(time.Hour)

// checkScaling finds machines that have not joined, and a provider that has failed.
func (h *Health) checkScaling() api.Finding {
	w := wording{kind: model.EventScalingStuck, ok: h.text("no machine is missing and no request has failed"), advice: h.text("run rota autoscale to list the requests")}
	text := ""
	switch missing := h.View.MissingMachines(); {
	case !h.View.Settings().Autoscale.On():
	case len(missing) > 0:
		text = h.text("scaling out is suspended: %d of the requested machines did not join (first request: %s)", len(missing), missing[0])
		w.advice = h.text("terminate those machines at the provider, fix the reason they could not join, then run rota autoscale resume")
		if name := h.ignoredNewcomer(); name != "" {
			text += h.text("; worker %s has joined since then, but the autoscaler ignores its join token", name)
			w.advice = h.text("if that worker is a requested machine, name its join token, together with the current ones, in rota autoscale set --worker-tokens; otherwise ") + w.advice
		}
	default:
		text = h.failedScaling()
	}
	if text == "" {
		return w.finding(nil, 0)
	}
	return w.finding([]api.Problem{{Text: text}}, 1)
}

// ignoredNewcomer returns the name of a worker that may be a missing machine, but that the autoscaler ignores, or "".
func (h *Health) ignoredNewcomer() string {
	v := h.View.Whole() // an isolated reader sees no join tokens
	for e := range v.ScaleEvents() {
		if len(e.Missing()) == 0 {
			continue
		}
		for n := range v.Nodes() {
			if n.JoinedAt >= e.At && !n.Gone() && v.Settings().Autoscale.Ignores(n) {
				return n.Name
			}
		}
		break
	}
	return ""
}

// failedScaling describes a step whose calls fail, or that has failed in the last change that has ended; "" if there is none.
func (h *Health) failedScaling() (text string) {
	for e := range h.View.ScaleEvents() {
		if e.Ended() {
			text = ""
		}
		for _, s := range e.Steps {
			if s.Error != "" && (s.State == model.ScalePending || s.State == model.ScaleRemoving) {
				text = h.text("the provider is failing for request %s: %s", s.Request, s.Error)
			}
			if s.State == model.ScaleFailed && !s.HasError(model.ScaleErrorCalledOff) && e.EndedAt.Add(failedScalingFor) > h.Now {
				text = h.text("scaling %s failed for request %s: %s", e.Kind, s.Request, s.Error)
			}
		}
	}
	return text
}
