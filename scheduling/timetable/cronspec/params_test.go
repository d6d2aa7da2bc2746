package cronspec

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestTheParamsOfSchedulesThatCoincide(t *testing.T) {
	monday := model.At(time.Date(2026, time.March, 2, 2, 0, 0, 0, time.UTC))
	spec := &model.JobSpec{Namespace: model.DefaultNamespace, Name: "load", Schedules: []model.Schedule{
		{Cron: "0 2 * * SUN", Params: map[string]string{"mode": "full"}, Blackout: []model.Blackout{{From: monday, To: monday.Add(7 * model.Day)}}},
		{Cron: "0 2 * * *", Params: map[string]string{"mode": "quick", "report": "yes"}},
		{Cron: "0 3 * * *", Params: map[string]string{"mode": "check"}},
	}}
	for day, want := range map[model.Duration]string{0: "quick", 6: "quick", 13: "full"} {
		got := spec.WithScheduleParams(nil, Of(spec).SchedulesAt(monday.Add(day*model.Day)))
		if got["mode"] != want || got["report"] != "yes" {
			t.Errorf("day %d has the params %v, want the mode %s and a report", day, got, want)
		}
	}
	if got := Warnings(spec, monday); len(got) != 1 || !strings.Contains(got[0], `schedules 1 and 2 are both due at 2026-03-15T02:00:00Z and set param "mode"`) {
		t.Errorf("the warnings are %q", got)
	}
}
