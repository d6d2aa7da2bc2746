package sim

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/test/check"
)

// entryID identifies an entry of the Raft log in all servers.
type entryID struct{ index, term uint64 }

// storedEntry is an entry that at least one server has stored.
type storedEntry struct {
	*raft.Log
	previous entryID
	// appended is the time at which the entry was first stored.
	appended time.Time
	writes   []entryWrite
}

type entryWrite struct {
	node string
	at   time.Time
}

// stored records that a server has stored consecutive entries, which follow an entry of the given term.
func (t *Trace) stored(node string, term uint64, logs []*raft.Log) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, l := range logs {
		id := entryID{l.Index, l.Term}
		if t.entries[id] == nil {
			t.entries[id] = &storedEntry{Log: l, previous: entryID{l.Index - 1, term}, appended: time.Now()}
		}
		t.entries[id].writes = append(t.entries[id].writes, entryWrite{node, time.Now()})
		term = l.Term
	}
}

// termAt returns the term of an entry that is in a log or is the last of its newest snapshot, and 0 for any other.
func termAt(logs raft.LogStore, snaps *snapshots, index uint64) uint64 {
	var entry raft.Log
	if s := snaps.newest(); logs.GetLog(index, &entry) != nil && s != nil && s.Index == index {
		return s.Term
	}
	return entry.Term
}

// committed returns the whole log that the freshest replica has applied, including the entries that snapshots have
// replaced.
func (c *Cluster) committed() (log []*storedEntry) {
	store := c.freshest()
	host := c.nodes[slices.IndexFunc(c.nodes, func(n *Node) bool { return n.store == store })]
	index := store.Index() - store.IndexOf(0)
	id := entryID{index, termAt(host.logs, host.snaps, index)}
	c.Trace.mu.Lock()
	defer c.Trace.mu.Unlock()
	for entry := c.Trace.entries[id]; entry != nil; entry = c.Trace.entries[entry.previous] {
		log = append(log, entry)
	}
	if uint64(len(log)) != index {
		c.t.Errorf("only the last %d of the %d entries that %s has applied were recorded", len(log), index, host.Name)
	}
	slices.Reverse(log)
	return log
}

// replacement is the moment at which a restore has replaced the state.
type replacement struct {
	// before is the last state before the restore.
	before *fsm.View
	at     time.Time
}

// replay applies the whole log to a new store, which never loads a snapshot. It returns the store's digests at the
// indexes of the samples, and the restore in the log, or nil.
func (c *Cluster) replay(samples []check.Hash) (hashes []check.Hash, restored *replacement) {
	sampled := map[uint64]bool{}
	for _, h := range samples {
		sampled[h.Index] = true
	}
	store := fsm.NewStore(func(err error) { c.t.Errorf("replaying the log: %v", err) })
	for _, entry := range c.committed() {
		before, base := store.Read(), store.IndexOf(0)
		store.Apply(entry.Log)
		if store.IndexOf(0) != base {
			restored = &replacement{before, entry.appended}
		}
		if sampled[store.Index()] && entry.Type == raft.LogCommand {
			index, digest := store.Hash()
			hashes = append(hashes, check.Hash{Node: "the replayed log", Index: index, Digest: digest})
		}
	}
	if index := c.freshest().Index(); store.Index() != index {
		c.t.Errorf("the replayed log ends at index %d, but a replica has applied %d", store.Index(), index)
	}
	return hashes, restored
}
