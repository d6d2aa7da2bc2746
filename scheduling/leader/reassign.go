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

// reassignLooks is how often, in each heartbeat interval, the leader looks for
// nodes that fell silent. Looking costs as much as there are nodes.
const reassignLooks = 2

// reassignWork is the loop that takes work from nodes: from those that are lost, and from those whose drain
// has reached its deadline.
func (l *Leader) reassignWork(ctx context.Context) error {
	for tick.Wait(ctx, l.Timing.Heartbeat/reassignLooks) {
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
				v := l.Store.Read() // a view belongs to one goroutine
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

// reassignFrom decides, with the node held without a lease, what has surely not
// started there and what has surely ended there (rules 5, 16, 17, 19, 40).
func (l *Leader) reassignFrom(ctx context.Context, v *fsm.View, n *model.Node) {
	if l.classify(v, n).empty() {
		return
	}
	l.Leases.Hold(n.ID)
	// Classify again: an answer that went out before the hold counts.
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

// maxDisplaced bounds the attempts in one command.
const maxDisplaced = 1000

// displace commits a decision about attempts, in as many commands as it takes. It returns the index of the last
// command that was applied, and the error that stopped it.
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

// nodeVerdict is what the leader may conclude about a node's attempts.
type nodeVerdict struct {
	move, unclaimed, lose []model.AttemptRef
	reason                string
}

func (v nodeVerdict) empty() bool { return len(v.move)+len(v.unclaimed)+len(v.lose) == 0 }

// nodeFailure holds the leader's evidence that a node has failed. Its cluster times are upper bounds, because the node's
// clock may be ahead of the leader's.
type nodeFailure struct {
	node *model.Node
	// quiet is how long ago the leader last responded to the node, and lastContact is the time of that response.
	quiet       time.Duration
	lastContact model.Time
	// leaseEnd is when the node's lease expires or expired.
	leaseEnd     model.Time
	leaseExpired bool
	// refused is set if the node's agent is known to have exited. The refusal was observed at refusedAt, and applies
	// to the incarnations up to refusedIncarnation.
	refused            bool
	refusedAt          model.Time
	refusedIncarnation uint64
}

// failureOf returns the evidence that a node has failed. It returns false if there is too little to act on.
func (l *Leader) failureOf(v *fsm.View, n *model.Node) (nodeFailure, bool) {
	answered, ok := l.Leases.Contact(n.ID)
	if !ok {
		return nodeFailure{}, false
	}
	if fresh := v.Node(n.ID); fresh != nil {
		n = fresh // its times are of the clock that v shows
	}
	mono := l.Clock.Mono()                                       // first: what comes between can only let less be moved
	latest := l.Clock.Uncorrected().Latest().Add(v.Correction()) // the node's clock may be ahead of this one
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

// classify decides which attempts of a failed node to move because they never started, and which to mark as lost because
// they have stopped or may run twice. All other attempts must wait.
func (l *Leader) classify(v *fsm.View, n *model.Node) nodeVerdict {
	f, failed := l.failureOf(v, n)
	if !failed {
		return nodeVerdict{}
	}
	out := nodeVerdict{reason: f.reason()}
	for s := range v.HeldBy(n.ID) {
		run := v.Run(s.RunID)
		if run == nil || v.Spec(run) == nil {
			continue // its run is gone, and it with it by the next look
		}
		task := v.Spec(run).Task(s.Task)
		early := l.Timing.earliestStart(v, run, s)
		dead := s.Current.Incarnation <= f.node.DeadLife                        // rule 31
		agentGone := f.refused && s.Current.Incarnation <= f.refusedIncarnation // rule 17
		unstarted := s.State != model.ShardRunning
		switch {
		case l.awaitsHandOver(task, s, f.quiet):
		case unstarted && s.Current.Unclaimed && (f.leaseExpired || agentGone || dead):
			out.unclaimed = append(out.unclaimed, s.Ref())
		case dead && unstarted && early > f.node.DeadAt:
			out.move = append(out.move, s.Ref())
		case dead, l.mayReplace(v, s, f):
			out.lose = append(out.lose, s.Ref())
		case !unstarted:
		case f.leaseExpired && early >= f.leaseEnd, agentGone && early > f.refusedAt:
			out.move = append(out.move, s.Ref())
		}
	}
	return out
}

// awaitsHandOver reports whether an attempt is a call that another server may still take over (rule 38).
func (l *Leader) awaitsHandOver(task *model.Task, s *model.Shard, quiet time.Duration) bool {
	return s.Current.Call.WasSent() && quiet < l.Timing.fenceAfter(task)
}

// mayReplace reports whether a node has been silent for so long that an attempt which may run there can be replaced.
func (l *Leader) mayReplace(v *fsm.View, s *model.Shard, f nodeFailure) bool {
	wait, limited := l.Timing.LossWait(v, s, f.lastContact)
	return limited && f.quiet >= wait
}
