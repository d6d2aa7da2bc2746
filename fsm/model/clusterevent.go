package model

import "slices"

// Kinds of events in the history of a cluster.
const (
	// ClusterEventLeaderElected is an election that followed the loss of a leader, or the first election.
	ClusterEventLeaderElected = "leader_elected"
	// ClusterEventLeaderTransferred is a planned change of the leader.
	ClusterEventLeaderTransferred = "leader_transferred"
	// ClusterEventNodeJoined is the first registration of a node, or its return after it had left.
	ClusterEventNodeJoined = "node_joined"
	// ClusterEventNodeLost means that the leader has lost contact with a node that had not announced a stop.
	ClusterEventNodeLost = "node_lost"
	// ClusterEventNodeStopped means that a node has announced a stop, and has not returned before its lease expired.
	ClusterEventNodeStopped = "node_stopped"
	// ClusterEventNodeBack means that a node that was lost or stopped is in contact again.
	ClusterEventNodeBack = "node_back"
	// ClusterEventNodeLeft means that a node has left the cluster, or was removed.
	ClusterEventNodeLeft = "node_left"
	// ClusterEventAgentRestarted is the start of an agent after an orderly stop.
	ClusterEventAgentRestarted = "agent_restarted"
	// ClusterEventAgentCrashed is the start of an agent after a crash, a kill, a fatal error or a power cut.
	ClusterEventAgentCrashed = "agent_crashed"
	// ClusterEventVersionChanged means that a node runs another version of rota than before.
	ClusterEventVersionChanged = "version_changed"
	// ClusterEventFormatRaised means that the cluster writes a newer log format.
	ClusterEventFormatRaised = "format_raised"
	// ClusterEventClockSet means that cluster time was set. Earlier events keep their times.
	ClusterEventClockSet = "clock_set"
	// ClusterEventBackupRestored means that a backup was restored.
	ClusterEventBackupRestored = "backup_restored"
	// ClusterEventProblemStarted is the start of a problem.
	ClusterEventProblemStarted = "problem_started"
	// ClusterEventProblemEnded is the end of a problem.
	ClusterEventProblemEnded = "problem_ended"
	// ClusterEventCallRefused means that a call to a job's call trigger has started no run. The call was authenticated, or had a
	// wrong signature.
	ClusterEventCallRefused = "call_refused"
)

// ClusterEventKinds returns all kinds of events.
func ClusterEventKinds() []string {
	return []string{
		ClusterEventLeaderElected, ClusterEventLeaderTransferred,
		ClusterEventNodeJoined, ClusterEventNodeLost, ClusterEventNodeStopped, ClusterEventNodeBack, ClusterEventNodeLeft,
		ClusterEventAgentRestarted, ClusterEventAgentCrashed, ClusterEventVersionChanged, ClusterEventFormatRaised,
		ClusterEventClockSet, ClusterEventBackupRestored, ClusterEventProblemStarted, ClusterEventProblemEnded, ClusterEventCallRefused,
	}
}

// MaxCrashes is the maximum length of Node.Crashes.
const MaxCrashes = 10

// ClusterEvent is an entry in the history of the cluster.
type ClusterEvent struct {
	// Seq numbers the events in the order in which they were recorded.
	Seq uint64 `codec:"q" json:"seq"`
	// At is the cluster time of the event.
	At Time `codec:"at" json:"at"`
	// Kind is the kind of the event.
	Kind string `codec:"k" json:"kind"`
	// Node is the name of the node that the event concerns, if any.
	Node string `codec:"n,omitempty" json:"node,omitempty"`
	// Worker is true if that node is a worker. It is not set for problems.
	Worker bool `codec:"w,omitempty" json:"worker,omitempty"`
	// More is the number of further workers to which the same happened within a minute, or of further calls that were
	// refused for the same reason within an hour.
	More int `codec:"m,omitempty" json:"more,omitempty"`
	// MoreNodes holds the names of the first 20 of those workers.
	MoreNodes []string `codec:"mn,omitempty" json:"more_nodes,omitempty"`
	// From is the previous leader, version, log format or cluster time, or the time at which a restored backup was made.
	From string `codec:"f,omitempty" json:"from,omitempty"`
	// To is the new version or log format.
	To string `codec:"to,omitempty" json:"to,omitempty"`
	// Namespace is the namespace of a problem or of a refused call. It is omitted if the event concerns the cluster.
	Namespace string `codec:"ns,omitempty" json:"namespace,omitempty"`
	// Job is the job that a problem or a refused call concerns, if any.
	Job string `codec:"j,omitempty" json:"job,omitempty"`
	// Problem is the kind of the problem that started or ended.
	Problem string `codec:"p,omitempty" json:"problem,omitempty"`
	// Subject is the subject of that problem, or the branch or tag of a refused push.
	Subject string `codec:"s,omitempty" json:"subject,omitempty"`
	// Severity is the severity of that problem.
	Severity string `codec:"sv,omitempty" json:"severity,omitempty"`
	// Text describes the event in English. Its wording may change.
	//
	// The state holds it only for problems, and holds the reason of a refused call here. The API derives the rest from the
	// other fields.
	Text string `codec:"t,omitempty" json:"text"`
	// ModifyIndex is the log index of the latest change to this object.
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
}

// IsProblem reports whether the event is the start or the end of a problem.
func (e *ClusterEvent) IsProblem() bool {
	return e.Kind == ClusterEventProblemStarted || e.Kind == ClusterEventProblemEnded
}

// Names reports whether the event names the given node.
func (e *ClusterEvent) Names(node string) bool {
	return e.Node == node || slices.Contains(e.MoreNodes, node)
}

// IsLeaderChange reports whether the event is an election or a transfer of the leadership.
func (e *ClusterEvent) IsLeaderChange() bool {
	return e.Kind == ClusterEventLeaderElected || e.Kind == ClusterEventLeaderTransferred
}
