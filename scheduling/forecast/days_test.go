package forecast

import "testing"

func TestExcludedDaysAndOwnTimes(t *testing.T) {
	l := newLab(t)
	l.apply(`calendar "c" { holidays = ["2026-03-02 Stocktaking"] }
		job "a" { schedule { cron = "H * * * *" }; TASK } }
		job "b" { schedule { cron = "H * * * *" }; TASK } }
		job "c" { schedule { cron = "*/20 * * * *"; only_on = "c.workdays" }; TASK } }`)
	l.query.From, l.query.To = noon, noon.Add(hour)
	wantRows(t, l.forecast().Future, `.*c skipped 3/3 12:00 2026-03-02 is a holiday \(Stocktaking\) in calendar c`, ".*b runs 1/1 12:08", ".*a runs 1/1 12:27")
}
