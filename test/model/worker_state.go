package model

import (
	"fmt"
	"strings"
)

// The scenes with a worker (rules W1 to W8) have a smaller state than the other scenes, so that there is room for
// relays and clones. Node A is the worker. Node B is a healthy server that acts on the log at once.

// Sizes of a scene with a worker.
const (
	workerRuns = 2 // run 1 must wait for the end of run 0
	relays     = 2
	hosts      = 2 // the original machine and its clone

	original = 0
	clone    = 1
)

// WorkerScene has the settings that only a scene with a worker needs. Of its Config, such a scene uses Fires, Due,
// Deadline, Waits, Lease, StopAfter, Until and Off.
type WorkerScene struct {
	// Standby gives the worker a second relay.
	Standby bool
	// LaggingRelays makes it a separate step for a relay to apply the log.
	LaggingRelays bool
	// SlowUpdates, SlowBeats and SlowReports let time and other steps pass while such a message is under way.
	// Otherwise it arrives in the step that sends it.
	SlowUpdates, SlowBeats, SlowReports bool
	// Samples makes the worker set its clock by the responses to its heartbeats. Otherwise its clock is exact.
	Samples bool
	// SlowNetwork lets heartbeats spend time outside the relay, which the relay cannot report.
	SlowNetwork bool
	// Timely lets time pass only when no message or decision is outstanding, so that progress can be promised.
	Timely bool
	// Attempts is the number of attempts of a run that the leader arms on the worker. It arms later attempts on B.
	Attempts uint8
	Faults   WorkerFaults
}

// WorkerFaults says how often each fault may still happen.
type WorkerFaults struct {
	Restart, Reboot, Clone, Disconnect, RelayFailure, Election, Forgery uint8
}

// row is what the log holds of a run and its only shard.
type row struct {
	State               ShardState
	Node, Life, Attempt uint8
	Maybe               bool // an attempt may have started
}

func (r *row) onWorker() bool { return r.State.held() && r.Node == nodeA }

// table is a set of rows at one log index: the log, a replica or a slice. Index 0 means that there is none.
type table struct {
	Index uint8
	Rows  [workerRuns]row
}

// slice returns the part of the table that the worker needs: its attempts, and the run that blocks one of them.
func (t *table) slice() table {
	out := table{Index: t.Index}
	if t.Rows[1].onWorker() {
		out.Rows[1] = t.Rows[1]
	}
	if t.Rows[0].onWorker() || (t.Rows[1].onWorker() && t.Rows[0].State.active()) {
		out.Rows[0] = t.Rows[0]
	}
	return out
}

// relay is a server to which the worker has a session.
type relay struct {
	Replica table
	Stuck   bool // its replica no longer follows the log
	Silent  bool // it relays nothing, but its connections stay open
}

// identity is what a heartbeat says about its sender. Host is different for each machine and each boot.
type identity struct{ Host, Life uint8 }

// relayedBeat is a heartbeat, or its response, that a relay holds.
type relayedBeat struct {
	State                 uint8 // beatNone, beatSent or beatAnswered
	SentAt                uint8
	HeldBefore, HeldAfter uint8 // ticks in the relay before and after the grant
	GrantedAt, Age, Floor uint8
}

// workerReport is a report on its way to the log.
type workerReport struct {
	Entry        Entry
	Run, Attempt uint8
	From         identity
}

// host is a machine that has the worker's key, with its agent and its supervisor. Its Life is 0 until it exists.
type host struct {
	identity
	DueAtBoot uint8 // the set of runs that were due when the machine started

	// The supervisor keeps these fields when the agent restarts.
	Contact uint8
	Local   [workerRuns]Local

	LeaseBase, LeaseFloor uint8
	// Behind and Ahead are the distances from cluster time to the earliest and the latest time that the agent
	// considers possible.
	Behind, Ahead uint8
	Primary       uint8
	Subscribed    bool // the primary has sent the full slice of the current subscription
	OnlyStandby   bool // the latest grant came through the standby
	Slice         table
	// Update is the slice that results from the update under way. Because one connection delivers in order, a delta
	// always meets the slice that it was computed for.
	Update table
	Beats  [relays]relayedBeat
	Report workerReport
}

// caughtUp reports whether the slice has passed the floor of a grant (rule 4).
func (h *host) caughtUp() bool { return h.LeaseBase != 0 && h.Slice.Index >= h.LeaseFloor }

// current reports whether the supervisor knows the attempt that the slice assigns to the worker.
func (h *host) current(run int) bool {
	r, l := &h.Slice.Rows[run], h.Local[run]
	return r.onWorker() && l.State != unknown && l.Attempt == r.Attempt
}

// deposedLeader is what a former leader still knows. Proof is the time of its last quorum, or 0 if there is none.
type deposedLeader struct {
	Proof, Floor uint8
	Registered   identity
}

// workerState is a whole scene with a worker at one moment. It must stay comparable, because searches hash it.
type workerState struct {
	Now        uint8
	Log        table
	Registered identity // the node's row in the log

	// The leader's lease table: the time of its last grant, the floor, and whether it has granted the registered
	// incarnation a lease.
	Answered, Floor uint8
	Ready           bool
	// The decision in flight is either about an attempt or the registration of a different host.
	Proposal Proposal
	NextHost identity
	Deposed  deposedLeader

	Relays  [relays]relay
	Hosts   [hosts]host
	Started uint8 // the set of runs that ever had a process
	Left    WorkerFaults
}

// deciding reports whether the leader holds the worker (rule 5).
func (s *workerState) deciding() bool { return s.Proposal.Entry != noEntry || s.NextHost.Life != 0 }

func hostName(h uint8) string {
	if h == clone {
		return "the clone"
	}
	return "A"
}

func relayName(r uint8) string { return fmt.Sprintf("relay %d", r+1) }

func (t *table) String() string {
	parts := []string{fmt.Sprintf("index %d", t.Index)}
	for i, r := range t.Rows {
		switch {
		case r.State.held():
			parts = append(parts, fmt.Sprintf("run %d %s on %s (attempt %d, life %d)", i, r.State, nodeName(r.Node), r.Attempt, r.Life))
		case r.State != absent:
			parts = append(parts, fmt.Sprintf("run %d %s", i, r.State))
		}
	}
	return strings.Join(parts, ", ")
}

// String shows the log and each host.
func (s *workerState) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "  = log: %s; host %d (life %d) is registered; last grant at %d; started %s",
		&s.Log, s.Registered.Host, s.Registered.Life, s.Answered, setText(s.Started))
	for x := range s.Hosts {
		h := &s.Hosts[x]
		if h.Life == 0 {
			continue
		}
		fmt.Fprintf(&b, "\n  = %s: host %d (life %d), lease from %d, floor %d; slice: %s;",
			hostName(uint8(x)), h.Host, h.Life, h.LeaseBase, h.LeaseFloor, &h.Slice)
		for i, l := range h.Local {
			if l.State != unknown {
				fmt.Fprintf(&b, " run %d %s (attempt %d)", i, l.State, l.Attempt)
			}
		}
	}
	return b.String()
}
