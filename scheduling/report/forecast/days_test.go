package forecast

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

func TestYearDistinguishesExcludedDaysFromBlackouts(t *testing.T) {
	content, diags := jobspec.Decode([]jobspec.Source{{Bytes: []byte(`calendar "c" { holidays = ["2026-01-02"] }`)}}, jobspec.Options{})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	c, _ := calendarOf(t, 2026, "UTC", model.Schedule{
		Cron: "0 6,18 * * *", OnlyOn: "c.workdays", Calendar: &content.Calendars[0], Blackout: []model.Blackout{{Cron: "0 18 * * *", Duration: hour}},
	})
	if day := c.Days[0]; day.Blackout != 1 || day.Excluded != 0 || day.Times[1].Excluded {
		t.Errorf("a working day: %+v", day)
	}
	if day := c.Days[1]; day.Blackout != 2 || day.Excluded != 2 || !day.Times[1].Excluded {
		t.Errorf("a holiday: %+v", day)
	}
}

func TestExcludedDaysAndOwnTimes(t *testing.T) {
	l := newLab(t)
	l.apply(`calendar "c" { holidays = ["2026-03-02 Stocktaking"] }
		job "a" { schedule { cron = "H * * * *" }; TASK } }
		job "b" { schedule { cron = "H * * * *" }; TASK } }
		job "c" { schedule { cron = "*/20 * * * *"; only_on = "c.workdays" }; TASK } }`)
	l.query.From, l.query.To = noon, noon.Add(hour)
	wantRows(t, l.forecast().Future, `.*c skipped 3/3 12:00 2026-03-02 is a holiday \(Stocktaking\) in calendar c`, ".*b runs 1/1 12:08", ".*a runs 1/1 12:27")
	for _, row := range l.forecast().Future.Items {
		if want := map[string]int{"c": 3}[row.Job.Name]; len(row.Skipped) != want {
			t.Errorf("job %s has the skipped times %v, want %d", row.Job, row.Skipped, want)
		}
	}
}
