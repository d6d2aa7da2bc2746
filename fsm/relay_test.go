package fsm

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAResultIsRelayedOnlyIfTheJobReadsIt(t *testing.T) {
	child := spec("child", 0, process("t"))
	child.OutputFrom, child.Tasks[0].User = "t", "nobody"
	job := spec("j", 0, calling("call", "child"), process("between", "call"), process("last", "between"), process("other"))
	l := pipelineLab(t, job, child)
	l.open("r")
	l.exit(l.call(), "t", "n1", 0)
	l.took(l.decideWait("r", "call", WaitCollect))
	l.exit("r", "between", "n1", 0)
	if relays := l.view().Task("r", "last").Relays; relays != model.RelaysNothing {
		t.Errorf("a result that no task reads is relayed as %d", relays)
	}
	job.Task("last").Env = map[string]string{"V": "${tasks.call.output}"}
	l.must(model.OpUpdateRun, UpdateRun{l.now, "r", l.put(job).Version})
	if last, other := l.view().Task("r", "last").Relays, l.view().Task("r", "other").Relays; last != model.RelaysText || other != model.RelaysNothing {
		t.Errorf("after the update, a descendant of the call relays %d, and another task %d", last, other)
	}
}
