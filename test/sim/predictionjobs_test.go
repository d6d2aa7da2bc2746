package sim

import (
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// The random jobs are due only from windowStart to windowEnd. In the middle of that window, at 01:00 UTC, Europe starts
// daylight saving time, and Saturday ends in Cape Verde and the Azores.
var (
	windowStart = time.Date(2000, time.March, 26, 0, 54, 0, 0, time.UTC)
	windowEnd   = windowStart.Add(12 * time.Minute)
)

// shiftCalendar works on that Saturday, but not on the days before and after it.
var shiftCalendar = model.WorkCalendar{Namespace: model.DefaultNamespace, Name: "shifts", Weekend: []string{"fri", "sun"}}

func oneOf[T any](rng *rand.Rand, values ...T) T { return values[rng.IntN(len(values))] }

func minuteOfWindow(rng *rand.Rand) model.Time {
	return model.At(windowStart.Add(time.Duration(rng.IntN(12)) * time.Minute))
}

// randomTimedJob returns a job with up to three schedules, which often share times.
func randomTimedJob(rng *rand.Rand, name string) model.JobSpec {
	spec := model.JobSpec{
		Namespace: model.DefaultNamespace, Name: name,
		Tasks: []model.Task{{Name: "t", Driver: model.DriverNoop}},
	}
	spec.Params = []model.Param{{Name: "first", Default: new("")}}
	for i := range 1 + rng.IntN(3) {
		s, own := randomSchedule(rng), fmt.Sprint("s", i)
		s.Params = map[string]string{"first": own, own: "due"}
		spec.Schedules, spec.Params = append(spec.Schedules, s), append(spec.Params, model.Param{Name: own, Default: new("")})
	}
	if len(cronspec.CheckShadowed(&spec)) > 0 {
		return randomTimedJob(rng, name)
	}
	return spec
}

func randomSchedule(rng *rand.Rand) model.Schedule {
	const minute = model.Duration(time.Minute)
	s := model.Schedule{
		NotBefore: model.At(windowStart), NotAfter: model.At(windowEnd), Overlap: model.OverlapAllow,
		Timezone: oneOf(rng, "", "Europe/Berlin", "Atlantic/Azores", "Atlantic/Cape_Verde", "Asia/Kathmandu"),
		Jitter:   oneOf(rng, 0, 0, 0, minute/2),
		OnlyOn:   oneOf(rng, "", "", "shifts.workdays", "shifts.holidays"),
		Misfire:  oneOf(rng, "", model.MisfireAll, model.MisfireSkip),
	}
	switch rng.IntN(6) {
	case 0:
		s.Every = oneOf(rng, minute, 3*minute/2)
	case 1:
		first := minuteOfWindow(rng)
		s.At = []model.Time{first, first.Add(3 * minute)}
	case 2: // Fixed times in the skipped hour become one time.
		s.Cron, s.DSTGap = "2,4,42,47,57 0-6,23 * * *", oneOf(rng, "", "skip")
	default:
		s.Cron = oneOf(rng, "* * * * *", "*/2 * * * *", "*/3 * * * *", "H */2 * * * *")
	}
	if s.Cron != "" && s.OnlyOn == "shifts.holidays" && s.Timezone != "Atlantic/Azores" {
		s.Otherwise = oneOf(rng, "", "", "next", "previous")
	}
	for range oneOf(rng, 0, 0, 1, 2) {
		from := minuteOfWindow(rng)
		s.Blackout = append(s.Blackout, oneOf(rng,
			model.Blackout{From: from, To: from.Add(4 * minute)},
			model.Blackout{Cron: fmt.Sprintf("*/%d * * * *", 4+rng.IntN(2)), Duration: 2 * minute}))
	}
	return s
}
