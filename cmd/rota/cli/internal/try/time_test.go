package try

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

func TestTimeIsThatOfTheSchedule(t *testing.T) {
	const calendar = `calendar "office" { country = "DE-BY" }`
	const job = `
job "close" {
  timezone = "UTC"
  param "mode" { default = "quick" }
  schedule {
    cron      = "0 18 L * *"
    only_on   = "office.workdays"
    otherwise = "next"
    params    = { mode = "full" }
  }
  task "t" {
    command = "echo"
    args    = [formatdate("MM-DD.hh", run.original_time), params.mode]
  }
}`
	for _, c := range []struct{ calendar, time, mode, want string }{
		{calendar, "2026-11-02 18:00", "", "echo 10-31.18 full"},
		{calendar, "2026-11-02", "", "echo 10-31.18 full"},
		{calendar, "2026-11-02", "other", "echo 10-31.18 other"},
		{calendar, "2026-11-03", "", "echo 11-03.00 quick"},
		{calendar, "2026-11-03", "M\xfcller", "mode is not UTF-8"},
		{"", "2026-11-02", "", "calendar office, which is not in the files"},
	} {
		file, err := jobfile.Decode([]jobspec.Source{{Name: "close.hcl", Bytes: []byte(c.calendar + job)}}, nil, "team", t.Output())
		if err != nil {
			t.Fatal(err)
		}
		o := Options{Time: c.time, Now: time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)}
		if c.mode != "" {
			o.Params = map[string]string{"mode": c.mode}
		}
		trial, err := New(file.Body(), o)
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(trial.Predict()[0].Lines())
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("--time %s: got %s, want %s", c.time, got, c.want)
		}
	}
}
