package membership

import (
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

const (
	// clashLogInterval and maxClashes keep a copied data directory, or another cluster, from
	// flooding the log: each announcement is a clash.
	clashLogInterval = time.Minute
	maxClashes       = 128
)

// delegate is what memberlist calls. memberlist holds its own lock meanwhile,
// so nothing here blocks or calls back into it.
type delegate struct {
	table *table
	log   *slog.Logger
	id    string
	// runs is Config.Runs.
	runs func(id string) bool
	// joined and gone hear, if they are set, of every node that comes or goes.
	joined, gone func(id string)

	mu      sync.Mutex
	said    meta   // what this node announces
	encoded []byte // said, as memberlist sends it
	clashes map[string]time.Time
	moving  map[string]time.Time // since when a node has been at two addresses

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

// update changes what the node announces, or nothing if that cannot be encoded.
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
	d.table.expel(next.Cluster, time.Now()) // it may have met two clusters before it belonged to one
	return nil
}

// NodeMeta is part of memberlist.Delegate. encode has checked the limit.
func (d *delegate) NodeMeta(int) []byte {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.encoded
}

// NotifyAlive is part of memberlist.AliveDelegate: an error keeps the node out.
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

// NotifyJoin is part of memberlist.EventDelegate.
func (d *delegate) NotifyJoin(n *memberlist.Node) {
	d.record(n)
	if d.joined != nil {
		d.joined(n.Name)
	}
}

// NotifyUpdate is part of memberlist.EventDelegate.
func (d *delegate) NotifyUpdate(n *memberlist.Node) { d.record(n) }

func (d *delegate) record(n *memberlist.Node) {
	said, err := decodeMeta(n.Meta)
	if err != nil { // NotifyAlive has refused it before
		d.log.Warn("ignoring a node whose description of itself cannot be read; check that it runs a compatible version of rota", "peer", n.Name, "error", err)
		return
	}
	d.table.alive(n, said, time.Now())
}

// NotifyLeave is part of memberlist.EventDelegate; it means failed or left.
func (d *delegate) NotifyLeave(n *memberlist.Node) {
	d.table.gone(n.Name, time.Now())
	if d.gone != nil {
		d.gone(n.Name)
	}
}

// NotifyConflict is part of memberlist.ConflictDelegate: one ID at two addresses. memberlist goes
// on to hold the first one for right until that has been dead for a while. Where it is gone, and the
// other is a later start of the same node, this one takes the node's word at once.
func (d *delegate) NotifyConflict(existing, other *memberlist.Node) {
	m, known := d.table.get(other.Name)
	said, err := decodeMeta(other.Meta)
	switch {
	case err != nil || !known:
	case said.Incarnation < m.Incarnation:
		return // old news of where it was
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

// movingFor is how long a node may be at two addresses for the others, since news of a move and of
// an end cross each other.
const movingFor = 10 * time.Second

// lasts reports whether a clash goes on, and is more than a node on the move.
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

// The rest of memberlist.Delegate: no messages of our own travel by gossip.

// NotifyMsg is part of memberlist.Delegate.
func (d *delegate) NotifyMsg([]byte) {}

// GetBroadcasts is part of memberlist.Delegate.
func (d *delegate) GetBroadcasts(int, int) [][]byte { return nil }

// LocalState is part of memberlist.Delegate.
func (d *delegate) LocalState(bool) []byte { return nil }

// MergeRemoteState is part of memberlist.Delegate.
func (d *delegate) MergeRemoteState([]byte, bool) {}
