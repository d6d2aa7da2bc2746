package cli

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestTablesOnANarrowTerminal(t *testing.T) {
	t.Setenv("NO_COLOR", "1")
	t.Setenv("ROTA_TZ", "Asia/Shanghai")
	shadowJobs := someJobs()
	shadowJobs[0].Shadow = true
	partialTime := regexp.MustCompile(`2026[-\dT:+]{0,20}…`)
	step := uint16(1)
	if testing.Short() {
		step = 7
	}
	for _, tt := range []struct {
		command, path string
		list          any
		want          []string
	}{
		{"jobs", "/v1/jobs", api.List[api.Job]{Items: someJobs()}, []string{"0 2 * * * ", "Mar 02 02:00", "running", "failed"}},
		{"jobs", "/v1/jobs", api.List[api.Job]{Items: shadowJobs}, []string{"0 2 * * * ", "shadow", "running", "failed"}},
		{"token list", "/v1/tokens", api.List[model.Token]{Items: someTokens()}, []string{"expired", "revoked"}},
		{"runs", "/v1/runs", api.List[model.Run]{Items: someRuns()}, []string{"19:57:00"}},
	} {
		t.Run(tt.command, func(t *testing.T) {
			serve(t, map[string]http.HandlerFunc{"GET " + tt.path: answer(http.StatusOK, tt.list)})
			args := strings.Fields(tt.command)
			got := shown(t, 80, args...)
			for _, want := range tt.want {
				if !strings.Contains(got, want) {
					t.Errorf("%q is missing:\n%s", want, got)
				}
			}
			for width := uint16(1); width < 200; width += step {
				if got := shown(t, width, args...); partialTime.MatchString(got) {
					t.Fatalf("a time is cut at %d columns:\n%s", width, got)
				}
			}
		})
	}
}
