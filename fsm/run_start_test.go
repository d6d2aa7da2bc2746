package fsm

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestKeyOfARefusedRun: the ID of a run that could not start, which a client's key makes,
// is free for the next try; that of one that a person cancelled is not.
func TestKeyOfARefusedRun(t *testing.T) {
	t.Run("its job was at work", func(t *testing.T) {
		l := newLab(t)
		l.node("n1", 1)
		l.put(spec("j", 1))
		run := l.fired("j", on("n1"))
		l.took(l.start("j", "key"))
		l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded)) // it had started after all, and is over
		if r := l.view().Run("key"); !r.Refused() {
			t.Fatalf("the run is %s (%s)", r.State, r.Reason)
		}
		l.took(l.start("j", "key"))
		if r := l.view().Run("key"); r.State != model.RunPending {
			t.Errorf("asked again, the run is %s (%s)", r.State, r.Reason)
		}
		work(l, "key", nil)
		l.took(l.start("j", "key"))
		if r := l.view().Run("key"); r.State != model.RunSucceeded {
			t.Errorf("a repeat after the end makes the run %s", r.State)
		}
		if n := l.view().Stats(key("j")).Runs; n != 2 {
			t.Errorf("%d runs are counted, 2 are kept", n)
		}
	})
	t.Run("it was taken back from a node", func(t *testing.T) {
		l := emptyLab(t) // a pause did so in the first formats
		l.node("n1", 1)
		l.put(spec("j", 1))
		l.took(l.start("j", "key"))
		l.took(l.arm(l.view().Shard("key", "main", 0), "n1"))
		l.pause("j", true)
		l.took(l.report(l.view().Shard("key", "main", 0), ReportNever, ""))
		if r := l.view().Run("key"); !r.Refused() {
			t.Fatalf("the run is %s (%s)", r.State, r.Reason)
		}
		l.must(model.OpRaiseFormat, RaiseFormat{Format: model.Format})
		l.took(l.start("j", "key"))
		// Attempt 1 belongs to the first run of this ID: its node knows it still.
		if a := l.view().Shard("key", "main", 0).Current.Number; a != 1 {
			t.Errorf("attempts count on from %d", a)
		}
	})
	t.Run("a person cancelled it", func(t *testing.T) {
		l := newLab(t)
		l.put(spec("j", 1))
		l.took(l.start("j", "key"))
		l.must(model.OpCancelRun, CancelRun{l.now, "key"})
		l.took(l.start("j", "key"))
		if r := l.view().Run("key"); r.State != model.RunCancelled {
			t.Errorf("a repeat makes the run %s", r.State)
		}
	})
}

// TestHistoryGoesByTheLog: a run whose ID is no time, as an idempotency key makes
// it, does not drive out the run that has just ended.
func TestHistoryGoesByTheLog(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	s := spec("j", 0, task("a"))
	s.History.Runs = 2
	l.put(s)
	for _, id := range []string{"ZAAAAAAAAAAAAAAAAAAAAAAAAA", "ZBBBBBBBBBBBBBBBBBBBBBBBBB", "01KAAAAAAAAAAAAAAAAAAAAAAA"} {
		if err := l.start("j", id); err != nil {
			t.Fatal(err)
		}
		work(l, id, nil)
		if l.view().Run(id) == nil {
			t.Errorf("run %s vanished at its own end", id)
		}
	}
}
