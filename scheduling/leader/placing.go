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

// placePoll bounds how long a shard that found no place waits for another look
// when nothing in the store has changed.
const placePoll = time.Second

// placeShards arms pending shards, and decides the fires that sit on no node.
func (l *Leader) placeShards(ctx context.Context) error {
	for ctx.Err() == nil {
		began := l.Clock.Mono()
		ready := l.Leases.Changed()
		v := l.Store.Watch()
		v.Settings() // the end of a binding pause changes no shard
		plan := l.planPending(v)
		planned := l.Clock.Mono()
		switch {
		case !plan.Empty():
			l.commitPlan(ctx, plan)
		case plan.Waiting:
			watchRoom(v)
			l.wait(ctx, v, model.Earliest(plan.Wake, l.Clock.Now().Add(model.Duration(placePoll))), ready)
		default:
			l.wait(ctx, v, plan.Wake)
		}
		l.throttle(ctx, planned, planGap(time.Duration(planned-began)))
	}
	return nil
}

// planPending plans for the pending shards of v. If there are none, as after each plan that placed them all, it does
// not look at the nodes.
func (l *Leader) planPending(v *fsm.View) *placement.Plan {
	for range v.Pending() {
		snapshot := l.Store.Read()
		return l.planner().Plan(v, snapshot, placement.NewCluster(snapshot, l.facts(), l.Clock.NowIn(snapshot)))
	}
	return &placement.Plan{}
}

// planner plans for what waits for a place.
func (l *Leader) planner() *placement.Planner {
	return &placement.Planner{Rules: l.rules, Horizon: model.Duration(l.Timing.Horizon)}
}

// facts returns the leader's information about nodes that is not in the log. Use the result for one snapshot only,
// because it reads the clock once.
func (l *Leader) facts() placement.Facts {
	now, inContact := l.Leases.mono(), l.workersInContact()
	return placement.Facts{
		NodeLoads: l.loads, Load: l.Load, Fault: l.fault, Latency: placement.LatencyOf(l.Regions),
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

// planGap is the least time between two plans, after one that took so long. A plan
// reads all that the nodes hold which have changed: when they hold thousands of
// attempts and runs come by the hundred, it would be most of what a leader does.
func planGap(took time.Duration) time.Duration { return min(4*took, 30*time.Millisecond) }

// throttle returns when the gap since that time (mono) is over, or ctx ends.
func (l *Leader) throttle(ctx context.Context, since int64, gap time.Duration) {
	gap -= time.Duration(l.Clock.Mono() - since)
	if gap <= 0 {
		return
	}
	tick.Sleep(ctx, gap)
}

// watchRoom has the wait see what may make room: the ends of attempts, nodes, executors, quotas
// and pools. To look at the first of each is enough to watch them all.
func watchRoom(v *fsm.View) {
	for range v.Pools() {
		break
	}
	for range v.Executors() {
		break
	}
	for range v.Quotas() {
		break
	}
	for range v.Held() {
		break
	}
	for range v.Nodes() {
		break
	}
}

// commitPlan puts a plan into the log. What is refused, or not committed, is planned again.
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
	for why, items := range p.LeftOut { // first, because the other shards of a called run may be in Orphaned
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
		tick.Sleep(ctx, retryPause) // the state has moved on: do not spin on it
	}
}
