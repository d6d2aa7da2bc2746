package fsm

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// work arms and ends everything that is pending of a run, until nothing is. A
// shard ends as fails says, by "task/index".
func work(l *lab, run string, fails map[string]bool) []string {
	l.t.Helper()
	var order []string
	for {
		var next *model.Shard
		for s := range l.view().Shards(run) {
			if s.State == model.ShardPending && !s.Deferred {
				next = s
				break
			}
		}
		if next == nil {
			return order
		}
		if next.Uncut {
			l.took(l.cut(next, l.view().readyNodes()...))
			continue
		}
		name := fmt.Sprintf("%s/%d", next.Task, next.Index)
		order = append(order, name)
		node := "n1"
		if next.NodeID != "" {
			node = next.NodeID
		}
		l.took(l.arm(next, node))
		outcome := model.AttemptSucceeded
		if fails[name] {
			outcome = model.AttemptFailed
		}
		l.took(l.report(l.view().Shard(run, next.Task, next.Index), ReportEnded, outcome))
		checkInvariants(l.t, l.view())
	}
}

func states(l *lab, run string) string {
	var parts []string
	for rt := range l.view().Tasks(run) {
		parts = append(parts, rt.Name+":"+string(rt.State))
	}
	return strings.Join(parts, " ")
}

func conditional(name, runIf string, deps ...string) model.Task {
	t := task(name, deps...)
	t.RunIf = runIf
	return t
}

// TestRunIf: what runs after what came to what.
func TestRunIf(t *testing.T) {
	for _, c := range []struct {
		name  string
		tasks []model.Task
		fails []string
		want  string
		state model.RunState
		why   map[string]string
	}{
		{"all_done after a failure", []model.Task{task("a"), conditional("z", model.RunIfAllDone, "a")}, []string{"a"},
			"a:failed z:succeeded", model.RunFailed, nil},
		{"all_done waits for all", []model.Task{task("a"), task("b", "a"), conditional("z", model.RunIfAllDone, "a", "b")}, []string{"a"},
			"a:failed b:upstream_failed z:succeeded", model.RunFailed, map[string]string{"b": "task a failed"}},
		{"any_failed without a failure", []model.Task{task("a"), conditional("z", model.RunIfAnyFailed, "a")}, nil,
			"a:succeeded z:skipped", model.RunSucceeded, map[string]string{"z": "nothing failed"}},
		{"any_failed after a failure", []model.Task{task("a"), task("b"), conditional("z", model.RunIfAnyFailed, "a", "b")}, []string{"b"},
			"a:succeeded b:failed z:succeeded", model.RunFailed, nil},
		{"any_failed after something that could not run", []model.Task{task("a"), task("b", "a"), conditional("z", model.RunIfAnyFailed, "b")}, []string{"a"},
			"a:failed b:upstream_failed z:succeeded", model.RunFailed, nil},
		{"a skipped task skips what needs it", []model.Task{task("a"), conditional("b", model.RunIfAnyFailed, "a"), task("c", "b"), conditional("d", model.RunIfAllDone, "c")}, nil,
			"a:succeeded b:skipped c:skipped d:succeeded", model.RunSucceeded, map[string]string{"c": "task b was skipped"}},
		{"a failure names its origin through a chain", []model.Task{task("a"), task("b", "a"), task("c", "b"), task("d", "c")}, []string{"a"},
			"a:failed b:upstream_failed c:upstream_failed d:upstream_failed", model.RunFailed, map[string]string{"d": "task a failed"}},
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
				fails[f+"/0"] = true
			}
			work(l, "m1", fails)
			if got := states(l, "m1"); got != c.want {
				t.Errorf("got  %s\nwant %s", got, c.want)
			}
			if run := l.view().Run("m1"); run.State != c.state {
				t.Errorf("the run is %s, want %s", run.State, c.state)
			}
			for name, why := range c.why {
				if rt := l.view().Task("m1", name); rt.Reason != why {
					t.Errorf("%s because %q, want %q", name, rt.Reason, why)
				}
			}
		})
	}
}

