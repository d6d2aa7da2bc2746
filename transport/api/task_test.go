package api_test

import (
	"encoding/json"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Task and the RunTask that it embeds both have a field Omitted. With one JSON name, the outer field would hide the other.
func TestATaskOutsideItsRunSaysSoInJSON(t *testing.T) {
	var sent, received api.Task
	sent.RunTask.Omitted = model.TaskSucceeded
	text, err := json.Marshal(sent)
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(text, &received); err != nil || received.RunTask.Omitted != model.TaskSucceeded {
		t.Errorf("%s: %v", text, err)
	}
}
