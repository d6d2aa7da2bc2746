package fsm

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// running returns a lab in which run m1 of a job j with these tasks has been started.
func running(t *testing.T, tasks ...model.Task) *lab {
	l := newLab(t)
	l.node("n1", 1)
	l.node("n2", 1)
	l.put(spec("j", 0, tasks...))
	l.took(l.start("j", "m1"))
	return l
}

// end runs one shard of m1 on n1.
func (l *lab) end(task string, index int, outcome string) {
	l.t.Helper()
	if s := l.view().Shard("m1", task, index); s.State == model.ShardPending {
		l.took(l.arm(s, "n1"))
	}
	l.took(l.report(l.view().Shard("m1", task, index), ReportEnded, outcome))
}

func (l *lab) wantWork(fails map[string]bool, state model.RunState, order ...string) {
	l.t.Helper()
	if diff := cmp.Diff(order, work(l, "m1", fails)); diff != "" || l.view().Run("m1").State != state {
		l.t.Errorf("the run is %s, want %s; what ran (-want +got):\n%s", l.view().Run("m1").State, state, diff)
	}
	checkInvariants(l.t, l.view())
}

func (l *lab) placeable() (indexes []int) {
	for s := range l.view().Pending() {
		indexes = append(indexes, s.Index)
	}
	return indexes
}

func TestEmptyListsMakeNoShards(t *testing.T) {
	for name, empty := range map[string]model.Shards{
		"items": {NoItems: true}, "items in five": {NoItems: true, Count: 5}, "items over nodes": {NoItems: true, PerNode: true},
		"range": {Range: &[2]int64{0, 0}}, "range in five": {Range: &[2]int64{7, 7}, Count: 5},
	} {
		t.Run(name, func(t *testing.T) {
			l := running(t, sharded("gate", empty), sharded("root", empty), sharded("later", empty, "gate"), task("last", "later", "root"))
			l.wantWork(nil, model.RunSucceeded, "gate/0", "last/0")
			for _, name := range []string{"gate", "root", "later"} {
				if rt := l.view().Task("m1", name); rt.State != model.TaskSucceeded || rt.Shards+rt.Done != 0 || rt.Reason != model.ReasonEmpty || l.view().Shard("m1", name, 0) != nil {
					t.Errorf("task %+v", rt)
				}
			}
		})
	}
}

// A node still decides whether a fire with nothing to do has run.
func TestEmptyGateOfASchedule(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("j", 1, sharded("a", model.Shards{NoItems: true})))
	run := l.fired("j", on("n1"))
	if f := l.view().Fire(key("j"), run.ScheduledAt); f.Outcome != "" {
		t.Fatalf("before its time the fire is %s", f.Outcome)
	}
	l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
	if f := l.view().Fire(key("j"), run.ScheduledAt); f.Outcome != model.OutcomeRan || l.view().Run(run.ID).State != model.RunSucceeded {
		t.Errorf("the fire is %s, its run %s", f.Outcome, l.view().Run(run.ID).State)
	}
	checkInvariants(t, l.view())
}

func TestNamesOfShards(t *testing.T) {
	long := strings.Repeat("数", 50)
	for _, c := range []struct {
		shards model.Shards
		want   []string
	}{
		{model.Shards{Count: 2}, []string{"", ""}},
		{model.Shards{Names: []string{"eu", "us"}}, []string{"eu", "us"}},
		{model.Shards{Names: []string{"low", "high"}, Range: &[2]int64{0, 10}}, []string{"low", "high"}},
		{model.Shards{Count: 2, Range: &[2]int64{-1, 2}}, []string{"-1..0", "1"}},
		{model.Shards{Items: []string{"acme", long}}, []string{"acme", long[:123] + "…"}},
		{model.Shards{Count: 2, Items: []string{"a", "b", "c"}}, []string{"a..b", "c"}},
		{model.Shards{PerNode: true}, []string{"n1", "n2"}},
	} {
		l := running(t, sharded("a", c.shards))
		work(l, "m1", nil)
		var got []string
		for s := range l.view().Shards("m1") {
			got = append(got, s.Label)
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%+v:\n%s", c.shards, diff)
		}
	}
}

