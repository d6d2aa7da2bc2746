package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// pastSchedules finds the schedules of a job's current version whose parameters apply to past times.
type pastSchedules struct {
	current *model.JobVersion
	tables  map[*model.JobVersion]cronspec.Timetable
}

func newPastSchedules(current *model.JobVersion) *pastSchedules {
	return &pastSchedules{current, map[*model.JobVersion]cronspec.Timetable{}}
}

func (p *pastSchedules) in(version *model.JobVersion, t model.Time) model.ScheduleSet {
	if p.tables[version] == nil {
		p.tables[version] = timetable(version)
	}
	return p.tables[version].SchedulesAt(t)
}

// at returns the schedules for a time, and reports whether they are known. then is the version that had the time due,
// or nil. If the times have been edited since, a schedule stands in for an old schedule with the same parameters.
func (p *pastSchedules) at(t model.Time, then *model.JobVersion) (set model.ScheduleSet, known bool) {
	now := p.current.Spec()
	set = p.in(p.current, t)
	if set != 0 || then == nil {
		return set, set != 0
	}
	old := p.in(then, t)
	for i, was := range then.Spec().Schedules {
		if !old.Has(i) || len(was.Params) == 0 {
			continue
		}
		same := slices.IndexFunc(now.Schedules, func(s model.Schedule) bool { return maps.Equal(s.Params, was.Params) })
		if same < 0 {
			return 0, false
		}
		set = set.With(same)
	}
	return set, old != 0 || !then.Spec().HasScheduleParams()
}

// versionOfRow returns the version that has decided a row of the ledger, or nil if either is no longer kept.
func (s *State) versionOfRow(job model.JobKey, row model.Time) *model.JobVersion {
	if f := s.Fire(job, row); f != nil {
		return s.Version(job, f.Version)
	}
	return nil
}

// noteSchedules records whose parameters each time gets, and leaves out the times for which that is unknown.
func (s *State) noteSchedules(p *PastTimes) {
	current := s.LatestVersion(p.JobKey)
	if len(p.Times) == 0 || !current.Spec().HasScheduleParams() {
		return
	}
	past, digest, kept := newPastSchedules(current), current.Spec().ScheduleDigest(), p.Times[:0]
	for _, t := range p.Times {
		set, known := past.at(t.Time, s.versionOfRow(p.JobKey, cmp.Or(t.Row, t.Time)))
		if row := s.Fire(p.JobKey, t.Time); row != nil && row.Upstream != nil {
			set, known = 0, true
		}
		if !known {
			p.LeftOut++
			p.Note = s.text("the schedules have changed, so the params of some times are unknown: see rota backfill")
			continue
		}
		t.Schedules, t.ScheduleDigest = set, digest
		kept = append(kept, t)
	}
	p.Times = kept
}

// SchedulesOfRetry returns the schedules whose parameters a new run gets if it repeats the given run, which may be nil.
func (s *State) SchedulesOfRetry(run *model.Run) (model.ScheduleSet, error) {
	if run == nil || run.ScheduledTime() == 0 {
		return 0, nil
	}
	current := s.LatestVersion(run.JobKey())
	if !current.Spec().HasScheduleParams() {
		return 0, nil
	}
	row := run.FireTime()
	if b := s.Backfill(run.JobKey(), run.For); b != nil {
		row = cmp.Or(b.Row, row)
	}
	then := cmp.Or(s.versionOfRow(run.JobKey(), row), s.Version(run.JobKey(), run.Version))
	set, known := newPastSchedules(current).at(run.FireTime(), then)
	if !known {
		return 0, fmt.Errorf(`%w: the schedules of job %s have changed, so the params for %s are unknown: "rota retry %s --update" keeps the run's own params`,
			model.ErrConflict, run.JobKey(), run.FireTime().Seconds(), run.ID)
	}
	return set, nil
}
