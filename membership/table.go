package membership

import (
	"net"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

// maxGoneMembers limits the number of failed or departed members that the table remembers.
const maxGoneMembers = 1024

// table is this node's copy of the member list, which memberlist's callbacks update. A copy is needed because only
// those callbacks may safely read memberlist's nodes, and because memberlist forgets dead nodes after 30 seconds.
//
// Every method may be called concurrently. None blocks or calls into memberlist, since
// memberlist calls them under its own lock.
type table struct {
	mu          sync.Mutex
	members     map[string]Member
	leaving     map[string]bool      // the members that have announced that they are leaving
	moved       map[string]time.Time // when each member announced a new address that memberlist has not accepted
	changed     chan struct{}        // closed and replaced at every change
	forgetAfter time.Duration
	lastHeard   func(id string) time.Time // returns when a node was last known to be running; may be nil
}

func newTable(forgetAfter time.Duration) *table {
	return &table{
		members:     make(map[string]Member),
		leaving:     make(map[string]bool),
		moved:       make(map[string]time.Time),
		changed:     make(chan struct{}),
		forgetAfter: forgetAfter,
	}
}

// snapshot returns the sorted members, and a channel that is closed at the next change.
func (t *table) snapshot() ([]Member, <-chan struct{}) {
	t.mu.Lock()
	defer t.mu.Unlock()
	members := make([]Member, 0, len(t.members))
	for _, m := range t.members {
		if at, waits := t.moved[m.ID]; waits && m.Status == StatusAlive && time.Since(at) > movedFor {
			m.Status, m.Since = StatusFailed, at
		}
		members = append(members, m)
	}
	sortMembers(members)
	markReplaced(members)
	return members, t.changed
}

func (t *table) get(id string) (Member, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	m, ok := t.members[id]
	return m, ok
}

// movedFor is how long a node that has announced a new address counts as alive without confirmation from memberlist.
// memberlist accepts the new address only after the old one has been dead for a while.
const movedFor = 30 * time.Second

// follow records a node's new address, which memberlist has not accepted yet.
func (t *table) follow(n *memberlist.Node, said meta, now time.Time) {
	t.alive(n, said, now)
	t.mu.Lock()
	defer t.mu.Unlock()
	t.moved[n.Name] = now
}

// alive records that a node has joined or changed its metadata.
func (t *table) alive(n *memberlist.Node, said meta, now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.moved, n.Name)
	since, seen, noticed := now, now, now
	if started := time.Unix(said.Started, 0); said.Started > 0 && started.Before(now) {
		seen = started
	}
	if old, ok := t.members[n.Name]; ok {
		noticed = old.Noticed
		if old.Seen.Before(seen) {
			seen = old.Seen
		}
		if old.Status == StatusAlive {
			since = old.Since
		}
	}
	t.members[n.Name] = Member{
		ID:          n.Name,
		Name:        said.Name,
		Incarnation: said.Incarnation,
		Addr:        net.JoinHostPort(n.Addr.String(), strconv.Itoa(int(n.Port))),
		Attributes:  said.Attributes,
		Status:      StatusAlive,
		Since:       since,
		Seen:        seen,
		Noticed:     noticed,
	}
	if said.Leaving {
		t.leaving[n.Name] = true
	} else {
		delete(t.leaving, n.Name)
	}
	t.notify()
}

// gone marks a member as failed or left, after memberlist has reported it as no longer alive.
func (t *table) gone(id string, now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	m, ok := t.members[id]
	if at, moved := t.moved[id]; !ok || moved && now.Sub(at) <= movedFor {
		return // the node has moved, and only its old address is dead
	}
	m.Status, m.Since = StatusFailed, now
	if t.lastHeard != nil {
		m.LastHeard = t.lastHeard(id)
	}
	if t.leaving[id] {
		m.Status = StatusLeft
	}
	t.members[id] = m
	t.forget(now)
	t.notify()
}

// expel marks every live member that belongs to a different cluster as failed or left.
func (t *table) expel(cluster string, now time.Time) {
	members, _ := t.snapshot()
	for _, m := range members {
		if m.Status == StatusAlive && areStrangers(cluster, m.Cluster) {
			t.gone(m.ID, now)
		}
	}
}

// forget deletes members that have been gone for longer than forgetAfter, and keeps only the newest maxGoneMembers.
func (t *table) forget(now time.Time) {
	var gone []Member
	for _, m := range t.members {
		if m.Status != StatusAlive {
			gone = append(gone, m)
		}
	}
	if len(gone) > maxGoneMembers {
		slices.SortFunc(gone, func(a, b Member) int { return b.Since.Compare(a.Since) })
	}
	for i, m := range gone {
		if i >= maxGoneMembers || now.Sub(m.Since) > t.forgetAfter {
			delete(t.members, m.ID)
			delete(t.leaving, m.ID)
			delete(t.moved, m.ID)
		}
	}
}

func (t *table) notify() {
	close(t.changed)
	t.changed = make(chan struct{})
}
