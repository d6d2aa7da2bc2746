package fsm

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// jobWithShards returns a job that allows overlap, and whose only task has the given shards.
func jobWithShards(name string, t model.Task, shards, parallel int) model.JobSpec {
	t.Shards = &model.Shards{Count: shards, MaxParallel: parallel}
	job := spec(name, 0, t)
	job.RunOverlap = model.OverlapAllow
	return job
}

// nestedCallLab has the started run "r" with eight calls of the job mid. Each run of mid reserves half of the budget.
func nestedCallLab(t *testing.T) *lab {
	l := pipelineLab(t, jobWithShards("j", calling("each", "mid"), 8, 8),
		spec("leaf", 0, process("a")), jobWithShards("mid", calling("each", "leaf"), maxReservedBelowRun/2, 2))
	l.beginCalls("r")
	return l
}

func (l *lab) beginCalls(run string) {
	l.t.Helper()
	l.open(run)
	l.took(l.decideWait(run, "each", WaitRelease))
}

// makeCalls proposes all waiting calls of a run, and returns the runs that have been started or resumed by that.
func (l *lab) makeCalls(run string) (children []string) {
	for _, s := range slices.Collect(l.view().Shards(run)) {
		if !s.Wait.Is(model.WaitChild) || s.Wait.HasChild() {
			continue
		}
		if l.one(model.OpDecideWaits, DecideWaits{At: l.now, Decisions: []WaitDecision{l.view().decisionOn(s, WaitCall)}}) == nil {
			children = append(children, l.view().Shard(run, s.Task, s.Index).Child)
		}
	}
	return children
}

func (l *lab) wantAdmitted(run string, want int) []string {
	l.t.Helper()
	children := l.makeCalls(run)
	if len(children) != want {
		l.t.Fatalf("%d calls of run %s were made, want %d", len(children), run, want)
	}
	return children
}

func (l *lab) wantWaitCause(run string, shard int, want string) {
	l.t.Helper()
	if got := l.view().WaitCause(l.view().Shard(run, "each", shard)).Text; !strings.Contains(got, want) {
		l.t.Errorf("the cause is %q, want %q", got, want)
	}
}

func TestCallsWaitForTheShardBudget(t *testing.T) {
	l := nestedCallLab(t)
	children := l.wantAdmitted("r", 2)
	l.wantWaitCause("r", 2, "the called runs below run r have reserved 10000 shards")
	l.beginCalls(children[0])
	l.wantAdmitted(children[0], 2) // the next depth has room of its own
	l.must(model.OpCancelRun, CancelRun{l.now, children[1]})
	l.wantAdmitted("r", 1)
}

func TestRunsShareTheShardBudgetOfTheirNamespace(t *testing.T) {
	l := nestedCallLab(t)
	l.wantAdmitted("r", 2)
	for i, want := range []int{2, 1} { // a run can always make one call
		id := fmt.Sprint("r", i)
		l.took(l.start("j", id))
		l.beginCalls(id)
		l.wantAdmitted(id, want)
	}
	l.wantWaitCause("r1", 1, "in namespace default have reserved 25000 shards")
}

// The runs that fill the budget might wait for a run of the other job.
func TestAFullShardBudgetAdmitsOneRunOfEachJob(t *testing.T) {
	top := jobWithShards("j", calling("each", "mid"), 3, 3)
	top.Tasks = append(top.Tasks, calling("other", "leaf"))
	l := pipelineLab(t, top, jobWithShards("mid", process("a"), maxReservedBelowRun, 1), spec("leaf", 0, process("a")))
	l.beginCalls("r")
	l.exit("r", "other", "n1", 0) // its opener
	l.wantAdmitted("r", 2)
	if len(l.runsOf("mid")) != 1 || len(l.runsOf("leaf")) != 1 {
		t.Errorf("mid has %d runs, and leaf %d", len(l.runsOf("mid")), len(l.runsOf("leaf")))
	}
}

