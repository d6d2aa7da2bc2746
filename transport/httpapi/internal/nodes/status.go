package nodes

import (
	"context"
	"fmt"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// GetVersion serves GET /v1/version.
func (a *API) GetVersion(w http.ResponseWriter, _ *http.Request) error {
	return respond.JSON(w, http.StatusOK, a.Version)
}

// Health serves GET /healthz: the process serves.
func (a *API) Health(w http.ResponseWriter, _ *http.Request) error {
	return respond.JSON(w, http.StatusOK, api.Health{Status: "ok"})
}

// Ready serves GET /readyz: the node can take part.
func (a *API) Ready(w http.ResponseWriter, _ *http.Request) error {
	if _, ok := a.Cluster.Leader(); !ok {
		return transport.ErrNoLeader
	}
	if !a.Cluster.CaughtUp() {
		return respond.NewError(http.StatusServiceUnavailable, api.CodeUnreachable, "this node is still catching up with the log; ask another node, or try again in a moment")
	}
	return respond.JSON(w, http.StatusOK, api.Health{Status: "ready"})
}

// Leader serves GET /v1/leader.
func (a *API) Leader(w http.ResponseWriter, _ *http.Request) error {
	leader, ok := a.Cluster.Leader()
	if !ok {
		return transport.ErrNoLeader
	}
	return respond.JSON(w, http.StatusOK, leader)
}

// ListOutages serves GET /v1/outages. The settings keep too few for pages.
func (a *API) ListOutages(*http.Request) (pipeline.Reader, error) {
	return func(v pipeline.Views) (pipeline.Reply, error) {
		outages := append([]model.Outage{}, v.Watch.Settings().Outages...)
		slices.Reverse(outages)
		missing := a.Lookup.State(v.Now).MissingOutages()
		return pipeline.Reply{Body: api.List[model.Outage]{Items: outages, Index: v.Index(), Incomplete: missing}}, nil
	}, nil
}

// TransferLeader serves POST /v1/leader/transfer.
func (a *API) TransferLeader(w http.ResponseWriter, r *http.Request) error {
	ctx, cancel := context.WithTimeout(r.Context(), a.Limits.Propose)
	defer cancel()
	leader, err := a.Cluster.TransferLeadership(ctx)
	if err != nil {
		return a.notTransferred(err)
	}
	return respond.JSON(w, http.StatusOK, leader)
}

func (a *API) notTransferred(err error) error {
	if _, _, known := respond.AnswerOf(err); known {
		return fmt.Errorf("transferring the leadership: %w", err)
	}
	a.Logger.Warn("cannot transfer the leadership as requested; the request fails", "error", err)
	if len(a.Cluster.Voters()) == 1 {
		return respond.NewError(http.StatusConflict, api.CodeConflict,
			"no other node has a vote, so none can become the leader; GET /v1/nodes shows the voters, and a new node gets a vote after about ten seconds")
	}
	return respond.NewError(http.StatusGatewayTimeout, api.CodeTimeout, "the leadership was not transferred; see GET /v1/leader, and try again in a few seconds")
}
