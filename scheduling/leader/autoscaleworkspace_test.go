package leader

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/autoscale"
)

// leaveWorkspace starts the run "files" and ends its first task on a node. After a success the run stays active, and
// the node holds its workspace but no attempt.
func (w *world) leaveWorkspace(node, outcome string) {
	w.t.Helper()
	s := specOf("pipeline")
	s.Workspace = true
	s.Tasks = []model.Task{{Name: "main", Command: "/bin/work"}, {Name: "next", Command: "/bin/work", DependsOn: []string{"main"}}}
	w.put(s)
	w.startJob("pipeline", "files")
	ref := w.gate("files").Ref()
	w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: []fsm.Placement{{AttemptRef: ref, Node: node, Incarnation: 1}}})
	ref.Attempt++
	w.report(node, fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportEnded, ExitResult: model.ExitResult{Outcome: outcome}})
	if v := w.store.Read(); v.HoldsAny(node) || v.WorkspaceNode(v.Run("files")) != node {
		w.t.Fatalf("node %s holds an attempt, or lacks the workspace %+v", node, v.Run("files").Workspace)
	}
}

func TestNodesWithoutAnActiveWorkspaceAreRemovedFirst(t *testing.T) {
	for outcome, want := range map[string]string{model.AttemptSucceeded: "n3", model.AttemptFailed: "n2"} {
		bubble(t, func(w *world) {
			for _, id := range []string{"n1", "n2", "n3"} {
				w.register(id, 1, 100)
			}
			w.open("n1", "n2", "n3")
			w.leaveWorkspace("n2", outcome)
			w.heavy(5, "work") // by load alone, n2 would be removed
			w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: []fsm.Placement{{AttemptRef: w.gate("work").Ref(), Node: "n3", Incarnation: 1}}})
			defer w.lead(w.beating("n1"), w.beating("n2"), w.beating("n3"))()
			w.after(time.Minute)
			p := &autoscale.ScalePlan{}
			w.leader().scaler().PlanRemovals(p, w.store.Read(), &model.Autoscale{Provider: model.ProviderExec}, 1)
			if len(p.Steps) != 1 || p.Steps[0].Name != want {
				t.Errorf("the first task has %s on n2: steps %+v, want only %s", outcome, p.Steps, want)
			}
		})
	}
}

func TestScaleDownWaitsForWorkspaces(t *testing.T) {
	for name, release := range map[string]func(*world){
		"the run ends":        func(w *world) { w.apply(model.OpCancelRun, fsm.CancelRun{At: w.now(), ID: "files"}) },
		"the deadline passes": func(w *world) { w.after(time.Duration(w.store.Read().Node("n2").EvictAt - w.now())) },
	} {
		bubble(t, func(w *world) {
			l, p := oneTooMany(w)
			p.failing = 0
			w.leaveWorkspace("n2", model.AttemptSucceeded)
			defer w.lead(l.scaler().Run, w.beating("n1"), w.beating("n2"))()
			w.after(time.Minute)
			if step := w.lastScale().Steps[0]; step.State != model.ScaleDraining {
				t.Fatalf("before %s: the step is %+v, want it to be draining", name, step)
			}
			release(w)
			w.after(10 * time.Second)
			if step := w.lastScale().Steps[0]; step.State != model.ScaleLeaving {
				t.Errorf("after %s: the step is %+v, want it to be leaving", name, step)
			}
		})
	}
}
