package resources

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestEachDayOfACalendarHasItsSource(t *testing.T) {
	days, err := daysOfCalendar(&model.WorkCalendar{
		Namespace: "default", Name: "office",
		Holidays: []model.DaySpan{{From: "2025-12-31", To: "2026-01-02", Name: "New Year"}, {From: "2020-12-24", Name: "Christmas Eve", Yearly: true}},
		Workdays: []model.DaySpan{{From: "2026-01-02", Name: "Stocktaking"}},
	}, 2026)
	want := []calendarDay{{"2026-01-01", "Thu", false, "New Year"}, {"2026-01-02", "Fri", true, "Stocktaking"}, {"2026-12-24", "Thu", false, "Christmas Eve"}}
	if diff := cmp.Diff(want, days.Items); err != nil || diff != "" {
		t.Error(err, diff)
	}
}
