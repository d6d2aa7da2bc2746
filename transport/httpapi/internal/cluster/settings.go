package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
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

// settingsTries is how often a request without if_index is tried while other changes of the settings intervene.
const settingsTries = 10

// PutSettings serves PUT /v1/settings.
func (a *API) PutSettings(w http.ResponseWriter, r *http.Request) error {
	var body api.PutSettings
	text, err := decode.BodyText(r, &body)
	if err := cmp.Or(err, decode.CheckBy(body.By)); err != nil {
		return err
	}
	for try := 1; ; try++ {
		current := a.Store.Read().Settings()
		next, err := withOmitted(r, text, &body, &current.ClusterSettings)
		next = next.Normalise()
		if err := cmp.Or(err, a.checkSettings(&next)); err != nil {
			return err
		}
		_, index, err := a.Propose(r, model.OpPutSettings, &fsm.PutSettings{
			At: a.Clock(), By: auth.CallerOf(r).Author(body.By), Index: cmp.Or(body.IfIndex, current.ModifyIndex), Settings: next,
		})
		if errors.Is(err, model.ErrConflict) && body.IfIndex == 0 && try < settingsTries {
			continue
		}
		if err != nil {
			return fmt.Errorf("changing the settings: %w", err)
		}
		return respond.JSONAt(w, http.StatusOK, index, a.Store.Read().Settings())
	}
}

// checkSettings refuses settings that are invalid.
func (a *API) checkSettings(next *model.ClusterSettings) error {
	current := a.Store.Read().Settings()
	if err := cmp.Or(next.Validate(), checkZones(&next.Autoscale, &current.Autoscale)); err != nil {
		return err
	}
	return checkLeaderRegion(a.Store.Read(), next.LeaderRegion)
}

// checkLeaderRegion refuses to prefer a region that has no nodes, which is usually a misspelling. A region that is
// already preferred may lose its nodes without blocking other changes of the settings.
func checkLeaderRegion(v *fsm.View, region string) error {
	if region == "" || region == v.Settings().LeaderRegion {
		return nil
	}
	regions := map[string]bool{}
	for n := range v.Servers() { // a worker cannot lead
		if n.Region != "" && n.Status != model.NodeLeft {
			regions[n.Region] = true
		}
	}
	if regions[region] {
		return nil
	}
	known := "no node has a region yet; set region in the agents' settings"
	if len(regions) > 0 {
		known = "the cluster's regions are " + strings.Join(slices.Sorted(maps.Keys(regions)), ", ")
	}
	return fmt.Errorf("%w: leader_region: no node is in region %q; %s", model.ErrInvalid, region, known)
}
