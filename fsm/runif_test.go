package fsm

import (
	"errors"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// optionalChain is stop, an optional migrate and start.
func optionalChain() model.JobSpec {
	job := spec("j", 0, process("stop"), withWhen(process("migrate", "stop")), process("start", "migrate"))
	job.Tasks[2].RunIf = model.RunIfSuccessOrSkipped
	return job
}

func TestSuccessOrSkippedAfterARetry(t *testing.T) {
	for name, retry := range map[string]func(*lab) error{
		"the run": func(l *lab) error { return l.resumeWith("r", false) },
		"one task": func(l *lab) error {
			return l.apply(model.OpRetryShards, RetryShards{At: l.now, ID: "r", Task: "stop", Seen: l.index}).Err
		},
		"a mark": func(l *lab) error { return l.markDone("r", "stop") },
	} {
		t.Run(name, func(t *testing.T) {
			job := optionalChain()
			job.Tasks[1].RunIf = model.RunIfAllDone
			l := pipelineLab(t, job)
			l.exit("r", "stop", "n1", 1)
			l.took(l.decideWait("r", "migrate", WaitSkip))
			l.wantStates("r", "failed: migrate=skipped start=upstream_failed stop=failed")
			l.took(retry(l))
			if !l.view().Task("r", "stop").State.Ended() {
				l.exit("r", "stop", "n1", 0)
			}
			l.took(l.decideWait("r", "migrate", WaitSkip))
			l.exit("r", "start", "n1", 1)
			l.took(l.resumeWith("r", false))
			l.exit("r", "start", "n1", 0)
			l.wantStates("r", "succeeded: migrate=skipped start=succeeded stop=succeeded")
		})
	}
}

func TestAnUpdateAddsSuccessOrSkipped(t *testing.T) {
	job := optionalChain()
	job.Tasks = append(job.Tasks, process("other"))
	job.Tasks[2].RunIf = ""
	l := pipelineLab(t, job)
	l.exit("r", "stop", "n1", 0)
	l.took(l.decideWait("r", "migrate", WaitSkip))
	job.Tasks[2].RunIf = model.RunIfSuccessOrSkipped
	l.must(model.OpUpdateRun, UpdateRun{At: l.now, ID: "r", Version: l.put(job).Version})
	l.took(l.decideWait("r", "migrate", WaitSkip))
	l.wantStates("r", "running: migrate=skipped other=pending start=pending stop=succeeded")
}

func TestSuccessOrSkippedNeedsItsFormat(t *testing.T) {
	job, settings := optionalChain(), model.Settings{Format: model.FeatureSuccessOrSkipped.Format() - 1}
	if err := settings.CheckSpec(&job); !errors.Is(err, model.ErrFormat) {
		t.Errorf("got %v", err)
	}
}
