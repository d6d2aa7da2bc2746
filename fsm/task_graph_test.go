package fsm

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// finish runs a graph: it arms whatever is pending and ends it as the plan says,
// until nothing is pending. It returns the order in which tasks started.
func finish(l *lab, run string, plan map[string]string) []string {
	l.t.Helper()
	var order []string
	for {
		var next *model.Shard
		for s := range l.view().Shards(run) {
			if s.State == model.ShardPending {
				next = s
				break
			}
		}
		if next == nil {
			return order
		}
		order = append(order, next.Task)
		l.took(l.arm(next, "n1"))
		outcome := model.AttemptSucceeded
		if o := plan[next.Task]; o != "" {
			outcome = o
		}
		l.took(l.report(l.view().Shard(run, next.Task, 0), ReportEnded, outcome))
	}
}

// TestGraphs: what runs, in which order, and how the run and its tasks end.
func TestGraphs(t *testing.T) {
	diamond := []model.Task{task("a"), task("b", "a"), task("c", "a"), task("d", "b", "c")}
	for _, c := range []struct {
		name  string
		tasks []model.Task
		plan  map[string]string
		order string
		state model.RunState
		ends  map[string]model.TaskState
	}{
		{"diamond", diamond, nil, "a b c d", model.RunSucceeded, nil},
		{"diamond, one side fails", diamond, map[string]string{"b": model.AttemptFailed}, "a b c", model.RunFailed,
			map[string]model.TaskState{"b": model.TaskFailed, "d": model.TaskUpstreamFailed}},
		{"diamond, the top fails", diamond, map[string]string{"a": model.AttemptTimeout}, "a", model.RunFailed,
			map[string]model.TaskState{"a": model.TaskFailed, "b": model.TaskUpstreamFailed, "c": model.TaskUpstreamFailed, "d": model.TaskUpstreamFailed}},
		{"diamond, the end fails", diamond, map[string]string{"d": model.AttemptFailed}, "a b c d", model.RunFailed,
			map[string]model.TaskState{"d": model.TaskFailed}},
		{"two roots, the gate is the file's first", []model.Task{task("z"), task("a"), task("m", "a", "z")}, nil, "z a m", model.RunSucceeded, nil},
		{"a root fails beside a branch", []model.Task{task("a"), task("b"), task("c", "b")}, map[string]string{"a": model.AttemptFailed}, "a b c", model.RunFailed,
			map[string]model.TaskState{"a": model.TaskFailed}},
		{"file order against the graph", []model.Task{task("c", "b"), task("b", "a"), task("a")}, nil, "a b c", model.RunSucceeded, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := newLab(t)
			l.node("n1", 1)
			l.put(spec("j", 1, c.tasks...))
			run := l.fired("j", nil)
			order := finish(l, run.ID, c.plan)
			if got := strings.Join(order, " "); got != c.order {
				t.Errorf("ran %s, want %s", got, c.order)
			}
			want := map[string]model.TaskState{}
			for _, task := range c.tasks {
				want[task.Name] = model.TaskSucceeded
			}
			maps.Copy(want, c.ends)
			got := map[string]model.TaskState{}
			for task := range l.view().Tasks(run.ID) {
				got[task.Name] = task.State
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("tasks (-want +got):\n%s", diff)
			}
			if r := l.view().Run(run.ID); r.State != c.state {
				t.Errorf("run is %s, want %s", r.State, c.state)
			}
			checkInvariants(t, l.view())
		})
	}
}

// TestDeepGraph: ten thousand tasks in a row end when the first fails,
// also when the file lists them in the worst order.
func TestDeepGraph(t *testing.T) {
	const depth = model.MaxTasks
	tasks := []model.Task{task("t0")}
	for i := 1; i < depth; i++ {
		tasks = append(tasks, task(fmt.Sprint("t", i), fmt.Sprint("t", i-1)))
	}
	slices.Reverse(tasks)
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("j", 1, tasks...))
	run := l.fired("j", on("n1"))
	l.took(l.report(l.gate(run), ReportEnded, model.AttemptFailed))
	l.finishBacklog()
	if r := l.view().Run(run.ID); r.State != model.RunFailed || r.TasksDone != depth {
		t.Errorf("run is %s with %d of %d tasks done", r.State, r.TasksDone, depth)
	}
}

// TestCancelWhileTheGraphRuns: what has not started ends, what runs is killed.
func TestCancelWhileTheGraphRuns(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("j", 1, task("a"), task("b", "a"), task("c", "a"), task("d", "a"), task("e", "b", "c", "d")))
	run := l.fired("j", on("n1"))
	l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
	l.took(l.report(l.armed(run.ID, "b", "n1"), ReportStarted, ""))
	l.armed(run.ID, "c", "n1")
	l.must(model.OpCancelRun, CancelRun{l.now, run.ID})
	want := map[string]model.ShardState{"a": model.ShardSucceeded, "b": model.ShardRunning, "c": model.ShardRetracting, "d": model.ShardCancelled}
	got := map[string]model.ShardState{}
	for s := range l.view().Shards(run.ID) {
		got[s.Task] = s.State
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("shards (-want +got):\n%s", diff)
	}
	checkInvariants(t, l.view())
	l.took(l.report(l.view().Shard(run.ID, "c", 0), ReportNever, ""))
	l.took(l.report(l.view().Shard(run.ID, "b", 0), ReportEnded, model.AttemptCancelled))
	if r := l.view().Run(run.ID); r.State != model.RunCancelled {
		t.Errorf("run is %s", r.State)
	}
	if err := l.apply(model.OpCancelRun, CancelRun{l.now, run.ID}).Err; !errors.Is(err, model.ErrEnded) {
		t.Errorf("cancelled again: %v", err)
	}
	checkInvariants(t, l.view())
}

