package fsm

import (
	"errors"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func (l *lab) retry(id string, number int) error {
	l.t.Helper()
	return l.apply(model.OpRetryRun, RetryRun{At: l.now, ID: id, Number: number}).Err
}

// TestRetryRun: what is done over, and what is not.
func TestRetryRun(t *testing.T) {
	diamond := []model.Task{task("a"), task("b", "a"), task("c", "a"), task("d", "b", "c")}
	for _, c := range []struct {
		name  string
		tasks []model.Task
		fails []string
		again string
		want  string
	}{
		{"one side of a diamond", diamond, []string{"b/0"}, "b/0 d/0", "a:succeeded b:succeeded c:succeeded d:succeeded"},
		{"the top", diamond, []string{"a/0"}, "a/0 b/0 c/0 d/0", "a:succeeded b:succeeded c:succeeded d:succeeded"},
		{"some of the shards", []model.Task{sharded("a", model.Shards{Count: 5}), task("b", "a")}, []string{"a/1", "a/4"}, "a/1 a/4 b/0", "a:succeeded b:succeeded"},
		{"some, few at a time", []model.Task{sharded("a", model.Shards{Count: 5, MaxParallel: 1})}, []string{"a/0", "a/3", "a/4"}, "a/0 a/3 a/4", "a:succeeded"},
		{"all the shards behind what failed", []model.Task{task("a"), conditional("b", model.RunIfAllDone, "a"), sharded("c", model.Shards{Count: 2}, "b")}, []string{"a/0"}, "a/0 b/0 c/0 c/1", "a:succeeded b:succeeded c:succeeded"},
		{"what was there for the failure is skipped", []model.Task{task("a"), conditional("b", model.RunIfAnyFailed, "a"), task("c", "b")}, []string{"a/0"}, "a/0", "a:succeeded b:skipped c:skipped"},
		{"what a skipped task kept from running stays", []model.Task{task("a"), conditional("s", model.RunIfAnyFailed, "a"), task("f"), task("d", "s", "f")}, []string{"f/0"}, "f/0", "a:succeeded d:skipped f:succeeded s:skipped"},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := newLab(t)
			l.node("n1", 1)
			l.put(spec("j", 0, c.tasks...))
			if err := l.start("j", "m1"); err != nil {
				t.Fatal(err)
			}
			fails := map[string]bool{}
			for _, f := range c.fails {
				fails[f] = true
			}
			first := work(l, "m1", fails)
			if run := l.view().Run("m1"); run.State != model.RunFailed {
				t.Fatalf("the run is %s", run.State)
			}
			attempts := map[string]int{}
			for s := range l.view().Shards("m1") {
				attempts[s.Ref().String()] = s.Current.Number
			}
			l.took(l.retry("m1", 1))
			if run := l.view().Run("m1"); run.State.Ended() || run.EndedAt != 0 || run.Retries != 1 {
				t.Errorf("taken up: %+v", run)
			}
			checkInvariants(t, l.view())
			if got := strings.Join(work(l, "m1", nil), " "); got != c.again {
				t.Errorf("ran again: %s, want %s (first: %v)", got, c.again, first)
			}
			if got := states(l, "m1"); got != c.want || l.view().Run("m1").State != model.RunSucceeded {
				t.Errorf("%s, the run is %s; want %s", got, l.view().Run("m1").State, c.want)
			}
			for _, name := range c.fails {
				task, index, _ := strings.Cut(name, "/")
				for s := range l.view().Shards("m1") {
					if s.Task == task && index == string(rune('0'+s.Index)) && (s.Current.Number != 2 || len(s.Past) != 1) {
						t.Errorf("%s has attempt %d and %d past ones", name, s.Current.Number, len(s.Past))
					}
				}
			}
			l.took(l.retry("m1", 1)) // a repeat of what was done
			if l.view().Run("m1").State != model.RunSucceeded {
				t.Error("a repeat took it up again")
			}
		})
	}
}

// TestFailedInRow counts runs, and a run that was retried is still one.
func TestFailedInRow(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("j", 0))
	fails := map[string]bool{"main/0": true}
	for i, id := range []string{"m1", "m2"} {
		l.took(l.start("j", id))
		work(l, id, fails)
		l.took(l.retry(id, 1))
		work(l, id, fails)
		if got := l.view().Stats(key("j")).FailedInRow; got != i+1 {
			t.Errorf("after %d runs that failed twice: %d failed in a row", i+1, got)
		}
	}
	l.took(l.start("j", "m3"))
	l.must(model.OpCancelRun, CancelRun{l.now, "m3"})
	l.took(l.retry("m3", 1))
	work(l, "m3", fails)
	if got := l.view().Stats(key("j")).FailedInRow; got != 3 {
		t.Errorf("after a cancelled run that failed when it was retried: %d failed in a row", got)
	}
	l.took(l.retry("m2", 2))
	work(l, "m2", nil)
	if got := l.view().Stats(key("j")).FailedInRow; got != 0 {
		t.Errorf("after a retry that succeeded: %d failed in a row", got)
	}
}

