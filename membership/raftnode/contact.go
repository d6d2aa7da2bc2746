package raftnode

import (
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// contacts records the responses of other servers to this node's requests. It is safe for concurrent use.
type contacts struct {
	mu     sync.Mutex
	peers  map[raft.ServerID]*contact
	checks uint64 // the number of leadership checks (see VerifyLeader) that have begun
	// changed is closed at the next response or change of leadership. It is nil while nobody waits.
	changed chan struct{}
}

// contact holds the round-trip times and the latest responses of one server.
type contact struct {
	roundTrips roundTrips
	termContact
}

// termContact is the part of a server's contact record that is reset whenever this node leads a new term.
type termContact struct {
	term uint64
	// accepted is true once the server has accepted a request in this term. heard is the time of the latest accepted
	// request, or the time at which this record was reset if there is none.
	accepted bool
	heard    time.Time
	// inFlight counts the unanswered background heartbeats to the server, and sent is when the latest one was sent.
	inFlight int
	sent     time.Time
	// confirmed is the number of the latest quorum check that the server has confirmed, by accepting a request sent after it.
	confirmed uint64
}

func newContacts() *contacts { return &contacts{peers: map[raft.ServerID]*contact{}} }

// of returns the contact record of a server, and creates it if necessary. The caller must hold c.mu.
func (c *contacts) of(id raft.ServerID) *contact {
	p := c.peers[id]
	if p == nil {
		p = &contact{}
		c.peers[id] = p
	}
	return p
}

// inTerm returns a server's contact record for a term, or nil if a later term has begun. The caller must hold c.mu.
func (c *contacts) inTerm(id raft.ServerID, term uint64) *contact {
	p := c.of(id)
	if term > p.term {
		p.termContact = termContact{term: term, heard: time.Now()}
	}
	if term < p.term {
		return nil
	}
	return p
}

// beginCheck starts a quorum check, which verifies that this node is still the leader, and returns its sequence number.
func (c *contacts) beginCheck() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.checks++
	return c.checks
}

// checksBegun returns the sequence number of the latest quorum check.
func (c *contacts) checksBegun() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.checks
}

// accepted records that a server has accepted this node as the leader of a term. checks is the value that checksBegun
// returned just before the request was sent.
func (c *contacts) accepted(id raft.ServerID, term, checks uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if p := c.inTerm(id, term); p != nil {
		p.accepted, p.heard = true, time.Now()
		p.confirmed = max(p.confirmed, checks)
		c.notify()
	}
}

// LastResponse returns when a server last accepted this node as its leader. It returns the zero time if that is unknown.
func (n *Node) LastResponse(id raft.ServerID) time.Time {
	n.contacts.mu.Lock()
	defer n.contacts.mu.Unlock()
	if p := n.contacts.peers[id]; p != nil && p.accepted {
		return p.heard
	}
	return time.Time{}
}

// hasQuorum reports whether a majority of the voters has accepted a request that was sent in the given term, after the
// given quorum check began. This node counts toward the majority if it is a voter.
func (c *contacts) hasQuorum(servers []raft.Server, self raft.ServerID, term, check uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	voters, confirmed := 0, 0
	for _, s := range servers {
		if s.Suffrage != raft.Voter {
			continue
		}
		voters++
		if p := c.peers[s.ID]; s.ID == self || p != nil && p.term == term && p.confirmed >= check {
			confirmed++
		}
	}
	return confirmed > voters/2
}

// nextChange returns a channel that is closed at the next response or change of leadership.
func (c *contacts) nextChange() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.changed == nil {
		c.changed = make(chan struct{})
	}
	return c.changed
}

// notify wakes the goroutines that wait for a change. The caller holds the lock.
func (c *contacts) notify() {
	if c.changed != nil {
		close(c.changed)
		c.changed = nil
	}
}

// keepOnly forgets the servers that are no longer in the configuration, and wakes the goroutines that wait.
func (c *contacts) keepOnly(servers []raft.Server) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.peers) >= len(servers) { // c.peers excludes this node, so it must have a stale entry
		maps.DeleteFunc(c.peers, func(id raft.ServerID, _ *contact) bool {
			return !slices.ContainsFunc(servers, func(s raft.Server) bool { return s.ID == id })
		})
	}
	c.notify()
}
