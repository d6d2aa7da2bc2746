package fsm

import (
	"errors"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// perNodeLab has the opened run "r", whose task "a" was cut for n1 and n2. None of its shards has been armed.
func perNodeLab(t *testing.T, change func(*model.Task)) *lab {
	each := process("a", "first")
	each.Shards = &model.Shards{PerNode: true}
	change(&each)
	l := pipelineLab(t, spec("j", 0, process("first"), each))
	l.exit("r", "first", "n1", 0)
	l.took(l.cut(l.shardOfA(0), "n1", "n2"))
	return l
}

func (l *lab) shardOfA(i int) *model.Shard { return l.view().Shard("r", "a", i) }

func (l *lab) endShardOfA(i int, kind ReportKind, outcome string) {
	l.t.Helper()
	l.took(l.arm(l.shardOfA(i), l.shardOfA(i).NodeID))
	l.took(l.report(l.shardOfA(i), kind, outcome))
}

func (l *lab) wantNotLeftOut(s *model.Shard) {
	l.t.Helper()
	if err := l.displace(s, DisplaceLeaveOut); !errors.Is(err, model.ErrStale) {
		l.t.Errorf("leaving out shard %d: %v, want %v", s.Index, err, model.ErrStale)
	}
}

func TestAShardThatMayHaveStartedIsNotLeftOut(t *testing.T) {
	t.Run("lost", func(t *testing.T) {
		l := perNodeLab(t, func(*model.Task) {})
		l.took(l.arm(l.shardOfA(1), "n2"))
		l.wantNotLeftOut(l.shardOfA(1))
		l.took(l.displace(l.shardOfA(1), DisplaceLose))
		l.wantNotLeftOut(l.shardOfA(1))
	})
	t.Run("retried", func(t *testing.T) {
		l := perNodeLab(t, func(*model.Task) {})
		l.endShardOfA(0, ReportEnded, model.AttemptSucceeded)
		l.endShardOfA(1, ReportEnded, model.AttemptFailed)
		l.took(l.resumeWith("r", false))
		l.wantNotLeftOut(l.shardOfA(1))
	})
	t.Run("lost gate", func(t *testing.T) {
		l := claimLab(t, model.Format)
		l.put(spec("j", 1, sharded("a", model.Shards{PerNode: true})))
		run := l.fired("j", nil)
		l.took(l.cut(l.gate(run), "n1", "n2"))
		l.took(l.arm(l.gate(run), "n2"))
		l.took(l.displace(l.gate(run), DisplaceLose))
		if err := l.cut(l.gate(run), "n1"); !errors.Is(err, model.ErrStale) {
			t.Errorf("another cut: %v, want %v", err, model.ErrStale)
		}
		l.exit(run.ID, "a", "n1", 0)
		l.wantNotLeftOut(l.view().Shard(run.ID, "a", 1))
	})
	t.Run("called run", func(t *testing.T) {
		l := shardedCallLab(t, model.Shards{PerNode: true}, process("a"), process("b"))
		l.took(l.cut(l.view().Shard("r", "each", 0), "n1", "n2"))
		child := l.decideShard(l.view().Shard("r", "each", 1), WaitCall).Child
		l.took(l.arm(l.view().Shard(child, "b", 0), "n2"))
		l.took(l.displace(l.view().Shard(child, "b", 0), DisplaceLose))
		l.wantNotLeftOut(l.view().Shard(child, "a", 0))
	})
}

func TestATaskThatRanNowhereFails(t *testing.T) {
	for _, onLoss := range []string{"", model.OnLossSkip} {
		l := perNodeLab(t, func(task *model.Task) { task.OnNodeLoss = onLoss })
		l.took(l.displace(l.shardOfA(0), DisplaceLeaveOut))
		l.wantNotLeftOut(l.shardOfA(1))
		l.took(l.displace(l.shardOfA(1), DisplaceStrand))
		l.wantStates("r", "failed: a=failed first=succeeded")

		l.took(l.resumeWith("r", false))
		l.endShardOfA(0, ReportEnded, model.AttemptSucceeded)
		l.endShardOfA(1, ReportEnded, model.AttemptSucceeded)
		if got := l.view().Task("r", "a").LeftOut; len(got) > 0 {
			t.Errorf("after the retry has run on all nodes, %v are left out", got)
		}
	}
}

func TestLeavingOutANodeKeepsATaskSkipped(t *testing.T) {
	l := perNodeLab(t, func(task *model.Task) { task.ExitCodes = &model.ExitCodes{Skip: []int{3}} })
	l.exit("r", "a", "n1", 3)
	l.took(l.displace(l.shardOfA(1), DisplaceLeaveOut))
	l.wantStates("r", "succeeded: a=skipped first=succeeded")
}