// TestSlices: how things are cut, and that every piece is there once.
func TestSlices(t *testing.T) {
	for _, c := range []struct {
		n      int64
		count  int
		pieces int
		last   int64
	}{
		{10_000, 5, 5, 2000}, {10, 3, 3, 2}, {10, 6, 5, 2}, {3, 5, 3, 1}, {1, 10, 1, 1}, {9_999, 200, 200, 49}, {1 << 62, 7, 7, 658812288346769698},
	} {
		pieces := model.PiecesOf(c.n, c.count)
		if pieces != c.pieces {
			t.Errorf("%d in %d: %d pieces, want %d", c.n, c.count, pieces, c.pieces)
			continue
		}
		at := int64(0)
		for i := range pieces {
			slice := (&model.Shards{Range: &[2]int64{0, c.n}}).Slice(i, pieces, nil)
			start, end := slice.Start, slice.End
			if start != at || end <= start {
				t.Errorf("%d in %d: piece %d is [%d, %d) after %d", c.n, c.count, i, start, end, at)
			}
			at = end
			if i == pieces-1 && (end != c.n || end-start != c.last) {
				t.Errorf("%d in %d: the last piece is [%d, %d), want %d", c.n, c.count, start, end, c.last)
			}
		}
	}
}

func sharded(name string, s model.Shards, deps ...string) model.Task {
	t := task(name, deps...)
	t.Shards = &s
	return t
}

// TestShardsOfATask: each form makes the shards that it says, with their parts.
func TestShardsOfATask(t *testing.T) {
	for _, c := range []struct {
		name   string
		shards model.Shards
		want   []string // start-end items
	}{
		{"count", model.Shards{Count: 3}, []string{"0-1", "1-2", "2-3"}},
		{"range", model.Shards{Count: 2, Range: &[2]int64{-3, 4}}, []string{"-3-1", "1-4"}},
		{"items", model.Shards{Items: []string{"a", "b", "c"}}, []string{"0-1 a", "1-2 b", "2-3 c"}},
		{"items in few", model.Shards{Count: 2, Items: []string{"a", "b", "c"}}, []string{"0-2 a,b", "2-3 c"}},
		{"fewer items than shards", model.Shards{Count: 9, Items: []string{"a", "b"}}, []string{"0-1 a", "1-2 b"}},
		{"per node", model.Shards{PerNode: true}, []string{"0-1", "1-2", "2-3"}},
		{"a range over the nodes", model.Shards{PerNode: true, Range: &[2]int64{0, 5}}, []string{"0-2", "2-4", "4-5"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := newLab(t)
			for _, n := range []string{"n1", "n2", "n3", "n4"} {
				l.node(n, 1)
			}
			l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n4", Status: model.NodeDraining, By: "test"})
			l.put(spec("j", 0, sharded("a", c.shards)))
			if err := l.start("j", "m1"); err != nil {
				t.Fatal(err)
			}
			if c.shards.PerNode {
				l.took(l.cut(l.view().Shard("m1", "a", 0), "n1", "n2", "n3"))
			}
			var got []string
			nodes := map[string]bool{}
			for s := range l.view().Shards("m1") {
				v := l.view()
				part, _, _ := v.OpenSlice(s)
				text := fmt.Sprintf("%d-%d", part.Start, part.End)
				if part.Items != nil {
					text += " " + strings.Join(part.Items, ",")
				}
				got = append(got, text)
				nodes[s.NodeID] = true
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Error(diff)
			}
			if c.shards.PerNode != (len(nodes) == 3 && !nodes[""]) {
				t.Errorf("bound to %v", nodes)
			}
			if n := len(work(l, "m1", nil)); n != len(c.want) || l.view().Run("m1").State != model.RunSucceeded {
				t.Errorf("%d shards ran, the run is %s", n, l.view().Run("m1").State)
			}
		})
	}
}

