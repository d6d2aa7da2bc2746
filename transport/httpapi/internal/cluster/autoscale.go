package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// GetAutoscale serves GET /v1/autoscale: the settings, and what was decided by
// them, the newest first.
func (a *API) GetAutoscale(*http.Request) (pipeline.Reader, error) {
	return func(v pipeline.Views) (pipeline.Reply, error) {
		return pipeline.Reply{Body: autoscaleOf(v.Watch, v.Index())}, nil
	}, nil
}

func autoscaleOf(v *fsm.View, index uint64) api.Autoscale {
	events := decode.Values(slices.Collect(v.ScaleEvents()))
	slices.Reverse(events)
	missing := (&report.State{View: v}).MissingScaleEvents()
	return api.Autoscale{Settings: v.Settings().Autoscale.WithDefaults(), Events: events, Index: index, Incomplete: missing}
}

// ResumeAutoscale serves POST /v1/autoscale/resume.
func (a *API) ResumeAutoscale(w http.ResponseWriter, r *http.Request) error {
	if err := decode.Body(r, &struct{}{}); err != nil {
		return err
	}
	for _, e := range slices.Collect(a.Store.Read().ScaleEvents()) {
		for i, step := range e.Steps {
			if step.State != model.ScaleMissing {
				continue
			}
			cmd := &fsm.AdvanceScaling{At: a.Clock(), Index: e.Index, Step: i, From: step.State, Tries: step.Tries, To: step}
			cmd.To.State = model.ScaleWrittenOff
			if _, _, err := a.Propose(r, model.OpAdvanceScaling, cmd); err != nil && !errors.Is(err, model.ErrStale) { // it has just joined
				return err
			}
		}
	}
	v := a.Store.Read()
	return respond.JSONAt(w, http.StatusOK, v.Index(), autoscaleOf(v, v.Index()))
}

// checkZones refuses hours in a zone that the autoscaler cannot load. A zone that is already stored is accepted, so that
// it does not block changes to other settings.
func checkZones(s, stored *model.Autoscale) error {
	for i, h := range s.Hours {
		isStored := slices.ContainsFunc(stored.Hours, func(old model.ScaleHours) bool { return old.Timezone == h.Timezone })
		if _, err := cron.LoadZone(h.Timezone); err != nil && !isStored {
			return fmt.Errorf("%w: autoscale: hours[%d] timezone: %w", model.ErrInvalid, i, err)
		}
	}
	return nil
}

// decodeScaling puts the settings of a body in the place of s. Only a body without provider, min or max takes from s what
// it leaves out. The lists of s, which are the replica's, are not written to.
func decodeScaling(r *http.Request, s *model.Autoscale) error {
	var given model.Autoscale
	body, err := decode.BodyText(r, &given)
	if err != nil || body == nil {
		return err
	}
	if given.On() && given.Min != 0 && given.Max != 0 {
		*s = given
		return nil
	}
	s.Command, s.WorkerTokens = slices.Clone(s.Command), slices.Clone(s.WorkerTokens) // decoding would overwrite the stored lists
	if given.Hours != nil {
		s.Hours = nil
	}
	return decode.JSON(body, s)
}

// PlanAutoscale serves POST /v1/autoscale/plan: what settings, or those that there
// are, would do right now. It changes nothing.
func (a *API) PlanAutoscale(w http.ResponseWriter, r *http.Request) error {
	stored := a.Store.Read().Settings()
	settings := stored.ClusterSettings
	if err := decodeScaling(r, &settings.Autoscale); err != nil {
		return err
	}
	if !settings.Autoscale.On() {
		return fmt.Errorf("%w: autoscale: no provider is set", model.ErrInvalid)
	}
	if err := cmp.Or(settings.Validate(), checkZones(&settings.Autoscale, &stored.Autoscale)); err != nil {
		return err
	}
	plan, err := a.Cluster.PlanScale(settings.Autoscale)
	if err != nil {
		return err
	}
	return respond.JSON(w, http.StatusOK, plan)
}