func TestShardOfANodeThatIsAway(t *testing.T) {
	for name, c := range map[string]struct {
		shards model.Shards
		onLoss string
		shard  model.ShardState
		run    model.RunState
	}{
		"fails":           {model.Shards{}, "", model.ShardFailed, model.RunFailed},
		"is skipped":      {model.Shards{}, model.OnLossSkip, model.ShardSkipped, model.RunSucceeded},
		"moves its part":  {model.Shards{Range: &[2]int64{0, 10}}, "", model.ShardSucceeded, model.RunSucceeded},
		"wants each node": {model.Shards{Range: &[2]int64{0, 10}, AbsentNodes: model.AbsentFail}, "", model.ShardFailed, model.RunFailed},
	} {
		t.Run(name, func(t *testing.T) {
			c.shards.PerNode = true
			each := sharded("a", c.shards)
			each.OnNodeLoss = c.onLoss
			l := running(t, each)
			l.took(l.cut(l.view().Shard("m1", "a", 0), "n1", "n2"))
			l.took(l.displace(l.view().Shard("m1", "a", 1), DisplaceStrand))
			work(l, "m1", nil)
			s := l.view().Shard("m1", "a", 1)
			if s.State != c.shard || l.view().Run("m1").State != c.run || s.Current.Node == "n2" {
				t.Errorf("the shard is %s on %q, the run %s", s.State, s.Current.Node, l.view().Run("m1").State)
			}
		})
	}
}

func TestMaxParallelOfARunningRun(t *testing.T) {
	l := running(t, sharded("a", model.Shards{Count: 8, MaxParallel: 2}))
	set := func(n int, want ...int) {
		t.Helper()
		l.must(model.OpSetParallel, SetParallel{l.now, "m1", "a", n})
		if diff := cmp.Diff(want, l.placeable()); diff != "" {
			t.Errorf("with %d (-want +got):\n%s", n, diff)
		}
		checkInvariants(t, l.view())
	}
	set(5, 0, 1, 2, 3, 4)
	l.took(l.arm(l.view().Shard("m1", "a", 3), "n1"))
	l.took(l.arm(l.view().Shard("m1", "a", 4), "n1"))
	set(1)
	if err := l.arm(l.view().Shard("m1", "a", 0), "n1"); !errors.Is(err, model.ErrStale) {
		t.Errorf("a plan from before the change: %v", err)
	}
	l.end("a", 3, model.AttemptSucceeded)
	set(1)
	l.end("a", 4, model.AttemptSucceeded)
	set(1, 0)
	set(0, 0, 1)
	l.wantWork(nil, model.RunSucceeded, "a/0", "a/1", "a/2", "a/5", "a/6", "a/7")
	if err := l.apply(model.OpSetParallel, SetParallel{l.now, "m1", "a", 3}).Err; !errors.Is(err, model.ErrEnded) {
		t.Errorf("after the end: %v", err)
	}
}

func (l *lab) retryShards(task string, shards ...int) error {
	return l.apply(model.OpRetryShards, RetryShards{l.now, "m1", task, shards, l.index}).Err
}

func TestRetryShardsWhileTheTaskRuns(t *testing.T) {
	l := running(t, sharded("a", model.Shards{Count: 5, MaxParallel: 2}), task("b", "a"))
	l.end("a", 0, model.AttemptFailed)
	l.end("a", 1, model.AttemptFailed)
	cmd := RetryShards{l.now, "m1", "a", nil, l.index}
	l.must(model.OpRetryShards, cmd)
	if diff := cmp.Diff([]int{2, 3}, l.placeable()); diff != "" {
		t.Errorf("max_parallel holds for them too:\n%s", diff)
	}
	l.end("a", 2, model.AttemptSucceeded)
	l.end("a", 0, model.AttemptFailed)
	if err := l.apply(model.OpRetryShards, cmd).Err; !errors.Is(err, model.ErrConflict) {
		t.Errorf("the same command again: %v", err)
	}
	l.took(l.retryShards("a", 0))
	l.wantWork(nil, model.RunSucceeded, "a/1", "a/0", "a/3", "a/4", "b/0")
	if rt, s := l.view().Task("m1", "a"), l.view().Shard("m1", "a", 0); rt.Reason != "" || rt.Done != 5 || s.Current.Number != 3 {
		t.Errorf("task %+v, attempt %d", rt, s.Current.Number)
	}
}

func TestRetryShardsOfARunThatHasFailed(t *testing.T) {
	tidy := task("tidy", "a")
	tidy.RunIf = model.RunIfAllDone
	l := running(t, sharded("a", model.Shards{Count: 3}), task("other"), task("b", "a"), task("both", "a", "other"), tidy)
	l.wantWork(map[string]bool{"a/0": true, "a/2": true, "other/0": true}, model.RunFailed, "a/0", "a/1", "a/2", "other/0", "tidy/0")
	for want, shard := range map[error]int{model.ErrConflict: 1, model.ErrNotFound: 3} {
		if err := l.retryShards("a", shard); !errors.Is(err, want) {
			t.Errorf("shard %d: %v", shard, err)
		}
	}
	l.took(l.retryShards("a", 2))
	l.wantWork(nil, model.RunFailed, "a/2", "tidy/0")
	l.took(l.retryShards("a"))
	l.wantWork(nil, model.RunFailed, "a/0", "b/0", "tidy/0")
	l.took(l.retryShards("other"))
	l.wantWork(nil, model.RunSucceeded, "other/0", "both/0")
}

