package leader

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

// reassignChecks is the number of times in each heartbeat interval that the leader checks for silent nodes. Each check
// visits every node.
const reassignChecks = 2

// reassignWork is the loop that takes attempts away from nodes that have failed, and from nodes whose drain has reached
// its deadline. It also revokes the leases of silent nodes. It handles several nodes concurrently, so that their
// commands can share log entries.
func (l *Leader) reassignWork(ctx context.Context) error {
	for tick.Wait(ctx, l.Timing.Heartbeat/reassignChecks) {
		l.handOverCalls(ctx)
		v, decisions, inContact := l.Store.Read(), newFanOut(), l.workersInContact()
		for n := range v.Nodes() {
			if n.EvictAt == 0 && n.DeadLife == 0 && inContact(n.ID) {
				continue
			}
			if l.classify(v, n).empty() && l.goneStatus(n) == "" && len(l.evictions(v, n)) == 0 {
				continue
			}
			decisions.start(func() {
				// A View is not safe for concurrent use, so this goroutine takes its own.
				v := l.Store.Read()
				l.reassignFrom(ctx, v, n)
				l.markGone(ctx, n)
				l.evict(ctx, v, n)
			})
		}
		decisions.wait()
		l.revokeSilent(ctx, l.Store.Read())
	}
	return nil
}

// reassignFrom takes attempts away from a failed node: it moves them or declares them lost, according to classify. The
// node gets no lease until the decisions are in the log, so it cannot start an attempt that is being moved (rule 5).
func (l *Leader) reassignFrom(ctx context.Context, v *fsm.View, n *model.Node) {
	if l.classify(v, n).empty() {
		return
	}
	l.Leases.Hold(n.ID)
	// Classify again, because the node may have been granted a lease between the first check and the call of Hold.
	out := l.classify(l.Store.Read(), n)
	index, known := uint64(0), true
	for _, d := range []struct {
		kind  fsm.DisplaceKind
		items []model.AttemptRef
	}{{fsm.DisplaceMove, out.move}, {fsm.DisplaceUnclaimed, out.unclaimed}, {fsm.DisplaceLose, out.lose}} {
		if len(d.items) == 0 {
			continue
		}
		l.Logger.Warn("taking work from a node: the leader withdraws its attempts, which move to other nodes or are marked as lost",
			"peer", n.Name, "kind", d.kind, "attempts", len(d.items), "reason", out.reason)
		at, err := l.displace(ctx, d.kind, d.items, out.reason)
		index = max(index, at)
		known = known && !errors.Is(err, model.ErrUnknownFate)
	}
	l.Leases.Settle(n.ID, index, known)
}

// maxDisplaced is the maximum number of attempts in one DisplaceShards command.
const maxDisplaced = 1000

// displace commits DisplaceShards commands for the given attempts, until all are handled or a command fails. It returns
// the index of the last command that was applied, and the error, if any.
func (l *Leader) displace(ctx context.Context, kind fsm.DisplaceKind, items []model.AttemptRef, reason string) (index uint64, err error) {
	for len(items) > 0 && err == nil {
		cmd := fsm.DisplaceShards{At: l.Clock.Now(), Kind: kind, Items: items[:min(len(items), maxDisplaced)], Reason: reason}
		var value any
		var at uint64
		value, at, err = l.Proposer.Propose(ctx, model.OpDisplaceShards, cmd)
		index, items = max(index, at), items[fsm.ItemsApplied(value, len(cmd.Items)):]
	}
	return index, err
}

// nodeVerdict lists the attempts that the leader can take from a failed node, grouped by the [fsm.DisplaceKind] to use.
// reason explains the failure to users.
type nodeVerdict struct {
	move, unclaimed, lose []model.AttemptRef
	reason                string
}

func (v nodeVerdict) empty() bool { return len(v.move)+len(v.unclaimed)+len(v.lose) == 0 }

// nodeFailure holds the leader's evidence that a node has failed. The node's clock may be ahead of the leader's, so
// each model.Time field holds the latest time that the node's clock could have shown.
type nodeFailure struct {
	node *model.Node
	// quiet is how long ago the leader last responded to the node. lastContact is the cluster time of that response.
	quiet       time.Duration
	lastContact model.Time
	// leaseEnd is when the node's lease expires or expired.
	leaseEnd     model.Time
	leaseExpired bool
	// refused is set if the node's machine has refused a connection, which shows that its agent has exited (rule 17).
	// refusedAt is the time of the refusal. refusedIncarnation is the newest incarnation that is known to have exited.
	refused            bool
	refusedAt          model.Time
	refusedIncarnation uint64
}

