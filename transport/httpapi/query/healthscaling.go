package query

import (
	"fmt"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// failedScalingFor is how long a step that has failed is a problem if no later change succeeds.
const failedScalingFor = model.Duration(time.Hour)

// checkScaling finds machines that have not joined, and a provider that has failed.
func (h *Health) checkScaling() api.Finding {
	w := wording{ok: "nothing is missing or has failed", advice: "rota autoscale lists the requests"}
	text := ""
	switch missing := h.View.MissingMachines(); {
	case !h.View.Settings().Autoscale.On():
	case len(missing) > 0:
		text = fmt.Sprintf("nothing is bought: %d of the machines that were asked for have not joined, first that of request %s", len(missing), missing[0])
		w.advice = "end them at the provider, mend what keeps them out, then: rota autoscale resume"
	default:
		text = h.failedScaling()
	}
	if text == "" {
		return w.finding(nil, 0)
	}
	return w.finding([]api.Problem{{Text: text}}, 1)
}

// failedScaling describes a step whose calls fail, or that has failed in the last change that has ended; "" if there is none.
func (h *Health) failedScaling() (text string) {
	for e := range h.View.ScaleEvents() {
		if e.Ended() {
			text = ""
		}
		for _, s := range e.Steps {
			if s.Error != "" && (s.State == model.ScalePending || s.State == model.ScaleRemoving) {
				text = fmt.Sprintf("the provider fails, request %s: %s", s.Request, s.Error)
			}
			if s.State == model.ScaleFailed && !strings.HasPrefix(s.Error, model.ScaleCalledOff) && e.EndedAt.Add(failedScalingFor) > h.Now {
				text = fmt.Sprintf("scaling %s has failed, request %s: %s", e.Kind, s.Request, s.Error)
			}
		}
	}
	return text
}
