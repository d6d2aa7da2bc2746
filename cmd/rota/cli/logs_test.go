package cli

import (
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestLogsOfARunThatWaitsForApproval(t *testing.T) {
	asking := api.Task{RunTask: model.RunTask{Name: "confirm"}, WaitDriver: model.DriverApproval, Items: []api.Shard{{
		Shard: model.Shard{Task: "confirm", Wait: &model.Wait{Kind: model.WaitApproval, Message: "Ship it?"}},
	}}}
	built := api.Task{RunTask: model.RunTask{Name: "build"}, Items: []api.Shard{{
		Shard: model.Shard{RunID: waitingID, Task: "build", Current: model.Attempt{Number: 1, StartedAt: at(0)}},
	}}}
	for output, tasks := range map[string][]api.Task{"": {asking}, "42\n": {built, asking}} {
		serve(t, map[string]http.HandlerFunc{
			"GET /v1/runs/{id}":      answer(200, api.Run{Run: model.Run{ID: waitingID, State: model.RunRunning}, Tasks: tasks}),
			"GET /v1/runs/{id}/logs": answer(200, 42),
		})
		got := execute(t.Context(), "", "logs", waitingID)
		if got.code != 0 || got.stdout != output || !strings.Contains(got.stderr, "Task confirm asks: Ship it?") {
			t.Errorf("want exit code 0, the output %q and the question, got %s", output, got)
		}
	}
}
