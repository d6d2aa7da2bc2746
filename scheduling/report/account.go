package report

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// checkBudget bounds what one answer compares with the schedules, in rows. A job counts as jobCost more.
	checkBudget = 20_000
	jobCost     = 30
	// decidedWithin is how long after its time a fire has its row, while there is a leader.
	decidedWithin = model.Duration(2e9)
	// maxGapTimes is up to how many times in a row without an outcome are told apart across schedules.
	maxGapTimes = 1000
)

// counts has the number of times by class.
type counts map[model.Class]int

func (c counts) add(class model.Class, n int) { c[class] += n }

func (c counts) tally(unaccounted int) api.Tally {
	t := api.Tally{Due: unaccounted, Unaccounted: unaccounted, Healed: c[model.ClassHealed], Skipped: map[string]int{}}
	results := map[model.RunState]int{}
	for class, n := range c {
		switch {
		case class == model.ClassHealed || n == 0:
			continue
		case class.Outcome() == model.OutcomeRan:
			t.Ran += n
			results[class.Result()] += n
		case class.Outcome() == model.OutcomeSkipped:
			t.Skipped[class.Reason()] += n
		default:
			t.Waiting += n
		}
		t.Due += n
	}
	t.Succeeded, t.Failed, t.Cancelled = results[model.RunSucceeded], results[model.RunFailed], results[model.RunCancelled]
	return t
}

func (s *State) countRow(c counts, f *model.Fire, r model.Range) {
	n := s.ownTimes(f, r)
	c.add(f.Class(), n)
	c.add(model.ClassHealed, min(f.Healed, n))
}

// Account sums up the due times of some jobs in a range, up to now. It compares the ledger with the schedules
// for as many jobs as it can afford, first for those whose schedules are behind.
func (s *State) Account(jobs model.Selector, r model.Range) api.Account {
	var a api.Account
	chosen := slices.Collect(s.Catalog().Jobs(jobs, model.JobKey{}))
	a.Range, a.WidenedBy = s.countable(slices.Values(chosen), r)
	c := counts{}
	class, plain := model.Class(0), 0 // most entries are of the class of the one before
	for f := range s.Catalog().Fires(catalog.FireQuery{Jobs: jobs, Range: a.Range}) {
		switch {
		case f.Many || f.Healed:
			s.countRow(c, f.Row(), a.Range)
		case f.Class != class:
			c.add(class, plain)
			class, plain = f.Class, 1
		default:
			plain++
		}
	}
	c.add(class, plain)
	var others api.RunCounts
	for run := range s.Catalog().Runs(catalog.RunQuery{Jobs: jobs, Range: a.Range, Triggers: unscheduled, SkipDelayed: true}) {
		if !run.Row.HasOwnFire() {
			others.Add(run.State(), 1)
		}
	}
	removed := s.newRemovedCounter(a.Range)
	behind, budget, unaccounted := s.behind(), checkBudget, 0
	for _, j := range chosen {
		a.Jobs++
		removed.add(j, c, &others)
		if cost := costOf(j); cost <= budget || behind[j.ID] {
			n, _ := s.unaccounted(j, a.Range)
			unaccounted, budget, a.Checked = unaccounted+n, budget-cost, a.Checked+1
		}
	}
	unread := removed.finish()
	a.Tally, a.Incomplete = c.tally(unaccounted), cmp.Or(unread, s.missingTotals(jobs, a.Range))
	a.OtherRuns = others
	return a
}

// JobAccounts returns the account of each of the jobs behind after: at most n, fewer if they have many rows.
func (s *State) JobAccounts(jobs model.Selector, r model.Range, after model.JobKey, n int) (all []api.JobAccount, more bool) {
	r, _ = s.countable(s.Catalog().Jobs(jobs, model.JobKey{}), r)
	budget := checkBudget
	for j := range s.Catalog().Jobs(jobs, after) {
		if len(all) == n || budget < 0 {
			return all, true
		}
		budget -= costOf(j)
		c, others, removed := counts{}, api.RunCounts{}, s.newRemovedCounter(r)
		removed.add(j, c, &others)
		unread := removed.finish()
		for run := range s.Runs(j.Key) {
			if !run.HasOwnFire() && !run.Delayed() && r.Has(run.DueAt()) {
				others.Add(run.State, 1)
			}
		}
		for f := range s.rows(j.Key, r) {
			s.countRow(c, f, r)
		}
		unaccounted, since := s.unaccounted(j, r)
		all = append(all, api.JobAccount{
			JobKey: j.Key, Deleted: j.Row == nil, Range: r, Tally: c.tally(unaccounted), FirstUnaccounted: since,
			Incomplete: cmp.Or(unread, s.missingTotals(selectorOf(j.Key), r)),
		})
		all[len(all)-1].OtherRuns = others
	}
	return all, false
}

func costOf(j *catalog.Job) int {
	if j.Stats == nil {
		return jobCost
	}
	return jobCost + j.Stats.Fires
}

// behind returns the first of the jobs that have a time past which no leader has decided.
func (s *State) behind() map[catalog.ID]bool {
	jobs, budget := map[catalog.ID]bool{}, checkBudget
	for cur := range s.Due() {
		if cur.Next.Add(decidedWithin) > s.Now || budget < 0 {
			break
		}
		j := s.Catalog().Job(cur.JobKey())
		jobs[j.ID], budget = true, budget-costOf(j)
	}
	return jobs
}

// unaccounted counts the times in a range that the kept versions of a job had due and that nothing stands for,
// and returns the first. What lies between the first and the last time of its sums is taken as counted there.
func (s *State) unaccounted(j *catalog.Job, r model.Range) (n int, first model.Time) {
	r.To = min(r.To, s.Now.Add(-decidedWithin))
	parts := []model.Range{r}
	if sums := j.Sums(); sums != nil {
		parts = []model.Range{within(r, model.Range{To: sums.From}), within(r, model.Range{From: sums.Until + 1})}
		if totalsRemovedUntil(sums) != 0 {
			parts = parts[1:]
		}
	}
	for _, t := range s.tenures(j) {
		for _, part := range parts {
			if part = within(part, t.Range); part.From < part.To {
				more, at := s.gaps(t.version, part)
				n, first = n+more, cmp.Or(first, at)
			}
		}
	}
	return n, first
}

// gaps counts the times of a version in a range that have no row, and returns the first.
func (s *State) gaps(v *model.JobVersion, r model.Range) (n int, first model.Time) {
	table, from := timetable(v), r.From
	upTo := func(to model.Time) {
		limit := 1
		if len(table) > 1 {
			limit = maxGapTimes
		}
		if times, count := table.Times(model.Range{From: from, To: to}, limit); count > 0 {
			n, first = n+count, cmp.Or(first, times[0])
		}
	}
	for f := range s.rows(v.JobKey(), r) {
		upTo(f.ScheduledAt)
		from = max(from, f.Last()+1)
	}
	upTo(r.To)
	return n, first
}
