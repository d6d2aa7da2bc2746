package membership

import (
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

const (
	// clashLogInterval and maxClashes throttle the log lines about a copied data directory or a node of another cluster.
	// Without them, every gossip message from such a node would be logged.
	clashLogInterval = time.Minute
	maxClashes       = 128
)

// delegate receives memberlist's callbacks. They run under memberlist's lock, so they must not block or call memberlist.
type delegate struct {
	table *table
	log   *slog.Logger
	id    string
	// runs reports whether a node is known to be running at its last address. It may be nil.
	runs func(id string) bool
	// joined and gone, if not nil, are called when a node joins and when it fails or leaves.
	joined, gone func(id string)

	mu      sync.Mutex
	said    meta   // the metadata that this node announces
	encoded []byte // the announced metadata in encoded form
	clashes map[string]time.Time
	moving  map[string]time.Time // when each node was first seen at two addresses

	strangers strangers
}

func newDelegate(t *table, logger *slog.Logger, id string, said meta) (*delegate, error) {
	encoded, err := said.encode()
	if err != nil {
		return nil, err
	}
	return &delegate{
		table: t, log: logger, id: id,
		said: said, encoded: encoded,
		clashes: make(map[string]time.Time), moving: make(map[string]time.Time),
	}, nil
}

// update changes the metadata that this node announces. If the result cannot be encoded, the metadata stays unchanged.
func (d *delegate) update(change func(*meta)) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	next := d.said
	change(&next)
	encoded, err := next.encode()
	if err != nil {
		return err
	}
	d.said, d.encoded = next, encoded
	d.table.expel(next.Cluster, time.Now()) // drop members of other clusters, accepted while this node had none
	return nil
}

// NodeMeta implements memberlist.Delegate. It ignores the size limit, which meta.encode has already checked.
func (d *delegate) NodeMeta(int) []byte {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.encoded
}

// NotifyAlive implements memberlist.AliveDelegate. If it returns an error, memberlist ignores the node.
func (d *delegate) NotifyAlive(n *memberlist.Node) error {
	if !validID(n.Name) {
		return fmt.Errorf("%w: node name %.64q is not a UUID", ErrMetaInvalid, n.Name)
	}
	if _, err := decodeMeta(n.Meta); err != nil {
		return err
	}
	if err := d.refuseStranger(n); err != nil {
		return err
	}
	d.strangers.forget(n.Address())
	return nil
}

// NotifyJoin implements memberlist.EventDelegate.
func (d *delegate) NotifyJoin(n *memberlist.Node) {
	d.record(n)
	if d.joined != nil {
		d.joined(n.Name)
	}
}

// NotifyUpdate implements memberlist.EventDelegate.
func (d *delegate) NotifyUpdate(n *memberlist.Node) { d.record(n) }

func (d *delegate) record(n *memberlist.Node) {
	said, err := decodeMeta(n.Meta)
	if err != nil { // not expected, because NotifyAlive rejects such a node
		d.log.Warn("ignoring a node whose description of itself cannot be read; check that it runs a compatible version of rota", "peer", n.Name, "error", err)
		return
	}
	d.table.alive(n, said, time.Now())
}

// NotifyLeave implements memberlist.EventDelegate. It is called when a node fails or leaves.
func (d *delegate) NotifyLeave(n *memberlist.Node) {
	d.table.gone(n.Name, time.Now())
	if d.gone != nil {
		d.gone(n.Name)
	}
}

// NotifyConflict implements memberlist.ConflictDelegate. It is called when one ID appears at two addresses. memberlist
// keeps the old address until it has been dead for a while. If the node no longer runs at the old address, and the new
// announcement is not from an older incarnation, the member table accepts the new address at once.
func (d *delegate) NotifyConflict(existing, other *memberlist.Node) {
	m, known := d.table.get(other.Name)
	said, err := decodeMeta(other.Meta)
	switch {
	case err != nil || !known:
	case said.Incarnation < m.Incarnation:
		return // a stale announcement of a previous address
	case d.runs != nil && !d.runs(other.Name):
		if d.table.follow(other, said, time.Now()); m.Addr != other.Address() {
			d.log.Info("a node has a new address", "name", said.Name, "id", other.Name, "from", m.Addr, "to", other.Address())
		}
		return
	}
	if !d.lasts(existing.Name, time.Now()) || !d.shouldLogClash(existing.Name, time.Now()) {
		return
	}
	d.log.Error("two addresses use the same node ID; unless the node has just moved, its data directory was copied: find out which is the copy, stop it, and empty its directory",
		"id", existing.Name, "known", existing.Address(), "other", other.Address())
}

// movingFor is how long a node may appear at two addresses before an error is logged. After a move, the new address may
// be announced before gossip detects that the old address is dead.
const movingFor = 10 * time.Second

// lasts reports whether a node has appeared at two addresses for at least movingFor, which is too long for a move.
func (d *delegate) lasts(id string, now time.Time) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	first, known := d.moving[id]
	if !known || now.Sub(first) > clashLogInterval {
		if len(d.moving) >= maxClashes {
			clear(d.moving)
		}
		d.moving[id] = now
		return false
	}
	return now.Sub(first) >= movingFor
}

func (d *delegate) shouldLogClash(what string, now time.Time) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if last, ok := d.clashes[what]; ok && now.Sub(last) < clashLogInterval {
		return false
	}
	if len(d.clashes) >= maxClashes {
		clear(d.clashes)
	}
	d.clashes[what] = now
	return true
}

// The remaining methods of memberlist.Delegate do nothing, because rota sends no custom messages through gossip.

// NotifyMsg implements memberlist.Delegate.
func (d *delegate) NotifyMsg([]byte) {}

// GetBroadcasts implements memberlist.Delegate.
func (d *delegate) GetBroadcasts(int, int) [][]byte { return nil }

// LocalState implements memberlist.Delegate.
func (d *delegate) LocalState(bool) []byte { return nil }

// MergeRemoteState implements memberlist.Delegate.
func (d *delegate) MergeRemoteState([]byte, bool) {}