func (l *lab) updateTo(tasks ...model.Task) error {
	return l.apply(model.OpUpdateRun, UpdateRun{l.now, "m1", l.put(spec("j", 0, tasks...)).Version}).Err
}

func TestUpdateRun(t *testing.T) {
	l := running(t, task("a"), task("b", "a"), task("c", "a"), task("d", "b", "c"), task("gone", "d"))
	l.end("a", 0, model.AttemptSucceeded)
	l.took(l.arm(l.view().Shard("m1", "b", 0), "n1"))
	stale := Placement{AttemptRef: l.view().Shard("m1", "c", 0).Ref(), Node: "n1", Incarnation: 1, Version: 1}
	l.took(l.updateTo(task("a"), task("b", "a"), sharded("c", model.Shards{Count: 2}, "a"), task("new", "b"), task("d", "new", "c")))
	if err := l.one(model.OpArmShards, ArmShards{l.now, []Placement{stale}}); !errors.Is(err, model.ErrStale) {
		t.Errorf("a plan by the rules of the old version: %v", err)
	}
	l.end("b", 0, model.AttemptSucceeded)
	l.wantWork(nil, model.RunSucceeded, "c/0", "c/1", "new/0", "d/0")
	if run := l.view().Run("m1"); run.Version != 2 || l.view().Task("m1", "gone") != nil {
		t.Errorf("run %+v", run)
	}
}

func TestUpdateRunRefused(t *testing.T) {
	program := func(name, command string, deps ...string) model.Task {
		return model.Task{Name: name, Driver: model.DriverExec, Command: command, DependsOn: deps}
	}
	a, b, c := program("a", "x"), program("b", "x", "a"), program("c", "x", "b")
	for want, tasks := range map[string][]model.Task{
		"task a has been on a node":                  {program("b", "x"), c},
		"task a has begun, so that its depends_on":   {task("first"), program("a", "x", "first"), b, c},
		"task b is changed, and is on a node now":    {a, program("b", "y", "a"), c},
		"the output of task a is read, which was no": {a, b, program("c", "${tasks.a.output}", "b")},
	} {
		l := running(t, a, b, c)
		l.end("a", 0, model.AttemptSucceeded)
		l.took(l.arm(l.view().Shard("m1", "b", 0), "n1"))
		if err := l.updateTo(tasks...); !errors.Is(err, model.ErrConflict) || !strings.Contains(fmt.Sprint(err), want) || l.view().Run("m1").Version != 1 {
			t.Errorf("want %q, got %v", want, err)
		}
	}
}

// By rule 23 its node may start the next run as soon as that attempt has ended.
func TestARunOfOneHeldShardGetsNoMoreTasks(t *testing.T) {
	l := running(t, task("a"))
	l.took(l.arm(l.view().Shard("m1", "a", 0), "n1"))
	if err := l.updateTo(task("a"), task("b", "a")); !errors.Is(err, model.ErrConflict) {
		t.Errorf("got %v", err)
	}
}

// Those who throttle a task often do so because its shards fail.
func TestALowerMaxParallelHoldsForFurtherAttempts(t *testing.T) {
	for name, end := range map[string]func(*lab, *model.Shard){
		"failed":       func(l *lab, s *model.Shard) { l.took(l.report(s, ReportEnded, model.AttemptFailed)) },
		"lost":         func(l *lab, s *model.Shard) { l.took(l.displace(s, DisplaceLose)) },
		"never":        func(l *lab, s *model.Shard) { l.took(l.report(s, ReportNever, "")) },
		"failed start": func(l *lab, s *model.Shard) { l.failStart(s, model.FaultOfNode, true) },
	} {
		t.Run(name, func(t *testing.T) {
			a := sharded("a", model.Shards{Count: 3})
			a.Retry.Attempts = 2
			l := running(t, a)
			for i := range 3 {
				l.took(l.arm(l.view().Shard("m1", "a", i), "n1"))
			}
			l.must(model.OpSetParallel, SetParallel{l.now, "m1", "a", 1})
			for _, i := range []int{1, 0, 2} {
				end(l, l.view().Shard("m1", "a", i))
				checkInvariants(t, l.view())
			}
			if diff := cmp.Diff([]int{2}, l.placeable()); diff != "" {
				t.Errorf("may be placed (-want +got):\n%s", diff)
			}
			l.wantWork(nil, model.RunSucceeded, "a/2", "a/0", "a/1")
		})
	}
}

