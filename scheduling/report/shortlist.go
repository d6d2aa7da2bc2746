package report

import (
	"cmp"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// shortlist counts items, and keeps the size earliest. Those of one time stay in the order in which they came.
type shortlist[T any] struct {
	size, total int
	items       []shortlisted[T]
	// full: the first size items are sorted, and nothing later than they can get in.
	full bool
}

type shortlisted[T any] struct {
	at   model.Time
	item T
}

func (l *shortlist[T]) add(at model.Time, item T) {
	if l.total++; l.size == 0 || l.full && at >= l.items[l.size-1].at {
		return
	}
	if l.items = append(l.items, shortlisted[T]{at, item}); len(l.items) == 2*l.size {
		l.trim()
	}
}

func (l *shortlist[T]) trim() {
	slices.SortStableFunc(l.items, func(a, b shortlisted[T]) int { return cmp.Compare(a.at, b.at) })
	l.items, l.full = l.items[:min(len(l.items), l.size)], len(l.items) >= l.size
}

// all yields what is kept, the earliest first.
func (l *shortlist[T]) all() iter.Seq2[model.Time, T] {
	l.trim()
	return func(yield func(model.Time, T) bool) {
		for _, e := range l.items {
			if !yield(e.at, e.item) {
				return
			}
		}
	}
}
