package raftnode

import (
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// observedTransport is the transport that the library uses. It records the responses of other servers in contacts,
// and sends heartbeats in a way that suits slow links.
type observedTransport struct {
	raft.Transport
	contacts *contacts
	// slack returns how much longer the leader's lease is than the library's.
	slack func() time.Duration
	// spacing is the shortest time between two heartbeats that overlap.
	spacing time.Duration
	// onFar is called after a response that took longer than on a LAN.
	onFar func()
	// unplanned is the latest term in which this node has asked for votes because it had lost its leader.
	unplanned atomic.Uint64

	mu         sync.Mutex
	stopped    bool
	background sync.WaitGroup
}

// AppendEntries is part of raft.Transport.
func (t *observedTransport) AppendEntries(id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if slack := t.slack(); slack > 0 && isHeartbeat(args) {
		return t.overlapHeartbeat(id, target, args, resp, slack)
	}
	return t.send(id, target, args, resp)
}

// send makes a request as the leader, and records the response.
func (t *observedTransport) send(id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	checks, sent := t.contacts.checksBegun(), time.Now()
	err := t.Transport.AppendEntries(id, target, args, resp)
	// A server that rejects the entries because its log differs has still accepted the leader.
	if err == nil && resp.Term == args.Term {
		t.contacts.accepted(id, args.Term, checks)
	}
	if isHeartbeat(args) { // other requests include a write to the follower's disk
		t.measure(id, sent, err)
	}
	return err
}

// RequestVote is part of raft.Transport.
func (t *observedTransport) RequestVote(id raft.ServerID, target raft.ServerAddress, args *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	if !args.LeadershipTransfer {
		t.unplanned.Store(args.Term)
	}
	sent := time.Now()
	err := t.Transport.RequestVote(id, target, args, resp)
	t.measure(id, sent, err)
	return err
}

// RequestPreVote is part of raft.WithPreVote.
func (t *observedTransport) RequestPreVote(id raft.ServerID, target raft.ServerAddress, args *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	inner, ok := t.Transport.(raft.WithPreVote)
	if !ok {
		return errors.ErrUnsupported // not reached: raftConfig disables pre-votes for such a transport
	}
	sent := time.Now()
	err := inner.RequestPreVote(id, target, args, resp)
	t.measure(id, sent, err)
	return err
}

// measure records the round trip of a request that has just returned.
func (t *observedTransport) measure(id raft.ServerID, sent time.Time, err error) {
	if err == nil && t.contacts.measured(id, time.Since(sent)) >= farRoundTrip {
		t.onFar()
	}
}

// Close is part of raft.WithClose.
func (t *observedTransport) Close() error {
	if inner, ok := t.Transport.(raft.WithClose); ok {
		return inner.Close()
	}
	return nil
}
