package fsm

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// failedChain returns a lab whose run "r" has failed in the third of four tasks, and the job of that run.
func failedChain(t *testing.T) (*lab, model.JobSpec) {
	job := spec("j", 0, process("a"), process("b", "a"), process("c", "b"), process("d", "c"))
	l := pipelineLab(t, job)
	l.exit("r", "a", "n1", 0)
	l.exit("r", "b", "n1", 0)
	l.exit("r", "c", "n1", 1)
	return l, spec("j", 0, process("a"), process("b", "a"), process("c", "b"), process("d", "c"))
}

func TestARetryWithTheCurrentVersion(t *testing.T) {
	reads := func(job *model.JobSpec) { job.Tasks[2].Env = map[string]string{"X": "${tasks.a.output}"} }
	for _, c := range []struct {
		name   string
		change func(job *model.JobSpec)
		from   []string
		want   string
	}{
		{"the failed task", func(job *model.JobSpec) { job.Tasks[2].Command = "/bin/fixed" }, nil, "a:keep b:keep c:continue d:repeat"},
		{"a succeeded task", func(job *model.JobSpec) { job.Tasks[0].Command = "/bin/fixed" }, nil, "a:keep b:keep c:continue d:repeat"},
		{"from a task", func(*model.JobSpec) {}, []string{"b"}, "a:keep b:repeat c:repeat d:repeat"},
		{"a removed task", func(job *model.JobSpec) { job.Tasks = job.Tasks[:2] }, nil, "a:keep b:keep c:remove d:remove"},
		{"an inserted task", func(job *model.JobSpec) {
			job.Tasks[1].DependsOn = []string{"new"}
			job.Tasks = append(job.Tasks, process("new", "a"))
		}, nil, "a:keep new:add b:repeat c:repeat d:repeat"},
		{"other shards", func(job *model.JobSpec) { job.Tasks[2].Shards = &model.Shards{Count: 2} }, nil, "a:keep b:keep c:repeat d:repeat"},
		{"an output that was not collected", reads, nil, "which was not collected: add --from-task a"},
		{"an output that is collected again", reads, []string{"a"}, "a:repeat b:repeat c:repeat d:repeat"},
		{"an unknown task", reads, []string{"x"}, `has no task "x"; it has a, b`},
	} {
		t.Run(c.name, func(t *testing.T) {
			l, job := failedChain(t)
			c.change(&job)
			version, before := l.put(job).Version, l.view().Run("r")
			cmd := RetryRunWithOptions{RetryRun: RetryRun{At: l.now, ID: "r", Number: 1}, Version: version, From: c.from}
			plan, err := l.view().PlanRetry(&cmd)
			if applied := l.apply(model.OpRetryRunWithOptions, cmd).Err; err != nil || applied != nil {
				l.wantRefusal(err, c.want)
				l.wantRefusal(applied, c.want)
				return
			}
			var got []string
			for _, step := range plan.Tasks {
				got = append(got, step.Name+":"+step.Action)
			}
			work(l, "r", nil)
			if run := l.view().Run("r"); strings.Join(got, " ") != c.want || run.State != model.RunSucceeded || run.Version != version || run.RunTime() != before.RunTime() {
				t.Errorf("the plan is %q, want %q; the run is %s at version %d", got, c.want, run.State, run.Version)
			}
		})
	}
}

func TestARetryDoesNotCarryResultsToAMoreTrustedVersion(t *testing.T) {
	for _, workspace := range []bool{true, false} {
		job := spec("j", 0, process("a"), process("b", "a"))
		job.Tasks[0].User, job.Tasks[1].User = "etl", "etl"
		if job.Workspace = workspace; !workspace {
			job.Tasks[1].Env = map[string]string{"X": "${tasks.a.output}"}
		}
		l := pipelineLab(t, job)
		l.exit("r", "a", "n1", 0)
		l.exit("r", "b", "n1", 1)
		job.Tasks[0].User, job.Tasks[1].User = "root", "root"
		l.put(job)
		l.wantRefusal(l.resumeWith("r", true), "--from-task a")
		l.took(l.resumeWith("r", true, "a"))
		if v := l.view(); v.Run("r").Workspace != nil || v.Task("r", "a").Output != "" {
			t.Errorf("the run keeps %+v and %q", v.Run("r").Workspace, v.Task("r", "a").Output)
		}
	}
}

// An update can put a task that has succeeded after one that was skipped. Its result must still count in later retries.
func TestARetryKeepsASuccessAfterASkippedTask(t *testing.T) {
	l := pipelineLab(t, spec("j", 0, process("first"), withWhen(task("a", "first")), process("b", "first"), process("c", "b")))
	l.exit("r", "first", "n1", 0)
	l.took(l.decideWait("r", "a", WaitSkip))
	l.exit("r", "b", "n1", 0)
	l.exit("r", "c", "n1", 1)
	l.put(spec("j", 0, process("first"), withWhen(task("a", "first")), process("b", "a"), process("c", "b")))
	for _, update := range []bool{true, false} {
		l.took(l.resumeWith("r", update))
		l.exit("r", "c", "n1", 1)
		l.wantStates("r", "failed: a=skipped b=succeeded c=failed first=succeeded")
	}
}

func TestARetryFromATaskThatStaysSkippedIsRefused(t *testing.T) {
	l := pipelineLab(t, spec("j", 0, task("a"), withWhen(task("b", "a")), task("c", "b"), process("fails", "a")))
	l.open("r")
	l.took(l.decideWait("r", "b", WaitSkip))
	l.exit("r", "fails", "n1", 1)
	l.wantRefusal(l.resumeWith("r", false, "c"), "name an earlier task")
	l.took(l.resumeWith("r", false, "b"))
}
