package cronspec

import (
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// Block is one compiled schedule block of a job.
type Block struct {
	*cron.Schedule
	Spec *model.Schedule
	// Index is the block's position among the job's schedules.
	Index int
}

// justBefore converts a bound of a range, which includes its start, for package cron, whose intervals include their end.
func justBefore(t model.Time) time.Time { return time.Unix(0, int64(t-1)) }

// First returns the first time in a range, or 0 if there is none.
func (b *Block) First(r model.Range) model.Time {
	if t, ok, _ := b.Next(justBefore(r.From)); ok && model.At(t) < r.To { // ok is false after an error
		return model.At(t)
	}
	return 0
}

// Has reports whether t is one of the block's times.
func (b *Block) Has(t model.Time) bool { return b.First(model.Range{From: t, To: t + 1}) != 0 }

// Count returns the number of times in a range. It does not visit them.
func (b *Block) Count(r model.Range) int {
	_, n, _ := b.Between(justBefore(r.From), justBefore(r.To), 0) // only listing can fail
	return n
}

// NextRun returns the first time after the given one that the block does not skip and that is outside the spent
// periods, which must be in order. It returns 0 if [cron.Schedule.NextRun] finds none.
func (b *Block) NextRun(after model.Time, spent ...model.Range) model.Time {
	next, _, _ := b.Schedule.NextRun(after.Time()) // the zero time if there is none
	for i, period := range spent {
		if period.Has(model.At(next)) {
			return b.NextRun(period.To-1, spent[i+1:]...)
		}
	}
	return model.At(next)
}

// Skip returns the reason why the block skips one of its times, or "". The calendar takes precedence over a blackout,
// because heal would otherwise run a time on an excluded day.
func (b *Block) Skip(t model.Time) string {
	if _, excluded := b.Excluded(t.Time()); excluded {
		return model.ReasonCalendar
	}
	if _, held := b.Blackout(t.Time()); held {
		return model.ReasonBlackout
	}
	return ""
}

// Cause explains a reason that Skip has returned for a time. It returns nil for any other reason.
func (b *Block) Cause(t model.Time, reason string) *model.Cause {
	if reason == model.ReasonCalendar {
		return CalendarCause(b.Schedule, b.Spec.CalendarName(), t.Time())
	}
	if reason != model.ReasonBlackout {
		return nil
	}
	w, _ := b.Blackout(t.Time())
	cause := &model.Cause{Kind: model.CauseBlackout, From: model.At(w.From), Until: model.At(w.To)}
	if w.Cron != "" {
		cause.Text = fmt.Sprintf("the time lies in the blackout of %s from each %q", w.Duration, w.Cron)
	} else {
		cause.Text = fmt.Sprintf("the time lies in the blackout from %s to %s", cause.From.Seconds(), cause.Until.Seconds())
	}
	return cause
}
