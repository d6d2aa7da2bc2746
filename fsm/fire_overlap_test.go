package fsm

import (
	"fmt"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestOverlapOfJob: the policy of the whole job holds for runs that no schedule starts,
// and for schedules without one of their own.
func TestOverlapOfJob(t *testing.T) {
	for _, c := range []struct {
		policy  string
		runs    int // that three successes of the job before it start while nothing ends
		waiting int // of them, for another run
	}{
		{"", 3, 0},
		{model.OverlapAllow, 3, 0},
		{model.OverlapForbid, 1, 0},
		{model.OverlapQueue, 3, 2},
	} {
		t.Run(c.policy, func(t *testing.T) {
			l := newLab(t)
			l.node("n1", 1)
			l.put(spec("a", 0))
			s := follower("b", "a")
			s.RunOverlap = c.policy
			l.put(s)
			for _, id := range []string{"m1", "m2", "m3"} {
				l.now += second
				l.succeed("a", id, false)
			}
			runs, waiting := l.runsOf("b"), 0
			for _, r := range runs {
				if len(r.Condition) > 0 {
					waiting++
				}
			}
			if len(runs) != c.runs || waiting != c.waiting {
				t.Errorf("%d runs, %d of which wait for another; want %d and %d", len(runs), waiting, c.runs, c.waiting)
			}
			if c.policy != model.OverlapForbid {
				return
			}
			work(l, runs[0].ID, nil)
			if runs = l.runsOf("b"); len(runs) != 2 || runs[1].UpstreamRunID != "m3" {
				t.Errorf("the successes meanwhile made %d runs, want one for the latest", len(runs)-1)
			}
		})
	}
	s := spec("j", 2)
	s.RunOverlap, s.Schedules[1].Overlap = model.OverlapQueue, model.OverlapReplace
	if first, second := s.OverlapOf(&s.Schedules[0]), s.OverlapOf(&s.Schedules[1]); first != model.OverlapQueue || second != model.OverlapReplace {
		t.Errorf("the schedules have %q and %q", first, second)
	}
	if s.Format() != 3 {
		t.Errorf("a program that does not know the policy would take the job: format %d", s.Format())
	}
}

// TestWaitingRunsAreBounded: where no node can take a job that allows any number of runs
// at once, the ledger shows what is not started any more.
func TestWaitingRunsAreBounded(t *testing.T) {
	l := newLab(t)
	s := spec("j", 1)
	s.Schedules[0].Overlap = model.OverlapAllow
	l.put(s)
	for i := range MaxQueuedRuns + 20 { // what people start does not count
		l.took(l.start("j", fmt.Sprint("m", i)))
	}
	byHand := len(l.runsOf("j"))
	for range MaxQueuedRuns + 20 {
		l.now = l.view().cursor(key("j"), 0).Next
		_, err := l.decide("j", nil)
		l.took(err)
	}
	skipped := l.view().Stats(key("j")).Skipped[model.ReasonOverlap]
	if runs := len(l.runsOf("j")) - byHand; runs != MaxQueuedRuns+1 || skipped != 19 {
		t.Errorf("%d runs wait and %d fires were skipped, want %d and 19", runs, skipped, MaxQueuedRuns+1)
	}
	l.node("n1", 1)
	waiting := func() int { return len(slices.Collect(l.view().waitingRuns(key("j")))) }
	last := l.runsOf("j")[byHand+MaxQueuedRuns].ID
	before := waiting()
	l.must(model.OpCancelRun, CancelRun{l.now, last})
	l.took(l.retry(last, 1)) // by a person
	if n := waiting(); n != before-1 {
		t.Errorf("%d runs wait by themselves, want %d", n, before-1)
	}
	first := l.runsOf("j")[byHand]
	l.took(l.arm(l.gate(first), "n1"))
	l.took(l.report(l.gate(first), ReportStarted, ""))
	l.now = l.view().cursor(key("j"), 0).Next
	if l.fired("j", nil) == nil {
		t.Error("with one less that waits, the next fire makes no run")
	}
}

// A fire goes ahead of a catch-up run while a manual run waits for a retraction, which then fails.
func TestAManualRunThatQueuesAfterAllCausesNoDeadlock(t *testing.T) {
	l, s := labWithNodes(t), spec("a", 1)
	s.RunOverlap = model.OverlapQueue
	l.put(s)
	armed := l.fired("a", on("n1"))
	cur := l.view().cursor(key("a"), 0)
	l.took(l.one(model.OpDecideFires, DecideFires{At: l.now, Decisions: []FireDecision{
		{Job: key("a"), Version: 1, Instant: cur.Next, Next: cur.Next + second, NotBefore: cur.Next + minute},
	}}))
	l.took(l.start("a", "manual"))
	l.fired("a", nil)
	l.took(l.report(l.gate(armed), ReportStarted, ""))
	checkInvariants(t, l.view())
}
