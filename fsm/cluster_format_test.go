package fsm

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestEveryOpcodeHasAFormat: who adds an opcode past the newest format's last one
// must add a format as well.
func TestEveryOpcodeHasAFormat(t *testing.T) {
	for op, d := range dispatch {
		if got := model.FormatOf(op); got > model.Format {
			t.Errorf("opcode %d (%s) belongs to format %d, this program announces %d: raise Format", op, d.name, got, model.Format)
		}
	}
	for op, want := range map[model.Opcode]int{model.OpBatch: 1, model.OpRetryRun: 1, model.OpRetryRun + 1: 2, 27: 2, 28: 3, model.OpForgetNodes: 3, model.OpConfirmDead: 3, model.OpDeleteToken: 3, 49: 3, 50: 4} {
		if got := model.FormatOf(op); got != want {
			t.Errorf("opcode %d: format %d, want %d", op, got, want)
		}
	}
}

// TestFormatOnlyRises, and a new cluster writes the base format.
func TestFormatOnlyRises(t *testing.T) {
	l := emptyLab(t)
	if err := l.view().Settings().CheckFormat(27); !errors.Is(err, model.ErrFormat) {
		t.Errorf("a new cluster takes opcode 27: %v", err)
	}
	l.must(model.OpRaiseFormat, RaiseFormat{Format: 2})
	l.must(model.OpRaiseFormat, RaiseFormat{Format: 1})
	s := l.view().Settings()
	if s.Format != 2 || s.CheckFormat(27) != nil || s.CheckFormat(model.OpBatch) != nil {
		t.Errorf("settings %+v", s)
	}
}

// TestConfinedTasksNeedFormat3: a program of format 2 would run them as if they asked for nothing.
func TestConfinedTasksNeedFormat3(t *testing.T) {
	for name, c := range map[string]struct {
		task model.Task
		want int
	}{
		"neither": {model.Task{}, 1}, "no_new_privs": {model.Task{NoNewPrivs: true}, 3}, "private_tmp": {model.Task{PrivateTmp: true}, 3},
	} {
		spec := model.JobSpec{Tasks: []model.Task{{}, c.task}}
		if got := spec.Format(); got != c.want {
			t.Errorf("%s: format %d, want %d", name, got, c.want)
		}
		if err := (&model.Settings{Format: 2}).CheckSpec(&spec); errors.Is(err, model.ErrFormat) != (c.want > 2) {
			t.Errorf("%s, in a cluster of format 2: %v", name, err)
		}
	}
}

// releasedFormat is the newest format of a program that was released.
const releasedFormat = 2

// TestNewNamesNeedAFormat: a released program refuses a driver, an overlap policy and a status of
// a node that it does not know. So none may be in the log before every member knows it.
func TestNewNamesNeedAFormat(t *testing.T) {
	known := []string{
		model.DriverExec, model.DriverShell, model.DriverHTTP, model.DriverNoop,
		model.OverlapAllow, model.OverlapForbid, model.OverlapQueue, model.OverlapReplace,
		string(model.NodeReady), string(model.NodeDraining), string(model.NodeMaintenance), string(model.NodeStandby), string(model.NodeSuspect), string(model.NodeDown), string(model.NodeLeft),
	}
	isNew := func(name string) bool { return !slices.Contains(known, name) }
	for _, driver := range model.Drivers() {
		if s := (model.JobSpec{Tasks: []model.Task{{Driver: driver}}}); isNew(driver) && s.Format() <= releasedFormat {
			t.Errorf("driver %s: JobSpec.Format must return the format that brings it", driver)
		}
	}
	for _, policy := range model.OverlapPolicies() {
		if s := (model.JobSpec{Schedules: []model.Schedule{{Overlap: policy}}}); isNew(policy) && s.Format() <= releasedFormat {
			t.Errorf("overlap policy %s: JobSpec.Format must return the format that brings it", policy)
		}
	}
	for _, status := range model.NodeStatuses() {
		l := emptyLab(t)
		l.node("n", 1)
		err := l.apply(model.OpSetNodeStatus, SetNodeStatus{ID: "n", Status: status}).Err
		if refused := err != nil; refused != isNew(string(status)) {
			t.Errorf("status %s in the log of the first format: %v; a new one must be refused there", status, err)
		}
	}
}

func TestCheckSpecNamesTheUnsupportedParts(t *testing.T) {
	spec := model.JobSpec{Tasks: []model.Task{{OnNodeLoss: model.OnLossWait, PrivateTmp: true}}}
	for format, want := range map[int]string{
		7: `cannot use on_node_loss = "wait": `,
		2: `cannot use on_node_loss = "wait" and no_new_privs or private_tmp: `,
	} {
		if err := (&model.Settings{Format: format}).CheckSpec(&spec); !errors.Is(err, model.ErrFormat) || !strings.Contains(err.Error(), want) {
			t.Errorf("format %d: got %v, want %q", format, err, want)
		}
	}
}
