package leader

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
)

// handOverCalls moves the calls that lost or draining servers follow to other servers (rule 38). It needs no hold,
// because the new server never sends the call again.
func (l *Leader) handOverCalls(ctx context.Context) {
	v := l.Store.Read()
	for n := range v.Servers() {
		why := l.whyHandOver(n)
		if why == "" {
			continue
		}
		if items := l.successors(v, n, "taken over from node "+n.Name+", which "+why); len(items) > 0 {
			l.Logger.Info("transferring a server's calls of XXL-JOB executors to other servers", "peer", n.Name, "attempts", len(items), "reason", why)
			l.commit(ctx, model.OpHandOverCalls, fsm.HandOverCalls{At: l.Clock.Now(), From: n.ID, Items: items},
				"cannot transfer a server's calls of XXL-JOB executors; trying again", "peer", n.Name)
		}
	}
}

// whyHandOver returns why a server should no longer follow calls, or "" if it should.
func (l *Leader) whyHandOver(n *model.Node) string {
	if n.Status != model.NodeReady && n.Status != model.NodeFaulty {
		return "was set to " + string(n.Status)
	}
	if answered, ok := l.Leases.Contact(n.ID); ok && time.Duration(l.Clock.Mono()-answered) >= l.Timing.leaseExpiry() {
		return "was not responding"
	}
	return ""
}

func (l *Leader) successors(v *fsm.View, n *model.Node, reason string) (items []fsm.Placement) {
	var cluster *placement.Cluster
	for s := range v.HeldBy(n.ID) {
		if !s.Current.Call.WasSent() {
			continue
		}
		if cluster == nil {
			cluster = placement.NewCluster(v, l.facts(), l.Clock.NowIn(v))
		}
		p := cluster.Successor(s, l.rules.OfShard(v, v.Run(s.RunID), s))
		if p == nil || len(items) == maxDisplaced {
			break
		}
		p.Reason = reason
		items = append(items, *p)
	}
	return items
}

// mayHandOver reports whether another server can take over the calls of a node whose drain has reached its deadline. A
// ready server that has missed its latest heartbeats gets the length of a lease to return.
func (l *Leader) mayHandOver(v *fsm.View, n *model.Node) bool {
	if l.Clock.NowIn(v) < n.EvictAt.Add(model.Duration(l.Timing.leaseExpiry())) {
		for other := range v.Servers() {
			if other.Status == model.NodeReady {
				return true
			}
		}
	}
	return len(l.successors(v, n, "")) > 0
}
