package forecast

import (
	"cmp"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/ledger"
	"github.com/rota-scheduler/rota/fsm/model"
)

// pastVerdicts are in the order in which one hides another.
var pastVerdicts = [...]struct {
	verdict string
	rank    rank
	holds   func(catalog.Fire) bool
}{
	{model.VerdictFailed, rankProblem, func(f catalog.Fire) bool { return f.Class.Result() == model.RunFailed }},
	{model.VerdictSkipped, rankProblem, func(f catalog.Fire) bool {
		return f.Class.Outcome() == model.OutcomeSkipped && !model.SkipKindOf(f.Class.Reason()).Intended
	}},
	{model.VerdictUndecided, rankProblem, func(f catalog.Fire) bool { return f.Class.Outcome() == "" && f.Late }},
	{model.VerdictCancelled, rankMinor, func(f catalog.Fire) bool { return f.Class.Result() == model.RunCancelled }},
	{model.VerdictLate, rankMinor, func(f catalog.Fire) bool { return f.Late }},
	{model.VerdictSkipped, rankIntended, func(f catalog.Fire) bool { return f.Class.Outcome() == model.OutcomeSkipped }},
	{model.VerdictRan, rankOpen, func(f catalog.Fire) bool { return f.Class.Outcome() != "" && f.Class.Result() == "" }},
	{model.VerdictSucceeded, rankFine, func(f catalog.Fire) bool { return f.Class.Outcome() != "" }},
	{model.VerdictUndecided, rankFine, func(catalog.Fire) bool { return true }}, // due a moment ago
}

// tally sums up the rows of one job.
type tally struct {
	job   catalog.ID
	count int
	// gravest is a place in pastVerdicts. affected counts its times, of which fire has the first, at.
	gravest, affected int
	at                model.Time
	fire              ledger.Entry
}

// past lists what happened in a range that ends now or earlier.
func (f *forecaster) past(r model.Range) {
	jobs := slices.Collect(f.listed.Jobs(f.query.Jobs, model.JobKey{}))
	var entries []*entry
	explain := f.ledgerCause
	for i, t := range f.tallies(jobs, r) {
		j, v := jobs[i], pastVerdicts[t.gravest]
		var s *series
		if j.Row != nil {
			s = f.seriesOf(j, model.Range{From: max(r.From, j.Row.UpdatedAt+1), To: r.To})
		}
		if s == nil && t.count == 0 {
			continue
		}
		e := &entry{job: j, count: t.count, fire: t.fire, finding: finding{v.verdict, v.rank, t.at, t.affected, explain}}
		if s != nil && s.Count > t.count && (!s.Inexact || t.count == 0) {
			e.count = s.Count
			if t.count == 0 || e.rank > rankMinor {
				e.fire, e.finding = ledger.Entry{}, finding{model.VerdictUnrecorded, rankMinor, s.first.Time, s.Count - t.count, nil}
			}
		}
		entries = append(entries, e)
	}
	f.answer.Past, _ = f.list(r, entries)
}

// tallies reads the ledger, and returns a tally for each job.
func (f *forecaster) tallies(jobs []*catalog.Job, r model.Range) []tally {
	tallies, places := make([]tally, len(jobs)), make(map[catalog.ID]int, len(jobs))
	for i, j := range jobs {
		places[j.ID], tallies[i].job = i, j.ID
	}
	last, verdict, i := catalog.Fire{}, -1, 0
	for fire := range f.fires(jobs, r) {
		fire.Late = fire.Late || fire.Class.Outcome() == "" && fire.At.Add(model.LateAfter) < f.query.Now
		if verdict < 0 || fire.Class != last.Class || fire.Late != last.Late { // seldom: most rows are alike
			for last, verdict = fire, 0; !pastVerdicts[verdict].holds(fire); {
				verdict++
			}
		}
		known := true
		if i >= len(tallies) || tallies[i].job != fire.Job { // the rows of a page come together
			i, known = places[fire.Job]
		}
		if known {
			at, times := fire.At, 1
			if fire.Many {
				at, times = f.timesWithin(jobs[i], fire.Row(), r)
			}
			tallies[i].add(fire.Entry, verdict, at, times)
		}
	}
	return tallies
}

// fires yields the ledger of the chosen jobs.
func (f *forecaster) fires(jobs []*catalog.Job, r model.Range) iter.Seq[catalog.Fire] {
	c := f.listed
	if c.Few(len(jobs)) {
		return catalog.FiresOf(f.view, jobs, r)
	}
	return c.Fires(catalog.FireQuery{Jobs: f.query.Jobs, Range: r})
}

func (t *tally) add(fire ledger.Entry, verdict int, at model.Time, times int) {
	if times == 0 {
		return
	}
	if t.count == 0 || verdict < t.gravest {
		t.gravest, t.affected, t.at = verdict, 0, never
	}
	if t.count += times; verdict == t.gravest {
		if t.affected += times; at < t.at {
			t.at, t.fire = at, fire
		}
	}
}

// timesWithin returns the first of a row's times that lies in a range, and how many do. Where the schedule
// is no longer kept, all of them count.
func (f *forecaster) timesWithin(j *catalog.Job, fire *model.Fire, r model.Range) (model.Time, int) {
	from, to := max(r.From, fire.ScheduledAt), min(r.To, fire.Last()+1)
	if (fire.Count > 0 || fire.Own != nil) && from == fire.ScheduledAt && to > fire.Last() {
		return from, fire.Times()
	}
	if version := f.view.Version(j.Key, fire.Version); version != nil {
		table, _ := f.timetables.Of(version)
		if block := table.Block(fire.Schedule); block != nil {
			return block.First(model.Range{From: from, To: to}), block.Count(model.Range{From: from, To: to})
		}
	}
	return from, fire.Times()
}

// ledgerCause returns the cause of a past verdict; for a fire that still waits, that of its run.
func (f *forecaster) ledgerCause(e *entry) *model.Cause {
	fire := e.fire.Row()
	if run := f.view.Run(fire.RunID); run != nil && fire.Outcome == "" {
		return run.Cause
	}
	return cmp.Or(fire.Failure, fire.Cause)
}
