package lint

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestScheduleWarnings(t *testing.T) {
	cn := &model.WorkCalendar{Name: "cn", Workdays: []model.DaySpan{{From: "2026-10-10"}}}
	for _, c := range []struct {
		model.Schedule
		want string
	}{
		{model.Schedule{Cron: "0 0 9 ? * 6#3"}, "as names"},
		{model.Schedule{Cron: "0 0 9 ? * 2-6 *"}, "as names"},
		{model.Schedule{Cron: "0 0 9 ? * FRI#3"}, ""},
		{model.Schedule{Cron: "0 0 0 * * ? *"}, ""},
		{model.Schedule{Cron: "0 9 * * 1-5"}, ""},
		{model.Schedule{Cron: "0 9 * * MON/2"}, "every second week"},
		{model.Schedule{Cron: "0 9 * * mon-fri", OnlyOn: "cn.workdays", Calendar: cn}, "on weekends"},
		{model.Schedule{Cron: "0 9 * * *", OnlyOn: "cn.workdays", Calendar: cn}, ""},
		{model.Schedule{Cron: "@daily"}, ""},
	} {
		if got := problemsOf(&model.JobSpec{Schedules: []model.Schedule{c.Schedule}}); !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: %q, want %q", c.Describe(), got, c.want)
		}
	}
}
