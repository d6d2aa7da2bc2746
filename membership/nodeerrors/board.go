// Package nodeerrors collects the lasting errors of a node, which its heartbeats report to the leader.
//
// A component sets an error when it fails in a way that needs a person, and clears it when it works again. Every error
// degrades the health of the cluster, so a component must not set one for the effects of an election, an upgrade or a
// drain. Errors are kept only in memory: a new agent starts without any, and finds them again.
package nodeerrors

import (
	"context"
	"maps"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

// maxKept is the number of errors of one kind that a board holds. It ignores further ones until there is room.
const maxKept = 2000

// Board holds the lasting errors of one node. An error is identified by its kind, job and subject. The methods are safe
// for concurrent use, and those that set or clear errors do nothing on a nil Board.
type Board struct {
	now func() model.Time

	mu     sync.Mutex
	byKind map[string]map[key]entry
}

type key struct{ namespace, job, subject string }

func keyOf(e *model.NodeError) key { return key{e.Namespace, e.Job, e.Subject} }

type entry struct {
	model.NodeError
	lasts func() bool
}

// NewBoard returns an empty board. now returns cluster time without its correction.
func NewBoard(now func() model.Time) *Board {
	return &Board{now: now, byKind: map[string]map[key]entry{}}
}

// Update sets the error e with its cause, or clears it if cause is nil.
func (b *Board) Update(e model.NodeError, cause error) {
	if b == nil {
		return
	}
	if cause != nil {
		b.SetWhile(e.WithCause(cause), nil)
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.byKind[e.Kind], keyOf(&e))
}

// SetWhile sets an error until lasts, which may be nil, returns false. An error that is already set keeps its start
// time. lasts is called for each report under the board's lock, so it must be quick and must not use the board.
func (b *Board) SetWhile(e model.NodeError, lasts func() bool) {
	if b == nil {
		return
	}
	e.Since = b.now()
	b.mu.Lock()
	defer b.mu.Unlock()
	entries := b.byKind[e.Kind]
	old, known := entries[keyOf(&e)]
	switch {
	case known:
		e.Since = old.Since
	case len(entries) >= maxKept:
		return
	case entries == nil:
		entries = map[key]entry{}
		b.byKind[e.Kind] = entries
	}
	entries[keyOf(&e)] = entry{e, lasts}
}

// ClearKind clears all errors of a kind.
func (b *Board) ClearKind(kind string) {
	if b == nil {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.byKind, kind)
}

// Poll updates the error e with the result of check, at once and then at the given interval, until ctx ends.
func (b *Board) Poll(ctx context.Context, interval time.Duration, e model.NodeError, check func() error) {
	for {
		b.Update(e, check())
		if !tick.Wait(ctx, interval) {
			return
		}
	}
}

// Current returns the errors that still last, in no particular order. correction is that of cluster time.
func (b *Board) Current(correction model.Duration) []model.NodeError {
	b.mu.Lock()
	defer b.mu.Unlock()
	var current []model.NodeError
	for _, entries := range b.byKind {
		maps.DeleteFunc(entries, func(_ key, e entry) bool { return e.lasts != nil && !e.lasts() })
		for _, e := range entries {
			e.Since = e.Since.Add(correction)
			current = append(current, e.NodeError)
		}
	}
	return current
}
