package agent

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestWritableAcceptsAMissingDirectory(t *testing.T) {
	dir := t.TempDir()
	for path, want := range map[string]error{dir: nil, filepath.Join(dir, "missing"): nil, os.DevNull: syscall.ENOTDIR} {
		if err := writable(path)(); !errors.Is(err, want) {
			t.Errorf("%s: got %v, want %v", path, err, want)
		}
	}
}

func TestSharedErrorsOfWorkersAreBounded(t *testing.T) {
	state := fsmtest.New(t)
	state.Register(1, "server", 1, 1)
	load := model.NodeLoad{Findings: &model.NodeFindings{Errors: make([]model.NodeError, maxSharedErrors)}}
	got := withBoundedErrors(state.Store.Read(), map[string]model.NodeLoad{"a": load, "b": load, "server": load})
	for id, want := range map[string]bool{"a": true, "b": false, "server": true} {
		if kept := got[id].Findings != nil; kept != want {
			t.Errorf("the errors of %s are kept: %t, want %t", id, kept, want)
		}
	}
}
