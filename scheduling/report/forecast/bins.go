package forecast

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// Bounds of the bins of one group, and of all groups together.
const maxBins, maxCells = 10_000, 500_000

// binner counts times by bin.
type binner struct {
	from, step model.Time
	size       int
	left       cronspec.Budget
}

// bins counts the times of the entries. Groups by job are those of the page.
func (f *forecaster) bins(entries, page []*entry) *model.DueBins {
	q := &f.query
	b := &binner{from: q.From, step: model.Time(q.Step), left: 2 * maxSteps}
	b.size = b.index(q.To-1) + 1
	answer := &model.DueBins{From: q.From, Step: q.Step, Counts: b.count(entries)}
	if q.Group == "job" {
		entries = page
	}
	groups := groupBy(q.Group, entries)
	for _, name := range slices.Sorted(maps.Keys(groups)) {
		if n := len(answer.Groups); n == min(q.Limit, maxCells/b.size) {
			f.note(fmt.Sprintf("these are the first %d of %d groups: choose fewer jobs, a wider step or a higher limit", n, len(groups)))
			break
		}
		answer.Groups = append(answer.Groups, model.DueGroup{Name: name, Counts: b.count(groups[name])})
	}
	if b.left < 0 {
		f.note("the times of the most frequent jobs are spread evenly over the bins: choose fewer jobs or a shorter range")
	}
	return answer
}

func groupBy(group string, entries []*entry) map[string][]*entry {
	if group == "" {
		return nil
	}
	groups := map[string][]*entry{}
	label, byLabel := strings.CutPrefix(group, "label:")
	for _, e := range entries {
		name := e.job.Key.Namespace
		if byLabel {
			name, _ = e.job.Labels().Get(label)
		} else if group == "job" {
			name = e.job.Key.String()
		}
		groups[name] = append(groups[name], e)
	}
	return groups
}

func (b *binner) index(t model.Time) int { return int((t - b.from) / b.step) }

// count returns the bins of some jobs. Rare schedules get the budget first: spreading would distort them most.
func (b *binner) count(entries []*entry) []int {
	counts, rates := make([]int, b.size), make([]float64, b.size)
	jobs := map[*series]int{}
	var distinct []*series
	for _, e := range entries {
		if e.count == 1 {
			counts[b.index(e.series.first.Time)]++
		} else if jobs[e.series]++; jobs[e.series] == 1 {
			distinct = append(distinct, e.series)
		}
	}
	slices.SortFunc(distinct, func(a, b *series) int { return a.Count - b.Count })
	for _, s := range distinct {
		if first := b.index(s.first.Time); !b.add(counts, s, jobs[s]) {
			rates[first] += float64(s.Count*jobs[s]) / float64(b.size-first)
		}
	}
	var rate, owed float64
	for i := range counts {
		rate += rates[i]
		whole := math.Round(owed + rate)
		counts[i], owed = counts[i]+int(whole), owed+rate-whole
	}
	return counts
}

// add counts a series for so many jobs, time by time or bin by bin. It reports whether the budget allowed it.
func (b *binner) add(counts []int, s *series, jobs int) bool {
	if !s.Inexact && (s.Count <= b.size || len(s.table) > 1 && s.Count <= cronspec.MaxVisited) {
		if !b.left.Spend(s.Count * len(s.table)) {
			return false
		}
		for due := range s.times() {
			counts[b.index(due.Time)] += jobs
		}
		return true
	}
	if !b.left.Spend(b.size * len(s.table)) {
		return false
	}
	for i := range counts {
		from := b.from + model.Time(i)*b.step
		for _, p := range s.table {
			counts[i] += jobs * p.Count(model.Range{From: max(from, s.first.Time), To: from + min(b.step, s.to-from)})
		}
	}
	return true
}
