package runs

import (
	"encoding/json"
	"net/http"
	"testing"

	"go.uber.org/goleak"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// at is an instant that long before or after the present.
func at(d time.Duration) model.Time { return model.At(present.Add(d)) }

const (
	failedID  = "01KJM0FAILED0000000000000A"
	waitingID = "01KJM0WAITING000000000000B"
)

// present is when the tests take place.
var present = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

// answer is a handler that gives one answer.
func answer(status int, v any) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set(api.HeaderIndex, "42")
		w.WriteHeader(status)
		_ = json.NewEncoder(w).Encode(v)
	}
}

func refuse(status int, code, message string, diagnostics ...api.Diagnostic) http.HandlerFunc {
	return answer(status, api.Error{Error: api.ErrorBody{Code: code, Message: message, Diagnostics: diagnostics}})
}

// stateOf is a run of one task in that state.
func stateOf(state model.RunState, started bool) api.Run {
	run := api.Run{Run: model.Run{ID: waitingID, Namespace: "default", Job: "nightly", State: state}}
	shard := api.Shard{Shard: model.Shard{RunID: waitingID, Task: "main"}, NodeName: "n1"}
	if started {
		run.StartedAt = at(-time.Second)
		shard.Current = model.Attempt{Number: 1, StartedAt: at(-time.Second)}
	}
	if state.Ended() {
		run.EndedAt = at(0)
	}
	run.Tasks = []api.Task{{RunTask: model.RunTask{Name: "main"}, Items: []api.Shard{shard}}}
	return run
}
