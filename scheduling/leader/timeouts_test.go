package leader

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// TestTimeoutLoop: a run is ended at its deadline, once, and nothing is proposed
// before.
func TestTimeoutLoop(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.open("n1")
		l := w.leader()
		defer w.lead(l.placeShards, l.expireRuns, w.beating("n1"))()
		s := specOf("slow")
		s.Timeout = model.Duration(time.Minute)
		w.put(s)
		for _, id := range []string{"r1", "r2"} {
			w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: id, Job: s.Key()})
			w.after(time.Second)
			w.report("n1", fsm.AttemptReport{AttemptRef: w.gate(id).Ref(), Kind: fsm.ReportStarted, StartedAt: w.now()})
		}
		w.after(58 * time.Second)
		if n := w.proposed(model.OpTimeoutRuns); n != 0 {
			t.Errorf("%d proposals before the deadline", n)
		}
		w.after(1500 * time.Millisecond)
		if r1, r2 := w.store.Read().Run("r1"), w.store.Read().Run("r2"); !r1.TimedOut || r2.TimedOut {
			t.Errorf("after one deadline: %v, %v", r1.TimedOut, r2.TimedOut)
		}
		w.after(time.Hour)
		if n := w.proposed(model.OpTimeoutRuns); n != 2 || !w.store.Read().Run("r2").TimedOut {
			t.Errorf("%d proposals", n)
		}
		if s := w.gate("r1"); s.Why != model.WhyCancel {
			t.Errorf("the process is not asked to end: %+v", s)
		}
	})
}

// TestTimeoutIsProposedAgain: a proposal that failed is made again.
func TestTimeoutIsProposedAgain(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.open("n1")
		l := w.leader()
		defer w.lead(l.placeShards, l.expireRuns, w.beating("n1"))()
		s := specOf("slow")
		s.Timeout = model.Duration(time.Second)
		w.put(s)
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r1", Job: s.Key()})
		w.after(time.Second)
		w.mu.Lock()
		failures := 3
		w.fault = func(op model.Opcode) fault {
			if op == model.OpTimeoutRuns && failures > 0 {
				failures--
				return refused
			}
			return works
		}
		w.mu.Unlock()
		w.report("n1", fsm.AttemptReport{AttemptRef: w.gate("r1").Ref(), Kind: fsm.ReportStarted, StartedAt: w.now()})
		w.after(time.Second + 4*retryPause)
		if !w.store.Read().Run("r1").TimedOut || w.proposed(model.OpTimeoutRuns) != 4 {
			t.Errorf("%d proposals", w.proposed(model.OpTimeoutRuns))
		}
	})
}

// TestSlowLoop: a run is noted as slow at its time, once, also where a proposal
// fails; one that ends before is not.
func TestSlowLoop(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.open("n1")
		l := w.leader()
		defer w.lead(l.placeShards, l.markSlowRuns, w.beating("n1"))()
		s := specOf("job")
		s.ExpectedDuration = model.Duration(time.Minute)
		s.Notify = []model.Notify{{Kind: model.NotifyExec, On: []string{model.EventSlow}, Command: "tell"}}
		w.put(s)
		for _, id := range []string{"slow", "quick"} {
			w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: id, Job: s.Key()})
			w.after(time.Second)
			w.report("n1", fsm.AttemptReport{AttemptRef: w.gate(id).Ref(), Kind: fsm.ReportStarted, StartedAt: w.now()})
		}
		w.after(57 * time.Second)
		w.report("n1", fsm.AttemptReport{AttemptRef: w.gate("quick").Ref(), Kind: fsm.ReportEnded, StartedAt: w.now(), ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}})
		if n := w.proposed(model.OpNoteSlowRuns); n != 0 {
			t.Errorf("%d proposals before the time", n)
		}
		w.mu.Lock()
		failures := 3
		w.fault = func(op model.Opcode) fault {
			if op == model.OpNoteSlowRuns && failures > 0 {
				failures--
				return refused
			}
			return works
		}
		w.mu.Unlock()
		w.after(time.Hour)
		if n := w.proposed(model.OpNoteSlowRuns); n != 4 {
			t.Errorf("%d proposals, want 3 that fail and one that does not", n)
		}
		if v := w.store.Read(); !v.Run("slow").Slow || v.Run("quick").Slow || v.NotifyStats().Pending != 1 {
			t.Errorf("slow: %v, %v; counts %+v", v.Run("slow").Slow, v.Run("quick").Slow, v.NotifyStats())
		}
	})
}