// TestSurplusOfShards: a list that makes too many for its run fails its task, with the
// reason.
func TestSurplusOfShards(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	tasks := append(shardedTasks(4, model.MaxShards), task("list"), sharded("cut", model.Shards{ItemsFrom: "list"}, "list"))
	tasks[4].Driver, tasks[4].Command = model.DriverExec, "list"
	l.put(spec("j", 0, tasks...))
	l.took(l.start("j", "m1"))
	l.finishBacklog()
	l.took(l.arm(l.view().Shard("m1", "list", 0), "n1"))
	s := l.view().Shard("m1", "list", 0)
	l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{{
		AttemptRef: s.Ref(), Kind: ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}, StartedAt: l.now, EndedAt: l.now, Listed: true, Items: many("x", model.MaxItems),
	}}}))
	if rt := l.view().Task("m1", "cut"); rt.State != model.TaskFailed || !strings.Contains(rt.Reason, "the run would have 50001, at most 50000") {
		t.Errorf("the task is %s: %q", rt.State, rt.Reason)
	}
}

// TestRoomOfHistory: the ended runs of a job are bounded by what they take, not only by
// their number, and the last one is kept whatever it takes.
//
//rota:suite long
func TestRoomOfHistory(t *testing.T) {
	const shards = 4000 // with 4 KiB of output each, a quarter of what a job may keep
	l := newLab(t)
	l.must(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: "n1", Name: "n1", Incarnation: 1, Capacity: shards}})
	l.put(spec("j", 0, sharded("a", model.Shards{Count: shards})))
	for i := range 5 {
		id := fmt.Sprint("r", i)
		l.took(l.start("j", id))
		for l.view().Run(id).State != model.RunSucceeded {
			l.armAll("n1")
			report := l.reportsOf("n1", shards, model.AttemptSucceeded)
			for i := range report.Reports {
				report.Reports[i].Tail = make([]byte, model.MaxTail)
			}
			l.must(model.OpReportAttempts, report)
			l.finishBacklog()
		}
	}
	kept := l.runsOf("j")
	stats := l.view().Stats(key("j"))
	if len(kept) != 3 || kept[2].ID != "r4" || stats.Runs != 3 || stats.Bytes > model.MaxHistoryBytes || stats.Bytes < 3*shards*model.MaxTail {
		t.Errorf("%d runs are kept; counted are %d of %d bytes", len(kept), stats.Runs, stats.Bytes)
	}
	checkInvariants(t, l.view())
}

// TestGateOfASchedule: before its gate has started, a scheduled run has one shard
// only; a per_node gate goes where there is room, and is that node's shard then.
func TestGateOfASchedule(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.node("n2", 1)
	l.put(spec("j", 1, sharded("a", model.Shards{PerNode: true}), sharded("b", model.Shards{Count: 4, MaxParallel: 2})))
	run := l.fired("j", on("n2"))
	if gate := l.gate(run); gate.State != model.ShardPending {
		t.Fatalf("the gate is %s before anybody has said for which nodes", gate.State)
	}
	l.took(l.cut(l.gate(run), "n1", "n2"))
	l.took(l.arm(l.gate(run), "n2"))
	count := func() (n int) {
		for range l.view().Shards(run.ID) {
			n++
		}
		return n
	}
	if count() != 1 {
		t.Fatalf("%d shards before the start", count())
	}
	l.took(l.report(l.gate(run), ReportStarted, ""))
	if count() != 4 {
		t.Errorf("%d shards after the start, want 2 and 2", count())
	}
	if a, b := l.view().Shard(run.ID, "a", 0).NodeID, l.view().Shard(run.ID, "a", 1).NodeID; a != "n2" || b != "n1" {
		t.Errorf("bound to %q and %q", a, b)
	}
	if err := l.arm(l.view().Shard(run.ID, "a", 1), "n2"); !errors.Is(err, model.ErrStale) {
		t.Errorf("armed on another node than its own: %v", err)
	}
	l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
	work(l, run.ID, nil)
	if rt := l.view().Task(run.ID, "b"); rt.Done != 4 || l.view().Run(run.ID).State != model.RunSucceeded {
		t.Errorf("task %+v", rt)
	}
}

