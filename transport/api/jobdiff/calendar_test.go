package jobdiff

import (
	"fmt"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestNewHolidayIsOneChange(t *testing.T) {
	with := func(days ...model.DaySpan) *model.JobSpec {
		return &model.JobSpec{Schedules: []model.Schedule{{OnlyOn: "c.workdays", Calendar: &model.WorkCalendar{Name: "c", Holidays: days}}}}
	}
	old := model.DaySpan{From: "2027-10-01"}
	changes, err := Compare(with(old), with(model.DaySpan{From: "2027-05-01"}, old))
	if want := `[{schedule[0] calendar holidays 2027-05-01 <nil> {"from":"2027-05-01"}}]`; err != nil || fmt.Sprintf("%s", changes) != want {
		t.Errorf("%s, %v", changes, err)
	}
}
