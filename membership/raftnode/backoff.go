package raftnode

import (
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// noBackoffTransport delays the error of a failed replication until the peer is reachable again. Raft backs off for up
// to 10 s after repeated failures, so a peer that returns after a few seconds would otherwise wait several more seconds
// for entries. The heartbeats, which continue in parallel, show when the peer has returned.
type noBackoffTransport struct {
	*countedTransport
	reachability *reachability
}

// withoutBackoff wraps a network transport in a noBackoffTransport. It returns any other transport unchanged.
func withoutBackoff(t raft.Transport, serves func(raft.ServerID) bool) raft.Transport {
	if network, ok := t.(*countedTransport); ok {
		return &noBackoffTransport{network, newReachability(serves)}
	}
	return t
}

// serves reports whether r is the leader and peer is in its configuration. r is nil until Raft has started.
func serves(r *raft.Raft, peer raft.ServerID) bool {
	if r == nil || r.State() != raft.Leader {
		return false
	}
	servers := r.GetConfiguration().Configuration().Servers
	return slices.ContainsFunc(servers, func(s raft.Server) bool { return s.ID == peer })
}

// AppendEntries implements raft.Transport.
func (t *noBackoffTransport) AppendEntries(id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	return t.reachability.call(id, isHeartbeat(args), func() error {
		return t.countedTransport.AppendEntries(id, target, args, resp)
	})
}

// isHeartbeat reports whether a request is a heartbeat, by the same test that the Raft library's transports use.
func isHeartbeat(r *raft.AppendEntriesRequest) bool {
	return len(r.Entries) == 0 && r.PrevLogEntry == 0 && r.PrevLogTerm == 0 && r.LeaderCommitIndex == 0
}

// reachability counts the successful heartbeats to each peer. It is safe for concurrent use.
type reachability struct {
	// serves reports whether this node is the peer's leader. If it is not, there is no heartbeat to wait for.
	serves func(peer raft.ServerID) bool

	mu       sync.Mutex
	answered map[raft.ServerID]int
}

func newReachability(serves func(raft.ServerID) bool) *reachability {
	return &reachability{serves: serves, answered: make(map[raft.ServerID]int)}
}

// call sends a request to a peer. If a request other than a heartbeat fails, call does not return until a heartbeat
// succeeds or this node is no longer the peer's leader.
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

// waitPoll is how often reachability.wait checks whether a heartbeat to the peer has succeeded.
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
