package cli

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// jobLister is a handler of GET /v1/jobs that filters and pages as an agent does. sent counts the jobs that it returns.
func jobLister(keys []string, sent *atomic.Int64) http.HandlerFunc {
	slices.Sort(keys)
	return func(w http.ResponseWriter, r *http.Request) {
		q := r.URL.Query()
		size, _ := strconv.Atoi(q.Get("per_page"))
		start, _ := strconv.Atoi(q.Get("page_token"))
		wanted, text, job := q.Get("namespace"), q.Get("q"), q.Get("job")
		var list api.List[api.Job]
		for i := start; i < len(keys); i++ {
			namespace, name, _ := strings.Cut(keys[i], "/")
			if wanted != namespace && wanted != api.AllNamespaces || !strings.Contains(name, text) || job != "" && job != name {
				continue
			}
			if len(list.Items) == size {
				list.NextPageToken = strconv.Itoa(i)
				break
			}
			list.Items = append(list.Items, api.Job{Job: model.Job{Namespace: namespace, Name: name}})
		}
		sent.Add(int64(len(list.Items)))
		answer(200, list)(w, r)
	}
}

func manyJobs() []string {
	keys := []string{"default/nightly", "default/warehouse-load"}
	for i := range 100_000 {
		keys = append(keys, fmt.Sprintf("default/job-%06d", i))
	}
	return keys
}

func serveJobs(t *testing.T, list http.HandlerFunc) {
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/jobs":    list,
		"GET /v1/runs":    answer(200, api.List[model.Run]{}),
		"GET /v1/version": answer(200, api.Version{LogFormat: model.Format}),
		"/":               refuse(404, api.CodeNotFound, "not found"),
	})
}

func TestMisspelledJobs(t *testing.T) {
	serveJobs(t, jobLister([]string{"default/nightly", "web/deploy"}, new(atomic.Int64)))
	for _, command := range []string{
		"job", "run", "pause", "resume", "delete", "history", "diff", "rollback", "status", "logs", "shards", "why", "backfill",
		"runs", "fires", "next", "account", "ready", "top", "notifications", "silence", "heal --since 1h", "shadow release",
	} {
		r := execute(t.Context(), "", append(strings.Fields(command), "nihgtly")...)
		if strings.Count(r.stderr, `Did you mean "nightly"?`) != 1 {
			t.Errorf("rota %s nihgtly: want one suggestion, got %s", command, r)
		}
	}
	for name, want := range map[string]string{"deploy": `"web/deploy"?`, "web/deplyo": `"web/deploy"?`, "unrelated": "", "nightly": ""} {
		r := execute(t.Context(), "", "job", name)
		if _, got, _ := strings.Cut(strings.TrimSpace(r.stderr), "Did you mean "); got != want || r.code != app.ExitFailed {
			t.Errorf("rota job %s: want the suggestion %q, got %s", name, want, r)
		}
	}
}

func TestNoSuggestionForADeletedJob(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/jobs":                   jobLister([]string{"default/nightly"}, new(atomic.Int64)),
		"GET /v1/jobs/nightly2/versions": answer(200, api.List[api.JobVersion]{Items: []api.JobVersion{{}}}),
		"/":                              refuse(404, api.CodeNotFound, "not found"),
	})
	for name, want := range map[string]bool{"nightly2": false, "nightly3": true} {
		if r := execute(t.Context(), "", "account", name); strings.Contains(r.stderr, "Did you mean") != want {
			t.Errorf("rota account %s: want a suggestion: %t, got %s", name, want, r)
		}
	}
}

func TestNoSuggestionWithoutTheRightToList(t *testing.T) {
	serveJobs(t, refuse(403, api.CodeForbidden, "forbidden"))
	if r := execute(t.Context(), "", "run", "nihgtly"); r.stderr != "Error: not found.\n" {
		t.Error(r)
	}
}

func TestSuggestionAmongManyJobs(t *testing.T) {
	var sent atomic.Int64
	serveJobs(t, jobLister(manyJobs(), &sent))
	if r := execute(t.Context(), "", "job", "warehosue-load"); !strings.Contains(r.stderr, `"warehouse-load"?`) || sent.Load() > 5*app.SuggestPage {
		t.Errorf("after reading %d jobs: %s", sent.Load(), r)
	}
}
