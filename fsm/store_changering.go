package fsm

import (
	"sort"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds of the ring of changes. It keeps rows alive that the state has replaced.
const (
	maxRingRows  = 1 << 15
	maxRingBytes = 16 << 20
)

// RowChange is a row that an entry of the log has written or removed.
type RowChange struct {
	Index uint64
	// Row is a *Run, *Fire, *Job, *Node, *Pool, *Notification or *AuditRow. It must not be changed.
	Row any
	// Removed: it is gone, and Row is what it was.
	Removed bool
	// Ended: it is a run, and has ended with this change.
	Ended bool
	bytes int32
}

// Changes is what has led to a state.
type Changes struct {
	View *View
	// Rows are in the order of the log, and the caller's own. A fire is among them when it gets its outcome.
	// History that is forgotten is not.
	Rows []RowChange
	// Lost: the store does not know all of them, and Rows is empty. They are too long ago, or before a restore.
	Lost bool
	// One of More and Replaced closes when there is something to ask for again.
	More, Replaced <-chan struct{}
}

// ChangesFrom returns the changes of the entries from an index on. Any goroutine may call it.
func (s *Store) ChangesFrom(index uint64) Changes {
	st := s.state.Load()
	st.mu.Lock()
	defer st.mu.Unlock()
	c := Changes{View: st.viewLocked(), Lost: index < st.ring.first, More: st.ring.more, Replaced: st.abandoned}
	if !c.Lost {
		c.Rows = st.ring.between(index, c.View.index)
	}
	return c
}

// changeRing holds the latest changes of a replica. It is no part of the replicated state.
type changeRing struct {
	// rows has the change number n at n % maxRingRows, from oldest on and before next.
	rows         []RowChange
	oldest, next int
	bytes        int
	// first is the index from which on no change is missing.
	first uint64
	// more closes at the end of an entry that has moved next past announced.
	more      chan struct{}
	announced int
}

// record takes the change of a row of any table, as draft.commit reports it.
func (r *changeRing) record(index uint64, before, after any) {
	c := RowChange{Index: index, Row: after}
	if after == nil {
		c.Row, c.Removed = before, true
	}
	switch row := c.Row.(type) {
	case *model.Run:
		if c.Removed && row.State.Ended() {
			return
		}
		old, _ := before.(*model.Run)
		c.Ended = row.State.Ended() && (old == nil || !old.State.Ended())
	case *model.Fire:
		if old, _ := before.(*model.Fire); row.Outcome == "" || old != nil && old.Outcome != "" {
			return
		}
	case *model.Notification:
		slim := *row
		slim.Target, slim.Tail = nil, nil
		c.Row = &slim
	case *model.Job, *model.Node, *model.Pool, *model.AuditRow:
	default:
		return
	}
	c.bytes = int32(min(ringBytes(c.Row), maxRingBytes)) //nolint:gosec // it is bounded
	r.push(c)
}

func (r *changeRing) push(c RowChange) {
	r.bytes += int(c.bytes)
	for r.next-r.oldest == maxRingRows || r.bytes > maxRingBytes {
		old := r.at(r.oldest)
		r.first, r.bytes = old.Index+1, r.bytes-int(old.bytes)
		*old = RowChange{}
		r.oldest++
	}
	if len(r.rows) < maxRingRows {
		r.rows = append(r.rows, RowChange{})
	}
	*r.at(r.next) = c
	r.next++
}

func (r *changeRing) at(n int) *RowChange { return &r.rows[n%maxRingRows] }

// announce wakes the readers if there are new changes.
func (r *changeRing) announce() {
	if r.announced != r.next {
		close(r.more)
		r.more, r.announced = make(chan struct{}), r.next
	}
}

// restartAfter empties the ring of a state that nobody reads yet, and that entries have not led to.
func (r *changeRing) restartAfter(index uint64) { *r = changeRing{first: index + 1, more: r.more} }

// between returns the changes of the entries from first to last. The ring may already hold some changes of the entry
// that is being committed.
func (r *changeRing) between(first, last uint64) []RowChange {
	start := r.oldest + sort.Search(r.next-r.oldest, func(i int) bool { return r.at(r.oldest+i).Index >= first })
	rows := make([]RowChange, sort.Search(r.next-start, func(i int) bool { return r.at(start+i).Index > last }))
	for i := range rows {
		rows[i] = *r.at(start + i)
	}
	return rows
}

// ringBytes estimates the memory of a row.
func ringBytes(row any) int {
	const fixed, item = 512, 48
	var texts map[string]string
	n := fixed
	switch row := row.(type) {
	case *model.Run:
		texts = row.Params
		n += len(row.Reason) + len(row.Cause.String()) + len(row.Failure.String()) + item*(len(row.Condition)+len(row.WaitsFor)+len(row.Nodes))
		for _, other := range row.OtherFailures {
			n += item + len(other.Failure.String()) + len(other.ErrorLine)
		}
	case *model.Fire:
		n += len(row.Cause.String()) + len(row.Failure.String())
	case *model.Node:
		texts = row.Labels
	case *model.Notification:
		n += len(row.To) + len(row.Reason) + len(row.LastError)
	case *model.AuditRow:
		n += len(row.Subject)
	}
	for key, value := range texts { // order does not matter: a sum
		n += item + len(key) + len(value)
	}
	return n
}
