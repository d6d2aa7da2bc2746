package leader

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// sendCall starts the run r, whose call n1 has sent to an executor.
func (w *world) sendCall() {
	const address = "http://10.0.0.1"
	app := model.ExecutorApp{Namespace: model.DefaultNamespace, Name: "app", TokenSecret: "t", Networks: []string{"10.0.0.1"}}
	w.apply(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
	w.apply(model.OpApplyDeclared, model.ApplyDeclared{Apps: []model.ExecutorApp{app}})
	w.apply(model.OpChangeExecutors, fsm.ChangeExecutors{At: w.now(), Changes: []fsm.ExecutorRegistration{{App: app.Key(), Address: address}}})
	w.job("a", 0, 1, func(task *model.Task) {
		task.Driver, task.Command, task.Handler = model.DriverXXLJob, "", &model.Handler{App: app.Name, Name: "h"}
	})
	w.startJob("a", "r")
	w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: []fsm.Placement{{AttemptRef: w.gate("r").Ref(), Node: "n1", Incarnation: 1}}})
	w.report("n1", fsm.AttemptReport{AttemptRef: w.gate("r").Ref(), Kind: fsm.ReportStarted, Executor: address})
}

func TestForcedDrainEvictsACallOnlyIfNoServerReturns(t *testing.T) {
	for returns, want := range map[bool]string{true: "n2 ", false: "n1 " + model.WhyDrain} {
		bubble(t, func(w *world) {
			w.register("n1", 1, 100)
			w.register("n2", 1, 100)
			w.open("n1", "n2")
			w.sendCall()
			defer w.lead(w.leader().reassignWork, w.beating("n1"))()
			w.after(2 * time.Second) // n2 has become suspect
			w.apply(model.OpDrainNode, fsm.DrainNode{At: w.now(), ID: "n1", Status: model.NodeDraining, EvictAt: w.now()})
			if w.after(time.Second); returns {
				defer w.lead(w.beating("n2"))()
			}
			w.after(2 * w.timing.leaseExpiry())
			if s := w.gate("r"); s.Current.Node+" "+s.Why != want {
				t.Errorf("n2 returns: %t; the call is on %s with the reason %q, want %q", returns, s.Current.Node, s.Why, want)
			}
		})
	}
}
