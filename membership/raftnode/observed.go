package raftnode

import (
	"errors"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/hashicorp/raft"
)

// observedTransport is the transport that the Raft library uses. It records the responses of other servers. On slow
// links, it sends a heartbeat without waiting for the response to the previous one.
type observedTransport struct {
	raft.Transport
	contacts *contacts
	// slack returns how much longer the current leader lease is than the lease that the Raft library was started with.
	slack func() time.Duration
	// spacing is the minimum interval between heartbeats to a server while an earlier one is still unanswered.
	spacing time.Duration
	// onFar is called when the estimated round-trip time to a server is at least farRoundTrip.
	onFar func()
	// campaigning reports whether an election that began the given duration ago is still running, with this node as candidate.
	campaigning func(time.Duration) bool
	// unplanned is the latest term in which this node has asked for votes because it had lost its leader.
	unplanned atomic.Uint64

	mu         sync.Mutex
	stopped    bool
	background sync.WaitGroup
}

// AppendEntries implements raft.Transport.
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
	if isHeartbeat(args) { // time only heartbeats, because other requests may wait for the follower's disk
		t.measure(id, sent, err)
	}
	return err
}

// RequestVote implements raft.Transport.
func (t *observedTransport) RequestVote(id raft.ServerID, target raft.ServerAddress, args *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	if !args.LeadershipTransfer {
		t.unplanned.Store(args.Term)
	}
	return t.askForVote(id, func() error { return t.Transport.RequestVote(id, target, args, resp) })
}

// RequestPreVote implements raft.WithPreVote.
func (t *observedTransport) RequestPreVote(id raft.ServerID, target raft.ServerAddress, args *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	inner, ok := t.Transport.(raft.WithPreVote)
	if !ok {
		return errors.ErrUnsupported // not reached: raftConfig disables pre-votes for such a transport
	}
	return t.askForVote(id, func() error { return inner.RequestPreVote(id, target, args, resp) })
}

// askForVote retries a failed vote request for as long as the election lasts. The Raft library would wait for the next
// election instead, so each stale pooled connection to a restarted server would cost a whole timeout. A server whose
// disk is slower than the transport's timeout could then never vote, because each election needs new writes. Retrying
// is safe, because a server gives the same response to the same candidate and term.
func (t *observedTransport) askForVote(id raft.ServerID, request func() error) error {
	began := time.Now()
	for try := 0; ; try++ {
		sent := time.Now()
		err := request()
		t.measure(id, sent, err)
		if err == nil || errors.Is(err, syscall.ECONNREFUSED) || try == transportPool || !t.campaigning(time.Since(began)) {
			return err
		}
	}
}

// measure records the round trip of a request that has just returned.
func (t *observedTransport) measure(id raft.ServerID, sent time.Time, err error) {
	if err == nil && t.contacts.measured(id, time.Since(sent)) >= farRoundTrip {
		t.onFar()
	}
}

// Close implements raft.WithClose.
func (t *observedTransport) Close() error {
	if inner, ok := t.Transport.(raft.WithClose); ok {
		return inner.Close()
	}
	return nil
}
