package memstore

import "slices"

// Group tracks the reads of many members, and finds the members that a commit concerns. A waiting [Watch] is compared
// with every commit, so thousands of them would slow every commit down. The cost of a Group depends only on the
// changed keys and on the members that have read them.
//
// The zero value is an empty group. It belongs to one goroutine at a time.
type Group[M comparable] struct {
	// history and commit identify the snapshot of the latest Advance.
	history *history
	commit  uint64

	reads   map[M][]interest
	readers map[interest]map[M]struct{}
	// lengths counts the watched prefixes of each index by their length.
	lengths map[Index]map[int]int
}

// Set replaces the reads of a member with those of w, which must belong to the snapshot of the latest Advance.
func (g *Group[M]) Set(member M, w *Watch) {
	if known, ok := g.reads[member]; ok && slices.Equal(known, w.read) {
		return
	}
	if g.reads == nil {
		g.reads, g.readers, g.lengths = map[M][]interest{}, map[interest]map[M]struct{}{}, map[Index]map[int]int{}
	}
	g.Remove(member)
	g.reads[member] = w.read
	for _, read := range w.read {
		if g.readers[read] == nil {
			g.readers[read] = map[M]struct{}{}
			if g.lengths[read.index] == nil {
				g.lengths[read.index] = map[int]int{}
			}
			g.lengths[read.index][len(read.prefix)]++
		}
		g.readers[read][member] = struct{}{}
	}
}

// Remove forgets a member.
func (g *Group[M]) Remove(member M) {
	for _, read := range g.reads[member] {
		readers, ok := g.readers[read]
		if delete(readers, member); !ok || len(readers) > 0 {
			continue
		}
		delete(g.readers, read)
		lengths := g.lengths[read.index]
		if lengths[len(read.prefix)]--; lengths[len(read.prefix)] == 0 {
			delete(lengths, len(read.prefix))
		}
	}
	delete(g.reads, member)
}

// Advance moves the group to the snapshot of w, and returns the members whose reads may have changed since the previous
// call. It returns all members if the changes are no longer known.
func (g *Group[M]) Advance(w *Watch) map[M]struct{} {
	concerned, known := g.changedReads(w)
	g.history, g.commit = w.history, w.since
	members := map[M]struct{}{}
	if !known {
		for member := range g.reads {
			members[member] = struct{}{}
		}
		return members
	}
	for read := range concerned {
		for member := range g.readers[read] {
			members[member] = struct{}{}
		}
	}
	return members
}

// changedReads returns the watched prefixes under which a key was written between the previous snapshot and that of w.
func (g *Group[M]) changedReads(w *Watch) (concerned map[interest]struct{}, known bool) {
	h := w.history
	h.mu.Lock()
	defer h.mu.Unlock()
	if h != g.history || h.count-g.commit > keptCommits {
		return nil, false
	}
	concerned = map[interest]struct{}{}
	for n := g.commit; n < w.since; n++ {
		for _, c := range h.commits[n%keptCommits] {
			if c.keys == nil && len(g.lengths[c.index]) > 0 {
				return nil, false
			}
			g.matchKeys(c, concerned)
		}
	}
	return concerned, true
}

func (g *Group[M]) matchKeys(c *changes, concerned map[interest]struct{}) {
	for length := range g.lengths[c.index] {
		for _, key := range c.keys {
			if len(key) < length {
				continue
			}
			if read := (interest{c.index, key[:length]}); g.readers[read] != nil {
				concerned[read] = struct{}{}
			}
		}
	}
}
