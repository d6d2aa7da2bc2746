package query

import (
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Uncounted reports whether Times of a row may be wrong.
func Uncounted(v *fsm.View, f *model.Fire) bool {
	if f.Until <= f.ScheduledAt || f.Own != nil {
		return false
	}
	next := fsm.First(v.FiresFrom(f.JobKey(), f.ScheduledAt+1))
	return f.Count == 0 || next != nil && next.ScheduledAt <= f.Until
}

// Times is the times of a schedule. The method is that of cron.Schedule.
type Times interface {
	Between(after, until time.Time, limit int) (times []time.Time, more int, err error)
}

// maxCompared bounds the times of two rows that are compared. The rest counts for both.
const maxCompared = 100_000

// OwnTimes counts the times in a range that a row stands for and no later row does. timesOf returns the schedule of a
// row, or nil if that is not known: then the number is estimated.
func OwnTimes(v *fsm.View, f *model.Fire, r model.Range, timesOf func(*model.Fire) Times) int {
	from, last := max(r.From, f.ScheduledAt), min(r.End()-1, f.Last())
	if from == f.ScheduledAt && last == f.Last() && !Uncounted(v, f) {
		return f.Times()
	}
	own := timesOf(f)
	if own == nil {
		return int(float64(f.Times()) * float64(last-from+1) / float64(f.Last()-f.ScheduledAt+1))
	}
	shared := map[model.Time]bool{}
	for other := range v.FiresFrom(f.JobKey(), f.ScheduledAt+1) {
		if other.ScheduledAt > last {
			break
		}
		if other.Last() == other.ScheduledAt {
			if t := other.ScheduledAt; t >= from && countTimes(own, t, t) > 0 {
				shared[t] = true
			}
		} else if theirs := timesOf(other); theirs != nil {
			findShared(own, theirs, max(from, other.ScheduledAt), min(last, other.Last()), shared)
		}
	}
	return countTimes(own, from, last) - len(shared)
}

func countTimes(s Times, from, last model.Time) int {
	_, n, _ := s.Between((from - 1).Time(), last.Time(), 0)
	return n
}

// findShared asks the schedule that has more times about each of the other's.
func findShared(a, b Times, from, last model.Time, shared map[model.Time]bool) {
	if countTimes(a, from, last) > countTimes(b, from, last) {
		a, b = b, a
	}
	times, _, _ := a.Between((from - 1).Time(), last.Time(), maxCompared)
	for _, at := range times {
		if t := model.At(at); countTimes(b, t, t) > 0 {
			shared[t] = true
		}
	}
}
