package fsm

import (
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// NoteLeader records in the history of the cluster that a node has become the leader.
type NoteLeader struct {
	At model.Time `codec:"at"`
	// Term is the leader's Raft term. A command for a term that is not newer than the recorded one changes nothing.
	Term uint64 `codec:"t"`
	Name string `codec:"n"`
	// Planned is true if the previous leader has transferred the leadership.
	Planned bool `codec:"p,omitempty"`
}

func applyNoteLeader(c *change, cmd *NoteLeader) (any, error) {
	if err := c.checkName(cmd.Name); err != nil {
		return nil, fmt.Errorf("name of the leader: %w", err)
	}
	cursor := c.eventCursor()
	if cmd.Term <= cursor.Term {
		return nil, nil
	}
	e := model.ClusterEvent{At: cmd.At, Kind: model.ClusterEventLeaderElected, Node: cmd.Name, From: cursor.Leader}
	if cmd.Planned {
		e.Kind = model.ClusterEventLeaderTransferred
	}
	cursor.Term, cursor.Leader = cmd.Term, cmd.Name
	c.put(tableEventCursor, &cursor)
	recordClusterEvent(c, e)
	return nil, nil
}

func nodeEvent(n *model.Node, kind string, at model.Time) model.ClusterEvent {
	return model.ClusterEvent{At: at, Kind: kind, Node: n.Name, Worker: n.Worker}
}

// recordRegistration records how the new row n of a node differs from its old row, which may be nil. It also sets
// n.Crashes.
func recordRegistration(c *change, old, n *model.Node, cmd *RegisterNode) {
	n.Crashes = nil
	if !c.supports(model.FeatureClusterEvents) {
		return
	}
	if old == nil || old.Status == model.NodeLeft { // the autoscaler may have switched it off, which is not a crash
		recordClusterEvent(c, nodeEvent(n, model.ClusterEventNodeJoined, cmd.At))
		return
	}
	n.Crashes = old.Crashes
	restarted := n.Incarnation > old.Incarnation
	switch {
	case restarted && cmd.Crashed:
		kept := old.Crashes[max(len(old.Crashes)+1-model.MaxCrashes, 0):]
		n.Crashes = append(slices.Clone(kept), cmd.At)
		recordClusterEvent(c, nodeEvent(n, model.ClusterEventAgentCrashed, cmd.At))
	case restarted && n.Version == old.Version: // a change of version implies the restart
		recordClusterEvent(c, nodeEvent(n, model.ClusterEventAgentRestarted, cmd.At))
	}
	if n.Version != old.Version {
		e := nodeEvent(n, model.ClusterEventVersionChanged, cmd.At)
		e.From, e.To = old.Version, n.Version
		recordClusterEvent(c, e)
	}
	if isAway(old) {
		recordClusterEvent(c, nodeEvent(n, model.ClusterEventNodeBack, cmd.At))
	}
}

// isAway reports whether the log already shows that a node is out of contact.
func isAway(n *model.Node) bool { return n.Revoked != nil || n.Gone() }

// recordAbsence records that a node is out of contact, unless its row already shows that.
func recordAbsence(c *change, old *model.Node, announced bool, at model.Time) {
	switch {
	case isAway(old):
	case announced || old.StatusLife != 0: // an agent sets such a status when it stops
		recordClusterEvent(c, nodeEvent(old, model.ClusterEventNodeStopped, at))
	default:
		recordClusterEvent(c, nodeEvent(old, model.ClusterEventNodeLost, at))
	}
}

// recordStatus records that a node is lost or has left, if its new status says so.
func recordStatus(c *change, old *model.Node, status model.NodeStatus, at model.Time) {
	switch {
	case status == model.NodeDown:
		recordAbsence(c, old, false, at)
	case status == model.NodeLeft && old.Status != model.NodeLeft:
		recordClusterEvent(c, nodeEvent(old, model.ClusterEventNodeLeft, at))
	}
}
