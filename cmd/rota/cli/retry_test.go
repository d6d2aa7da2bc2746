package cli

import (
	"maps"
	"net/http"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestGivenParams: a run of a mended job has what a person gave the failed one, and else what
// the job says now.
func TestGivenParams(t *testing.T) {
	params := map[string]string{"dir": "/nosuch", "target": "staging"}
	for _, c := range []struct {
		run  model.Run
		want map[string]string
	}{
		{model.Run{Trigger: model.TriggerManual, Defaulted: []string{"dir"}}, map[string]string{"target": "staging"}},
		{model.Run{Trigger: model.TriggerManual}, params},
		{model.Run{Trigger: model.TriggerNotify, Defaulted: []string{"dir"}}, map[string]string{"target": "staging"}},
		{model.Run{Trigger: model.TriggerCall}, params},
		{model.Run{Trigger: model.TriggerSchedule}, nil},
	} {
		c.run.Params = params
		if got := c.run.GivenParams(); !maps.Equal(got, c.want) {
			t.Errorf("%s, %v left to the job: %v, want %v", c.run.Trigger, c.run.Defaulted, got, c.want)
		}
	}
}

func TestRetryWaitsForAResumedRun(t *testing.T) {
	resumed, ended := stateOf(model.RunRunning, true), stateOf(model.RunSucceeded, true)
	resumed.Retries, ended.Retries = 1, 1
	serve(t, map[string]http.HandlerFunc{
		"POST /v1/runs/" + waitingID + "/retry": answer(200, resumed),
		"GET /v1/runs/" + waitingID:             answer(200, ended),
		"/":                                     http.NotFound,
	})
	want := result{0, "Run " + waitingID + " of nightly: succeeded.\n", "Run " + waitingID + " of nightly has been resumed.\n"}
	if got := execute(t.Context(), "", "retry", waitingID, "--wait"); got != want {
		t.Errorf("got %v\nwant %v", got, want)
	}
}
