package model

import (
	"slices"
	"time"
)

// Fault is a node's classification of why an attempt could not start on it.
type Fault string

// Values of Fault. An attempt that no node could start, for example because an argument is too long, has no fault.
const (
	// FaultOfNode means that the node could not write its journal, fork, or create a cgroup.
	FaultOfNode Fault = "node"
	// FaultOfTask means that the node lacks something that the task needs, such as its program, directory or user.
	FaultOfTask Fault = "task"
)

// MaxProof is the maximum length of each list of starts in a NodeFault.
const MaxProof = 3

// NodeFault records that processes fail to start on a node. It begins with the first failed start, and ends when a
// probe succeeds. Meanwhile the node gets only work that no other node can take, and no work once its status is faulty.
type NodeFault struct {
	// Index is the log index at which the fault began. Probes refer to the fault by this index.
	Index uint64 `codec:"i" json:"index"`
	// Since is the time at which the fault began.
	Since Time `codec:"s" json:"since"`
	// Reason is the error of the first start that failed.
	Reason string `codec:"r" json:"reason"`
	// Kind describes the requirements of the first failed start, which probes repeat.
	Kind StartKind `codec:"k" json:"kind"`
	// Failed lists the first starts that failed on the node.
	Failed []StartRecord `codec:"f" json:"failed"`
	// Worked lists some starts that succeeded on other nodes.
	Worked []StartRecord `codec:"w,omitempty" json:"worked,omitempty"`
	// ProbeError is the error of the probe that made the node faulty. It is omitted until then.
	ProbeError string `codec:"p,omitempty" json:"probe_error,omitempty"`
	// NotBefore is the earliest time at which a successful probe returns the faulty node to use.
	NotBefore Time `codec:"nb,omitempty" json:"not_before,omitzero"`
}

// StartKind describes the resource limits and the isolation that starting a process requires of a node.
type StartKind struct {
	// CPU is true if the process has a CPU limit.
	CPU bool `codec:"c,omitempty" json:"cpu,omitempty"`
	// Memory is true if the process has a memory limit.
	Memory bool `codec:"m,omitempty" json:"memory,omitempty"`
	// Pids is true if the process has a limit on the number of processes.
	Pids bool `codec:"p,omitempty" json:"pids,omitempty"`
	// Isolation is the isolation that the process requires, if any.
	Isolation string `codec:"i,omitempty" json:"isolation,omitempty"`
}

// StartKind returns the kind of the task's starts.
func (t *Task) StartKind() StartKind {
	return StartKind{CPU: t.CPU > 0, Memory: t.Memory > 0, Pids: t.Pids > 0, Isolation: t.Isolation}
}

// StartRecord identifies an attempt whose start failed or succeeded. It is kept after the run has left the history.
type StartRecord struct {
	AttemptRef `codec:"r"`
	// Namespace is the namespace of the job.
	Namespace string `codec:"ns" json:"namespace"`
	// Job is the name of the job.
	Job string `codec:"j" json:"job"`
	// Node is the name of the node.
	Node string `codec:"n" json:"node"`
	// At is the time of the start.
	At Time `codec:"at" json:"at"`
	// Error is the error of a failed start.
	Error string `codec:"e,omitempty" json:"error,omitempty"`
}

// JobKey returns the name of the job.
func (r *StartRecord) JobKey() JobKey { return JobKey{r.Namespace, r.Job} }

// Probe is the result of a node's latest trial start.
//
// It is sent in heartbeats, and is not replicated.
type Probe struct {
	// Fault is the index of the fault for which the probe was made.
	Fault uint64 `json:"fault"`
	// At is the time of the probe.
	At Time `json:"at"`
	// Error explains why the probe failed. It is omitted if the probe succeeded.
	Error string `json:"error,omitempty"`
}

// Probed returns the latest probe for the node's current fault from the given load, or nil if there is none. The load
// may be nil.
func (n *Node) Probed(load *NodeLoad) *Probe {
	if n.Fault == nil || load == nil || load.Probe == nil || load.Probe.Fault != n.Fault.Index {
		return nil
	}
	return load.Probe
}

// The minimum time for which a node stays faulty. It doubles with each relapse.
const (
	firstFaultHold = Duration(5 * time.Second)
	maxFaultHold   = Duration(15 * time.Minute)
	// RelapseWithin is the period after a node's recovery in which a new fault counts as a relapse.
	RelapseWithin = Duration(time.Hour)
)

// FaultHold returns the minimum time for which a node stays faulty after the given number of relapses.
func FaultHold(relapses int) Duration { return min(firstFaultHold<<min(relapses, 10), maxFaultHold) }

// Quarantine lists the nodes on which a task could not start. It applies to one version of the job.
type Quarantine struct {
	Namespace string `codec:"ns"`
	Job       string `codec:"j"`
	Version   uint64 `codec:"v"`
	Task      string `codec:"t"`
	// Nodes has at most one entry for each node. Some may have expired.
	Nodes []QuarantinedNode `codec:"n,omitempty"`
	// Everywhere is true if the task has failed to start on every eligible node, which indicates a mistake in the job.
	// Until the row expires, it lists no nodes, and failed starts are not repeated on other nodes.
	Everywhere bool `codec:"e,omitempty"`
	// Until is when the row expires.
	Until Time `codec:"u"`
}

// QuarantinedNode is a node on which a task could not start, with the reason.
type QuarantinedNode struct {
	// Node is the ID of the node.
	Node   string `codec:"n"`
	Reason string `codec:"r"`
	Until  Time   `codec:"u"`
}

// Durations of quarantines. When a quarantine expires, the next attempt that is placed on the node serves as the probe.
const (
	QuarantineFor = Duration(5 * time.Minute)
	EverywhereFor = Duration(time.Minute)
)

// JobKey returns the name of the job.
func (q *Quarantine) JobKey() JobKey { return JobKey{q.Namespace, q.Job} }

// On returns the entry of a node if it is active at the given time, or nil. q may be nil.
func (q *Quarantine) On(node string, now Time) *QuarantinedNode {
	if q == nil {
		return nil
	}
	if i := slices.IndexFunc(q.Nodes, func(n QuarantinedNode) bool { return n.Node == node && now < n.Until }); i >= 0 {
		return &q.Nodes[i]
	}
	return nil
}

// FailsEverywhere reports whether Everywhere is in effect at the given time. q may be nil.
func (q *Quarantine) FailsEverywhere(now Time) bool { return q != nil && q.Everywhere && now < q.Until }
