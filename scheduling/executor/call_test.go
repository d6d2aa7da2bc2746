package executor

import (
	"context"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestUmask(t *testing.T) {
	if got := umask(""); got == nil || *got != 0o22 {
		t.Errorf("no umask reads as %v", got)
	}
	if got := umask("0027"); got == nil || *got != 0o27 {
		t.Errorf("0027 reads as %v", got)
	}
}

func TestACallThatMayHaveBeenMadeIsNotRepeated(t *testing.T) {
	task := model.Task{Driver: model.DriverHTTP, HTTP: &model.HTTPCall{URL: "http://127.0.0.1/"}}
	if task.RestartOnLoss() {
		t.Error("a call is repeated although it may have been made")
	}
	task.Idempotent = true
	if !task.RestartOnLoss() {
		t.Error("a call that may be made twice is not repeated")
	}
}

func TestACallPastItsExpiryGivesItsRoomBack(t *testing.T) {
	bubble(t, func(r *rig) {
		ref := model.AttemptRef{RunID: "x", Task: "a", Attempt: 1}
		a := &attempt{state: starting, weight: 7}
		r.Engine.mu.Lock()
		r.attempts[ref] = a
		r.busy += 7
		r.Engine.mu.Unlock()
		task := &model.Task{Driver: model.DriverHTTP, HTTP: &model.HTTPCall{URL: "http://127.0.0.1:1/"}}
		r.startCall(context.Background(), ref, a, task, "", false, r.clock.Mono()-1)
		r.after(5 * time.Second)
		if r.Load() != 0 {
			t.Errorf("load %d after the attempt was retracted", r.Load())
		}
	})
}
