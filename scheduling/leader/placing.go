package leader

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
	"github.com/rota-scheduler/rota/transport/tick"
)

// placeShards is the loop that assigns pending shards to nodes. If a run's gate is still pending, this loop also skips
// the run when it overlaps another run or misses its deadline.
func (l *Leader) placeShards(ctx context.Context) error {
	for ctx.Err() == nil {
		began := l.Clock.Mono()
		ready, advanced, v := l.Leases.Changed(), l.Store.Advanced(), l.Store.Watch()
		basis := l.previewed.Load()
		plan := l.planner.Plan()
		planned := l.Clock.Mono()
		if plan.Empty() {
			l.wait(ctx, v, plan.Wake, ready, advanced)
		} else {
			l.commitInTurn(ctx, plan, basis)
		}
		l.throttle(ctx, planned, planGap(time.Duration(planned-began)))
	}
	return nil
}

// commitInTurn commits a plan, unless CommitReports has committed placements that the plan may not have seen. basis is the
// value of l.previewed before the plan was made.
func (l *Leader) commitInTurn(ctx context.Context, plan *placement.Plan, basis uint64) {
	l.turn <- struct{}{}
	defer func() { <-l.turn }()
	if l.previewed.Load() == basis {
		l.commitPlan(ctx, plan)
	}
}

// newPlanner returns a Planner with this leader's placement rules and horizon.
func (l *Leader) newPlanner() *placement.Planner {
	return placement.NewPlanner(placement.PlannerConfig{
		Store: l.Store, Rules: l.rules, Horizon: model.Duration(l.Timing.Horizon), Facts: l.facts, Now: l.Clock.NowIn,
	})
}

// facts returns the information about nodes that is not in the log, such as their leases and their load. Leases are
// checked against the time of this call, so use the result for only one plan.
func (l *Leader) facts() placement.Facts {
	now, inContact := l.Leases.mono(), l.workersInContact()
	return placement.Facts{
		Load: l.Load, Fault: l.fault, Latency: placement.LatencyOf(l.Regions),
		Ready:       func(node string) (uint64, bool) { return l.ready(node, now) },
		Suspect:     func(node string) bool { return !inContact(node) && l.Health(node) != model.HealthOK },
		LastContact: l.lastContact,
	}
}

// lastContact returns how long ago this leader last answered a node.
func (l *Leader) lastContact(node string) time.Duration {
	if answered, ok := l.Leases.Contact(node); ok {
		return time.Duration(l.Clock.Mono() - answered)
	}
	return 0
}

// planGap returns how long to pause after a plan that took the given time to compute. Without a pause, the leader of a
// busy cluster would spend most of its time planning.
func planGap(took time.Duration) time.Duration { return min(4*took, 30*time.Millisecond) }

// throttle blocks until the monotonic clock reaches since + gap, or until ctx is done.
func (l *Leader) throttle(ctx context.Context, since int64, gap time.Duration) {
	gap -= time.Duration(l.Clock.Mono() - since)
	if gap <= 0 {
		return
	}
	tick.Sleep(ctx, gap)
}

// commitPlan commits the decisions of a plan to the log. Shards whose decision is refused or not committed stay
// pending, so the next plan includes them again.
func (l *Leader) commitPlan(ctx context.Context, p *placement.Plan) {
	now := l.Clock.Now()
	refused := false
	commit := func(op model.Opcode, command any) {
		value, _ := l.commit(ctx, op, command, "cannot record the assignment of work to nodes; trying again")
		refused = refused || slices.ContainsFunc(itemErrors(value), func(err error) bool { return err != nil && !errors.Is(err, fsm.ErrEntryFull) })
	}
	displace := func(kind fsm.DisplaceKind, items []model.AttemptRef, reason string) {
		if len(items) > 0 {
			commit(model.OpDisplaceShards, fsm.DisplaceShards{At: now, Kind: kind, Items: items, Reason: reason})
		}
	}
	displace(fsm.DisplaceSkip, p.Skip, "")
	l.explainMisses(ctx, p.Miss)
	displace(fsm.DisplaceMiss, p.Miss, "")
	// Commit p.LeftOut before p.Orphaned. A shard in p.LeftOut may have started a run of another job, whose shards are
	// in p.Orphaned. In this order, those shards are left out together with the first shard, instead of failing.
	for why, items := range p.LeftOut {
		displace(fsm.DisplaceLeaveOut, items, why)
	}
	for why, items := range p.Orphaned {
		displace(fsm.DisplaceStrand, items, why)
	}
	if len(p.Cuts) > 0 {
		commit(model.OpCutTasks, fsm.CutTasks{At: now, Cuts: p.Cuts})
	}
	if len(p.Placements) > 0 {
		commit(model.OpArmShards, fsm.ArmShards{At: now, Placements: p.Placements})
	}
	if refused {
		// The plan was outdated. Pause, so that repeated refusals cannot become a busy loop.
		tick.Sleep(ctx, retryPause)
	}
}