func TestResumedCallsReserveTheShardsOfTheirNewVersion(t *testing.T) {
	l := pipelineLab(t, jobWithShards("j", calling("each", "mid"), 3, 3), jobWithShards("mid", process("a"), 1, 1))
	l.beginCalls("r")
	for i, child := range l.wantAdmitted("r", 3) {
		l.exit(child, "a", "n1", 1)
		l.decideShard(l.view().Shard("r", "each", i), WaitCollect)
	}
	larger := jobWithShards("mid", process("b", "a"), maxReservedBelowRun, 1)
	larger.Tasks = append(jobWithShards("mid", process("a"), 1, 1).Tasks, larger.Tasks...)
	l.put(larger)
	l.took(l.resumeWith("r", true))
	resumed := l.wantAdmitted("r", 1)
	if child := l.view().Run(resumed[0]); child.Retries != 1 {
		t.Errorf("the call has not resumed its run: %+v", child)
	}
}

func TestReservationsLastAsLongAsTheirRuns(t *testing.T) {
	for name, c := range map[string]struct {
		event func(*lab)
		want  int
	}{
		"a restart":  {(*lab).restart, maxReservedBelowRun},
		"a pause":    {func(l *lab) { l.pause("mid", true) }, maxReservedBelowRun},
		"a cancel":   {func(l *lab) { l.must(model.OpCancelRun, CancelRun{l.now, "r"}) }, 0},
		"a deletion": {func(l *lab) { l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("j")}) }, 0},
		"a restore":  {func(l *lab) { l.mustRestore(l.backedUp(), model.RestoreOptions{Force: true}) }, 0},
	} {
		t.Run(name, func(t *testing.T) {
			l := nestedCallLab(t)
			l.wantAdmitted("r", 2)
			c.event(l)
			l.finishBacklog()
			if got := l.view().counted(tableRuns, reservedInNamespace, depthKey(model.DefaultNamespace, 1)); got != c.want {
				t.Errorf("%d shards are reserved, want %d", got, c.want)
			}
		})
	}
}

func TestExpectedShards(t *testing.T) {
	for want, rules := range map[int][]*model.Shards{
		1:             {nil, {NoItems: true}},
		3:             {{Count: 3}, {Items: []string{"a", "b", "c"}}, {ItemsFrom: "list", Count: 3}},
		assumedShards: {{ItemsFrom: "list"}, {PerNode: true}, {PerExecutor: true}},
	} {
		for _, rule := range rules {
			if got := expectedShards(rule); got != want {
				t.Errorf("%+v reserves %d shards, want %d", rule, got, want)
			}
		}
	}
}

func TestTasksWaitWhileTheirNamespaceHasTooManyLiveShards(t *testing.T) {
	const each = 2000
	wide := jobWithShards("wide", process("a"), each, each)
	l := labWithNodes(t)
	l.put(wide)
	l.put(jobWithShards("late", process("a"), 10, 10))
	for i := range maxLiveInNamespace / each {
		l.took(l.start("wide", fmt.Sprint("w", i)))
	}
	l.took(l.start("late", "r"))
	wantLive := func(want int, throttled bool) {
		t.Helper()
		if rt := l.view().Task("r", "a"); rt.Live != want || (ThrottleCause(rt) != nil) != throttled {
			t.Fatalf("the task is %+v, want %d live shards", rt, want)
		}
	}
	wantLive(1, true)
	l.exit("r", "a", "n1", 0)
	wantLive(1, true)
	l.must(model.OpCancelRun, CancelRun{l.now, "w0"})
	l.finishBacklog()
	wantLive(9, false)
}

func TestOnlyFailedRunsThatAreKeptForTheirCallersAreBounded(t *testing.T) {
	const calls = 8
	for exitCode, want := range []int{0: calls, 1: 3} {
		l := pipelineLab(t, jobWithShards("j", calling("each", "mid"), calls, calls), jobWithShards("mid", process("a"), 1, 1))
		l.beginCalls("r")
		children := l.wantAdmitted("r", calls)
		for _, child := range children {
			rt := *l.view().Task(child, "a")
			rt.Bytes = model.MaxHistoryBytes / 4 // as if the run had many ended shards
			l.putRow(tableTasks, &rt)
			l.exit(child, "a", "n1", exitCode)
		}
		if kept := len(l.runsOf("mid")); kept != want || l.view().Run(children[calls-1]) == nil {
			t.Errorf("exit code %d: %d runs are kept, want %d", exitCode, kept, want)
		}
	}
}
