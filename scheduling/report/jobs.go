package report

import (
	"cmp"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// hasState reports whether a job that is not deleted has one of api.JobStates.
func hasState(j *catalog.Job, state string, waiting map[catalog.ID]int) bool {
	switch state {
	case "active":
		return !j.Row.Idle()
	case "shadow":
		return j.Row.Shadow
	case "paused":
		return j.Row.Paused
	case "failing":
		return j.Stats != nil && j.Stats.Failing()
	case "missed":
		return j.Stats != nil && j.Stats.MissedAt != 0
	case api.JobStateDeleted:
		return false
	}
	return waiting[j.ID] > 0 || j.Stats != nil && j.Stats.Late
}

// waiting counts, by job, the runs that are late and have not started.
func (s *State) waiting() map[catalog.ID]int {
	jobs := map[catalog.ID]int{}
	for r := range s.Catalog().Runs(catalog.RunQuery{States: []model.RunState{model.RunPending}, Range: model.Range{To: s.Now.Add(-model.LateAfter)}}) {
		jobs[r.Job]++
	}
	return jobs
}

// JobsIn yields the chosen jobs behind after that have one of the states, if any are given. It yields deleted jobs only
// for the state deleted.
func (s *State) JobsIn(jobs model.Selector, states []string, after model.JobKey) iter.Seq[*catalog.Job] {
	return func(yield func(*catalog.Job) bool) {
		var waiting map[catalog.ID]int
		if len(states) > 0 {
			waiting = s.waiting()
		}
		for j := range s.Catalog().Jobs(jobs, after) {
			has := func(state string) bool { return hasState(j, state, waiting) }
			selected := j.Row != nil && (len(states) == 0 || slices.ContainsFunc(states, has))
			if j.Deleted != nil {
				selected = !j.Deleted.AdHoc && slices.Contains(states, api.JobStateDeleted)
			}
			if selected && !yield(j) {
				return
			}
		}
	}
}

// ByLastEnd orders jobs by the end of their latest run, the newest first.
func ByLastEnd(jobs []*catalog.Job) []*catalog.Job {
	return newestBy(jobs, func(stats *model.JobStats) model.Time { return stats.LastEndedAt })
}

// newestBy orders jobs by a time of their counts. Equal ones keep their order.
func newestBy(jobs []*catalog.Job, timeOf func(*model.JobStats) model.Time) []*catalog.Job {
	type keyed struct {
		at    model.Time
		place int
	}
	keys := make([]keyed, len(jobs))
	for i, j := range jobs {
		if keys[i].place = i; j.Stats != nil {
			keys[i].at = timeOf(j.Stats)
		}
	}
	slices.SortFunc(keys, func(a, b keyed) int { return cmp.Or(cmp.Compare(b.at, a.at), a.place-b.place) })
	sorted := make([]*catalog.Job, len(jobs))
	for i, k := range keys {
		sorted[i] = jobs[k.place]
	}
	return sorted
}

// ByNext returns the first n of some jobs by when they are due next. Those that are paused, or never due, come last.
func (s *State) ByNext(jobs []*catalog.Job, n int) (sorted []*catalog.Job) {
	left := make(map[model.JobKey]*catalog.Job, len(jobs))
	times, settled := map[*catalog.Job]model.Time{}, 0
	for _, j := range jobs {
		if j.Version.Outline().Repeat != 0 && s.NextRepeat(j.Key) != nil {
			sorted = append(sorted, j)
			times[j], _ = s.NextRun(j.Row, j.Version)
		} else {
			left[j.Key] = j
		}
	}
	for key, due := range s.dueNext {
		if settled == n || len(left) == 0 {
			break
		}
		j, next := left[key], due
		if j == nil || j.Row.Paused {
			continue
		}
		if j.Version.Outline().MaySkip {
			next, _ = s.NextRun(j.Row, j.Version)
		}
		if next == due { // no job that follows can run earlier
			settled++
		}
		if next != 0 {
			sorted, times[j] = append(sorted, j), next
			delete(left, key)
		}
	}
	if settled < len(sorted) {
		slices.SortStableFunc(sorted, func(a, b *catalog.Job) int { return cmp.Compare(times[a], times[b]) })
		sorted = sorted[:min(n, len(sorted))]
	}
	for _, j := range jobs {
		if len(sorted) < n && left[j.Key] != nil {
			sorted = append(sorted, j)
		}
	}
	return sorted
}

// dueNext yields the job and the time of each fire that is committed ahead, and then of each schedule, the earliest first.
func (s *State) dueNext(yield func(model.JobKey, model.Time) bool) {
	ahead := s.Catalog().Runs(catalog.RunQuery{States: []model.RunState{model.RunPending}, Range: model.Range{From: s.Now + 1}})
	for _, r := range slices.SortedStableFunc(ahead, func(a, b catalog.Run) int { return cmp.Compare(a.Times[catalog.Scheduled], b.Times[catalog.Scheduled]) }) {
		if !r.Row.Delayed() && !yield(r.Row.JobKey(), r.Times[catalog.Scheduled]) {
			return
		}
	}
	for cur := range s.Due() {
		if !yield(cur.JobKey(), cur.Next) {
			return
		}
	}
}
