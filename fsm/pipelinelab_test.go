package fsm

import (
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func approval(name string, deps ...string) model.Task {
	return model.Task{Name: name, Driver: model.DriverApproval, DependsOn: deps, Timeout: model.Duration(minute)}
}

func calling(name, job string, deps ...string) model.Task {
	return model.Task{Name: name, Driver: model.DriverJob, DependsOn: deps, Other: &model.OtherJob{Job: job}}
}

func awaiting(name, job string, deps ...string) model.Task {
	return model.Task{Name: name, Driver: model.DriverWait, DependsOn: deps, Other: &model.OtherJob{Job: job}, Timeout: model.Duration(minute)}
}

func process(name string, deps ...string) model.Task {
	return model.Task{Name: name, Driver: model.DriverExec, Command: "/bin/true", DependsOn: deps}
}

func polling(name string, deps ...string) model.Task {
	t := process(name, deps...)
	t.Poll = &model.Poll{Every: model.MinPollEvery, Timeout: model.Duration(25 * second)}
	return t
}

func withWhen(t model.Task) model.Task {
	t.When = "true" // Apply never reads it
	return t
}

// pipelineLab has three nodes and an active run "r" of the job "j".
func pipelineLab(t *testing.T, job model.JobSpec, others ...model.JobSpec) *lab {
	l := labWithNodes(t)
	for _, s := range append(others, job) {
		l.put(s)
	}
	l.took(l.start("j", "r"))
	t.Cleanup(func() { checkInvariants(t, l.view()) })
	return l
}

// open lets a node take the opener of a run, so that the run starts.
func (l *lab) open(run string) {
	l.t.Helper()
	l.exit(run, l.view().Run(run).Gate, "n1", 0)
}

// exit runs the first shard of a task on a node, and ends it with an exit code.
func (l *lab) exit(run, task, node string, code int) {
	l.t.Helper()
	s, result := l.armed(run, task, node), model.ExitResult{Outcome: model.AttemptSucceeded, ExitCode: code}
	if code != 0 {
		result.Outcome = model.AttemptFailed
	}
	report := AttemptReport{AttemptRef: s.Ref(), Kind: ReportEnded, StartedAt: l.now, EndedAt: l.now, ExitResult: result, Output: "output of " + task}
	l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: node, Incarnation: 1, Reports: []AttemptReport{report}}))
}

// decisionOn returns the decision that a leader would propose for a waiting shard.
func (v *View) decisionOn(s *model.Shard, action WaitAction) WaitDecision {
	d := DecisionOn(s, action, "decided")
	if action == WaitCall && s.Wait != nil {
		if job := v.Job(key(s.Wait.Job)); job != nil {
			d.Version = job.Version
		}
	}
	return d
}

func (l *lab) decideWait(run, task string, action WaitAction) error {
	l.t.Helper()
	return l.one(model.OpDecideWaits, DecideWaits{At: l.now, Decisions: []WaitDecision{l.view().decisionOn(l.view().Shard(run, task, 0), action)}})
}

// expire moves the clock to the time for which a task waits, and tells Apply that it has come.
func (l *lab) expire(run, task string) {
	l.t.Helper()
	l.now = l.view().Shard(run, task, 0).Wait.Until
	l.took(l.decideWait(run, task, WaitExpire))
}

// wake moves the clock to the time of a delayed run, and admits the run.
func (l *lab) wake(run *model.Run) {
	l.t.Helper()
	l.now = max(l.now, run.WakeAt)
	l.must(model.OpTimeoutRuns, TimeoutRuns{At: l.now, IDs: []string{run.ID}})
}

func (l *lab) answer(run, task string, approve bool) error {
	l.t.Helper()
	cmd := DecideApproval{At: l.now, ID: run, Task: task, Approve: approve}
	if s := l.view().Shard(run, task, 0); s != nil {
		cmd.Attempt = s.Current.Number
	}
	return l.apply(model.OpDecideApproval, cmd).Err
}

// resumeWith retries a run, with the job's current version if update is set.
func (l *lab) resumeWith(id string, update bool, from ...string) error {
	l.t.Helper()
	run := l.view().Run(id)
	cmd := RetryRunWithOptions{RetryRun: RetryRun{At: l.now, ID: id, Number: run.Retries + 1}, From: from}
	if update {
		cmd.Version = l.view().Job(run.JobKey()).Version
	}
	return l.apply(model.OpRetryRunWithOptions, cmd).Err
}

// wantStates compares the states of a run and of its tasks with a text such as "running: a=succeeded b=pending".
func (l *lab) wantStates(run, want string) {
	l.t.Helper()
	var tasks []string
	for rt := range l.view().Tasks(run) {
		tasks = append(tasks, rt.Name+"="+string(rt.State))
	}
	slices.Sort(tasks)
	if got := string(l.view().Run(run).State) + ": " + strings.Join(tasks, " "); got != want {
		l.t.Errorf("run %s is %q, want %q", run, got, want)
	}
}

// wantRefusal checks that an error contains a text.
func (l *lab) wantRefusal(err error, text string) {
	l.t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		l.t.Errorf("got %v, want an error with %q", err, text)
	}
}
