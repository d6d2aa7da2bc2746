package forecast

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// future forecasts a range that begins now or later.
func (f *forecaster) future(r model.Range) {
	f.answer.NoQuorum = f.noQuorum()
	f.readRuns()
	room := f.newRoom()
	var entries []*entry
	countDelayed, delayed := f.delayedRuns(r), 0
	for j := range f.listed.Jobs(f.query.Jobs, model.JobKey{}) {
		delayed += countDelayed(j.Key)
		if s := f.withRepeat(f.unspentSeriesOf(j, r), j, r); s != nil {
			e := &entry{job: j, count: s.Count, series: s, usual: f.usual(j)}
			e.finding = f.classify(e, room)
			entries = append(entries, e)
		}
	}
	if delayed > 0 {
		f.note(fmt.Sprintf(`delayed runs that are also due in this range: %d; "rota runs" lists them with --trigger delayed --state pending`, delayed))
	}
	if f.answer.NoQuorum == nil && len(entries) > 0 {
		f.findWaits(room, r, entries)
	}
	var page []*entry
	if f.answer.Future, page = f.list(r, entries); f.query.Step > 0 {
		f.answer.Bins = f.bins(entries, page)
	}
}

// unspentSeriesOf is like seriesOf, but leaves out the spent times at the start of the range.
func (f *forecaster) unspentSeriesOf(j *catalog.Job, r model.Range) *series {
	s := f.comingSeries(j, r)
	if s == nil {
		return nil
	}
	r.From = f.spent(j).FirstFree(s.first.Time)
	if r.From == s.first.Time {
		return s
	}
	f.note(`times that were spent while cluster time was ahead are left out; see "rota clock release"`)
	return f.seriesOf(j, r)
}

// withRepeat adds the pending run of a job's repeat trigger to its series, which may be nil.
func (f *forecaster) withRepeat(s *series, j *catalog.Job, r model.Range) *series {
	if j.Row == nil || j.Version.Outline().Repeat == 0 || j.Row.Idle() {
		return s
	}
	f.note("a job with a repeat trigger is listed only with its next run, which is known once the previous run has ended")
	run := f.view.NextRepeat(j.Key)
	if run == nil || s != nil && s.table.NextRun(r.From-1).Time <= run.NotBefore && s.Skipped < s.Count { // an earlier run restarts the delay
		return s
	}
	table, _ := cronspec.NewTimetable(j.Key, []model.Schedule{{At: []model.Time{run.RunTime()}, Overlap: model.OverlapQueue}})
	if s != nil {
		table = slices.Concat(s.table, table)
	}
	return f.newSeries(table, r)
}

// delayedRuns returns a function that counts the delayed runs of a job that are due in a range.
func (f *forecaster) delayedRuns(r model.Range) func(model.JobKey) int {
	count := func(runs iter.Seq[*model.Run]) map[model.JobKey]int {
		counts := map[model.JobKey]int{}
		for run := range runs {
			if run.Trigger != model.TriggerRepeat && r.From <= run.NotBefore && run.NotBefore < r.To {
				counts[run.JobKey()]++
			}
		}
		return counts
	}
	if f.query.Jobs.Name != "" || f.query.Jobs.Bounded() { // few jobs are chosen
		return func(job model.JobKey) int { return count(f.view.DelayedRuns(job))[job] }
	}
	all := count(f.view.AllDelayedRuns())
	return func(job model.JobKey) int { return all[job] }
}

// classify returns the gravest finding about a job by itself.
func (f *forecaster) classify(e *entry, room *room) finding {
	s := e.series
	found := finding{model.VerdictRuns, rankFine, s.first.Time, s.Count, nil}
	switch {
	case query.StillPausedAt(f.view, e.job.Row, s.first.Time):
		return finding{model.VerdictSkipped, rankIntended, s.first.Time, f.countPaused(e), f.pauseCause}
	case e.job.Row.Shadow:
		return finding{model.VerdictSkipped, rankIntended, s.first.Time, s.Count, shadowCause}
	case s.FirstSkipped != 0:
		found = finding{model.VerdictSkipped, rankIntended, s.FirstSkipped, s.Skipped, skipCause}
		if s.Skipped == s.Count {
			return found
		}
	}
	if f.answer.NoQuorum != nil {
		return f.blocked(s, true, func(*entry) *model.Cause { return f.answer.NoQuorum })
	}
	if e.demand = room.demandOf(e.job); e.demand.unmet != nil {
		return f.blocked(s, !e.demand.opens, e.demand.cause)
	}
	if overlap := f.overlap(e); overlap.affected > 0 {
		return overlap
	}
	return found
}

// countPaused returns how many times of a series come before the job is resumed.
func (f *forecaster) countPaused(e *entry) int {
	s := e.series
	if query.StillPausedAt(f.view, e.job.Row, s.to-1) {
		return s.Count
	}
	return s.table.Tally(model.Range{From: s.first.Time, To: query.ResumesAt(f.view, e.job.Row) + 1}, &f.calendar).Count
}

// blocked is the finding about a job that cannot get on within the range. If it cannot even start, a start
// deadline within the range has it skipped.
func (f *forecaster) blocked(s *series, atGate bool, cause func(*entry) *model.Cause) finding {
	found := finding{model.VerdictWaits, rankProblem, s.first.Time, s.Count - s.Skipped, cause}
	for due := range s.times() {
		if due.Skip() != "" && f.calendar.Spend(2) {
			continue
		}
		found.at = due.Time
		if deadline := due.Block.Spec.StartDeadline; atGate && deadline > 0 && due.Time.Add(deadline) < s.to {
			found.verdict = model.VerdictSkipped
		}
		break
	}
	return found
}

func shadowCause(*entry) *model.Cause {
	return &model.Cause{Kind: model.CauseShadow, Text: "the job is in shadow mode, which starts nothing"}
}

func (f *forecaster) pauseCause(e *entry) *model.Cause { return f.view.PauseCause(e.job.Row) }

// skipCause explains the first time that the job's timetable skips. For a blackout, it says when that ends.
func skipCause(e *entry) *model.Cause {
	due := e.series.table.At(e.at)
	if due.Skip() != model.ReasonBlackout {
		return due.Block.Cause(e.at, due.Skip())
	}
	_, end, _ := due.Block.NextBlackout(e.at.Time())
	c := &model.Cause{Kind: model.CauseBlackout, Until: model.At(end), Text: "in a blackout until " + model.At(end).Seconds()}
	if w, _ := due.Block.Blackout(e.at.Time()); w.Cron != "" {
		c.Text += fmt.Sprintf(" (%q for %s)", w.Cron, w.Duration)
	}
	return c
}

// noQuorum returns nil if a majority of the voters is left.
func (f *forecaster) noQuorum() *model.Cause {
	q := &f.query
	var gone []string
	for id := range q.Voters {
		if q.Without[id] {
			gone = append(gone, f.view.NodeName(id))
		} else if q.Down[id] {
			gone = append(gone, f.view.NodeName(id)+" (down)")
		}
	}
	left, needed := len(q.Voters)-len(gone), len(q.Voters)/2+1
	if len(gone) == 0 || left >= needed {
		return nil
	}
	slices.Sort(gone)
	return &model.Cause{Kind: model.CauseNoLeader, Text: fmt.Sprintf(
		"no quorum without %s: %d of %d voters left, %d needed; nothing starts, and afterwards the misfire policies decide",
		strings.Join(gone, ", "), left, len(q.Voters), needed)}
}
