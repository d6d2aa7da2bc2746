package describe

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestFailureHasTheLineOfEachTask(t *testing.T) {
	run := &model.Run{
		Failure: &model.Cause{Text: "task a: killed by SIGABRT"}, ErrorLine: "killed by SIGABRT: panic: no map",
		OtherFailures: []model.TaskFailure{{Failure: &model.Cause{Text: "task b: exit code 1"}, ErrorLine: "KeyError: 'k'"}},
	}
	if got, want := Failure(run), "task a: killed by SIGABRT: panic: no map; task b: exit code 1: KeyError: 'k'"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestASuccessHasNoErrorLine(t *testing.T) {
	a := &model.Attempt{ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded, ExitCode: 24}, ErrorLine: "files vanished"}
	if got := WithErrorLine("", a); got != "" {
		t.Errorf("got %q", got)
	}
}
