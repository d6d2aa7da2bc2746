package cli

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestTimesAreShownInTheChosenZone(t *testing.T) {
	serve(t, cluster())
	anyTime := regexp.MustCompile(`\d{4}-\d\d-\d\d[T ]\d\d:\d\d\S*`)
	inZone := regexp.MustCompile(`^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\+05:30`)
	for _, args := range []string{"jobs", "job nightly", "runs", "fires nightly", "notifications", "audit", "token list", "secret list", "clock", "autoscale"} {
		r := execute(t.Context(), "", strings.Fields(args+" --tz Asia/Kolkata")...)
		times := anyTime.FindAllString(r.stdout, -1)
		if len(times) == 0 {
			t.Errorf("rota %s shows no time: %s", args, r)
		}
		for _, shown := range times {
			if !inZone.MatchString(shown) {
				t.Errorf("rota %s shows %s, want RFC 3339 with the offset +05:30", args, shown)
			}
		}
	}
}

func TestChoiceOfZone(t *testing.T) {
	serve(t, cluster())
	for _, tt := range []struct {
		variable, args, want string
		code                 int
	}{
		{"Asia/Tokyo", "audit", "+09:00", app.ExitDone},
		{"Asia/Tokyo", "audit --tz Asia/Shanghai", "+08:00", app.ExitDone},
		{"Asia/Tokyo", "audit --tz local", "0Z", app.ExitDone},
		{"Asia/Tokyo", "audit -o json", `0Z"`, app.ExitDone},
		{"Asia/Tokyo", "cron @daily -n 1", "2026-03-02T00:00:00Z", app.ExitDone},
		{"Asia/Tokyo", "cron @daily -n 1 --tz Asia/Shanghai", "2026-03-02T00:00:00+08:00", app.ExitDone},
		{"", "audit --tz Mars/Olympus", `--tz: "Mars/Olympus"`, app.ExitUsage},
		{"Mars/Olympus", "audit", `$ROTA_TZ: "Mars/Olympus"`, app.ExitUsage},
		{"Mars/Olympus", "agent", "no data dir", app.ExitUsage},
	} {
		t.Setenv(app.ZoneVariable, tt.variable)
		if r := execute(t.Context(), "", strings.Fields(tt.args)...); r.code != tt.code || !strings.Contains(r.stdout+r.stderr, tt.want) {
			t.Errorf("ROTA_TZ=%s rota %s: want exit code %d and %q, got %s", tt.variable, tt.args, tt.code, tt.want, r)
		}
	}
}

func TestTimesAreReadInTheChosenZone(t *testing.T) {
	var from string
	serve(t, map[string]http.HandlerFunc{"GET /v1/fires": func(w http.ResponseWriter, r *http.Request) {
		from = r.URL.Query().Get("from")
		answer(200, api.List[model.Fire]{})(w, r)
	}})
	r := execute(t.Context(), "", "fires", "--from", "2026-02-01", "--tz", "Asia/Tokyo")
	if want := "2026-02-01T00:00:00+09:00"; from != want {
		t.Errorf("asked for the fires from %q, want %q: %s", from, want, r)
	}
}
