package runs

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// notesAfter returns what a follower reports about a run that does not change for a number of seconds.
func notesAfter(f *follower, run *api.Run, seconds int) string {
	var notes strings.Builder
	f.notes, f.blocked = &notes, blockedSince{}
	for i := range seconds + 1 {
		f.now = func() time.Time { return at(time.Duration(i) * time.Second).Time() }
		f.noteBlocked(run)
	}
	return notes.String()
}

func TestFollowerExplainsEachLongWaitOnce(t *testing.T) {
	f := &follower{explained: map[taskTry][]string{}}
	run := stateOf(model.RunPending, false)
	task := &run.Tasks[0]
	shard := &task.Items[0]
	check := func(step string, seconds int, want string) {
		t.Helper()
		if got := notesAfter(f, &run, seconds); got != want {
			t.Errorf("%s: got %q, want %q", step, got, want)
		}
	}
	run.Condition, run.Overlap = []string{"EARLIER"}, model.OverlapQueue
	check("a short wait", 1, "")
	check("overlap", 9, "The run cannot start yet: it waits for earlier runs to end (overlap = \"queue\"): EARLIER.\n")
	run.Condition = []string{"ANOTHER"}
	check("another earlier run", 9, "")
	run.Condition, shard.Waiting, shard.NotBefore = nil, "the pool is full"+model.HeldBy+"a", at(time.Hour)
	check("a retry delay", 9, "")
	shard.NotBefore, f.quiet = 0, true
	check("--quiet", 9, "")
	f.quiet = false
	check("a pool", 9, "Task main cannot start yet: "+shard.Waiting+".\n")
	shard.Waiting = "the pool is full" + model.HeldBy + "b"
	check("another holder", 9, "")
	if wait := f.noteBlocked(&run); wait != blockFor {
		t.Errorf("with nothing left to explain, the run is read every %s", wait)
	}
	task.Shards, task.StartedAt = 2, at(0)
	for i := 1; i < maxReasons; i++ {
		shard.Waiting = fmt.Sprint("reason ", i)
		check("another reason", 9, "Shard 0 of task main cannot start yet: "+shard.Waiting+".\n")
	}
	shard.Waiting = "one more"
	check("too many reasons", 9, "")

	shard.Past = []model.Attempt{{ExitResult: model.ExitResult{Outcome: model.AttemptNotYet}}}
	check("after a poll", 9, "")
	shard.Past[0].Outcome = model.AttemptFailed
	check("after a failure", 9, "Shard 0 of task main cannot start yet: one more.\n")
}

func TestFollowerExplainsTheDependenciesOnlyOfANamedTask(t *testing.T) {
	run := stateOf(model.RunRunning, true)
	run.Tasks = append(run.Tasks, api.Task{RunTask: model.RunTask{Name: "load", State: model.TaskWaiting}, Waiting: "waiting for task main"})
	for task, want := range map[string]string{"": "", "load": "Task load cannot start yet: waiting for task main.\n"} {
		if got := notesAfter(&follower{task: task, explained: map[taskTry][]string{}}, &run, 9); got != want {
			t.Errorf("task %q: got %q, want %q", task, got, want)
		}
	}
}

func TestFollowerSaysWhyOutputBeginsAgain(t *testing.T) {
	run := retrying(at(0).Time())
	run.Tasks[0].Items[0].Current.StartedAt = at(0)
	attempts := startedAttempts(run)
	var notes strings.Builder
	f := &follower{notes: &notes, shown: map[model.AttemptRef]bool{attempts[0].ref: true}, announced: map[model.AttemptRef]bool{}}
	f.noteRestart(attempts[0], attempts[1])
	f.noteRestart(attempts[0], attempts[1])
	if want := "main, shard 0, attempt 1 has ended: exit code 3; attempt 2 follows.\n"; notes.String() != want {
		t.Errorf("got %q, want %q", &notes, want)
	}
}

func TestFewerDependenciesAreNoNewReason(t *testing.T) {
	ref := model.AttemptRef{Task: "load"}
	many, one := blockage{ref: ref, reason: "waiting for tasks a, b"}, blockage{ref: ref, reason: "waiting for task b"}
	if many.obstacle() != one.obstacle() {
		t.Errorf("the obstacles %q and %q differ", many.obstacle(), one.obstacle())
	}
}

func TestFollowerDoesNotPrintTheRunOfAnEarlierCall(t *testing.T) {
	run := stateOf(model.RunRunning, true)
	task, wait := &run.Tasks[0], &model.Wait{Kind: model.WaitChild}
	task.State, task.WaitDriver, task.Child, task.Items[0].Wait = model.TaskRunning, model.DriverJob, "earlier", wait
	if got := new(follower).attemptsOf(&run); len(got) != 0 {
		t.Errorf("before the call: got %+v", got)
	}
	task.Child, wait.RunID = "new", "new"
	if got := new(follower).attemptsOf(&run); len(got) != 1 || got[0].calledRun != "new" {
		t.Errorf("after the call: got %+v", got)
	}
}

func TestFollowerShowsAQuestionThatIsEvaluatedLater(t *testing.T) {
	run := stateOf(model.RunRunning, true)
	task, wait := &run.Tasks[0], &model.Wait{Kind: model.WaitApproval}
	task.WaitDriver, task.Items[0].Wait = model.DriverApproval, wait
	var notes strings.Builder
	f := &follower{notes: &notes, announced: map[model.AttemptRef]bool{}, questioned: map[model.AttemptRef]bool{}}
	f.noteWaits(&run)
	wait.Message = "Ship it?"
	f.noteWaits(&run)
	f.noteWaits(&run)
	want := fmt.Sprintf(`Task main waits for approval; decide with "rota approve %s main" or "rota reject %[1]s main".`, run.ID)
	if want += "\nTask main asks: Ship it?\n"; notes.String() != want {
		t.Errorf("got %q, want %q", notes.String(), want)
	}
}
