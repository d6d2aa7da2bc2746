package memstore

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"pgregory.net/rapid"
)

func keysOf(rows iter.Seq2[string, any]) (keys []string) {
	for key := range rows {
		keys = append(keys, key)
	}
	return keys
}

// TestSnapshotsAndWatches: each snapshot stays what a map was at its moment, and its watch has changed exactly if
// a key with its prefix was written since.
func TestSnapshotsAndWatches(t *testing.T) {
	type moment struct {
		snapshot *Snapshot
		rows     map[string]any
		watch    *Watch
		prefix   string
		changed  bool
	}
	key := rapid.StringMatching(`[abc]{1,4}`)
	rapid.Check(t, func(t *rapid.T) {
		db, rows := New(2), map[string]any{}
		var moments []*moment
		for round := range rapid.IntRange(1, 12).Draw(t, "rounds") {
			for _, k := range rapid.SliceOfN(key, 0, 20).Draw(t, "keys") {
				db.Set(1, []byte(k+"a"), round) // of no concern to the watches
				if rapid.IntRange(0, 3).Draw(t, "action") == 0 {
					db.Delete(0, []byte(k))
					delete(rows, k)
				} else {
					db.Set(0, []byte(k), round)
					rows[k] = round
				}
				for _, m := range moments {
					m.changed = m.changed || strings.HasPrefix(k, m.prefix)
				}
			}
			if db.Commit(); rapid.Bool().Draw(t, "unread") {
				continue
			}
			m := &moment{snapshot: db.Snapshot(), rows: maps.Clone(rows), prefix: key.Draw(t, "prefix")}
			m.watch = m.snapshot.Watch()
			m.watch.Add(0, []byte(m.prefix))
			moments = append(moments, m)
			for _, m := range moments {
				checkSnapshot(t, m.snapshot, m.rows, m.prefix)
				if m.watch.Changed() != m.changed {
					t.Fatalf("the watch of %q has changed: %v", m.prefix, !m.changed)
				}
			}
		}
	})
}

func checkSnapshot(t *rapid.T, s *Snapshot, rows map[string]any, at string) {
	if got := maps.Collect(s.Ascend(0, nil, nil)); !maps.Equal(got, rows) || s.Get(0, []byte(at)) != rows[at] {
		t.Fatalf("the snapshot has %v, want %v", got, rows)
	}
	sorted := slices.Sorted(maps.Keys(rows))
	within := slices.DeleteFunc(slices.Clone(sorted), func(k string) bool { return k < at || k[0] != at[0] })
	if got := keysOf(s.Ascend(0, []byte(at[:1]), []byte(at))); !slices.Equal(got, within) {
		t.Fatalf("up from %q: %v, want %v", at, got, within)
	}
	below := slices.DeleteFunc(sorted, func(k string) bool { return k > at })
	slices.Reverse(below)
	if got := keysOf(s.Descend(0, []byte(at))); !slices.Equal(got, below) {
		t.Fatalf("down from %q: %v, want %v", at, got, below)
	}
}

func write(db *DB, keys ...string) {
	for _, key := range keys {
		db.Set(0, []byte(key), key)
	}
	db.Commit()
}

func watchOf(db *DB, prefix string) *Watch {
	w := db.Snapshot().Watch()
	w.Add(0, []byte(prefix))
	return w
}

// TestWatchMissesNothing: where it cannot know, it reports a change.
func TestWatchMissesNothing(t *testing.T) {
	for name, change := range map[string]func(*DB, *Watch){
		"long ago": func(db *DB, _ *Watch) {
			write(db, "a")
			for range keptCommits {
				write(db, "b")
			}
		},
		"the last of many keys": func(db *DB, _ *Watch) {
			write(db, append(slices.Repeat([]string{"b"}, 2*maxChangedKeys), "a")...)
		},
		"read after the change was passed over": func(db *DB, w *Watch) {
			write(db, "b")
			w.Changed()
			w.Add(0, []byte("b"))
		},
		"abandoned": func(db *DB, _ *Watch) { db.Abandon() },
	} {
		db := New(1)
		w := watchOf(db, "a")
		if change(db, w); !w.Changed() {
			t.Errorf("%s: no change", name)
		}
	}
}

func TestWait(t *testing.T) {
	ended := errors.New("it has not ended")
	for name, c := range map[string]struct {
		end  func(db *DB, cancel func(), other chan struct{})
		want error
	}{
		"change":    {func(db *DB, _ func(), _ chan struct{}) { write(db, "b", "a1") }, nil},
		"abandoned": {func(db *DB, _ func(), _ chan struct{}) { db.Abandon() }, nil},
		"channel":   {func(_ *DB, _ func(), other chan struct{}) { close(other) }, nil},
		"context":   {func(_ *DB, cancel func(), _ chan struct{}) { cancel() }, context.Canceled},
	} {
		synctest.Test(t, func(t *testing.T) {
			db, other, err := New(1), make(chan struct{}), ended
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			w := watchOf(db, "a")
			go func() { err = w.Wait(ctx, nil, other) }()
			synctest.Wait()
			for i := range 2 * keptCommits {
				write(db, fmt.Sprint("b", i))
			}
			if synctest.Wait(); !errors.Is(err, ended) {
				t.Fatalf("%s: other keys have ended the wait", name)
			}
			c.end(db, cancel, other)
			if synctest.Wait(); !errors.Is(err, c.want) || len(w.history.waiting) > 0 {
				t.Errorf("%s: %v, want %v; %d watches wait", name, err, c.want, len(w.history.waiting))
			}
		})
	}
}