func TestPutJobs(t *testing.T) {
	t.Run("all or nothing", func(t *testing.T) {
		l := newLab(t)
		before := l.hash()
		bad := spec("b", 0)
		bad.Tasks[0].DependsOn = []string{"nobody"}
		r := l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: spec("a", 0)}, {Spec: bad}}})
		if !errors.Is(r.Err, model.ErrInvalid) || l.hash() != before {
			t.Errorf("answer %v, changed %v", r.Err, l.hash() != before)
		}
	})
	t.Run("twice in one request", func(t *testing.T) {
		l := newLab(t)
		r := l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: spec("a", 0)}, {Spec: spec("a", 0)}}})
		if !errors.Is(r.Err, model.ErrInvalid) || l.view().Job(key("a")) != nil {
			t.Errorf("answer %v", r.Err)
		}
	})
	t.Run("the same content makes no version", func(t *testing.T) {
		l := newLab(t)
		first, again := l.put(spec("a", 1)), l.put(spec("a", 1))
		want := []model.PutResult{{Job: key("a"), Version: 1, Created: true, Changed: true}, {Job: key("a"), Version: 1, Created: false, Changed: false}}
		if diff := cmp.Diff(want, []model.PutResult{first, again}); diff != "" {
			t.Error(diff)
		}
	})
	t.Run("only on top of the version that was seen", func(t *testing.T) {
		l := newLab(t)
		l.put(spec("a", 0))
		changed := spec("a", 0)
		changed.Description = "new"
		for version, want := range map[uint64]error{2: model.ErrConflict, 1: nil} {
			r := l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: changed, Version: version}}})
			if !errors.Is(r.Err, want) || (r.Err == nil) != (want == nil) {
				t.Errorf("version %d: %v", version, r.Err)
			}
			changed = spec("a", 0)
			changed.Description = "newer"
			if want == nil {
				break
			}
		}
	})
	t.Run("first instants must lie ahead", func(t *testing.T) {
		l := newLab(t)
		for _, next := range [][]model.Time{nil, {l.now}, {l.now - 1}, {l.now + 1, l.now + 1}} {
			if r := l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: spec("a", 1), Next: next}}}); !errors.Is(r.Err, model.ErrInvalid) {
				t.Errorf("first instants %v: %v", next, r.Err)
			}
		}
	})
}

func TestRetryingOneOfTwoFailuresKeepsTheOrderAndRepeatsNoRollback(t *testing.T) {
	for _, slowHasEnded := range []bool{true, false} {
		undo := process("undo", "join", "slow")
		undo.RunIf = model.RunIfAnyFailed
		l := pipelineLab(t, spec("j", 0, process("a"), process("b"), process("slow"), process("join", "a", "b"), undo))
		l.exit("r", "a", "n1", 1)
		l.exit("r", "b", "n1", 1)
		if slowHasEnded {
			work(l, "r", nil)
		}
		l.must(model.OpRetryShards, RetryShards{At: l.now, ID: "r", Task: "a", Seen: l.index})
		if slowHasEnded {
			l.wantStates("r", "running: a=pending b=failed join=upstream_failed slow=succeeded undo=succeeded")
		} else {
			l.exit("r", "slow", "n1", 0)
			l.wantStates("r", "running: a=pending b=failed join=waiting slow=succeeded undo=waiting")
		}
	}
}

func TestRetriesOfSingleTasksKeepTheOrder(t *testing.T) {
	undo, report := process("undo", "join", "c"), process("report", "a", "undo")
	undo.RunIf, report.RunIf = model.RunIfAnyFailed, model.RunIfAllDone
	l := pipelineLab(t, spec("j", 0, process("a"), process("b"), process("c"), process("join", "a", "b"), undo, report))
	work(l, "r", map[string]bool{"a/0": true, "b/0": true, "c/0": true})
	retry := func(task string) error {
		return l.apply(model.OpRetryShards, RetryShards{At: l.now, ID: "r", Task: task, Seen: l.index}).Err
	}
	l.took(retry("a"))
	l.wantRefusal(retry("c"), "task a, which comes before task undo, is being retried")
	l.wantStates("r", "running: a=pending b=failed c=failed join=upstream_failed report=waiting undo=succeeded")
	l.took(retry("b"))
	l.took(retry("c"))
	work(l, "r", nil)
	l.wantStates("r", "succeeded: a=succeeded b=succeeded c=succeeded join=succeeded report=succeeded undo=skipped")
}
