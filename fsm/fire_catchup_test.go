package fsm

import (
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestCatchUpStandsBehind: a run that waits for the end of a blackout holds up nothing that
// may start before it, and waits for what is at work then.
func TestCatchUpStandsBehind(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("j", 1))
	cur := l.view().cursor(key("j"), 0)
	l.now = cur.Next + 60*second
	end := l.now + 3600*second
	next := l.now + second
	for _, d := range []FireDecision{
		{Job: key("j"), Version: 1, Instant: cur.Next, Next: next, NotBefore: end},
		{Job: key("j"), Version: 1, Instant: next, Next: next + 10*second, Arm: on("n1")},
	} {
		l.took(l.one(model.OpDecideFires, DecideFires{At: l.now, Decisions: []FireDecision{d}}))
	}
	late := l.view().Fire(key("j"), cur.Next).RunID
	first := l.view().Fire(key("j"), next).RunID
	if c := l.view().Run(first).Condition; len(c) != 0 {
		t.Errorf("the next fire waits for %v", c)
	}
	l.took(l.report(l.gate(l.view().Run(first)), ReportEnded, model.AttemptSucceeded))
	l.now += 10 * second
	second := l.fired("j", on("n1"))
	if c := l.view().Run(late).Condition; !slices.Equal(c, []string{second.ID}) {
		t.Errorf("the late one waits for %v, want the run that has not ended, %s", c, second.ID)
	}
	checkInvariants(t, l.view())
}

// TestSameTimesMissed: of two schedules with the same times, what was missed counts once.
func TestSameTimesMissed(t *testing.T) {
	l := newLab(t)
	l.put(spec("j", 2))
	cur := l.view().cursor(key("j"), 0)
	l.now = cur.Next + 200*second
	var both []FireDecision
	for i := range 2 {
		both = append(both, FireDecision{
			Job: key("j"), Version: 1, Schedule: i, Instant: cur.Next, Next: l.now + second, Skip: model.ReasonMissed, Until: cur.Next + 190*second, Count: 20,
		})
	}
	if errs := l.must(model.OpDecideFires, DecideFires{At: l.now, Decisions: both}).([]error); errs[0] != nil || errs[1] != nil {
		t.Fatal(errs)
	}
	if n := l.view().Stats(key("j")).Skipped[model.ReasonMissed]; n != 20 {
		t.Errorf("%d were missed", n)
	}
}
