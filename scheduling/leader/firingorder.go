package leader

import (
	"cmp"
	"math"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// maxJobInstants bounds what one entry decides of a job. The rest comes with the next.
const maxJobInstants = 2 * maxMissedRows

// decidedSchedule is one schedule of a job with what it says of its next instants.
type decidedSchedule struct {
	cur      *model.Cursor
	version  *model.JobVersion
	table    cronspec.Timetable
	block    *cronspec.Block
	instants []due
	// move, if set, must be committed instead of the instants.
	move *fsm.FireDecision
}

// decidedInstant is one of those.
type decidedInstant struct {
	*decidedSchedule
	due
}

// inOrder sorts the decisions of a job's schedules into the order in which they are committed. The first decision about
// a time is its outcome. As in a [cronspec.Timetable], a run precedes the skips; of several runs, the earliest counts.
//
// It ends where one of the schedules has not been asked yet: what is due there is decided
// once all have been, by another pass.
func inOrder(schedules []decidedSchedule) []decidedInstant {
	end := model.Time(math.MaxInt64)
	for i := range schedules {
		if last := schedules[i].instants[len(schedules[i].instants)-1]; last.next != 0 {
			end = min(end, last.next)
		}
	}
	var all []decidedInstant
	for i := range schedules {
		for _, d := range schedules[i].instants {
			if d.instant < end {
				all = append(all, decidedInstant{&schedules[i], d})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b decidedInstant) int {
		return cmp.Or(cmp.Compare(a.instant, b.instant), model.CompareSkips(a.skip, b.skip), cmp.Compare(a.notBefore, b.notBefore))
	})
	return all[:min(len(all), maxJobInstants)]
}

// withoutSkipsFrom removes the decisions that skip the given time or a later one, and all later decisions of their
// schedules. A schedule that has not been asked from that time on may still request a run.
func withoutSkipsFrom(all []decidedInstant, undecided model.Time) []decidedInstant {
	var held []*decidedSchedule
	return slices.DeleteFunc(all, func(d decidedInstant) bool {
		if slices.Contains(held, d.decidedSchedule) {
			return true
		}
		if d.skip == "" || d.instant < undecided {
			return false
		}
		held = append(held, d.decidedSchedule)
		return true
	})
}
