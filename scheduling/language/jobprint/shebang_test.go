package jobprint

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A job that was stored before #! lines had an effect must be exported with the behavior that it has.
func TestIgnoredShebangStaysIgnored(t *testing.T) {
	task := model.Task{Name: "t", Driver: model.DriverShell, Command: "#!/bin/bash -e\nload\n"}
	f := File{Jobs: []model.JobSpec{{Namespace: model.DefaultNamespace, Name: "j", Tasks: []model.Task{task}}}}
	if !Reproduces(f.HCL(), f) {
		t.Errorf("the file is another job:\n%s", f.HCL())
	}
	if strings.Contains(f.Draft(), `= ""`) {
		t.Errorf("the draft ignores its #! line:\n%s", f.Draft())
	}
}
