package leader

import (
	"context"
	"iter"
	"maps"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/peers"
)

// Health classifies a node by this leader's contact with it. It may be called
// concurrently; outside a term every node is ok.
func (l *Leader) Health(node string) model.Health {
	answered, ok := l.Leases.Contact(node)
	if !ok {
		return model.HealthOK
	}
	if l.Leases.hasStopped(node) {
		return model.HealthDown
	}
	_, refused := l.refusedConnection(node)
	return classifyHealth(time.Duration(l.Clock.Mono()-answered), refused, l.gossip(node), l.Timing)
}

// Unhealthy holds, by ID, the nodes of the log whose Health is not ok; nil if there are none.
func (l *Leader) Unhealthy() map[string]model.Health {
	return l.unhealthyOf(func(yield func(string) bool) {
		inContact := l.workersInContact()
		for n := range l.Store.Read().Nodes() {
			if !inContact(n.ID) && !yield(n.ID) {
				return
			}
		}
	})
}

// healthLooks is how often, in each heartbeat interval, RecentlyUnhealthy looks at all nodes at most.
const healthLooks = 5

// healthLook is the result of such a look, and its time (mono).
type healthLook struct {
	unhealthy map[string]model.Health
	at        int64
}

// RecentlyUnhealthy is Unhealthy for the answers to heartbeats: a look at every node for every node would be
// quadratic. It may lack a node that was ok at the last look. One that has recovered is never in it.
func (l *Leader) RecentlyUnhealthy() map[string]model.Health {
	now := l.Clock.Mono()
	if last := l.healthLook.Load(); last != nil && now-last.at < int64(l.Timing.Heartbeat/healthLooks) {
		return l.unhealthyOf(maps.Keys(last.unhealthy))
	}
	found := l.Unhealthy()
	l.healthLook.Store(&healthLook{maps.Clone(found), now})
	return found
}

func (l *Leader) unhealthyOf(nodes iter.Seq[string]) (found map[string]model.Health) {
	for id := range nodes {
		if h := l.Health(id); h != model.HealthOK {
			if found == nil {
				found = map[string]model.Health{}
			}
			found[id] = h
		}
	}
	return found
}

func (l *Leader) gossip(node string) model.Gossip {
	if l.Gossip == nil {
		return ""
	}
	return l.Gossip(node)
}

func classifyHealth(quiet time.Duration, refused bool, gossip model.Gossip, t Timing) model.Health {
	missing := quiet >= t.suspectAfter()
	switch {
	case quiet >= t.fenceAfter(&model.Task{}), refused && missing, gossip == model.GossipLeft && missing:
		return model.HealthDown
	case missing, refused, gossip == model.GossipFailed:
		return model.HealthSuspect
	}
	return model.HealthOK
}

func (l *Leader) refusedConnection(node string) (peers.RefusedConnection, bool) {
	if l.RefusedConnection == nil {
		return peers.RefusedConnection{}, false
	}
	return l.RefusedConnection(node)
}

// ready returns which incarnation of a node work may be armed for. A node whose
// agent is known to be gone is not, although its lease has not lapsed yet.
func (l *Leader) ready(node string, now int64) (incarnation uint64, ok bool) {
	incarnation, ok = l.Leases.readyAt(node, now)
	if note, refused := l.refusedConnection(node); refused && incarnation <= note.Incarnation {
		return 0, false
	}
	return incarnation, ok
}

// goneStatus returns the status to record for a node that has left or has been silent for long, or "" if its status
// stays. A silent node keeps a status that an operator has set. It does not keep the status that its agent set when
// it stopped, because that agent may never return.
func (l *Leader) goneStatus(n *model.Node) model.NodeStatus {
	quiet := l.lastContact(n.ID)
	switch {
	case n.Status == model.NodeLeft:
		return ""
	case quiet >= l.Timing.leaseExpiry() && l.gossip(n.ID) == model.GossipLeft:
		return model.NodeLeft
	case n.Status != model.NodeReady && n.Status != model.NodeFaulty && n.StatusLife == 0, quiet < l.Timing.goneAfter():
		return ""
	}
	return model.NodeDown
}

// markGone records the node's goneStatus, if it has one.
func (l *Leader) markGone(ctx context.Context, n *model.Node) {
	status := l.goneStatus(n)
	if status == "" {
		return
	}
	l.Logger.Warn("a node has left or has been unreachable for a long time; changing its status, so that it gets no work", "peer", n.Name, "status", status, "silent", l.lastContact(n.ID))
	l.commit(ctx, model.OpSetNodeStatus, fsm.SetNodeStatus{At: l.Clock.Now(), ID: n.ID, Status: status, By: "cluster", Seen: n.ModifyIndex},
		"cannot change the status of a node; trying again", "peer", n.Name)
}
