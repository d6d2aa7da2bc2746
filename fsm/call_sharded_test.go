package fsm

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// decideShard applies a decision about a waiting shard, and returns the shard as it is afterwards.
func (l *lab) decideShard(s *model.Shard, action WaitAction) *model.Shard {
	l.t.Helper()
	l.took(l.one(model.OpDecideWaits, DecideWaits{At: l.now, Decisions: []WaitDecision{l.store.Read().decisionOn(s, action)}}))
	return l.store.Read().Shard(s.RunID, s.Task, s.Index)
}

// shardedCallLab has the started run "r", whose task "each" calls a job with the given tasks.
func shardedCallLab(t *testing.T, rule model.Shards, steps ...model.Task) *lab {
	each := calling("each", "steps")
	each.Shards = &rule
	caller, called := spec("j", 0, each, process("last", "each")), spec("steps", 0, steps...)
	caller.Workspace, called.Workspace = true, true
	l := pipelineLab(t, caller, called)
	l.open("r")
	l.took(l.decideWait("r", "each", WaitRelease))
	return l
}

// playCalls makes each call in turn, and lists the steps that ran. The step with the given description fails.
func (l *lab) playCalls(failing string) string {
	l.t.Helper()
	var ran []string
	for s := First(l.view().FollowingWaits()); s != nil; s = First(l.view().FollowingWaits()) {
		s = l.decideShard(s, WaitCall)
		for step := First(l.view().Pending()); step != nil; step = First(l.view().Pending()) {
			name := fmt.Sprint(s.Index, step.Task, step.NodeID)
			ran = append(ran, name)
			l.exit(s.Child, step.Task, cmp.Or(step.NodeID, "n1"), map[string]int{failing: 1}[name])
		}
		l.decideShard(s, WaitCollect)
	}
	return strings.Join(ran, " ")
}

func (l *lab) wantCalls(failing, want string) {
	l.t.Helper()
	if got := l.playCalls(failing); got != want {
		l.t.Fatalf("the steps were %q, want %q", got, want)
	}
}

func TestCallsForEachNodeStopAndResume(t *testing.T) {
	second := process("b", "a")
	second.NoWorkspace, second.Constraints = true, []model.Constraint{{Attribute: "region", Value: "eu"}}
	l := shardedCallLab(t, model.Shards{PerNode: true, MaxParallel: 1, MaxFailures: new(0)}, process("a"), second)
	l.node("n3", 1)
	l.took(l.cut(l.view().Shard("r", "each", 0), "n1", "n2", "n3"))
	l.wantCalls("1bn2", "0an1 0bn1 1an2 1bn2")
	l.wantStates("r", "failed: each=failed last=upstream_failed")
	l.took(l.resumeWith("r", false))
	l.wantCalls("", "1bn2 2an3 2bn3")
	if nodes := l.view().Run("r").Nodes; len(nodes) != 3 {
		t.Errorf("the caller lists the nodes %q, want those of all its calls", nodes)
	}
	workspaces := map[string]bool{}
	for _, child := range l.runsOf("steps") {
		workspaces[child.Workspace.ID] = true
	}
	if len(workspaces) != 3 || l.view().Run("r").Workspace != nil {
		t.Errorf("the called runs have the workspaces %v, and the caller %+v", workspaces, l.view().Run("r").Workspace)
	}
}

func TestARepeatedTaskDoesNotTakeTheResultsOfItsEarlierCalls(t *testing.T) {
	l := shardedCallLab(t, model.Shards{Count: 3, MaxParallel: 1, MaxFailures: new(0)}, process("a"), process("b", "a"))
	l.wantCalls("2b", "0a 0b 1a 1b 2a 2b")
	l.took(l.resumeWith("r", false, "each"))
	l.wantCalls("0b", "0a 0b")
	l.took(l.resumeWith("r", false))
	l.wantCalls("", "0b 1a 1b 2a 2b")
}

func TestMarkingACallCannotPassTheApprovalOfALaterShard(t *testing.T) {
	l := shardedCallLab(t, model.Shards{Count: 3, MaxParallel: 1, MaxFailures: new(0)}, process("a"), approval("ok", "a"), process("b", "ok"))
	s := l.decideShard(l.view().Shard("r", "each", 0), WaitCall)
	l.exit(s.Child, "a", "n1", 0)
	l.took(l.decideWait(s.Child, "ok", WaitEvaluated))
	l.took(l.answer(s.Child, "ok", true))
	l.exit(s.Child, "b", "n1", 1)
	l.decideShard(s, WaitCollect)
	l.took(l.markDone("r", "each"))
	next := l.decideShard(l.view().Shard("r", "each", 1), WaitCall)
	l.exit(next.Child, "a", "n1", 1)
	l.decideShard(next, WaitCollect)
	l.wantRefusal(l.markDone("r", "each"), "needs the approval ok")
}

//rota:suite long
func TestTheWorkOfCallsIsLinear(t *testing.T) {
	for _, exit := range []int{0, 1} {
		cost := func(calls int) int {
			l := shardedCallLab(t, model.Shards{Count: calls}, process("a"))
			for range calls {
				s := l.decideShard(First(l.store.Read().FollowingWaits()), WaitCall)
				l.exit(s.Child, "a", "n1", exit)
				l.decideShard(s, WaitCollect)
			}
			if rt := l.view().Task("r", "each"); rt.Done+rt.Failed != calls {
				t.Fatalf("the task is %+v", rt)
			}
			return l.work().Reads + l.work().Writes
		}
		if few, many := cost(300), cost(3000); many > 13*few {
			t.Errorf("exit code %d: 300 calls touch %d rows, and 3,000 calls touch %d", exit, few, many)
		}
	}
}

func TestAbortingManyCallsKeepsToTheBudget(t *testing.T) {
	l := shardedCallLab(t, model.Shards{Count: 50}, process("a"), process("b", "a"), ifStopped(process("c", "b"), model.RunIfAllDone))
	for _, s := range slices.Collect(l.view().FollowingWaits()) {
		l.exit(l.decideShard(s, WaitCall).Child, "a", "n1", 0)
	}
	l.setBudget(20)
	before := l.work().Writes
	l.must(model.OpAbortRun, CancelRun{l.now, "r"})
	if writes := l.work().Writes - before; writes > 100 {
		t.Errorf("the entry has written %d rows", writes)
	}
	if slices.ContainsFunc(slices.Collect(l.view().Pending()), func(s *model.Shard) bool { return s.Task == "c" }) {
		t.Error("a cleanup can start")
	}
	l.finishBacklog()
	if l.view().hasActiveRuns(key("steps")) {
		t.Error("a called run is still active")
	}
}
