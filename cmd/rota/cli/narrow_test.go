package cli

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/render"
)

func TestTablesOnANarrowTerminal(t *testing.T) {
	now := present.In(time.FixedZone("", 8*60*60))
	jobs := someJobs()
	jobs[0].Shadow = true
	partialTime := regexp.MustCompile(`2026[-\dT:+]{0,20}…`)
	for name, tt := range map[string]struct {
		table *render.Table
		want  []string
	}{
		"jobs":        {jobsTable(someJobs(), now), []string{"0 2 * * * ", "2026-03-02T02:00:00+08:00", "running", "failed"}},
		"shadow jobs": {jobsTable(jobs, now), []string{"0 2 * * * ", "shadow", "running", "failed"}},
		"tokens":      {tokensTable(someTokens(), now), []string{"expired", "revoked"}},
		"runs":        {runsTable(someRuns(), now), []string{"+08:00"}},
	} {
		got := strings.Join(tt.table.Lines(render.Screen{Width: 80}), "\n")
		t.Logf("%s:\n%s", name, got)
		for _, want := range tt.want {
			if !strings.Contains(got, want) {
				t.Errorf("%s: %q is missing", name, want)
			}
		}
		for width := 1; width < 200; width++ {
			if got := strings.Join(tt.table.Lines(render.Screen{Width: width}), "\n"); partialTime.MatchString(got) {
				t.Fatalf("%s: a time is cut at %d columns:\n%s", name, width, got)
			}
		}
	}
}
