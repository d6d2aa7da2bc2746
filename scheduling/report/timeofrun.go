package report

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// SetTimeOfRun completes the command for a run that a person has given its run.time. If that is one of the job's times, the
// run gets the params of that time, and counts for it unless it lies in the future.
//
// dayEnd is set if the person has named a date, which begins at cmd.Time. The run is then for the job's time on that day.
func (s *State) SetTimeOfRun(cmd *fsm.StartRun, dayEnd model.Time) error {
	version := s.Version(cmd.Job, cmd.Version)
	table := timetable(version, cronspec.Unbounded)
	if len(version.Spec().After) > 0 { // only the ledger knows a follower's times
		named := model.Range{From: cmd.Time, To: max(dayEnd, cmd.Time.Add(model.LateAfter))}
		s = s.withPastTimes(catalog.FireQuery{Jobs: selectorOf(cmd.Job), Range: named}, maxNested).state
	}
	if dayEnd != 0 {
		times := s.runTimesIn(cmd.Job, table, model.Range{From: cmd.Time, To: dayEnd})
		at, err := cronspec.RunTimeOfDate(cmd.Job, cmd.Time, times)
		if err != nil {
			return err
		}
		cmd.Time = at
	}
	due := table.ForRunTime(cmd.Time)
	cmd.Moved = due.Moved()
	cmd.Schedules = table.SchedulesAt(due.Time)
	t := fsm.BackfillTime{Time: due.Time, Jitter: due.Jitter()}
	if due.Time == 0 {
		t = s.timeInLedger(version, cmd.Time)
	}
	if t.Time != 0 && t.Time <= cmd.At {
		t.Row = cmp.Or(s.FireCovering(cmd.Job, t.Time), &model.Fire{}).ScheduledAt
		cmd.For = &t
	}
	return nil
}

// runTimesIn returns the first two values of run.time that a job has in a range, by its schedules or as a follower.
func (s *State) runTimesIn(key model.JobKey, table cronspec.Timetable, r model.Range) (times []model.Time) {
	if len(table) > 0 {
		return table.FirstRunTimes(r)
	}
	for f := range s.rows(key, r) {
		if len(times) == 2 {
			break
		}
		if f.Upstream != nil && !f.HadParams() {
			times = append(times, f.ScheduledAt.WholeSeconds())
		}
	}
	return times
}

// timeInLedger returns the time that has a run.time although the job's schedules do not: one of a follower, or of an
// earlier schedule without params. The result is zero if there is none.
func (s *State) timeInLedger(version *model.JobVersion, runTime model.Time) fsm.BackfillTime {
	key, spec := version.JobKey(), version.Spec()
	for f := range s.rows(key, model.Range{From: runTime, To: runTime.Add(jitterOf(version) + model.LateAfter)}) {
		jitter := s.jitterOfRow(f)
		if f.ScheduledAt.Add(-jitter).WholeSeconds() == runTime && !f.HadParams() && !spec.HasScheduleParams() {
			return fsm.BackfillTime{Time: f.ScheduledAt, Jitter: jitter}
		}
	}
	return fsm.BackfillTime{}
}
