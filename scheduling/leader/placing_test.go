package leader

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// heavy puts a job without a schedule whose runs fill a node, and starts runs.
func (w *world) heavy(weight int, ids ...string) {
	w.t.Helper()
	s := specOf("heavy")
	s.Tasks[0].Weight = weight
	w.put(s)
	for _, id := range ids {
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: id, Job: s.Key()})
	}
}

func (w *world) gate(run string) *model.Shard { return w.store.Read().Shard(run, "main", 0) }

func (w *world) wantState(run string, want model.ShardState) {
	w.t.Helper()
	if s := w.gate(run); s == nil || s.State != want {
		w.t.Errorf("run %s: %+v, want %s", run, s, want)
	}
}

func TestWhatDoesNotFitWaits(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.open("n1")
		defer w.lead(w.leader().placeShards, w.beating("n1"))()
		w.heavy(60, "r1")
		w.heavy(60, "r2")
		w.after(time.Second)
		w.wantState("r1", model.ShardArmed)
		w.wantState("r2", model.ShardPending)
		before := w.proposed(model.OpArmShards)
		w.after(time.Hour)
		if n := w.proposed(model.OpArmShards) - before; n != 0 {
			t.Errorf("%d proposals for what does not fit", n)
		}
		w.report("n1", fsm.AttemptReport{AttemptRef: w.gate("r1").Ref(), Kind: fsm.ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}})
		w.after(time.Millisecond)
		w.wantState("r2", model.ShardArmed)
	})
}

func TestANodeThatBecomesReadyIsUsedAtOnce(t *testing.T) {
	for name, arrive := range map[string]func(w *world){
		"a new one": func(w *world) { w.register("n2", 1, 100); synctest.Wait(); w.beat("n2") },
		"one that is put back": func(w *world) {
			w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{ID: "n1", Status: model.NodeReady})
		},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				w.register("n1", 1, 100)
				w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{ID: "n1", Status: model.NodeMaintenance})
				w.open("n1")
				defer w.lead(w.leader().placeShards, w.beating("n1"))()
				w.heavy(1, "r1")
				w.after(10*time.Second + 300*time.Millisecond)
				w.wantState("r1", model.ShardPending)
				arrive(w)
				w.after(time.Millisecond)
				w.wantState("r1", model.ShardArmed)
			})
		})
	}
}

// A placement that is refused or lost is made again, with a pause in between.
func TestPlacingDoesNotSpinOnFailures(t *testing.T) {
	for _, fate := range []fault{refused, unknownDropped} {
		bubble(t, func(w *world) {
			w.register("n1", 1, 100)
			w.open("n1")
			defer w.lead(w.leader().placeShards, w.beating("n1"))()
			w.mu.Lock()
			w.fault = func(model.Opcode) fault { return fate }
			w.mu.Unlock()
			w.heavy(1, "r1")
			w.after(10 * time.Second)
			if n := w.proposed(model.OpArmShards); n < 10 || n > 10*int(time.Second/retryPause)+1 {
				t.Errorf("%d proposals in ten seconds", n)
			}
			w.mu.Lock()
			w.fault = nil
			w.mu.Unlock()
			w.after(time.Second)
			w.wantState("r1", model.ShardArmed)
		})
	}
}

func TestFiresThatSitOnNoNode(t *testing.T) {
	outcome := func(w *world, s model.JobSpec, at model.Time) string {
		f := w.store.Read().Fire(s.Key(), at)
		if f == nil {
			return "none"
		}
		return f.Outcome + " " + f.Reason
	}
	for _, tt := range []struct {
		name    string
		overlap string
		after   time.Duration
		want    string
	}{
		{"missed after its deadline", model.OverlapAllow, 2 * time.Second, "skipped missed"},
		{"not before", model.OverlapAllow, 2*time.Second - time.Millisecond, " "},
		{"not skipped before its instant", model.OverlapForbid, -time.Second, " "},
		{"skipped while the one before it is active", model.OverlapForbid, time.Second, "skipped overlap"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			bubble(t, func(w *world) {
				w.register("n1", 1, 100)
				s := specOf("a", model.Schedule{Every: model.Duration(10 * time.Second), Overlap: tt.overlap, StartDeadline: model.Duration(2 * time.Second)})
				w.put(s)
				stop := w.firing()
				defer func() { stop() }()
				at := w.now().Add(model.Duration(10 * time.Second))
				if tt.overlap == model.OverlapForbid { // the first runs and does not end
					w.after(10 * time.Second)
					gate := w.gate(w.store.Read().Fire(s.Key(), at).RunID)
					w.report("n1", fsm.AttemptReport{AttemptRef: gate.Ref(), Kind: fsm.ReportStarted})
					at = at.Add(model.Duration(10 * time.Second))
				}
				w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{ID: "n1", Status: model.NodeMaintenance})
				w.after(10*time.Second + tt.after + time.Millisecond/2)
				if got := outcome(w, s, at); got != tt.want {
					t.Errorf("%q, want %q", got, tt.want)
				}
			})
		})
	}
}

// What may have started is neither skipped nor missed: it waits for its turn.
func TestWhatMayHaveStartedIsNotSkipped(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		s := specOf("a", model.Schedule{Every: model.Duration(10 * time.Second), StartDeadline: model.Duration(2 * time.Second)})
		w.put(s)
		defer w.firing()()
		at := w.now().Add(model.Duration(10 * time.Second))
		w.after(10 * time.Second)
		run := w.store.Read().Fire(s.Key(), at).RunID
		w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{ID: "n1", Status: model.NodeMaintenance})
		w.apply(model.OpDisplaceShards, fsm.DisplaceShards{At: w.now(), Kind: fsm.DisplaceLose, Items: []model.AttemptRef{w.gate(run).Ref()}})
		w.after(time.Minute)
		w.wantState(run, model.ShardPending)
		if f := w.store.Read().Fire(s.Key(), at); f.Outcome != "" {
			t.Errorf("outcome %s %s", f.Outcome, f.Reason)
		}
		w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{ID: "n1", Status: model.NodeReady})
		w.after(time.Millisecond)
		w.wantState(run, model.ShardArmed)
	})
}

func TestARetryAvoidsTheNodeThatFailed(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.register("n2", 1, 100)
		w.open("n1", "n2")
		defer w.lead(w.leader().placeShards, w.beating("n1"), w.beating("n2"))()
		w.heavy(1, "r1")
		w.after(time.Millisecond)
		first := w.gate("r1").Current.Node
		w.report(first, fsm.AttemptReport{AttemptRef: w.gate("r1").Ref(), Kind: fsm.ReportKilled})
		w.after(time.Millisecond)
		if second := w.gate("r1").Current.Node; second == first || second == "" {
			t.Errorf("placed on %q, then on %q", first, second)
		}
	})
}
