package fsm

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func rolling(parallel, failures int) model.Task {
	t := task("roll")
	t.Shards, t.OnNodeLoss = &model.Shards{Count: 4, MaxParallel: parallel, MaxFailures: &failures}, model.OnLossFail
	return t
}

func haltLab(t *testing.T, tasks ...model.Task) *lab {
	l := labWithNodes(t)
	l.put(spec("j", 0, tasks...))
	l.took(l.start("j", "m1"))
	t.Cleanup(func() { checkInvariants(t, l.view()) })
	return l
}

func TestMaxFailuresStopsATaskAndARetryContinuesIt(t *testing.T) {
	for _, parallel := range []int{0, 1} {
		l := haltLab(t, rolling(parallel, 1))
		l.wantWork(map[string]bool{"roll/0": true, "roll/2": true}, model.RunFailed, "roll/0", "roll/1", "roll/2")
		if text := l.view().Run("m1").Failure.Text; !strings.Contains(text, "max_failures = 1 stopped the task with 1 of 4 shards left") {
			t.Errorf("the cause is %q", text)
		}
		l.wantRefusal(l.retryShards("roll"), `"rota retry m1" continues`)
		l.put(spec("j", 0, rolling(parallel, 2)))
		l.took(l.resumeWith("m1", true))
		l.wantWork(nil, model.RunSucceeded, "roll/0", "roll/2", "roll/3")
	}
}

func TestAHaltRetractsArmedShardsAndLetsRunningShardsEnd(t *testing.T) {
	l := haltLab(t, rolling(3, 0))
	l.armAll("n1")
	l.took(l.report(l.view().Shard("m1", "roll", 1), ReportStarted, ""))
	l.end("roll", 0, model.AttemptFailed)
	checkInvariants(t, l.view())
	l.end("roll", 1, model.AttemptSucceeded)
	l.took(l.report(l.view().Shard("m1", "roll", 2), ReportNever, ""))
	l.wantWork(nil, model.RunFailed)
}

func TestAHaltedTaskCanContinueWhileAShardRuns(t *testing.T) {
	l := haltLab(t, rolling(0, 0))
	l.took(l.report(l.armedShard("m1", "roll", 0), ReportStarted, ""))
	l.end("roll", 1, model.AttemptFailed)
	l.wantWork(nil, model.RunRunning)
	l.took(l.retryShards("roll"))
	l.end("roll", 0, model.AttemptSucceeded)
	l.wantWork(nil, model.RunSucceeded, "roll/1", "roll/2", "roll/3")
}

func TestALateSuccessContinuesAHaltedTaskWithAllItsRemainingShards(t *testing.T) {
	l := haltLab(t, rolling(1, 0))
	work(l, "m1", map[string]bool{"roll/3": true})
	l.took(l.resumeWith("m1", false, "roll"))
	lost := l.armedShard("m1", "roll", 0)
	l.took(l.displace(lost, DisplaceLose))
	l.wantWork(nil, model.RunFailed)
	l.took(l.report(lost, ReportEnded, model.AttemptSucceeded))
	l.wantWork(nil, model.RunSucceeded, "roll/1", "roll/2", "roll/3")
}

func TestAMarkOnAHaltedTaskCoversOnlyItsFailedShards(t *testing.T) {
	l := haltLab(t, rolling(1, 0), task("announce", "roll"))
	l.wantWork(map[string]bool{"roll/1": true}, model.RunFailed, "roll/0", "roll/1")
	l.took(l.markDone("m1", "roll"))
	l.wantWork(nil, model.RunSucceeded, "roll/2", "roll/3", "announce/0")
}

func TestAMarkOnACancelledRollingChangeCoversOnlyTheInterruptedShard(t *testing.T) {
	l := haltLab(t, rolling(1, 0))
	l.end("roll", 0, model.AttemptSucceeded)
	l.must(model.OpCancelRun, CancelRun{l.now, "m1"})
	l.wantRefusal(l.markDone("m1", "roll"), "a plain retry runs the remaining shards")
	l.took(l.retry("m1", 1))
	l.took(l.report(l.armedShard("m1", "roll", 1), ReportStarted, ""))
	l.must(model.OpCancelRun, CancelRun{l.now, "m1"})
	l.end("roll", 1, model.AttemptCancelled)
	l.took(l.markDone("m1", "roll"))
	l.wantWork(nil, model.RunSucceeded, "roll/2", "roll/3")
}

func TestALostGateIsNotMarkedForAnotherNode(t *testing.T) {
	l, roll := labWithNodes(t), rolling(1, 0)
	roll.Shards.Count, roll.Shards.PerNode = 0, true
	l.put(spec("j", 1, roll))
	run := l.fired("j", nil)
	l.now = run.ScheduledAt
	l.took(l.cut(l.gate(run), "n1", "n2"))
	l.took(l.displace(l.armed(run.ID, "roll", "n2"), DisplaceLose))
	l.wantRefusal(l.markDone(run.ID, "roll"), "no shard is known to have started")
}
