package scan

import (
	"cmp"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Shortlist counts items and keeps the earliest ones. Items with the same time keep the order in which they were added.
type Shortlist[T any] struct {
	// Size is the number of items to keep, and Total is the number that have been added.
	Size, Total int
	items       []shortlisted[T]
	// full: the first Size items are sorted, and nothing later than they can get in.
	full bool
}

type shortlisted[T any] struct {
	at   model.Time
	item T
}

// Add adds an item with its time.
func (l *Shortlist[T]) Add(at model.Time, item T) {
	l.Total++
	if l.Size == 0 || l.full && at >= l.items[l.Size-1].at {
		return
	}
	l.items = append(l.items, shortlisted[T]{at, item})
	if len(l.items) == 2*l.Size {
		l.trim()
	}
}

func (l *Shortlist[T]) trim() {
	slices.SortStableFunc(l.items, func(a, b shortlisted[T]) int { return cmp.Compare(a.at, b.at) })
	l.items, l.full = l.items[:min(len(l.items), l.Size)], len(l.items) >= l.Size
}

// All yields the items that are kept, the earliest first.
func (l *Shortlist[T]) All() iter.Seq2[model.Time, T] {
	l.trim()
	return func(yield func(model.Time, T) bool) {
		for _, e := range l.items {
			if !yield(e.at, e.item) {
				return
			}
		}
	}
}