// TestGateThatNeverStarts: a run of many shards whose gate is given up ends.
func TestGateThatNeverStarts(t *testing.T) {
	for name, end := range map[string]func(*lab, *model.Run){
		"cancelled": func(l *lab, run *model.Run) { l.must(model.OpCancelRun, CancelRun{l.now, run.ID}) },
		"lost for good": func(l *lab, run *model.Run) {
			l.pause("j", true)
			l.took(l.displace(l.gate(run), DisplaceLose))
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLab(t)
			l.node("n1", 1)
			l.put(spec("j", 1, sharded("a", model.Shards{Count: 5}), task("b")))
			run := l.fired("j", on("n1"))
			end(l, run)
			if s := l.gate(run); s != nil && s.State.Held() {
				l.took(l.report(s, ReportNever, ""))
			}
			if got := l.view().Run(run.ID); got == nil || !got.State.Ended() {
				t.Errorf("run %+v", got)
			}
			checkInvariants(t, l.view())
		})
	}
}

// TestStrand: a shard of a node that has gone fails, one of a node that lives does
// not.
func TestStrand(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("j", 0, sharded("a", model.Shards{PerNode: true})))
	if err := l.start("j", "m1"); err != nil {
		t.Fatal(err)
	}
	l.took(l.cut(l.view().Shard("m1", "a", 0), "n1"))
	l.took(l.displace(l.view().Shard("m1", "a", 0), DisplaceStrand))
	if run := l.view().Run("m1"); run.State != model.RunFailed || l.view().Task("m1", "a").Reason == "" {
		t.Errorf("run %+v", run)
	}
	l.put(spec("k", 0))
	if err := l.start("k", "m2"); err != nil {
		t.Fatal(err)
	}
	if err := l.displace(l.view().Shard("m2", "main", 0), DisplaceStrand); !errors.Is(err, model.ErrStale) {
		t.Errorf("a shard of no node: %v", err)
	}
}

// TestItemsFrom: the list of one task cuts another; a list that is not there fails
// it, an empty one ends it.
func TestItemsFrom(t *testing.T) {
	for _, c := range []struct {
		name   string
		report AttemptReport
		want   string
		why    string
	}{
		{"three", AttemptReport{Listed: true, Items: []string{"a", "b", "c"}}, "end:succeeded read:succeeded write:succeeded", ""},
		{"none", AttemptReport{Listed: true}, "end:succeeded read:succeeded write:succeeded", model.ReasonEmpty},
		{"no list", AttemptReport{Output: "x"}, "end:upstream_failed read:failed write:succeeded", "items_from: task write, which is succeeded, has written no list"},
		{"too many", AttemptReport{Listed: true, Items: make([]string, model.MaxItems+1)}, "end:upstream_failed read:failed write:succeeded", "items_from: task write, which is succeeded, has written no list"},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := newLab(t)
			l.node("n1", 1)
			writer := task("write")
			writer.Driver, writer.Command = model.DriverExec, "list"
			l.put(spec("j", 0, writer, sharded("read", model.Shards{ItemsFrom: "write"}, "write"), task("end", "read")))
			if err := l.start("j", "m1"); err != nil {
				t.Fatal(err)
			}
			if v := l.view().Version(key("j"), 1); cmp.Diff(model.Reads{Lists: []string{"write"}}, v.Reads) != "" {
				t.Errorf("reads %+v", v.Reads)
			}
			s := l.armed("m1", "write", "n1")
			c.report.AttemptRef, c.report.Kind, c.report.Outcome = s.Ref(), ReportEnded, model.AttemptSucceeded
			l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{c.report}}))
			ran := work(l, "m1", nil)
			if got := states(l, "m1"); got != c.want || l.view().Task("m1", "read").Reason != c.why {
				t.Errorf("%s, because %q", got, l.view().Task("m1", "read").Reason)
			}
			if c.name == "three" && len(ran) != 4 {
				t.Errorf("ran %v", ran)
			}
			if run := l.view().Run("m1"); run.State == model.RunSucceeded && l.view().Task("m1", "write").Items != nil {
				t.Error("the list outlives the run that succeeded")
			}
		})
	}
}