// failureOf returns the evidence that a node has failed. It returns false if the node was in contact recently, and is
// not known to be dead.
func (l *Leader) failureOf(v *fsm.View, n *model.Node) (nodeFailure, bool) {
	answered, ok := l.Leases.Contact(n.ID)
	if !ok {
		return nodeFailure{}, false
	}
	if fresh := v.Node(n.ID); fresh != nil {
		// n may come from an older view. If an operator set cluster time after that view, the times in n are outdated.
		n = fresh
	}
	// Read mono before latest. A delay between the two reads then makes leaseEnd and refusedAt too late rather than too
	// early. That is safe: classify uses them to move only attempts due after those times, so it moves fewer.
	mono := l.Clock.Mono()
	// Use the latest possible cluster time, because the node's clock may be ahead of the leader's.
	latest := l.Clock.Uncorrected().Latest().Add(v.Correction())
	quiet := time.Duration(mono - answered)
	note, refused := l.refusedConnection(n.ID)
	if quiet < l.Timing.idempotentAfter() && !refused && n.DeadLife == 0 {
		return nodeFailure{}, false
	}
	instant := func(at int64) model.Time { return latest - model.Time(mono-at) }
	lapse := answered + int64(l.Timing.leaseExpiry())
	return nodeFailure{
		node: n, quiet: quiet, lastContact: instant(answered), leaseEnd: instant(lapse), leaseExpired: mono >= lapse,
		refused: refused, refusedAt: instant(note.At), refusedIncarnation: note.Incarnation,
	}, true
}

// reason describes the failure to users.
func (f nodeFailure) reason() string {
	switch n := f.node; {
	case n.DeadLife >= n.Incarnation:
		return fmt.Sprintf("node %s was confirmed dead by %s", n.Name, n.DeadBy)
	case f.refused:
		return fmt.Sprintf("the agent on node %s is gone", n.Name)
	default:
		return fmt.Sprintf("node %s is not responding", n.Name)
	}
}

// classify decides what the leader can do now with each attempt of a failed node:
//
//   - An unclaimed attempt is moved once the node's lease has expired or its agent is dead (rule 40).
//   - Any other attempt is moved if it was not due until after the node had lost its lease, its agent or its power,
//     because it cannot have started (rules 16, 17 and 31).
//   - An attempt that may have started is declared lost once it must have been killed, or sooner if it is idempotent
//     (rules 19 and 31).
//
// All remaining attempts stay on the node, and are examined again in the next pass.
func (l *Leader) classify(v *fsm.View, n *model.Node) nodeVerdict {
	f, failed := l.failureOf(v, n)
	if !failed {
		return nodeVerdict{}
	}
	out := nodeVerdict{reason: f.reason()}
	for s := range v.HeldBy(n.ID) {
		run := v.Run(s.RunID)
		if run == nil || v.Spec(run) == nil {
			// The run has been deleted, and its shards are about to be deleted too.
			continue
		}
		task := v.Spec(run).Task(s.Task)
		earliestStart := l.Timing.earliestStart(v, run, s)
		// dead is true if a person or a power-off command has confirmed that the attempt's machine is off (rule 31).
		dead := s.Current.Incarnation <= f.node.DeadLife
		// A refused connection has shown that the agent which held the attempt has exited (rule 17).
		agentGone := f.refused && s.Current.Incarnation <= f.refusedIncarnation
		unstarted := s.State != model.ShardRunning
		switch {
		case l.awaitsHandOver(task, s, f.quiet):
		case unstarted && s.Current.Unclaimed && (f.leaseExpired || agentGone || dead):
			out.unclaimed = append(out.unclaimed, s.Ref())
		case dead && unstarted && earliestStart > f.node.DeadAt:
			out.move = append(out.move, s.Ref())
		case dead, l.mayReplace(v, s, f):
			out.lose = append(out.lose, s.Ref())
		case !unstarted:
			// A running attempt cannot be moved, and it is too early to declare it lost.
		case f.leaseExpired && earliestStart >= f.leaseEnd, agentGone && earliestStart > f.refusedAt:
			out.move = append(out.move, s.Ref())
		}
	}
	return out
}

// awaitsHandOver reports whether an attempt is an XXL-JOB call that should not be declared lost yet. The call's handler
// runs on another machine and outlives the failed node, so another server can wait for its result (rule 38).
func (l *Leader) awaitsHandOver(task *model.Task, s *model.Shard, quiet time.Duration) bool {
	return s.Current.Call.WasSent() && quiet < l.Timing.fenceAfter(task)
}

// mayReplace reports whether the leader may replace an attempt that may have started on a silent node. The silence must
// be so long that the node has killed the attempt itself. For an idempotent task, a shorter one is enough (rule 19).
func (l *Leader) mayReplace(v *fsm.View, s *model.Shard, f nodeFailure) bool {
	wait, limited := l.Timing.LossWait(v, s, f.lastContact)
	return limited && f.quiet >= wait
}
