package jobspec

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

func scheduled(name, attributes string) string {
	return "job \"" + name + "\" {\n schedule {\n" + attributes + "\n}\n task \"t\" { command = \"/bin/true\" }\n}\n"
}

func TestCalendarOfFilesAndLists(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "cn.json"), []byte(`{"days": [{"date": "2026-10-10", "isOffDay": false}]}`), 0o600); err != nil {
		t.Fatal(err)
	}
	jobs := Source{Name: "jobs.hcl", Bytes: []byte(scheduled("a", "cron = \"0 9 * * *\"\nonly_on = \"cn.workdays\"") + scheduled("b", "every = \"1h\"\nonly_on = \"other.holidays\""))}
	days := Source{Name: filepath.Join(dir, "days.hcl"), Bytes: []byte("calendar \"cn\" {\nfiles = [\"cn.json\"]\nholidays = [\"2026-10-02..2026-10-07\", \"2026-10-01\"]\n}")}
	content, diags := Decode([]Source{jobs, days}, Options{ReadFile: ReadBeside})
	if len(diags) > 0 {
		t.Fatal(diags)
	}
	want := []model.WorkCalendar{{Namespace: "default", Name: "cn", Holidays: []model.DaySpan{{From: "2026-10-01", To: "2026-10-07"}}, Workdays: []model.DaySpan{{From: "2026-10-10"}}}}
	if diff := cmp.Diff(want, content.Calendars) + cmp.Diff([]string{"other"}, content.UnknownCalendars()); diff != "" {
		t.Error(diff)
	}
	times, err := Upcoming(&content.Jobs[0], time.Date(2026, 9, 30, 0, 0, 0, 0, time.UTC), 5)
	var got []int
	for _, at := range times {
		got = append(got, at.Day())
	}
	if err != nil || !cmp.Equal(got, []int{30, 8, 9, 10, 12}) {
		t.Errorf("it runs on the days %v, %v", got, err)
	}
	if !VerifySource(content.Sources[0].Text, &content.Jobs[0]) {
		t.Error("the copy of the calendar makes the job differ from its block")
	}
	if _, diags := Decode([]Source{days}, Options{}); !strings.Contains(diags.Error(), "a server cannot read local files") {
		t.Errorf("without ReadFile: %v", diags)
	}
}

func TestCalendarsAreRefused(t *testing.T) {
	for text, want := range map[string]string{
		`calendar "c" { country = "cn" }`:                      `f.hcl:1,26-30: Invalid calendar; In calendar "c": country: the days off`,
		`calendar "c" { holidays = ["12-25", "25.12."] }`:      `f.hcl:1,37-45: Invalid day`,
		`calendar "c" { weekend = ["Caturday"] }`:              `f.hcl:1,26-38: Invalid calendar`,
		`calendar "c" { files = "none.ics" }`:                  "no such file",
		`calendar "c" { files = "." }`:                         "not a regular file",
		`calendar "c" { files = "webcal://host/c.ics" }`:       "rota does not download",
		"calendar \"c\" {}\ncalendar \"c\" {}":                 "Duplicate calendar",
		`{"calendars": [{"name": "c", "country": "xx"}]}`:      `"XX" is not known`,
		scheduled("a", "every = \"1h\"\nonly_on = \"cn\""):     `f.hcl:4,11-15: Invalid value; Use the name of a calendar with .workdays`,
		scheduled("a", "every = \"1h\"\notherwise = \"skip\""): "needs only_on",
	} {
		if _, diags := Decode([]Source{{Name: "f.hcl", Bytes: []byte(text)}}, Options{ReadFile: ReadBeside}); !strings.Contains(diags.Error(), want) {
			t.Errorf("%s: %v, want %s", text, diags, want)
		}
	}
}
