package forecast

import (
	"fmt"
	"math"
	"time"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// never is the end of what has none that can be foreseen.
const never = model.Time(math.MaxInt64)

// readRuns finds the oldest active run of each job.
func (f *forecaster) readRuns() {
	f.active = map[model.JobKey]*model.Run{}
	for r := range f.view.Catalog().Runs(catalog.RunQuery{States: []model.RunState{model.RunRunning}}) {
		f.active[r.Row.JobKey()] = r.Row
	}
}

// usual returns how long a run of the job is assumed to last, or 0 if that is not known.
func (f *forecaster) usual(j *catalog.Job) model.Duration {
	expected := j.Version.Outline().Expected
	if expected > 0 && j.Stats.UsualDuration(0) == 0 { // longestRun decodes the spec
		expected = min(expected, f.longestRun(j.Version))
	}
	return j.Stats.UsualDuration(expected)
}

// endOf returns when an active run is taken to end. One that has lasted far longer than usual, or over a
// second where nothing is usual, lasts until its timeout.
func (f *forecaster) endOf(r *model.Run, usual model.Duration) model.Time {
	limit := f.latestEnd(r)
	if f.query.Now > r.StartedAt.Add(2*usual+second) {
		return limit
	}
	return min(r.StartedAt.Add(usual), limit)
}

// overlap plays the runs of one job, and finds the times at which an earlier one would be active.
func (f *forecaster) overlap(e *entry) finding {
	s, usual, run := e.series, e.usual, f.active[e.job.Key]
	var runEnds model.Time
	if run != nil {
		runEnds = f.endOf(run, usual)
	}
	if !s.hasPolicy(true) || runEnds <= s.first.Time && (usual < second || usual <= s.shortestGap(&f.overlaps)) {
		return finding{}
	}
	// Earlier runs may have had a longer timeout. Only jobs that get this far are worth decoding.
	e.usual = min(usual, f.longestRun(e.job.Version))
	laneAt := f.lanesOf(e, usual)
	found := f.playRuns(s, laneAt, e.usual)
	run = laneAt(found.at).run
	if run != nil && found.at >= f.endOf(run, usual) {
		run = nil
	}
	found.cause = overlapCause(run, e.usual)
	return found
}

// lane holds the state of one overlap group: its oldest running run, if any, and the time until which it is busy.
type lane struct {
	run  *model.Run
	busy model.Time
}

// lanesOf returns a function that finds the lane of each time of a job. usual is the duration of its earlier runs.
func (f *forecaster) lanesOf(e *entry, usual model.Duration) func(model.Time) *lane {
	spec, lanes := e.job.Version.Spec(), map[model.OverlapGroup]*lane{}
	return func(t model.Time) *lane {
		var group model.OverlapGroup
		if len(spec.OverlapBy) > 0 {
			group = spec.ScheduledGroup(e.series.table.SchedulesAt(t))
		}
		if lanes[group] == nil {
			lanes[group] = &lane{}
			for r := range f.view.Rivals(e.job.Key, group) {
				if r.State == model.RunRunning {
					lanes[group] = &lane{r, f.endOf(r, usual)}
					break
				}
			}
		}
		return lanes[group]
	}
}

// playRuns counts the times that find the job busy. Where it cannot visit all, it extrapolates.
func (f *forecaster) playRuns(s *series, laneAt func(model.Time) *lane, usual model.Duration) finding {
	found, visited := finding{rank: rankEstimated}, 0
	for due := range s.times() {
		t, policy, deadline := due.Time, overlapOf(due.Block), due.Block.Spec.StartDeadline
		l := laneAt(t)
		if visited >= 2 && (visited == cronspec.MaxVisited || !f.overlaps.Spend(len(s.table))) {
			if l.busy >= t || usual > s.shortestGap(&f.overlaps) {
				found.affected = found.affected * s.Count / visited
			}
			break
		}
		visited++
		if due.Skip() != "" {
			continue
		}
		verdict := model.VerdictSkipped
		switch policy.Decide(model.DueRun{Blocked: policy.Exclusive && l.busy > t}) {
		case model.DecisionStart:
			l.busy = max(l.busy, t.Add(usual))
			continue
		case model.DecisionReplace:
			verdict, l.busy = model.VerdictReplaces, t.Add(usual)
		case model.DecisionWait: // the run is decided again when the earlier runs have ended
			if policy.Decide(model.DueRun{Late: deadline > 0 && l.busy > t.Add(deadline)}) == model.DecisionStart {
				if verdict = model.VerdictWaits; l.busy < s.to {
					l.busy = l.busy.Add(usual)
				}
			}
		}
		if found.affected++; found.affected == 1 {
			found.verdict, found.at = verdict, t
		}
	}
	return found
}

// overlapCause explains an overlap with an active run; if that is nil, with one to come.
func overlapCause(run *model.Run, usual model.Duration) func(*entry) *model.Cause {
	return func(*entry) *model.Cause {
		c := &model.Cause{Kind: model.CauseOverlap, Text: "overlap with the run before"}
		if run != nil {
			c.Runs, c.From = []string{run.ID}, run.StartedAt
			c.Text = fmt.Sprintf("overlap if run %s, started at %s, is still active", run.ID, run.StartedAt.Seconds())
		}
		if usual > 0 {
			c.Text += fmt.Sprintf("; a run is expected to take %s", time.Duration(usual).Truncate(time.Millisecond))
		}
		return c
	}
}