// TestRetryRefused: what cannot be taken up says why.
func TestRetryRefused(t *testing.T) {
	failed := func(l *lab, overlap string) {
		s := spec("j", 1)
		s.Schedules[0].Overlap = overlap
		l.put(s)
		l.took(l.start("j", "m1"))
		work(l, "m1", map[string]bool{"main/0": true})
	}
	for name, c := range map[string]struct {
		setup func(*lab)
		want  error
	}{
		"unknown": {func(*lab) {}, model.ErrNotFound},
		"running": {func(l *lab) { l.put(spec("j", 0)); l.took(l.start("j", "m1")) }, model.ErrConflict},
		"succeeded": {func(l *lab) {
			l.put(spec("j", 0))
			l.took(l.start("j", "m1"))
			work(l, "m1", nil)
		}, model.ErrConflict},
		"pruned version": {func(l *lab) {
			failed(l, model.OverlapAllow)
			for i := range 15 {
				s := spec("j", 1)
				s.Description = strings.Repeat("x", i+1)
				l.put(withAgeLimit(s))
			}
		}, model.ErrConflict},
		"deleting": {func(l *lab) {
			failed(l, model.OverlapAllow)
			l.took(l.start("j", "m2"))
			l.took(l.arm(l.view().Shard("m2", "main", 0), "n1"))
			l.must(model.OpDeleteJob, DeleteJob{l.now, key("j")})
		}, model.ErrDeleting},
		"another run, forbid":   {func(l *lab) { failed(l, model.OverlapForbid); l.took(l.start("j", "m2")) }, model.ErrOverlap},
		"another run, allow":    {func(l *lab) { failed(l, model.OverlapAllow); l.took(l.start("j", "m2")) }, nil},
		"an armed fire, queue":  {func(l *lab) { failed(l, model.OverlapQueue); l.fired("j", on("n1")) }, model.ErrOverlap},
		"an armed fire, forbid": {func(l *lab) { failed(l, model.OverlapForbid); l.fired("j", on("n1")) }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLab(t)
			l.node("n1", 1)
			c.setup(l)
			before := l.hash()
			err := l.retry("m1", 1)
			if !errors.Is(err, c.want) || (err == nil) != (c.want == nil) {
				t.Errorf("%v, want %v", err, c.want)
			}
			if err != nil && l.hash() != before {
				t.Error("a refusal changed the state")
			}
			checkInvariants(t, l.view())
		})
	}
}

// TestRetryIsNeverEarly: what was cancelled before it was due can be taken up from
// then on.
func TestRetryIsNeverEarly(t *testing.T) {
	l := newLab(t)
	l.put(spec("j", 1))
	run := l.fired("j", nil)
	l.must(model.OpCancelRun, CancelRun{At: l.now, ID: run.ID})
	l.now = run.NotBefore - 1
	if err := l.retry(run.ID, 1); !errors.Is(err, model.ErrConflict) {
		t.Errorf("before it is due: %v", err)
	}
	l.now++
	l.took(l.retry(run.ID, 1))
}

// TestRetryAsksFiresBack: a run that is taken up goes before the fire that is
// armed, and gives way if that has started.
func TestRetryAsksFiresBack(t *testing.T) {
	setup := func(t *testing.T) (*lab, *model.Run) {
		l := newLab(t)
		l.node("n1", 1)
		l.put(spec("j", 1, task("a"), task("b", "a")))
		l.took(l.start("j", "m1"))
		work(l, "m1", map[string]bool{"b/0": true})
		fire := l.fired("j", on("n1"))
		l.took(l.retry("m1", 1))
		if l.gate(fire).State != model.ShardRetracting || len(l.view().Run("m1").WaitsFor) != 1 {
			t.Fatalf("gate %s", l.gate(fire).State)
		}
		return l, fire
	}
	t.Run("it comes back", func(t *testing.T) {
		l, fire := setup(t)
		l.took(l.report(l.gate(fire), ReportNever, ""))
		if got := strings.Join(work(l, "m1", nil), " "); got != "b/0" || l.view().Run("m1").State != model.RunSucceeded {
			t.Errorf("ran %s", got)
		}
		if cond := l.view().Run(fire.ID).Condition; len(cond) != 1 || cond[0] != "m1" {
			t.Errorf("the fire waits for %v", cond)
		}
	})
	t.Run("it had started", func(t *testing.T) {
		l, fire := setup(t)
		l.took(l.report(l.gate(fire), ReportStarted, ""))
		if run := l.view().Run("m1"); run.State != model.RunCancelled || run.Reason != model.ReasonOverlap {
			t.Errorf("run %s: %s", run.State, run.Reason)
		}
		checkInvariants(t, l.view())
	})
}

