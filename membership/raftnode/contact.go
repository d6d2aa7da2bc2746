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
	checks uint64 // number of quorum checks that have begun
	// changed is closed at the next response or change of leadership. It is nil while nobody waits.
	changed chan struct{}
}

// contact holds the round-trip times and the latest responses of one server.
type contact struct {
	roundTrips roundTrips
	termContact
}

// termContact is the part of a server's record that is reset for each term in which this node is the leader.
type termContact struct {
	term uint64
	// accepted is true once the server has accepted a request in this term. heard is the time of the latest accepted
	// request, or the time at which this record was reset if there is none.
	accepted bool
	heard    time.Time
	// inFlight counts the heartbeats in the background, and sent is when the latest of them began.
	inFlight int
	sent     time.Time
	// confirmed is the number of quorum checks that had begun when the newest accepted request of that term was sent.
	confirmed uint64
}

func newContacts() *contacts { return &contacts{peers: map[raft.ServerID]*contact{}} }

// of returns the record of a server. The caller holds the lock.
func (c *contacts) of(id raft.ServerID) *contact {
	p := c.peers[id]
	if p == nil {
		p = &contact{}
		c.peers[id] = p
	}
	return p
}

// inTerm returns the record of a server, or nil if the term is over. The caller holds the lock.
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

// beginCheck returns the number of a new quorum check.
func (c *contacts) beginCheck() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.checks++
	return c.checks
}

// checksBegun returns the number of the latest quorum check.
func (c *contacts) checksBegun() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.checks
}

// accepted records that a server has accepted this node as the leader of a term, in response to a request that was
// sent after the given number of quorum checks had begun.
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

// hasQuorum reports whether a majority of the voters has accepted a request of the term that was sent after the check
// began. This node counts if it is a voter.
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
	if len(c.peers) >= len(servers) { // the configuration includes this node, and peers does not
		maps.DeleteFunc(c.peers, func(id raft.ServerID, _ *contact) bool {
			return !slices.ContainsFunc(servers, func(s raft.Server) bool { return s.ID == id })
		})
	}
	c.notify()
}
