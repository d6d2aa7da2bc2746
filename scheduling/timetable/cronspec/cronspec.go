// Package cronspec computes the scheduled times of a job.
//
// [Compile] converts one schedule block for package cron, and a [Timetable] combines all blocks of a job. The parser of
// job files, the firing loop and every prediction use them, so a job is validated and predicted with exactly the rules
// by which it fires. Skips that depend on the job's state, such as a pause or shadow mode, are decided by Apply, and
// predictions call the same function, fsm.View.ReasonToSkip.
//
// Every range in this package must have an end.
package cronspec

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// Compile makes a schedule block of a job ready to be evaluated. The job's name
// seeds the jitter, H and ~. Without its Calendar, only_on allows every day. Errors are those of cron.Compile.
func Compile(job model.JobKey, s *model.Schedule) (*cron.Schedule, error) {
	days, err := daysOf(s)
	if err != nil {
		return nil, err
	}
	spec := cron.Spec{
		Cron: s.Cron, Every: time.Duration(s.Every), Timezone: s.Timezone,
		Jitter: time.Duration(s.Jitter), JitterSeed: Seed(job),
		NotBefore: s.NotBefore.Time(), NotAfter: s.NotAfter.Time(),
		From: s.WallClockFrom(), DayMatch: cron.DayMatch(s.DayMatch), OnlyOn: days, Otherwise: cron.Otherwise(s.Otherwise),
		DSTGap: cron.GapRule(s.DSTGap), DSTRepeat: cron.RepeatRule(s.DSTRepeat),
	}
	for _, t := range s.At {
		spec.At = append(spec.At, t.Time())
	}
	for _, b := range s.Blackout {
		spec.Blackout = append(spec.Blackout, cron.Window{
			Cron: b.Cron, Duration: time.Duration(b.Duration), From: b.From.Time(), To: b.To.Time(),
		})
	}
	for _, p := range s.Pins {
		spec.Pins = append(spec.Pins, cron.Pin{Original: p.Original.Time(), Due: p.Due.Time(), Skipped: p.Skipped})
	}
	return cron.Compile(spec)
}

// LocalTime returns the value of [model.Cursor.Local] for one of a schedule's times.
func LocalTime(s *cron.Schedule, t model.Time) model.Time {
	return model.At(s.PositionAt(t.Time()).Local)
}

// Locate returns the next time and the local time of a cursor under the zone rules of s. See [cron.Schedule.Locate].
func Locate(s *cron.Schedule, cur *model.Cursor) (next, local model.Time) {
	p := s.Locate(cron.Position{Next: cur.Next.Time(), Local: cur.Local.Time()}, cur.Decided.Time())
	return model.At(p.Next), model.At(p.Local)
}

// StoredPins returns pins in the form in which a schedule stores them.
func StoredPins(pins []cron.Pin) (stored []model.Pin) {
	for _, p := range pins {
		stored = append(stored, model.Pin{Original: model.At(p.Original), Due: model.At(p.Due), Skipped: p.Skipped})
	}
	return stored
}

// Offset returns by how much a jitter moves the times of a job.
func Offset(job model.JobKey, jitter model.Duration) time.Duration {
	if jitter == 0 {
		return 0
	}
	return cron.JitterOffset(time.Duration(jitter), Seed(job))
}

// Seed returns the name that picks the jitter of a job, and the values of its H and ~.
func Seed(job model.JobKey) string { return job.Namespace + "/" + job.Name }