// TestTimeoutRuns: a run is ended at its deadline and not before, and a retry
// gets the whole time again.
func TestTimeoutRuns(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	s := spec("j", 0, task("a"), task("b", "a"))
	s.Timeout = model.Duration(10 * second)
	l.put(s)
	l.took(l.start("j", "m1"))
	late := func() error { return l.one(model.OpTimeoutRuns, TimeoutRuns{l.now, []string{"m1"}}) }
	if l.view().Run("m1").Deadline != 0 || late() == nil {
		t.Error("a run that has not started has a deadline")
	}
	gate := l.armed("m1", "a", "n1")
	l.took(l.report(gate, ReportStarted, ""))
	if d := l.view().Run("m1").Deadline; d != l.now+10*second {
		t.Fatalf("deadline %s", d)
	}
	l.now += 9 * second
	if !errors.Is(late(), model.ErrStale) {
		t.Error("ended before its deadline")
	}
	l.now += second
	l.took(late())
	if s := l.view().Shard("m1", "a", 0); s.Why != model.WhyCancel {
		t.Errorf("the process is not killed: %+v", s)
	}
	l.took(l.report(l.view().Shard("m1", "a", 0), ReportEnded, model.AttemptCancelled))
	if run := l.view().Run("m1"); run.State != model.RunFailed || run.Reason != ReasonTimedOut {
		t.Errorf("run %s: %s", run.State, run.Reason)
	}
	l.now += second
	l.took(l.retry("m1", 1))
	if run := l.view().Run("m1"); run.Deadline != l.now+10*second || run.TimedOut || run.Reason != "" {
		t.Errorf("taken up: %+v", run)
	}
	work(l, "m1", nil)
	if run := l.view().Run("m1"); run.State != model.RunSucceeded {
		t.Errorf("run %s", run.State)
	}
}

// TestARetryAfterOneThatNeverBegan: what had succeeded is not done over.
func TestARetryAfterOneThatNeverBegan(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("j", 1, sharded("a", model.Shards{Count: 3})))
	if err := l.start("j", "m1"); err != nil {
		t.Fatal(err)
	}
	work(l, "m1", map[string]bool{"a/1": true})
	run := l.fired("j", on("n1"))
	l.took(l.retry("m1", 1))
	l.must(model.OpCancelRun, CancelRun{At: l.now, ID: "m1"})
	g := l.gate(run)
	if g != nil {
		_ = l.report(g, ReportNever, "")
	}
	if r := l.view().Run(run.ID); r != nil {
		l.must(model.OpCancelRun, CancelRun{At: l.now, ID: run.ID})
	}
	l.took(l.retry("m1", 2))
	got := work(l, "m1", nil)
	if len(got) != 1 {
		t.Errorf("ran %v, want a/1 only", got)
	}
}

// TestARetryOfWhatWasToBeDoneOver: shards whose turn never came are not taken for
// done because they were, before the task they depend on was done over.
func TestARetryOfWhatWasToBeDoneOver(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	b := conditional("b", model.RunIfAllDone, "a")
	b.Shards = &model.Shards{Count: 3, MaxParallel: 1}
	l.put(spec("j", 0, task("a"), b))
	if err := l.start("j", "m1"); err != nil {
		t.Fatal(err)
	}
	work(l, "m1", map[string]bool{"a/0": true})
	l.took(l.retry("m1", 1))
	// a is done over and succeeds; then b's first shard is put up, and the run cancelled
	a := l.view().Shard("m1", "a", 0)
	l.took(l.arm(a, "n1"))
	l.took(l.report(l.view().Shard("m1", "a", 0), ReportEnded, model.AttemptSucceeded))
	l.must(model.OpCancelRun, CancelRun{At: l.now, ID: "m1"})
	l.took(l.retry("m1", 2))
	got := work(l, "m1", nil)
	if len(got) != 3 {
		t.Errorf("b has to be done over whole, since a was; ran %v", got)
	}
}
