package cluster

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// GetClock serves GET /v1/clock: by this node's replica, and what the leader has heard.
func (a *API) GetClock(w http.ResponseWriter, r *http.Request) error {
	loads := a.Cluster.Loads(r.Context())
	v := a.Store.Read()
	answer := api.Clock{Time: a.Clock(), Nodes: []api.NodeClock{}}
	if set := v.Settings().Clock; set != nil && set.SetBy != "" {
		answer.LastSet = set
	}
	var ahead []model.Duration
	var workers []api.NodeClock
	var unknownWorkers []string
	for n := range v.Nodes() {
		if n.Worker && n.Status == model.NodeLeft {
			continue
		}
		load, heard := loads[n.ID]
		clock := api.NodeClock{Node: n.Name, Time: answer.Time.Add(load.ClockOffset), Offset: load.ClockOffset}
		switch {
		case heard && n.Worker:
			workers = append(workers, clock)
		case heard:
			answer.Nodes, ahead = append(answer.Nodes, clock), append(ahead, load.ClockOffset)
		case n.Worker:
			unknownWorkers = append(unknownWorkers, n.Name)
		case n.Status != model.NodeLeft:
			answer.Unknown = append(answer.Unknown, n.Name)
		}
	}
	slices.Sort(answer.Unknown)
	slices.Sort(unknownWorkers)
	named := min(len(unknownWorkers), api.MaxListedWorkers)
	answer.Unknown, answer.MoreUnknown = append(answer.Unknown, unknownWorkers[:named]...), len(unknownWorkers)-named
	slices.SortFunc(workers, func(a, b api.NodeClock) int {
		return cmp.Or(cmp.Compare(max(b.Offset, -b.Offset), max(a.Offset, -a.Offset)), cmp.Compare(a.Node, b.Node))
	})
	listed := min(len(workers), api.MaxListedWorkers)
	answer.Nodes, answer.MoreWorkers = append(answer.Nodes, workers[:listed]...), len(workers)-listed
	slices.SortFunc(answer.Nodes, func(a, b api.NodeClock) int { return cmp.Compare(a.Node, b.Node) })
	if offset, agreed := model.MostClocks(ahead, len(ahead)); agreed {
		answer.Offset = &offset
		answer.Wrong = max(offset, -offset) > model.ClockWrong
	}
	return respond.JSON(w, http.StatusOK, answer)
}

// SetClock serves PUT /v1/clock.
func (a *API) SetClock(w http.ResponseWriter, r *http.Request) error {
	var body api.SetClock
	if err := auth.BodyBy(r, &body, &body.By); err != nil {
		return err
	}
	if body.Time != 0 {
		if err := fsm.CheckClock(body.Time); err != nil {
			return err
		}
	}
	// A client that goes away does not stop it, as it stops no other write.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), a.Limits.Propose)
	defer cancel()
	change, index, err := a.Cluster.SetClock(ctx, body)
	if err != nil {
		return fmt.Errorf("setting cluster time: %w", err)
	}
	if index != 0 {
		respond.SetIndex(w, index)
	}
	return respond.JSON(w, http.StatusOK, change)
}