func TestARetriedShardHasAllItsStartsAgain(t *testing.T) {
	l := running(t, task("a"))
	failStart := func() {
		l.took(l.arm(l.view().Shard("m1", "a", 0), "n1"))
		l.failStart(l.view().Shard("m1", "a", 0), model.FaultOfNode, true)
	}
	for range maxFailedStarts + 1 {
		failStart()
	}
	l.took(l.retryShards("a"))
	failStart()
	l.wantWork(nil, model.RunSucceeded, "a/0")
}

// Programs of that format do not read the field.
func TestTheVersionOfAPlacementDoesNotCountBeforeItsFormat(t *testing.T) {
	l := emptyLab(t)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.FeatureTriggers.Format()})
	l.node("n1", 1)
	l.put(spec("j", 0, task("a")))
	l.took(l.start("j", "m1"))
	l.took(l.one(model.OpArmShards, ArmShards{l.now, []Placement{{AttemptRef: l.view().Shard("m1", "a", 0).Ref(), Node: "n1", Incarnation: 1, Version: 2}}}))
}

func TestAnUpdatedRunKnowsWhichParamsItWasGiven(t *testing.T) {
	l, s := newLab(t), spec("j", 0)
	s.Params = []model.Param{{Name: "given"}, {Name: "kept", Default: new("1")}, {Name: "gone", Default: new("1")}}
	l.put(s)
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "m1", Job: key("j"), Params: map[string]string{"given": "x"}})
	s.Params[2].Name = "new"
	l.must(model.OpUpdateRun, UpdateRun{l.now, "m1", l.put(s).Version})
	if diff := cmp.Diff([]string{"kept", "new"}, l.view().Run("m1").Defaulted); diff != "" {
		t.Error(diff)
	}
}

// A node refuses an attempt whose number it knows.
func TestATaskStaysWhoseShardsAreGone(t *testing.T) {
	list := model.Task{Name: "list", Driver: model.DriverExec, Command: "x", DependsOn: []string{"first"}, RunIf: model.RunIfAllDone}
	each := sharded("each", model.Shards{ItemsFrom: "list"}, "list")
	l := running(t, task("first"), list, each)
	for _, items := range [][]string{{"x"}, nil} {
		l.end("first", 0, model.AttemptFailed)
		l.took(l.arm(l.view().Shard("m1", "list", 0), "n1"))
		l.took(l.one(model.OpReportAttempts, ReportAttempts{l.now, "n1", 1, []AttemptReport{{
			AttemptRef: l.view().Shard("m1", "list", 0).Ref(), Kind: ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}, Items: items, Listed: true,
		}}}))
		work(l, "m1", nil)
		l.took(l.retryShards("first"))
	}
	if err := l.updateTo(task("first"), list); !errors.Is(err, model.ErrConflict) {
		t.Errorf("got %v", err)
	}
}

func TestAnUpdatedRunHasTheNewDurations(t *testing.T) {
	l, s := newLab(t), spec("j", 0, task("a"), task("b", "a"))
	s.Timeout, s.ExpectedDuration = model.Duration(20*second), model.Duration(10*second)
	l.node("n1", 1)
	l.put(s)
	l.took(l.start("j", "m1"))
	l.end("a", 0, model.AttemptSucceeded)
	l.now += second
	s.Timeout, s.ExpectedDuration = model.Duration(200*second), model.Duration(100*second)
	l.must(model.OpUpdateRun, UpdateRun{l.now, "m1", l.put(s).Version})
	if r := l.view().Run("m1"); r.Deadline != r.StartedAt+200*second || r.SlowAt != r.StartedAt+100*second {
		t.Errorf("started at %s, slow at %s, deadline %s", r.StartedAt, r.SlowAt, r.Deadline)
	}
}

func TestAnUpdateOfAHugeRunIsRefused(t *testing.T) {
	l := newLab(t)
	l.put(spec("a", 0))
	l.took(l.start("a", "r"))
	c := l.store.state.Load().change(l.index + 1)
	for shards, want := range map[int]string{MaxUpdatedShards: "<nil>", MaxUpdatedShards + 1: "conflict"} {
		c.putTask(&model.RunTask{RunID: "r", Name: "main", Made: shards})
		if got := sentinel(c.checkUpdateSize(c.Run("r"))); got != want {
			t.Errorf("%d shards: %s, want %s", shards, got, want)
		}
	}
}
