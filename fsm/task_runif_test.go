package fsm

import (
	"errors"
	"testing"
	"time"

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

// skippedChain is a run whose first task has started. Half of its tasks form a chain that is skipped with that task, and
// the others follow the chain with success_or_skipped.
var skippedChain = noJobs.then(func(s *scaledLab) {
	tasks := s.manyTasks(1)
	tasks[0] = process(tasks[0].Name)
	tasks[0].ExitCodes = &model.ExitCodes{Skip: []int{2}}
	for i, last := 1, len(tasks)/2; i < len(tasks); i++ {
		tasks[i].DependsOn = []string{tasks[min(i-1, last)].Name}
		if i > last {
			tasks[i].RunIf = model.RunIfSuccessOrSkipped
		}
	}
	job := overlapping(tasks...)
	job.Timeout = model.Duration(time.Minute)
	s.put(job)
	s.startRuns(1)
	s.startAll()
})

func timeOutRun(s *scaledLab) { s.must(model.OpTimeoutRuns, TimeoutRuns{At: later, IDs: s.runIDs()}) }

// skipFirstTask reports that the first task of skippedChain has exited with its skip code before the run's timeout.
func skipFirstTask(s *scaledLab) any {
	cmd := s.reportsOf("n1", 1, model.AttemptFailed)
	report := &cmd.Reports[0]
	report.ExitCode, report.EndedAt = 2, s.store.Read().Run(report.RunID).StartedAt
	report.StartedAt = report.EndedAt
	return cmd
}

func TestAFailureBehindASkippedTaskIsForgottenWhenItChanges(t *testing.T) {
	job := optionalChain()
	job.Tasks[1].RunIf = model.RunIfAllDone
	l := pipelineLab(t, job)
	l.exit("r", "stop", "n1", 1)
	l.took(l.decideWait("r", "migrate", WaitSkip))
	c := l.store.state.Load().change(l.index)
	run, stop := c.Run("r"), *c.Task("r", "stop")
	if failureBehindSkipped(c, run, &job.Tasks[2]) == nil {
		t.Fatal("the failure is not found")
	}
	stop.State = model.TaskSucceeded // as after a late result in the same command
	c.putTask(&stop)
	if failure := failureBehindSkipped(c, run, &job.Tasks[2]); failure != nil {
		t.Errorf("task %s still counts as failed", failure.Name)
	}
}
