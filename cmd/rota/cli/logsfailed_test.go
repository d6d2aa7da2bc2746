package cli

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// runWithFailures has 500 shards, of which every 20th has failed, a failed call, and a task that never started.
func runWithFailures() api.Run {
	index := api.Task{RunTask: model.RunTask{Name: "index", State: model.TaskFailed}}
	for i := range 500 {
		shard := model.Shard{RunID: failedID, Task: "index", Index: i, State: model.ShardSucceeded, Current: model.Attempt{Number: 1, StartedAt: at(0), EndedAt: at(0)}}
		if i%20 == 7 {
			shard.State = model.ShardFailed
		}
		index.Items = append(index.Items, api.Shard{Shard: shard, NodeName: "n1"})
	}
	call := api.Task{RunTask: model.RunTask{Name: "call", State: model.TaskFailed}, WaitDriver: "job", Items: []api.Shard{
		{Shard: model.Shard{RunID: failedID, Task: "call", State: model.ShardFailed, Child: waitingID}},
	}}
	return api.Run{Run: someRuns()[2], Tasks: []api.Task{index, call, {RunTask: model.RunTask{Name: "publish", State: model.TaskUpstreamFailed}}}}
}

func TestLogsFailed(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/" + failedID:  answer(http.StatusOK, runWithFailures()),
		"GET /v1/runs/" + waitingID: answer(http.StatusOK, api.Run{Run: model.Run{ID: waitingID, Job: "child", State: model.RunFailed}, Tasks: runWithFailures().Tasks[:1]}),
		"GET /v1/runs/nightly":      refuse(http.StatusNotFound, api.CodeNotFound, "no such run"),
		"GET /v1/runs": func(w http.ResponseWriter, r *http.Request) {
			runs := someRuns()
			if r.URL.Query().Get("state") == "failed" {
				runs = runs[2:]
			}
			answer(http.StatusOK, api.List[model.Run]{Items: runs})(w, r)
		},
		"GET /v1/runs/" + failedID + "/logs": func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "locked") },
	})
	for _, tt := range []struct {
		args       string
		code, logs int
		want       string
	}{
		{"nightly", 0, 20, "Showing the first 20 of 26 failures"},
		{failedID + " --limit 0", 0, 50, "==> child/index, shard 7, attempt 1, on n1 <=="},
		{failedID + " index --shard 27", 0, 1, "==> index, shard 27, attempt 1, on n1 <==\nlocked\n"},
		{failedID + " index --shard 28", 1, 0, "no matching task or shard has failed"},
		{failedID + " publish", 1, 0, "no matching task or shard has failed"},
		{failedID + " -f", 2, 0, "cannot be combined with --follow"},
	} {
		got := execute(t.Context(), "", strings.Fields("logs --failed "+tt.args)...)
		if got.code != tt.code || strings.Count(got.stdout, "locked") != tt.logs || !strings.Contains(got.String(), tt.want) {
			t.Errorf("%s: want exit code %d, %d logs and %q, got %s", tt.args, tt.code, tt.logs, tt.want, got)
		}
	}
}
