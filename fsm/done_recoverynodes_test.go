package fsm

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// runOnNodes runs job a on some nodes, and lets its attempts fail on the nodes in failing. Without a selection, it uses n1 to n3.
func (l *lab) runOnNodes(failing []string, selected ...string) {
	l.t.Helper()
	l.now += second
	cmd, nodes := StartRun{At: l.now, ID: fmt.Sprint("m", l.index), Job: key("a")}, []string{"n1", "n2", "n3"}
	if len(selected) > 0 {
		cmd.Selection, nodes = selecting(selected...), selected
	}
	l.playOnNodes(cmd, nodes, failing)
}

// playOnNodes starts a run and ends its attempts, which fail on the nodes in failing.
func (l *lab) playOnNodes(cmd StartRun, nodes, failing []string) {
	l.t.Helper()
	l.must(model.OpStartRun, cmd)
	for range 20 {
		if !l.view().RunActive(cmd.ID) {
			return
		}
		shards := slices.Collect(l.view().Shards(cmd.ID))
		s := shards[slices.IndexFunc(shards, func(s *model.Shard) bool { return s.State == model.ShardPending })]
		if s.Uncut {
			l.took(l.cut(s, nodes...))
			continue
		}
		node, outcome := cmp.Or(s.NodeID, nodes[0]), model.AttemptSucceeded
		if slices.Contains(failing, node) {
			outcome = model.AttemptFailed
		}
		l.took(l.arm(s, node))
		l.took(l.report(l.view().Shard(s.RunID, s.Task, s.Index), ReportEnded, outcome))
	}
	l.t.Fatalf("the run does not end: %+v", First(l.view().Shards(cmd.ID)))
}

func onEachNode(name string, deps ...string) model.Task {
	t := process(name, deps...)
	t.Shards = &model.Shards{PerNode: true}
	return t
}

func TestRunsOnTheFailedNodesEndAFailure(t *testing.T) {
	for _, first := range [][]string{nil, {"n1", "n2", "n3"}} {
		for schedules := range 2 {
			l := labWithNodes(t)
			l.node("n3", 1)
			l.put(spec("a", schedules, onEachNode("main")))
			l.runOnNodes([]string{"n1", "n2"}, first...)
			l.runOnNodes(nil, "n3")
			l.runOnNodes([]string{"n2"}, "n1", "n2")
			l.runOnNodes(nil, "n1")
			l.wantFailing("a", true)
			l.runOnNodes(nil, "n2")
			l.wantFailing("a", false)
		}
	}
}

func TestARunOnTheFailedNodeIsNoRecoveryWhileOthersLackALaterTask(t *testing.T) {
	l := labWithNodes(t)
	l.node("n3", 1)
	l.put(spec("a", 0, onEachNode("install"), onEachNode("restart", "install")))
	l.runOnNodes([]string{"n1"})
	l.runOnNodes(nil, "n1")
	l.wantFailing("a", true)
}

func TestARunOfOnlyTheFailedTaskIsNoRecovery(t *testing.T) {
	l := labWithNodes(t)
	l.node("n3", 1)
	l.put(spec("a", 0, onEachNode("deploy"), process("publish", "deploy")))
	l.runOnNodes([]string{"n1"})
	l.now += second
	part := &PlannedPart{RunPart: model.RunPart{Tasks: []string{"deploy"}, Only: true}, Side: true}
	l.playOnNodes(StartRun{At: l.now, ID: "part", Job: key("a"), Part: part}, []string{"n1", "n2", "n3"}, nil)
	l.wantFailing("a", true)
}
