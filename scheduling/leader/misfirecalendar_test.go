package leader

import (
	"fmt"
	"maps"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// TestLongOutageOverExcludedDays: each minute has the reason of its own day, and the newest allowed ones are made up for.
// 2027-03-19 is a Friday, and Berlin's clock changes on Sunday the 28th.
func TestLongOutageOverExcludedDays(t *testing.T) {
	for _, c := range []struct {
		from, to, misfire    string
		runs, lost, excluded int
	}{
		{"03-19 23:00", "03-21 12:00", model.MisfireLast, 1, 59, 2161},
		{"03-19 23:00", "03-21 12:00", model.MisfireSkip, 0, 60, 2161},
		{"03-19 23:00", "03-22 00:03", model.MisfireAll, 10, 54, 2880},
		{"03-18 00:00", "03-23 00:00", model.MisfireLast, 1, 4320, 2880},
		{"03-27 10:00", "03-28 22:00", model.MisfireLast, 0, 0, 2101},
	} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			block := &model.Schedule{Cron: "* * * * *", Timezone: "Europe/Berlin", Misfire: c.misfire, OnlyOn: "c.workdays", Calendar: &model.WorkCalendar{Namespace: "default", Name: "c"}}
			compiled, err := cronspec.Compile(model.JobKey{}, block)
			if err != nil {
				t.Fatal(err)
			}
			zone, _ := time.LoadLocation(block.Timezone)
			from, _ := time.ParseInLocation("2006-01-02 15:04", "2027-"+c.from, zone)
			to, _ := time.ParseInLocation("2006-01-02 15:04", "2027-"+c.to, zone)
			got := map[string]int{"": 0, model.ReasonMissed: 0, model.ReasonCalendar: 0}
			for next, passes := model.At(from), 0; next <= model.At(to); passes++ {
				decided, err := (&decider{Block: &cronspec.Block{Spec: block, Schedule: compiled}}).decideMissed(next, model.At(to), maxMissedRows)
				if err != nil || passes > 3 {
					t.Fatalf("pass %d: %v", passes, err)
				}
				for _, d := range decided {
					if next = d.next; d.skip == model.ReasonSuperseded {
						d.skip = model.ReasonMissed
					}
					got[d.skip] += max(d.count, 1)
				}
			}
			if want := (map[string]int{"": c.runs, model.ReasonMissed: c.lost, model.ReasonCalendar: c.excluded}); !maps.Equal(got, want) {
				t.Errorf("got %v, want %v", got, want)
			}
		})
	}
}