// TestPerNodeOfAnEmptyList: there is nothing to do, on no node.
func TestPerNodeOfAnEmptyList(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	tasks := []model.Task{task("list"), sharded("each", model.Shards{PerNode: true, ItemsFrom: "list"}, "list")}
	tasks[0].Driver, tasks[0].Command = model.DriverExec, "list"
	l.put(spec("j", 0, tasks...))
	l.took(l.start("j", "m1"))
	l.took(l.arm(l.view().Shard("m1", "list", 0), "n1"))
	l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{{
		AttemptRef: l.view().Shard("m1", "list", 0).Ref(), Kind: ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}, Listed: true, Items: []string{},
	}}}))
	if r, rt := l.view().Run("m1"), l.view().Task("m1", "each"); r.State != model.RunSucceeded || rt.Shards != 0 {
		t.Errorf("the run is %s, the task has %d shards", r.State, rt.Shards)
	}
}

// TestCut: what the leader says of nodes is taken once, for nodes that there are.
func TestCut(t *testing.T) {
	l := newLab(t)
	for _, n := range []string{"n1", "n2", "n3"} {
		l.node(n, 1)
	}
	l.put(spec("j", 1, sharded("a", model.Shards{PerNode: true})))
	run := l.fired("j", nil)
	for _, nodes := range [][]string{{"n1", "gone"}, {"n1", "n1"}} {
		if err := l.cut(l.gate(run), nodes...); !errors.Is(err, model.ErrStale) {
			t.Errorf("cut for %v: %v", nodes, err)
		}
	}
	l.took(l.cut(l.gate(run), "n3"))
	l.took(l.cut(l.gate(run), "n1", "n2")) // a gate that has not begun can be cut again
	if err := l.arm(l.gate(run), "n3"); !errors.Is(err, model.ErrStale) {
		t.Errorf("the gate goes to a node that has no shard: %v", err)
	}
	l.took(l.arm(l.gate(run), "n2"))
	if err := l.cut(l.gate(run), "n3"); !errors.Is(err, model.ErrStale) {
		t.Errorf("cut after the gate was armed: %v", err)
	}
	l.took(l.report(l.gate(run), ReportStarted, ""))
	if s := l.view().Shard(run.ID, "a", 1); s == nil || s.NodeID != "n1" {
		t.Errorf("the other shard is %+v", s)
	}
}

// TestCutPastTheBound: a task that would have more shards than its run may fails, and holds
// up nothing.
func TestCutPastTheBound(t *testing.T) {
	l := newLab(t)
	var nodes []string
	for i := range 120 {
		nodes = append(nodes, fmt.Sprintf("n%03d", i))
		l.node(nodes[i], 1)
	}
	tasks := append(shardedTasks(5, model.MaxShards-2), sharded("each", model.Shards{PerNode: true, Items: many("x", 240)}))
	l.put(spec("j", 0, tasks...))
	l.took(l.start("j", "m1"))
	l.finishBacklog()
	l.took(l.cut(l.view().Shard("m1", "each", 0), nodes...))
	if rt := l.view().Task("m1", "each"); rt.State != model.TaskFailed || !strings.Contains(rt.Reason, "at most 50000") {
		t.Errorf("the task is %s: %s", rt.State, rt.Reason)
	}
}
