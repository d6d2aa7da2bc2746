package leader

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/autoscale"
)

// NodeProvider adds and removes machines for the autoscaler. Its calls must be safe to repeat with the same request,
// and may be concurrent for different requests.
type NodeProvider = autoscale.NodeProvider

// LoadSample is the load of the nodes in use at one moment, in weights.
type LoadSample = autoscale.LoadSample

// ScaleInput is everything that a decision on the size of the cluster depends on.
type ScaleInput = autoscale.ScaleInput

// ScaleDecision is the number of nodes to add or remove, with the reason.
type ScaleDecision = autoscale.ScaleDecision

// ScalePlan is a change of the cluster's size, with its steps and an explanation.
type ScalePlan = autoscale.ScalePlan

// DecideScale decides by how many nodes the cluster should grow or shrink. It is a pure function.
func DecideScale(in ScaleInput) ScaleDecision { return autoscale.DecideScale(in) }

// Plan returns what the autoscaler would do with these settings after its cooldown, if the current load lasted.
// It changes nothing and may be called concurrently.
func (l *Leader) Plan(s model.Autoscale) *ScalePlan { return l.scaler().Plan(s) }

// autoscale runs the autoscaler until ctx is done.
func (l *Leader) autoscale(ctx context.Context) error { return l.scaler().Run(ctx) }

func (l *Leader) scaler() *autoscale.Scaler {
	return &autoscale.Scaler{
		Store: l.Store, Clock: l.Clock, Rules: l.rules, Logger: l.Logger, Self: l.Self, Heartbeat: l.Timing.Heartbeat,
		Proposer: l.Proposer, Commit: l.commit, Health: l.Health, Load: l.Load, Voters: l.Voters, Provider: l.Provider,
	}
}
