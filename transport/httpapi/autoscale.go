package httpapi

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// getAutoscale serves GET /v1/autoscale: the settings, and what was decided by
// them, the newest first.
func (a *API) getAutoscale(*http.Request) (reader, error) {
	return func(v views) (reply, error) {
		return reply{body: autoscaleOf(v.watch, v.index())}, nil
	}, nil
}

func autoscaleOf(v *fsm.View, index uint64) api.Autoscale {
	events := []model.ScaleEvent{}
	for e := range v.ScaleEvents() {
		events = append(events, *e)
	}
	slices.Reverse(events)
	return api.Autoscale{Settings: v.Settings().Autoscale.WithDefaults(), Events: events, Index: index}
}

// resumeAutoscale serves POST /v1/autoscale/resume.
func (a *API) resumeAutoscale(w http.ResponseWriter, r *http.Request) error {
	if err := decodeBody(r, &struct{}{}); err != nil {
		return err
	}
	for _, e := range slices.Collect(a.cfg.Store.Read().ScaleEvents()) {
		for i, step := range e.Steps {
			if step.State != model.ScaleMissing {
				continue
			}
			cmd := &fsm.AdvanceScaling{At: a.cfg.Clock(), Index: e.Index, Step: i, From: step.State, Tries: step.Tries, To: step}
			cmd.To.State = model.ScaleWrittenOff
			if _, _, err := a.propose(r, model.OpAdvanceScaling, cmd); err != nil && !errors.Is(err, model.ErrStale) { // it has just joined
				return err
			}
		}
	}
	v := a.cfg.Store.Read()
	setIndex(w, v.Index())
	return writeJSON(w, http.StatusOK, autoscaleOf(v, v.Index()))
}

// checkZones refuses hours in a zone that is not known.
func checkZones(s *model.Autoscale) error {
	for i, h := range s.Hours {
		if _, err := time.LoadLocation(h.Timezone); err != nil || h.Timezone == "Local" {
			return fmt.Errorf("%w: autoscale: hours[%d] timezone %.64q: want an IANA name such as Europe/Berlin", model.ErrInvalid, i, h.Timezone)
		}
	}
	return nil
}

// decodeScaling puts the settings of a body in the place of s. Only a body without provider, min or max takes from s what
// it leaves out. The lists of s, which are the replica's, are not written to.
func decodeScaling(r *http.Request, s *model.Autoscale) error {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return bodyError(err)
	}
	if len(bytes.TrimSpace(body)) == 0 {
		return nil
	}
	var given model.Autoscale
	if err := decodeJSON(body, &given); err != nil {
		return err
	}
	if given.On() && given.Min != 0 && given.Max != 0 {
		*s = given
		return nil
	}
	s.Command = slices.Clone(s.Command)
	if given.Hours != nil {
		s.Hours = nil
	}
	return decodeJSON(body, s)
}

// planAutoscale serves POST /v1/autoscale/plan: what settings, or those that there
// are, would do right now. It changes nothing.
func (a *API) planAutoscale(w http.ResponseWriter, r *http.Request) error {
	stored := a.cfg.Store.Read().Settings()
	settings := stored.ClusterSettings
	if err := decodeScaling(r, &settings.Autoscale); err != nil {
		return err
	}
	if !settings.Autoscale.On() {
		return fmt.Errorf("%w: autoscale: no provider is set", model.ErrInvalid)
	}
	if err := cmp.Or(settings.Validate(), checkZones(&settings.Autoscale), stored.AdmitAutoscale(&settings.Autoscale)); err != nil {
		return err
	}
	plan, err := a.cfg.Cluster.PlanScale(settings.Autoscale)
	if err != nil {
		return err
	}
	return writeJSON(w, http.StatusOK, plan)
}
