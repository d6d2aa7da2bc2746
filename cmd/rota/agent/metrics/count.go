package metrics

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

// countEvery is the least time between two reads of the store's changes, so that a busy leader reads many at once.
const countEvery = 100 * time.Millisecond

// term is a time in which this node leads.
type term struct {
	ended <-chan struct{}
	// next is the index of the first entry that has not been counted.
	next uint64
}

// Count counts the outcomes of fires and the ends of runs in the entries after an index, until ctx ends. The leader
// calls it once for each term, with the index at which that began.
func (e *Exporter) Count(ctx context.Context, after uint64) {
	e.setTerm(&term{ended: ctx.Done(), next: after + 1})
	defer e.setTerm(nil)
	for {
		e.mu.Lock()
		_, more := e.countChanges()
		e.mu.Unlock()
		select {
		case <-ctx.Done():
			return
		case <-more:
		}
		if !tick.Sleep(ctx, countEvery) {
			return
		}
	}
}

func (e *Exporter) setTerm(t *term) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.term = t
}

// countChanges counts what is new in the term. It returns the state that it has counted up to, and a channel that
// closes when there is more. The caller holds the lock.
func (e *Exporter) countChanges() (*fsm.View, <-chan struct{}) {
	if e.term == nil {
		return e.cfg.Store.Read(), nil
	}
	changes := e.cfg.Store.ChangesFrom(e.term.next)
	// Checked after the read: a node that still leads has applied no entry of its successor.
	if !e.cfg.Role().Leader || tick.Closed(e.term.ended) {
		return changes.View, changes.More
	}
	e.term.next = changes.View.Index() + 1
	if changes.Lost {
		e.gaps++
	}
	jobs := changes.View.Catalog()
	for _, change := range changes.Rows {
		switch row := change.Row.(type) {
		case *model.Fire:
			e.tallies.update(jobs.Job(row.JobKey()), func(t *tally) { t.addFire(row, fsm.IsMissed(changes.View, row)) })
		case *model.Run:
			if change.Ended {
				e.tallies.update(jobs.Job(row.JobKey()), func(t *tally) { t.addRun(row) })
			}
		}
	}
	return changes.View, changes.More
}
