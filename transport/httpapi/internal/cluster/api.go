// Package cluster serves the API routes of cluster-wide configuration: settings, pools, cluster time,
// autoscaling, and backup and restore.
package cluster

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// Cluster controls cluster time and the autoscaler. Its methods must be safe for concurrent use.
type Cluster interface {
	health.Cluster
	// SetClock is called on the leader. It returns the log index of the change, or 0 for a dry
	// run. An error is like those of Proposer.
	SetClock(ctx context.Context, s api.SetClock) (change api.ClockChange, index uint64, err error)
	// PlanScale is called on the leader: what the settings would do right now. An
	// error wraps transport.ErrNoLeader.
	PlanScale(model.Autoscale) (api.ScalePlan, error)
}

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
	Cluster Cluster
	// Backups may be nil, in which case the backup routes respond with 404.
	Backups Backups
}
