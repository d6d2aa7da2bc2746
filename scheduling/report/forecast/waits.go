package forecast

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// maxArrivals bounds the fire times that are played against pools and capacity.
const maxArrivals = 30_000

// maxRivals is up to how many jobs a cluster may have for all of them to be played against those from a first
// to a last. Such questions come in quick succession, as a person scrolls.
const maxRivals = 2000

// contender is a job that would ask for room.
type contender struct {
	job    *catalog.Job
	series *series
	demand *demand
	// lasts is for how long it holds what it gets; 0 if that is not known, or too short to matter.
	lasts model.Duration
	// busy is when its latest run ends.
	busy model.Time
	// entry is nil if the job is not asked about, or has a graver finding.
	entry *entry
}

// arrival is a fire time of a contender.
type arrival struct {
	at    model.Time
	block *cronspec.Block
	*contender
	order int
}

// findWaits plays the fire times of all jobs against pools and capacity, and notes the waits of the entries,
// which are in the order of their keys.
func (f *forecaster) findWaits(room *room, r model.Range, entries []*entry) {
	contenders := f.contenders(room, r, entries)
	f.holdRunning(room)
	contenders = slices.DeleteFunc(contenders, func(c contender) bool {
		return !slices.ContainsFunc(c.demand.claims, func(c claim) bool { return c.used+c.peak+c.weight > c.limit })
	})
	for _, a := range f.arrivals(contenders, r) {
		if a.busy <= a.at || !overlapOf(a.block).Exclusive {
			a.play(f.scope)
		}
	}
}

// contenders returns the entries, and the other jobs that would take room from them.
func (f *forecaster) contenders(room *room, r model.Range, entries []*entry) []contender {
	found := make([]contender, 0, len(entries))
	for j := range f.view.Catalog().Jobs(f.rivals(), model.JobKey{}) {
		c, usual := contender{job: j}, model.Duration(0)
		if len(entries) > 0 && entries[0].job == j {
			if c.series, c.demand = entries[0].series, entries[0].demand; entries[0].rank > rankEstimated {
				c.entry = entries[0]
			}
			usual, entries = entries[0].usual, entries[1:]
		} else if j.Row != nil {
			usual = f.usual(j)
		}
		// A known demand implies that the job is not idle. Reading the rows of all jobs again would be slow.
		if (c.demand != nil || j.Row != nil && !j.Row.Idle()) && f.complete(&c, usual, room, r) {
			found = append(found, c)
		}
	}
	return found
}

// rivals chooses the jobs whose times to come are played.
func (f *forecaster) rivals() model.Selector {
	if !f.query.Jobs.Bounded() || f.listed.Len() <= maxRivals {
		return model.Selector{}
	}
	f.note("waits for pools and capacity are foreseen only from these jobs and from what runs now: leave out first and last")
	return f.query.Jobs
}

// complete fills in a contender, adds it to the peaks, and reports whether it takes part.
func (f *forecaster) complete(c *contender, usual model.Duration, room *room, r model.Range) bool {
	if usual >= second {
		// A run that starts before the range may reach into it.
		if from := max(f.query.Now, r.From.Add(-usual)); c.series == nil || from < r.From {
			c.series = f.seriesOf(c.job, model.Range{From: from, To: r.To})
		}
	}
	if c.series == nil {
		return false
	}
	if c.demand == nil {
		c.demand = room.demandOf(c.job)
	}
	if usual >= second && !c.demand.graph {
		c.lasts = usual
		runs := 1
		if c.series.hasPolicy(false) {
			runs = c.series.Count
		}
		for _, claim := range c.demand.claims {
			claim.peak += runs * claim.weight
		}
	}
	if run := f.active[c.job.Key]; run != nil {
		c.busy = f.endOf(run, usual)
	}
	return c.entry != nil || c.lasts > 0
}

// holdRunning takes from the resources what runs now.
func (f *forecaster) holdRunning(room *room) {
	byNode := map[string][]*resource{}
	for _, r := range room.capacities {
		for _, id := range r.nodes {
			byNode[id] = append(byNode[id], r)
		}
	}
	for s := range f.view.Held() {
		if s.State != model.ShardRunning {
			continue
		}
		j := f.view.Catalog().Job(s.JobKey())
		until := f.endOf(f.view.Run(s.RunID), f.usual(j))
		for _, r := range byNode[s.Current.Node] {
			r.take(hold{j, s.Weight, until})
		}
		if quota := room.quotas[s.Namespace]; quota != nil {
			quota.take(hold{j, s.Weight, until})
		}
		for _, use := range s.Pools {
			if p := room.pools[use.Name]; p != nil {
				p.take(hold{j, use.Weight, until})
			}
		}
	}
}

// arrivals returns the times of the contenders in order. If they are too many, it covers less of the range.
func (f *forecaster) arrivals(contenders []contender, r model.Range) []arrival {
	total, first, until := 0, r.To, r.To
	for _, c := range contenders {
		total, first = total+c.series.Count, min(first, c.series.first.Time)
	}
	if total > maxArrivals {
		until = first + (r.To-first)/model.Time(total)*maxArrivals + 1
		f.note("waits for pools and capacity are foreseen only up to " + until.Seconds())
	}
	all, left := make([]arrival, 0, min(total, maxArrivals)), cronspec.Budget(2*maxArrivals)
	for i := range contenders {
		c := &contenders[i]
		for due := range c.series.times() {
			t := due.Time
			if t >= until || !left.Spend(1) {
				break
			}
			if due.Skip() == "" {
				all = append(all, arrival{t, due.Block, c, i})
			}
		}
	}
	if left < 0 {
		f.note("too many jobs are due at once: waits for pools and capacity are not foreseen for all")
	}
	slices.SortFunc(all, func(a, b arrival) int { return cmp.Or(cmp.Compare(a.at, b.at), a.order-b.order) })
	return all
}

// play has a run take what it needs. Once it has to wait for one resource, it is not held against the rest.
func (a arrival) play(scope model.Scope) {
	for _, c := range a.demand.claims {
		start, holder := c.earliest(a.at, c.weight)
		missed := a.block.Spec.StartDeadline > 0 && start > a.at.Add(a.block.Spec.StartDeadline)
		if !missed && start < a.series.to && a.lasts > 0 {
			a.busy = start.Add(a.lasts)
			c.take(hold{a.job, c.weight, a.busy})
		}
		if start <= a.at.Add(model.LateAfter) {
			continue
		}
		if e := a.entry; e != nil && a.at >= e.series.first.Time {
			if e.rank != rankEstimated {
				e.finding = finding{model.VerdictWaits, rankEstimated, a.at, 0, c.cause(holder, start, scope)}
				if missed {
					e.verdict = model.VerdictSkipped
				}
			}
			e.affected++
		}
		return
	}
}
