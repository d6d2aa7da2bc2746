package leader

import (
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/autoscale"
)

// Plan returns what the autoscaler would do with these settings after its cooldown, if the current load lasted.
// It changes nothing and may be called concurrently.
func (l *Leader) Plan(s model.Autoscale) *autoscale.ScalePlan { return l.scaler().Plan(s) }

func (l *Leader) scaler() *autoscale.Scaler {
	return &autoscale.Scaler{
		Store: l.Store, Clock: l.Clock, Rules: l.rules, Logger: l.Logger, Self: l.Self, Heartbeat: l.Timing.Heartbeat,
		Proposer: l.Proposer, Commit: l.commit, Health: l.Health, Load: l.Load, Voters: l.Voters, Provider: l.Provider,
	}
}
