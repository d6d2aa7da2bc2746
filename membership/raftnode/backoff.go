package raftnode

import (
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// noBackoffTransport holds the failure of a replication back until the peer can be
// reached again. Raft waits longer after each failure, up to 10 s, and so would
// leave a peer that is back after some seconds without entries for as long again.
// Its heartbeats, which go on beside, show when it is back.
type noBackoffTransport struct {
	*countedTransport
	reachability *reachability
}

// withoutBackoff wraps a transport of the network; others are as they are.
func withoutBackoff(t raft.Transport, serves func(raft.ServerID) bool) raft.Transport {
	if network, ok := t.(*countedTransport); ok {
		return &noBackoffTransport{network, newReachability(serves)}
	}
	return t
}

// serves reports whether r, which may not have been started yet, leads the peer.
func serves(r *raft.Raft, peer raft.ServerID) bool {
	if r == nil || r.State() != raft.Leader {
		return false
	}
	servers := r.GetConfiguration().Configuration().Servers
	return slices.ContainsFunc(servers, func(s raft.Server) bool { return s.ID == peer })
}

// AppendEntries is part of raft.Transport.
func (t *noBackoffTransport) AppendEntries(id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	return t.reachability.call(id, isHeartbeat(args), func() error {
		return t.countedTransport.AppendEntries(id, target, args, resp)
	})
}

// isHeartbeat is what raft's own transports go by, too.
func isHeartbeat(r *raft.AppendEntriesRequest) bool {
	return len(r.Entries) == 0 && r.PrevLogEntry == 0 && r.PrevLogTerm == 0 && r.LeaderCommitIndex == 0
}

// reachability counts the answered heartbeats of each peer. Safe for concurrent use.
type reachability struct {
	// serves reports whether this node leads the peer; only then are heartbeats of use.
	serves func(peer raft.ServerID) bool

	mu       sync.Mutex
	answered map[raft.ServerID]int
}

func newReachability(serves func(raft.ServerID) bool) *reachability {
	return &reachability{serves: serves, answered: make(map[raft.ServerID]int)}
}

// call makes a call. A failed one that is no heartbeat returns when a heartbeat is
// answered, or when this node does not lead the peer.
func (r *reachability) call(peer raft.ServerID, heartbeat bool, call func() error) error {
	err := call()
	switch {
	case heartbeat && err == nil:
		r.mu.Lock()
		r.answered[peer]++
		r.mu.Unlock()
	case !heartbeat && err != nil:
		r.wait(peer)
	}
	return err
}

// waitPoll is how often wait looks.
const waitPoll = 10 * time.Millisecond

func (r *reachability) wait(peer raft.ServerID) {
	tick := time.NewTicker(waitPoll)
	defer tick.Stop()
	for before := r.count(peer); r.serves(peer) && r.count(peer) == before; {
		<-tick.C
	}
}

func (r *reachability) count(peer raft.ServerID) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.answered[peer]
}
