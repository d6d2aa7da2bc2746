package report

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	summaryBins  = 60
	maxAttention = 10
)

// Summary returns how some jobs stand, and how the window up to now went. It leaves the nodes to the caller.
func (s *State) Summary(jobs model.Selector, window model.Duration) api.Summary {
	sum := api.Summary{
		Range: model.Range{From: s.Now.Add(-window), To: s.Now}, Jobs: map[string]int{}, Attention: []api.Why{},
		Pauses: append([]model.Pause{}, s.Settings().Pauses...), Running: s.CountRuns(jobs, model.RunRunning),
	}
	states, waiting := api.JobStates(), s.waiting()
	counts := make([]int, len(states))
	var troubled []*catalog.Job
	for j := range s.JobsIn(jobs, nil, model.JobKey{}) {
		sum.Waiting += waiting[j.ID]
		for i, state := range states {
			if hasState(j, state, waiting) {
				counts[i]++
			}
		}
		if hasState(j, "failing", nil) || hasState(j, "missed", nil) {
			troubled = append(troubled, j)
		}
	}
	for i, state := range states {
		sum.Jobs[state] = counts[i]
	}
	troubled = newestBy(troubled, func(stats *model.JobStats) model.Time { return max(stats.MissedAt, stats.LastEndedAt) })
	for _, j := range troubled[:min(len(troubled), maxAttention)] {
		sum.Attention = append(sum.Attention, s.WhyJob(j, time.UTC))
	}
	sum.Bins = newBins(summaryBins)
	for it := range s.items(jobs, sum.Range, true) {
		countInSummary(&sum, it)
	}
	read := s.forDrawing(jobs, sum.Range)
	read.eachArchivedItem(jobs, sum.Range, func(it item) { countInSummary(&sum, it) })
	sum.FailedRuns = read.countFailed(jobs, sum.Range)
	sum.Incomplete = s.explainOmission(read, read.missingItems(jobs, sum.Range))
	return sum
}

// countInSummary adds an item to the bins of a summary, and a fire also to its counts of the ledger.
func countInSummary(sum *api.Summary, it item) {
	times := it.countIn(&sum.Bins, sum.Range)
	if it.run != nil || it.archived != nil && it.archived.RunID != "" {
		return
	}
	sum.Due.Times += times
	sum.Due.Rows++
	if it.skipped {
		sum.Skipped.Times += times
		sum.Skipped.Rows++
	}
}

// CountRuns counts the runs of some jobs that are in one of the states. Delayed runs do not count.
func (s *State) CountRuns(jobs model.Selector, states ...model.RunState) (n int) {
	for range s.Catalog().Runs(catalog.RunQuery{Jobs: jobs, States: states, SkipDelayed: true}) {
		n++
	}
	return n
}
