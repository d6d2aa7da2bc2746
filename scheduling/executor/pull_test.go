package executor

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAnImageWithoutAVersionIsPulledAgain(t *testing.T) {
	for image, want := range map[string]string{
		"r.example/app": "newer", "r.example/app:latest": "newer", "r.example:5000/app": "newer", "localhost:5000/app": "newer",
		"r.example/app:17": "", "r.example/app@sha256:ab": "", "r.example/app:latest@sha256:ab": "", "localhost/app": "",
	} {
		if got := pullPolicy(&model.Container{Image: image}); got != want {
			t.Errorf("the policy for %s is %q, want %q", image, got, want)
		}
		if got := pullPolicy(&model.Container{Image: image, Pull: model.PullMissing}); got != model.PullMissing {
			t.Errorf("the task's own policy for %s has become %q", image, got)
		}
	}
}
