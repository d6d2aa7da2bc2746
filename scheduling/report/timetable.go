package report

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// timetable returns the times that a version would have after the changes to each of its schedules.
func timetable(v *model.JobVersion, changes ...func(*model.Schedule)) cronspec.Timetable {
	return cronspec.Of(v.Spec(), changes...)
}

// DueTimes returns the first n times that some schedules of a job have in a range, and how many there are.
func (s *State) DueTimes(key model.JobKey, blocks []model.Schedule, r model.Range, n int) api.DueTimes {
	table, _ := cronspec.NewTimetable(key, blocks) // the firing loop reports an error
	times, count := table.Times(r, n)
	return api.DueTimes{Times: append([]model.Time{}, times...), Count: count}
}

func runInGap(s *model.Schedule) { s.DSTGap = "" }

func unmoved(s *model.Schedule) { s.Otherwise, s.Pins = "", nil }

// within returns what two ranges share. It may be empty.
func within(a, b model.Range) model.Range {
	return model.Range{From: max(a.From, b.From), To: min(a.End(), b.End())}
}

// tenure is the times that a version of a job has decided, or will.
type tenure struct {
	model.Range
	version *model.JobVersion
}

// tenures returns those of the versions that are kept with the one after them, oldest first.
func (s *State) tenures(j *catalog.Job) (all []tenure) {
	for v := range s.Versions(j.Key) {
		end := v.DeletedAt
		switch next := s.Version(j.Key, v.Version+1); {
		case next != nil:
			end = cmp.Or(end, next.CreatedAt)
		case v != j.Version:
			continue
		case j.Row != nil:
			end = j.Row.DeletedAt
		}
		if end != 0 {
			end++
		}
		all = append(all, tenure{model.Range{From: v.CreatedAt + 1, To: end}, v})
	}
	return all
}

// timetableOfRow returns the schedule that made a row due; none if that is not known.
func (s *State) timetableOfRow(f *model.Fire) (table cronspec.Timetable) {
	if block := s.ScheduleOf(f); block != nil {
		table, _ = cronspec.NewTimetable(f.JobKey(), []model.Schedule{*block}) // nil after an error
	}
	return table
}

// ownTimes counts the times in a range that a row stands for, and no other.
func (s *State) ownTimes(f *model.Fire, r model.Range) int {
	return query.OwnTimes(s.View, f, r, func(f *model.Fire) query.Times {
		if table := s.timetableOfRow(f); table != nil {
			return table[0]
		}
		return nil
	})
}

// timesOf returns the first of the times in a range that a row covers, and how many there are. Without its
// version the times are not known, and their number is estimated.
func (s *State) timesOf(f *model.Fire, r model.Range, limit int) (times []model.Time, count int) {
	if f.Last() == f.ScheduledAt {
		return []model.Time{f.ScheduledAt}, 1
	}
	if table := s.timetableOfRow(f); table != nil {
		return table.Times(within(r, model.Range{From: f.ScheduledAt, To: f.Last() + 1}), limit)
	}
	return nil, s.ownTimes(f, r)
}

// jitterOf returns the largest jitter of a version, which may be nil.
func jitterOf(v *model.JobVersion) (jitter model.Duration) {
	if v != nil {
		for _, block := range v.Spec().Schedules {
			jitter = max(jitter, block.Jitter)
		}
	}
	return jitter
}

// NextRun returns the next time at which a schedule or a repeat trigger starts a job unless it is paused or in shadow
// mode, or 0 if there is none. The time is in the past if no leader has decided it yet. version must be the current one.
// afterSpent is true if an earlier time would run had it not been spent while cluster time was ahead.
func (s *State) NextRun(job *model.Job, version *model.JobVersion) (next model.Time, afterSpent bool) {
	if version.Outline().Repeat != 0 {
		if run := s.NextRepeat(job.Key()); run != nil {
			next = run.NotBefore
		}
	}
	for run := range s.ActiveRuns(job.Key()) { // these are committed ahead of their times
		if run.Trigger == model.TriggerSchedule && run.ScheduledAt > s.Now && !run.Cancelling && run.Version == job.Version {
			next = model.Earliest(next, run.ScheduledAt)
		}
	}
	if spent := s.SpentTimes(job, s.Now); len(spent) > 0 {
		table, _ := s.timetables.Of(version)
		next = model.Earliest(next, table.NextRun(s.Now, spent...).Time)
		return next, next != table.NextRun(s.Now).Time
	}
	for cur := range s.Cursors(job.Key()) {
		t := cur.Next
		if t != 0 && (cur.Rewound || version.Outline().MaySkip) {
			table, _ := s.timetables.Of(version)
			if block := table.Block(cur.Schedule); block != nil && (cur.Rewound || block.Skip(t) != "") {
				t = block.NextRun(t)
			}
		}
		next = model.Earliest(next, t)
	}
	return next, false
}
