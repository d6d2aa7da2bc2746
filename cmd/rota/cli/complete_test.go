package cli

import (
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// completed returns the words that a shell gets for the last word of a line, followed by cobra's directive.
func completed(t *testing.T, line string) []string {
	t.Helper()
	r := execute(t.Context(), "", append([]string{cobra.ShellCompNoDescRequestCmd}, strings.Split(line, " ")...)...)
	if r.code != app.ExitDone || strings.Count(r.stderr, "\n") != 1 { // cobra always logs the directive
		t.Errorf("completing %q: %s", line, r)
	}
	return strings.Split(strings.TrimSpace(r.stdout), "\n")
}

func TestCompletionOfNames(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/jobs":        jobLister([]string{"default/report", "default/prepare", "web/deploy"}, new(atomic.Int64)),
		"GET /v1/jobs/report": answer(200, jobWithParams()),
		"GET /v1/runs":        answer(200, api.List[model.Run]{Items: []model.Run{{ID: "01KJM0"}}}),
		"GET /v1/nodes":       cluster()["GET /v1/nodes"],
		"GET /v1/secrets":     cluster()["GET /v1/secrets"],
		"GET /v1/tokens":      cluster()["GET /v1/tokens"],
	})
	// The directive :4 turns file names off, and :6 also omits the space after the word.
	for line, want := range map[string]string{
		"run ":                           "prepare report :4",
		"history rep":                    "report :4",
		"run w":                          "web/ :6",
		"run web/":                       "web/deploy :4",
		"run --namespace web ":           "deploy :4",
		"run report ":                    ":4",
		"shadow release report p":        "prepare :4",
		"status ":                        "prepare report :4",
		"status 01":                      "01KJM0 :4",
		"cancel 01":                      "01KJM0 :4",
		"logs default/report ":           "main :4",
		"run report --param e":           "env= :6",
		"run report --param env=":        "env=test env=prod :4",
		"run report --param dry=t":       "dry=true :4",
		"node drain n2":                  "n2 :4",
		"secret delete ":                 "db :4",
		"token revoke ":                  "ci old :4",
		"token create ":                  ":4",
		"jobs --namespace ":              "default web :4",
		"jobs --state paused,fa":         "paused,failing :4",
		"jobs -o ":                       "table wide json :4",
		"jobs --tz UT":                   "UTC :4",
		"apply a.hcl ":                   ":0",
		"run --addr 127.0.0.1:1 ":        ":4",
		"run --context does-not-exist r": ":4",
	} {
		if got := strings.Join(completed(t, line), " "); got != want {
			t.Errorf("completing %q gives %q, want %q", line, got, want)
		}
	}
}

func TestCompletionAmongManyJobs(t *testing.T) {
	var sent atomic.Int64
	serveJobs(t, jobLister(manyJobs(), &sent))
	if got := completed(t, "run ware"); !slices.Equal(got, []string{"warehouse-load", ":4"}) || sent.Load() != 1 {
		t.Errorf("got %q after reading %d jobs", got, sent.Load())
	}
	if got := completed(t, "run job"); !slices.Contains(got, "job") || sent.Load() > 1+completePages*completePage {
		t.Errorf("after reading %d jobs, the truncated list must contain the prefix, so that the shell does not extend it", sent.Load())
	}
}

func TestCompletionGivesUpOnAHungAgent(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{"/": func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }})
	if got := completed(t, "status a"); !slices.Equal(got, []string{":4"}) {
		t.Errorf("got %q", got)
	}
}

// TestFlagSourcesNameFlags catches an entry that a renamed command or flag has left behind.
func TestFlagSourcesNameFlags(t *testing.T) {
	var has func(cmd *cobra.Command, flag string) bool
	has = func(cmd *cobra.Command, flag string) bool {
		return cmd.Flag(flag) != nil || slices.ContainsFunc(cmd.Commands(), func(sub *cobra.Command) bool { return has(sub, flag) })
	}
	root := newRoot()
	for key, s := range flagSources() {
		path, flag, _ := strings.Cut(key, "--")
		if cmd, rest, _ := root.Find(strings.Fields(path)); s != nil && (len(rest) > 0 || !has(cmd, flag)) {
			t.Errorf("%q names no flag", key)
		}
	}
}
