package cronspec

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Budget is the number of steps of work that are left. A step is one question to a schedule.
type Budget int

// Spend takes steps from the budget, and reports whether it had enough.
func (b *Budget) Spend(steps int) bool {
	*b -= Budget(steps)
	return *b >= 0
}

// MaxVisited bounds the times of one job that are visited individually, so that budget remains for other jobs.
const MaxVisited = 10_000

// Tally counts the times of a timetable in a range.
type Tally struct {
	// Count includes Skipped, which includes Excluded, the times that a calendar skips.
	Count, Skipped, Excluded int
	// FirstSkipped is the earliest of the skipped times.
	FirstSkipped model.Time
	// Unchecked is the number of times that were not checked for skips, because the budget ran out.
	Unchecked int
	// Inexact is true if the blocks were too frequent to compare. A time that they share then counts for each of them.
	Inexact bool
}

// Tally counts the times in a range. It counts those of the most frequent block arithmetically, and visits only the
// times of the other blocks.
func (t Timetable) Tally(r model.Range, budget *Budget) (sum Tally) {
	densest, most, steps := 0, 0, 0
	for i := range t {
		n := t[i].Count(r)
		if n > most {
			densest, most = i, n
		}
		sum.Count += n
		steps += 2 + len(t[i].Spec.Blackout)
	}
	others := sum.Count - most
	sum.Inexact = others > MaxVisited || others > 0 && Budget(others*steps) > *budget
	for i := range t {
		if t[i].Spec.MaySkip() && (sum.Inexact || i == densest) {
			sum.addSkips(t, &t[i], r, budget)
		}
	}
	if others == 0 || sum.Inexact {
		return sum
	}
	budget.Spend(others * steps)
	sum.Count = most
	for other := range slices.Delete(slices.Clone(t), densest, densest+1).All(r) {
		if t[densest].Has(other.Time) {
			sum.add(t[densest].Skip(other.Time), -1)
		}
		reason := t.At(other.Time).Skip()
		sum.add(reason, 1)
		if reason != "" {
			sum.FirstSkipped = model.Earliest(sum.FirstSkipped, other.Time)
		}
	}
	sum.Skipped, sum.Excluded = max(sum.Skipped, 0), max(sum.Excluded, 0) // unchecked times may have been subtracted
	return sum
}

func (sum *Tally) add(reason string, n int) {
	sum.Count += n
	if reason != "" {
		sum.Skipped += n
	}
	if reason == model.ReasonCalendar {
		sum.Excluded += n
	}
}

// addSkips counts the times that one block of t skips, period by period. The first period costs no budget.
func (sum *Tally) addSkips(t Timetable, b *Block, r model.Range, budget *Budget) {
	for r.From = b.First(r); r.From != 0; {
		start, end, ok := b.NextSkipped(r.From.Time(), r.To.Time())
		if !ok {
			return
		}
		period := model.Range{From: model.At(start), To: min(model.At(end), r.To)}
		sum.Skipped += b.Count(period)
		sum.Excluded += b.countExcluded(period)
		if sum.FirstSkipped == 0 || period.From < sum.FirstSkipped {
			sum.FirstSkipped = model.Earliest(sum.FirstSkipped, t.firstSkipped(period, budget))
		}
		r.From = b.First(model.Range{From: period.To, To: r.To})
		if r.From != 0 && !budget.Spend(3+len(b.Spec.Blackout)) {
			sum.Unchecked += b.Count(r)
			return
		}
	}
}

// firstSkipped returns the first time in a range that no block runs, or 0 if it finds none within the budget.
func (t Timetable) firstSkipped(r model.Range, budget *Budget) model.Time {
	for due := range t.All(r) {
		if due.Skip() != "" {
			return due.Time
		}
		if !budget.Spend(len(t)) {
			break
		}
	}
	return 0
}

// countExcluded counts the times on days that only_on excludes.
func (b *Block) countExcluded(r model.Range) (n int) {
	for r.From < r.To {
		start, end, ok := b.NextExcluded(r.From.Time(), r.To.Time())
		if !ok {
			break
		}
		n += b.Count(model.Range{From: max(r.From, model.At(start)), To: min(r.To, model.At(end))})
		r.From = model.At(end)
	}
	return n
}
