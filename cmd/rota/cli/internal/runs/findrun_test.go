package runs

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// A job's name refers to its newest run. A run that is not due yet is ignored, because it has nothing to show.
func TestFindRun(t *testing.T) {
	runs := []model.Run{
		{ID: "01KJM0SOON", Job: "backup", State: model.RunPending, ScheduledAt: at(5 * time.Second)},
		{ID: "01KJM0STUCK", Job: "backup", State: model.RunPending, ScheduledAt: at(-time.Second)},
		{ID: "01KJM0DONE", Job: "backup", State: model.RunFailed, ScheduledAt: at(-time.Minute), StartedAt: at(-time.Minute)},
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /v1/runs", func(w http.ResponseWriter, r *http.Request) {
		list := api.List[model.Run]{Items: []model.Run{}}
		if r.URL.Query().Get("job") == "backup" {
			list.Items = runs
		}
		answer(200, list)(w, r)
	})
	mux.HandleFunc("GET /v1/runs/{id}", func(w http.ResponseWriter, r *http.Request) {
		for i := range runs {
			if runs[i].ID == r.PathValue("id") {
				answer(200, api.Run{Run: runs[i]})(w, r)
				return
			}
		}
		refuse(400, api.CodeBadRequest, "not a run ID")(w, r)
	})
	mux.HandleFunc("GET /v1/jobs/new", answer(200, api.Job{}))
	mux.HandleFunc("GET /v1/jobs/", refuse(404, api.CodeNotFound, "no such job"))
	server := httptest.NewServer(mux)
	defer server.Close()
	client, err := api.NewClient(server.URL)
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	a := &app.App{Namespace: model.DefaultNamespace, Clock: func() time.Time { return present }}
	for _, c := range []struct {
		name      string
		forOutput bool
		want      string // the run, or a part of the error
	}{
		{"01KJM0SOON", true, "01KJM0SOON"},
		{"backup", true, "01KJM0DONE"},
		{"backup", false, "01KJM0STUCK"},
		{"new", true, "has no runs in its retained history"},
		{"nothing", true, `no run or job named "nothing"`},
	} {
		var notes strings.Builder
		run, err := findRun(t.Context(), a, client, &notes, c.name, c.forOutput, api.RunPart{})
		got := run.ID
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) || (notes.Len() > 0) != (c.name == "backup") {
			t.Errorf("%s: %q, noted %q; want %q", c.name, got, notes.String(), c.want)
		}
	}
}

func TestChooseRunMentionsARunThatHasNotStarted(t *testing.T) {
	runs := []model.Run{
		{ID: "SOON", State: model.RunPending, ScheduledAt: at(5 * time.Second)},
		{ID: "WAITING", State: model.RunPending},
		{ID: "DONE", State: model.RunSucceeded, StartedAt: at(-time.Minute)},
	}
	if run, note := chooseRun(runs, present, true); run.ID != "DONE" || !strings.Contains(note, "WAITING, pending. It has no output") {
		t.Errorf("with an earlier run: %s, %q", run.ID, note)
	}
	if run, note := chooseRun(runs[:2], present, true); run == nil || !strings.HasSuffix(note, "is WAITING, pending.") {
		t.Errorf("without an earlier run: %v, %q", run, note)
	}
	if run, _ := chooseRun(runs[:1], present, true); run != nil {
		t.Errorf("chose %s, which is not due", run.ID)
	}
}
