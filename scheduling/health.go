package scheduling

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Health classifies a node by this leader's contact with it. It may be called
// concurrently; outside a term every node is ok.
func (l *Leader) Health(node string) model.Health {
	answered, ok := l.Leases.Contact(node)
	if !ok {
		return model.HealthOK
	}
	_, refused := l.refusal(node)
	return classifyHealth(time.Duration(l.Clock.Mono()-answered), refused, l.gossip(node), l.Timing)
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
	case quiet >= t.fenceAfter(&fsm.Task{}), refused && missing, gossip == model.GossipLeft && missing:
		return model.HealthDown
	case missing, refused, gossip == model.GossipFailed:
		return model.HealthSuspect
	}
	return model.HealthOK
}

func (l *Leader) refusal(node string) (Refusal, bool) {
	if l.Refusals == nil {
		return Refusal{}, false
	}
	return l.Refusals(node)
}

// ready returns which incarnation of a node work may be armed for. A node whose
// agent is known to be gone is not, although its lease has not lapsed yet.
func (l *Leader) ready(node string) (incarnation uint64, ok bool) {
	incarnation, ok = l.Leases.Ready(node)
	if note, refused := l.refusal(node); refused && incarnation <= note.Incarnation {
		return 0, false
	}
	return incarnation, ok
}

// markGone gives up on a node that has left, or one that has been silent for
// long, unless a person has taken it out of use. The status that an agent sets itself
// when it stops does not count as that: it may never be back.
func (l *Leader) markGone(ctx context.Context, n *fsm.Node) {
	answered, ok := l.Leases.Contact(n.ID)
	if !ok || n.Status == fsm.NodeLeft {
		return
	}
	quiet := time.Duration(l.Clock.Mono() - answered)
	status := fsm.NodeDown
	switch {
	case l.gossip(n.ID) == model.GossipLeft && quiet >= l.Timing.leaseExpiry():
		status = fsm.NodeLeft
	case n.Status != fsm.NodeReady && n.Status != model.NodeFaulty && n.StatusLife == 0, quiet < l.Timing.goneAfter():
		return
	}
	l.Logger.Warn("node is gone", "peer", n.Name, "status", status, "silent", quiet)
	l.commit(ctx, fsm.OpSetNodeStatus, fsm.SetNodeStatus{At: l.Clock.Now(), ID: n.ID, Status: status, By: "cluster", Seen: n.ModifyIndex},
		"a node's status was not changed; trying again", "peer", n.Name)
}
