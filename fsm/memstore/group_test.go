package memstore

import (
	"fmt"
	"math/rand/v2"
	"testing"
)

// TestGroupAgreesWithWatches checks that a group reports exactly the members whose own watch has changed.
func TestGroupAgreesWithWatches(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	key := func(parts int) (k []byte) {
		for range parts {
			k = fmt.Appendf(k, "%d\x00", random.IntN(12))
		}
		return k
	}
	db := New(2)
	var group Group[int]
	watches := map[int]*Watch{}
	for round := range 300 {
		for range random.IntN(4) {
			db.Set(Index(random.IntN(2)), key(2), round)
			db.Commit()
		}
		snapshot := db.Snapshot()
		changed := group.Advance(snapshot.Watch())
		for member := range 20 {
			w := watches[member]
			if _, got := changed[member]; got != (w != nil && w.Changed()) {
				t.Fatalf("round %d, member %d: changed = %t, but its watch disagrees", round, member, got)
			}
			switch {
			case random.IntN(10) == 0:
				group.Remove(member)
				delete(watches, member)
			case w == nil || w.Changed():
				w = snapshot.Watch()
				for range 3 {
					w.Add(Index(random.IntN(2)), key(1+random.IntN(2)))
				}
				group.Set(member, w)
				watches[member] = w
			}
		}
	}
	for member := range watches {
		group.Remove(member)
	}
	if len(group.readers)+len(group.lengths[0])+len(group.lengths[1]) > 0 {
		t.Errorf("an empty group still has %v and %v", group.readers, group.lengths)
	}
}

func TestGroupReportsAllWhenChangesAreUnknown(t *testing.T) {
	for name, change := range map[string]func(*DB) *DB{
		"too many commits": func(db *DB) *DB {
			for i := range keptCommits + 1 {
				db.Set(0, []byte("other"), i)
				db.Commit()
			}
			return db
		},
		"too many keys": func(db *DB) *DB {
			for i := range maxChangedKeys + 1 {
				db.Set(0, fmt.Append(nil, "other", i), i)
			}
			db.Commit()
			return db
		},
		"another database": func(*DB) *DB { return New(1) },
	} {
		db := New(1)
		var group Group[string]
		w := db.Snapshot().Watch()
		group.Advance(w)
		w.Add(0, []byte("mine"))
		group.Set("member", w)
		if changed := group.Advance(change(db).Snapshot().Watch()); len(changed) != 1 {
			t.Errorf("%s: changed members = %v, want the only one", name, changed)
		}
	}
}
