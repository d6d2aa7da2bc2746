package fsm

import (
	"errors"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestApplyGivesWorkOnlyToAcceptingNodes covers each command by which a node gets work.
func TestApplyGivesWorkOnlyToAcceptingNodes(t *testing.T) {
	worker := func(namespace string, format int) func(*lab) {
		return func(l *lab) {
			l.must(model.OpPutToken, PutToken{l.now, newToken("farm", model.RoleWorker, namespace)})
			l.must(model.OpRegisterWorker, RegisterWorker{At: l.now, ID: "n", Token: newToken("farm", "").ID, Worker: model.WorkerDescription{
				Name: "n", Incarnation: 1, Host: "h", Capacity: 100, Format: format,
			}})
		}
	}
	for name, c := range map[string]struct {
		register     func(*lab)
		accepts, cut bool
	}{
		"worker of the namespace":     {worker(model.DefaultNamespace, model.Format), true, true},
		"worker of all namespaces":    {worker(model.AllNamespaces, model.Format), true, true},
		"worker of another namespace": {worker("web", model.Format), false, false},
		"older worker":                {worker(model.DefaultNamespace, model.BaseFormat), false, true},
		"server without jobs": {func(l *lab) {
			l.must(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: "n", Name: "n", Incarnation: 1, NoJobs: true}})
		}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLab(t)
			c.register(l)
			check := func(command string, err error, want bool) {
				t.Helper()
				if (err == nil) != want || err != nil && !errors.Is(err, model.ErrStale) {
					t.Errorf("%s: got %v, want accepted = %v", command, err, want)
				}
			}
			fired, each := spec("fired", 1), spec("each", 0)
			fired.Priority, each.Tasks[0].Shards = new(60), &model.Shards{PerNode: true}
			for _, s := range []model.JobSpec{fired, each, watching("watched", "")} {
				l.put(s)
			}
			if gate := l.gate(l.fired("fired", on("n"))); gate.State.Held() != c.accepts {
				t.Errorf("decide_fires: the gate is %s", gate.State)
			}
			check("note_trigger", l.apply(model.OpNoteTrigger, l.event("watched", "n", "boot", 0)).Err, c.accepts)
			l.took(l.start("watched", "manual"))
			check("arm_shards", l.arm(l.gate(l.view().Run("manual")), "n"), c.accepts)
			l.took(l.start("each", "all"))
			check("cut_tasks", l.cut(l.gate(l.view().Run("all")), "n"), c.cut)
		})
	}
}
