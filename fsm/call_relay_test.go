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

func TestAKeptOutputCannotBecomeSensitive(t *testing.T) {
	job := spec("j", 0, process("login"), process("use", "login"))
	job.Task("use").Args = []string{"${tasks.login.output}"}
	l := pipelineLab(t, job)
	l.exit("r", "login", "n1", 0)
	job.Task("login").Sensitive = true
	l.wantRefusal(l.apply(model.OpUpdateRun, UpdateRun{l.now, "r", l.put(job).Version}).Err, "is now sensitive")
	l.exit("r", "use", "n1", 1)
	l.wantRefusal(l.resumeWith("r", true), "add --from-task login")
	l.took(l.resumeWith("r", true, "login"))
}
