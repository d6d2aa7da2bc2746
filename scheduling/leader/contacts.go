package leader

// NodeContact is the leader's record of a node's heartbeats. Times are of the monotonic clock, in nanoseconds.
type NodeContact struct {
	// Heartbeat is when the latest came.
	Heartbeat int64
	// LeaseUntil is when the node's lease ends at the latest.
	LeaseUntil int64
	// Applied is the log index that the node had applied.
	Applied uint64
}

// ObserveApplied records how far a node has applied the log.
func (l *Leases) ObserveApplied(node string, index uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if n := l.nodes[node]; n != nil {
		n.applied, n.appliedKnown = index, true
	}
}

// Contacts holds, by ID, the nodes that have sent a heartbeat in this term. It is empty outside a term.
func (l *Leases) Contacts() map[string]NodeContact {
	l.mu.Lock()
	defer l.mu.Unlock()
	found := map[string]NodeContact{}
	for id, n := range l.nodes {
		if l.open && n.lastHeartbeat != 0 {
			found[id] = NodeContact{Heartbeat: n.lastHeartbeat, LeaseUntil: n.answered + int64(l.timing.Lease), Applied: n.applied}
		}
	}
	return found
}

// workersInContact returns a function that reports whether a node is a worker whose heartbeats are being answered. That
// is true for almost all nodes of a large cluster, and is far cheaper to check than their health.
func (l *Leader) workersInContact() func(node string) bool {
	since := l.Clock.Mono() - int64(l.Timing.suspectAfter())
	return func(node string) bool { return l.Leases.workerAnsweredAfter(node, since) }
}

func (l *Leases) workerAnsweredAfter(node string, mono int64) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	n := l.nodes[node]
	return n != nil && n.worker && n.answered > mono
}

// ObserveExit records that a worker's agent is stopping, and that no other agent is going to take over its jobs.
func (l *Leases) ObserveExit(node string, incarnation uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if n := l.nodes[node]; n != nil {
		n.exited = max(n.exited, incarnation)
	}
}

// hasStopped reports whether a node is a worker whose agent has announced its exit, and which has been silent for a lease
// since. The other servers notice when a server's agent exits, but nobody can connect to a worker.
func (l *Leases) hasStopped(node string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	n := l.nodes[node]
	return n != nil && n.worker && n.exited != 0 && n.exited >= n.heartbeatIncarnation && l.mono()-n.lastHeartbeat >= int64(l.timing.Lease)
}
