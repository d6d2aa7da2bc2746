package cluster

import (
	"cmp"
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// GetSettings serves GET /v1/settings.
func (a *API) GetSettings(*http.Request) (pipeline.Reader, error) {
	return func(v pipeline.Views) (pipeline.Reply, error) {
		s := v.Watch.Settings()
		return pipeline.Reply{Body: s, Newest: s.ModifyIndex}, nil
	}, nil
}

// PutSettings serves PUT /v1/settings: all that an operator may set, at once.
func (a *API) PutSettings(w http.ResponseWriter, r *http.Request) error {
	var body api.PutSettings
	if err := decode.Body(r, &body); err != nil {
		return err
	}
	if err := decode.CheckBy(body.By); err != nil {
		return err
	}
	next := body.ClusterSettings.Normalise()
	if err := cmp.Or(next.Validate(), checkZones(&next.Autoscale), a.Store.Read().Settings().AdmitAutoscale(&next.Autoscale)); err != nil {
		return err
	}
	_, index, err := a.Propose(r, model.OpPutSettings, &fsm.PutSettings{
		At: a.Clock(), By: cmp.Or(body.By, decode.DefaultBy), Index: body.IfIndex, Settings: next,
	})
	if err != nil {
		return fmt.Errorf("changing the settings: %w", err)
	}
	respond.SetIndex(w, index)
	return respond.JSON(w, http.StatusOK, a.Store.Read().Settings())
}
