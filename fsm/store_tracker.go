package fsm

import (
	"slices"
	"sort"
)

// maxTrackedRows is the number of changes that a Tracker holds. Beyond it, its owner must read the whole state again.
const maxTrackedRows = 1 << 17

// Delta is the change of one row. Before is nil if the row is new, and After is nil if it was removed. Neither may be
// modified.
type Delta struct {
	Before, After any
	index         uint64
}

// Tracker reports every row that has changed since its previous call, so that its owner can keep derived data up to
// date without reading the whole state. It belongs to one goroutine at a time.
type Tracker struct {
	store *Store
	// state is the state whose changes are being collected. It is nil before the first call of Next.
	state *state
	// deltas has the changes that Next has not returned yet, in the order of the log. It is guarded by state.mu.
	deltas []Delta
	// latest is the view that Next returned last.
	latest *View
	// previewed has the changes that Preview has returned since then, which Next takes back.
	previewed []Delta
	graphs    graphs
}

// Track returns a Tracker. It collects changes from the first call of Next until the call of Close.
func (s *Store) Track() *Tracker { return &Tracker{store: s} }

// Next returns the current state, and the changes that have led to it from the state that was returned last. If complete
// is false, those changes are not known. That is the case in the first call, after a restore, and after too many changes.
func (t *Tracker) Next() (v *View, deltas []Delta, complete bool) {
	st := t.store.state.Load()
	if st != t.state {
		t.Close()
	}
	st.mu.Lock()
	v = st.viewLocked()
	// A large entry that is being committed has already recorded some changes, which v does not show.
	shown := sort.Search(len(t.deltas), func(i int) bool { return t.deltas[i].index > v.index })
	deltas, t.deltas = t.deltas[:shown], slices.Clone(t.deltas[shown:])
	complete = slices.Contains(st.trackers, t)
	if !complete && st.pinned == nil { // otherwise a part of that entry would be missing
		st.trackers = append(st.trackers, t)
	}
	st.mu.Unlock()
	v.sealer = t.store.sealer
	deltas = slices.Insert(deltas, 0, reversed(t.previewed)...)
	t.state, t.latest, t.previewed = st, v, nil
	return v, deltas, complete
}

// reversed returns the changes that undo deltas.
func reversed(deltas []Delta) (undo []Delta) {
	for _, d := range slices.Backward(deltas) {
		undo = append(undo, Delta{Before: d.After, After: d.Before})
	}
	return undo
}

// Preview returns the state that an encoded command would produce from the state that Next returned last, and the changes
// that lead to it. The store is not changed, so the following call of Next begins with the changes that undo them. Call
// Preview at most once after each call of Next. The view has no catalog.
func (t *Tracker) Preview(command []byte) (v *View, deltas []Delta, err error) {
	c := t.latest.trial(&t.graphs)
	if _, err := execute(c, command); err != nil {
		return nil, nil, err
	}
	for before, after := range c.draft.Changes() {
		t.previewed = append(t.previewed, Delta{Before: before, After: after})
	}
	return &c.View, t.previewed, nil
}

// Close stops collecting changes.
func (t *Tracker) Close() {
	if st := t.state; st != nil {
		st.mu.Lock()
		defer st.mu.Unlock()
		st.trackers = slices.DeleteFunc(st.trackers, func(other *Tracker) bool { return other == t })
		t.state, t.deltas = nil, nil
	}
}

// record passes the change of a row to the ring and to the trackers. The caller holds st.mu.
func (st *state) record(index uint64, before, after any) {
	st.ring.record(index, before, after)
	st.trackers = slices.DeleteFunc(st.trackers, func(t *Tracker) bool {
		if len(t.deltas) == maxTrackedRows {
			t.deltas = nil
			return true
		}
		t.deltas = append(t.deltas, Delta{before, after, index})
		return false
	})
}
