package executor

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

func TestOOMKeepsTheMeaningOfAnExitCode(t *testing.T) {
	result := &proc.Result{ExitResult: model.ExitResult{Outcome: model.AttemptFailed, ExitCode: 137, OOM: true}}
	for code, want := range map[int]bool{1: true, 137: false} {
		bubble(t, func(r *rig) {
			ref := r.fire(job{name: "a", task: model.Task{ExitCodes: &model.ExitCodes{Skip: []int{code}}}})
			r.after(time.Second + step)
			if got := r.endReport(ref, result).OOM; got != want {
				t.Errorf("with a meaning for %d, OOM is %v", code, got)
			}
		})
	}
}

func TestNoOtherExitCodeHidesAnOOMKill(t *testing.T) {
	result := &proc.Result{ExitResult: model.ExitResult{Outcome: model.AttemptFailed, ExitCode: 1, OOM: true}}
	bubble(t, func(r *rig) {
		ref := r.fire(job{name: "a", task: model.Task{ExitCodes: &model.ExitCodes{Success: []int{1}}}})
		r.after(time.Second + step)
		if !r.endReport(ref, result).OOM {
			t.Error("the exit code 1 makes the attempt succeed")
		}
	})
}
