package query

import (
	"cmp"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Schedule is the times of a schedule block. The methods are those of cron.Schedule.
type Schedule interface {
	fsm.Times
	Latest(after, until time.Time) (last time.Time, ok bool, err error)
	NextRun(after time.Time) (next time.Time, ok bool, err error)
	Excluded(t time.Time) (day time.Time, excluded bool)
}

// fullSchedule has the further methods of cron.Schedule. A [Schedule] that lacks them has neither jitter nor blackouts.
type fullSchedule interface {
	Offset() time.Duration
	Moved(t time.Time) time.Duration
	Skipped(t time.Time) bool
}

// Compiler makes a schedule block of a job ready to be asked.
type Compiler func(model.JobKey, *model.Schedule) (Schedule, error)

// timetable is the times of some schedules. One that cannot be evaluated has none, as it does not fire.
type timetable []Schedule

func (s *State) timetableOf(key model.JobKey, blocks []model.Schedule) (t timetable) {
	for i := range blocks {
		if compiled, err := s.Compile(key, &blocks[i]); err == nil {
			t = append(t, compiled)
		}
	}
	return t
}

// timetable returns the times of a version, as they would be after the changes to each schedule.
func (s *State) timetable(v *model.JobVersion, changes ...func(*model.Schedule)) timetable {
	blocks := slices.Clone(v.Spec().Schedules)
	for i := range blocks {
		for _, change := range changes {
			change(&blocks[i])
		}
	}
	return s.timetableOf(v.JobKey(), blocks)
}

// DueTimes returns the first n times that some schedules of a job have in a range, and how many there are.
func (s *State) DueTimes(key model.JobKey, blocks []model.Schedule, r model.Range, n int) api.DueTimes {
	times, count := s.timetableOf(key, blocks).times(r, n)
	return api.DueTimes{Times: append([]model.Time{}, times...), Count: count}
}

func unbounded(s *model.Schedule) { s.NotBefore, s.NotAfter = 0, 0 }

func runInGap(s *model.Schedule) { s.DSTGap = "" }

func unmoved(s *model.Schedule) { s.Otherwise, s.Pins = "", nil }

// excludes reports whether each of the schedules that has one of their times excludes its day.
func (t timetable) excludes(at model.Time) (excluded bool) {
	for i, s := range t {
		if _, off := s.Excluded(at.Time()); off {
			excluded = true
		} else if len(t) == 1 || t[i:i+1].has(at) {
			return false
		}
	}
	return excluded
}

// blacksOut reports whether a blackout holds one of their times in each schedule that would otherwise run for it.
func (t timetable) blacksOut(at model.Time) (held bool) {
	for i, s := range t {
		if _, off := s.Excluded(at.Time()); off || len(t) > 1 && !t[i:i+1].has(at) {
			continue
		}
		if full, ok := s.(fullSchedule); !ok || !full.Skipped(at.Time()) {
			return false
		}
		held = true
	}
	return held
}

func (t timetable) has(at model.Time) bool { return t.first(model.Range{From: at, To: at + 1}) != 0 }

// jitterAt returns the amount by which jitter has delayed one of their times.
func (t timetable) jitterAt(at model.Time) model.Duration {
	for i, s := range t {
		if full, ok := s.(fullSchedule); ok && (len(t) == 1 || t[i:i+1].has(at)) {
			return model.Duration(full.Offset())
		}
	}
	return 0
}

// movedAt returns the amount by which a calendar has moved a time, in the first schedule that has the time.
func (t timetable) movedAt(at model.Time) model.Duration {
	for i, s := range t {
		if full, ok := s.(fullSchedule); ok && t[i:i+1].has(at) {
			return model.Duration(full.Moved(at.Time()))
		}
	}
	return 0
}

// Moved returns the amount by which a calendar has moved a run.time of a job, or 0 if the job is not scheduled for it.
func (s *State) Moved(key model.JobKey, runTime model.Time) model.Duration {
	version := s.LatestVersion(key)
	if version == nil {
		return 0
	}
	return s.timetable(version, unbounded, withoutJitter).movedAt(runTime)
}

func withoutJitter(s *model.Schedule) { s.Jitter = 0 }

// times returns the first times of a range, and how many it has. Beyond the limit, a time that several
// schedules share counts for each.
func (t timetable) times(r model.Range, limit int) (times []model.Time, count int) {
	if r.From >= r.To {
		return nil, 0
	}
	for _, s := range t {
		some, more, _ := s.Between((r.From - 1).Time(), (r.To - 1).Time(), limit)
		for _, at := range some {
			times = append(times, model.At(at))
		}
		count += more
	}
	slices.Sort(times)
	times = slices.Compact(times)
	return times[:min(limit, len(times))], count + len(times)
}

// first returns the first time of a range; unset if it has none.
func (t timetable) first(r model.Range) model.Time {
	if times, _ := t.times(r, 1); len(times) > 0 {
		return times[0]
	}
	return 0
}

// last returns the last time of a range; unset if it has none.
func (t timetable) last(r model.Range) (last model.Time) {
	for _, s := range t {
		if at, ok, _ := s.Latest((r.From - 1).Time(), (r.To - 1).Time()); ok {
			last = max(last, model.At(at))
		}
	}
	return last
}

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
func (s *State) timetableOfRow(f *model.Fire) timetable {
	if block := s.ScheduleOf(f); block != nil {
		return s.timetableOf(f.JobKey(), []model.Schedule{*block})
	}
	return nil
}

// ownTimes counts the times in a range that a row stands for, and no other.
func (s *State) ownTimes(f *model.Fire, r model.Range) int {
	return s.OwnTimes(f, r, func(f *model.Fire) fsm.Times {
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
		return table.times(within(r, model.Range{From: f.ScheduledAt, To: f.Last() + 1}), limit)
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

// NextOnAllowedDay returns the next time that the schedules of a job do not skip, unset if there is none, and reports
// whether one of them has a calendar. For such a job the time that its cursors stand on may be a holiday.
func (s *State) NextOnAllowedDay(spec *model.JobSpec) (next model.Time, hasCalendar bool) {
	if !slices.ContainsFunc(spec.Schedules, func(s model.Schedule) bool { return s.OnlyOn != "" }) {
		return 0, false
	}
	return s.timetableOf(spec.Key(), spec.Schedules).nextRun(s.Now), true
}

// nextRun returns the first time after the given one that no blackout or calendar skips, or 0 if there is none.
func (t timetable) nextRun(after model.Time) (next model.Time) {
	for _, schedule := range t {
		if at, ok, _ := schedule.NextRun(after.Time()); ok { // ok is false after an error
			next = model.Earliest(next, model.At(at))
		}
	}
	return next
}
