package trigger

import (
	"errors"
	"io/fs"
	"testing"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
)

func TestPathIsReadAsTheUserOfTheCurrentVersion(t *testing.T) {
	state, asked := fsmtest.New(t), ""
	w := &Watcher{State: nodestate.Full{Store: state.Store}, JobUser: "jobs", As: func(user string, _ func()) error {
		asked = user
		return fs.ErrPermission
	}}
	key := model.JobKey{Namespace: model.DefaultNamespace, Name: "a"}
	source := newPathSource(t.TempDir(), 0, w.asUserOf(key))
	noop := model.Task{Name: "first", Driver: model.DriverNoop}
	for want, tasks := range map[string][]model.Task{
		"www":    {{Name: "t", Command: "true", User: "www"}},
		"jobs":   {{Name: "t", Command: "true"}},
		"second": {noop, {Name: "t", Command: "true", User: "second", DependsOn: []string{"first"}}},
	} {
		state.Put(1, model.JobSpec{Namespace: key.Namespace, Name: key.Name, Tasks: tasks})
		if _, _, err := source.look(t.Context(), ""); asked != want || !errors.Is(err, fs.ErrPermission) {
			t.Errorf("read as %q, want %q; error %v", asked, want, err)
		}
	}
}
