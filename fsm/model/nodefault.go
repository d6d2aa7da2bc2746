package model

import (
	"slices"
	"time"
)

// Fault is what a node takes for the reason that an attempt could not start there.
type Fault string

// Faults. An attempt that no node could start, as one with an argument that is too long, has none.
const (
	// FaultOfNode: the node could not write its journal, fork, or make a control group.
	FaultOfNode Fault = "node"
	// FaultOfTask: the node lacks something that the task needs, such as its program, folder or user.
	FaultOfTask Fault = "task"
)

// MaxProof bounds each list of starts in a NodeFault.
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

// Probed returns the latest probe for the node's present fault, by a load that may be nil; nil if there is none.
func (n *Node) Probed(load *NodeLoad) *Probe {
	if n.Fault == nil || load == nil || load.Probe == nil || load.Probe.Fault != n.Fault.Index {
		return nil
	}
	return load.Probe
}

// How long a node stays faulty at least: the time doubles with each relapse.
const (
	firstFaultHold = Duration(5 * time.Second)
	maxFaultHold   = Duration(15 * time.Minute)
	// RelapseWithin is how soon after its return a node has to be faulty again for that to be a relapse.
	RelapseWithin = Duration(time.Hour)
)

// FaultHold returns how long a node stays faulty at least, after so many relapses.
func FaultHold(relapses int) Duration { return min(firstFaultHold<<min(relapses, 10), maxFaultHold) }

// Quarantine has the nodes on which a task could not start. It is of one version of the job.
type Quarantine struct {
	Namespace string `codec:"ns"`
	Job       string `codec:"j"`
	Version   uint64 `codec:"v"`
	Task      string `codec:"t"`
	// Nodes has at most one entry for each node. Some may have expired.
	Nodes []QuarantinedNode `codec:"n,omitempty"`
	// Everywhere: the task has failed on every node that may take it, so the mistake is the job's. Until the row
	// expires it has no nodes, and starts that fail are not tried elsewhere.
	Everywhere bool `codec:"e,omitempty"`
	// Until is when the row expires.
	Until Time `codec:"u"`
}

// QuarantinedNode is a node on which a task could not start, and why.
type QuarantinedNode struct {
	// Node is its ID.
	Node   string `codec:"n"`
	Reason string `codec:"r"`
	Until  Time   `codec:"u"`
}

// How long quarantines last. After that the next attempt that is placed there is the probe.
const (
	QuarantineFor = Duration(5 * time.Minute)
	EverywhereFor = Duration(time.Minute)
)

// JobKey returns the name of the job.
func (q *Quarantine) JobKey() JobKey { return JobKey{q.Namespace, q.Job} }

// On returns the entry of a node if it holds at that time, or nil. q may be nil.
func (q *Quarantine) On(node string, now Time) *QuarantinedNode {
	if q == nil {
		return nil
	}
	if i := slices.IndexFunc(q.Nodes, func(n QuarantinedNode) bool { return n.Node == node && now < n.Until }); i >= 0 {
		return &q.Nodes[i]
	}
	return nil
}

// FailsEverywhere reports whether Everywhere holds at that time. q may be nil.
func (q *Quarantine) FailsEverywhere(now Time) bool { return q != nil && q.Everywhere && now < q.Until }
