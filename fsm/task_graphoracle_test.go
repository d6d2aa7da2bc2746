package fsm

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// scriptedTask is a task together with what happens when it runs.
type scriptedTask struct {
	name      string
	dependsOn []string
	runIf     string
	when      string // "", "true", "false" or "error"
	cleanup   bool
	attempts  int
	exits     [][]int // for each shard, the exit code of each attempt
	rolling   bool    // max_parallel = 1 and max_failures = 0
	calls     bool    // each shard calls a job, whose task has the exit codes
}

const exitSkip = 3

// statesByTheManual returns the final state of each task, following docs/jobs/tasks.md and docs/jobs/pipelines.md. It uses no code
// of the product. The tasks are in topological order. atStop is nil, or has the states that were final when the run was
// cancelled.
func statesByTheManual(tasks []scriptedTask, atStop map[string]string) map[string]string {
	states, followsFailure := map[string]string{}, map[string]bool{} // directly, or with only skipped tasks in between
	for _, t := range tasks {
		count := map[string]int{}
		for _, d := range t.dependsOn {
			count[states[d]]++
			followsFailure[t.name] = followsFailure[t.name] || states[d] == "skipped" && followsFailure[d]
		}
		failed := count["failed"]+count["upstream_failed"]+count["cancelled"] > 0
		followsFailure[t.name] = followsFailure[t.name] || failed
		switch {
		case atStop[t.name] != "":
			states[t.name] = atStop[t.name]
		case atStop != nil && !t.cleanup:
			states[t.name] = "cancelled"
		case failed && (t.runIf == "all_success" || t.runIf == "none_failed"), followsFailure[t.name] && t.runIf == "success_or_skipped":
			states[t.name] = "upstream_failed"
		case t.runIf == "all_success" && count["skipped"] > 0, t.runIf == "none_failed" && count["succeeded"] == 0,
			t.runIf == "any_failed" && !failed, t.when == "false":
			states[t.name] = "skipped"
		case t.when == "error":
			states[t.name] = "failed"
		default:
			states[t.name] = resultByTheManual(t)
		}
	}
	return states
}

func resultByTheManual(t scriptedTask) string {
	result := "skipped"
	for _, codes := range t.exits {
		last := slices.IndexFunc(codes[:t.attempts], func(code int) bool { return code == 0 || code == exitSkip })
		if last < 0 {
			return "failed"
		}
		if codes[last] == 0 || t.calls { // a run whose task is skipped succeeds
			result = "succeeded"
		}
	}
	return result
}

func randomScript(rng *rand.Rand) (tasks []scriptedTask) {
	pick := func(choices ...string) string { return choices[rng.IntN(len(choices))] }
	exit := func() int { return []int{0, 0, 0, 1, 1, exitSkip}[rng.IntN(6)] }
	for i := range 3 + rng.IntN(4) {
		t := scriptedTask{name: fmt.Sprint("t", i), runIf: "all_success", when: pick("", "", "", "", "", "true", "true", "false", "false", "error"), attempts: 1 + rng.IntN(2)}
		afterCleanups := true
		for _, earlier := range tasks {
			if rng.IntN(2) == 0 {
				t.dependsOn, afterCleanups = append(t.dependsOn, earlier.name), afterCleanups && earlier.cleanup
			}
		}
		if len(t.dependsOn) > 0 {
			t.runIf = pick("all_success", "all_success", "none_failed", "success_or_skipped", "success_or_skipped", "all_done", "all_done", "any_failed")
			t.cleanup = rng.IntN(2) == 0 && (afterCleanups || t.runIf == "all_done" || t.runIf == "any_failed")
		}
		for range 1 + rng.IntN(4)/3 {
			t.exits = append(t.exits, []int{exit(), exit()})
		}
		t.rolling, t.calls = rng.IntN(2) == 0, rng.IntN(4) == 0
		tasks = append(tasks, t)
	}
	return tasks
}

// orderSearch plays a run in every order in which its attempts can end, and cancels it at every point. It continues
// only once from each state.
type orderSearch struct {
	t     *testing.T
	tasks []scriptedTask
	job   model.JobSpec
	seen  map[string]bool
	ends  int
}

func newOrderSearch(t *testing.T, tasks []scriptedTask, rng *rand.Rand) *orderSearch {
	var specs []model.Task
	for _, i := range rng.Perm(len(tasks)) {
		script := tasks[i]
		task := process(script.name, script.dependsOn...)
		task.RunIf, task.RunIfStopped, task.Timeout, task.Retry.Attempts = script.runIf, script.cleanup, model.Day, script.attempts
		task.ExitCodes, task.Shards = &model.ExitCodes{Skip: []int{exitSkip}}, &model.Shards{Count: len(script.exits)}
		if script.rolling {
			task.Shards.MaxParallel, task.Shards.MaxFailures = 1, new(0)
		}
		if script.calls {
			task.Driver, task.Command, task.ExitCodes, task.Other = model.DriverJob, "", nil, &model.OtherJob{Job: "called"}
		}
		if script.when != "" {
			task = withWhen(task)
		}
		specs = append(specs, task)
	}
	job := spec("j", 0, specs...)
	job.RunOverlap = []string{model.OverlapAllow, model.OverlapForbid}[rng.IntN(2)] // only the second has a gate
	return &orderSearch{t: t, tasks: tasks, job: job, seen: map[string]bool{}}
}

func (o *orderSearch) script(name string) scriptedTask {
	return o.tasks[slices.IndexFunc(o.tasks, func(t scriptedTask) bool { return t.name == name })]
}

// explore replays the steps, and tries each possible next step. A step without a task cancels the run.
func (o *orderSearch) explore(steps []model.AttemptRef) {
	l := newLab(o.t)
	l.node("n1", 1)
	called := process("main")
	called.ExitCodes = &model.ExitCodes{Skip: []int{exitSkip}}
	l.put(spec("called", 0, called))
	l.put(o.job)
	l.took(l.start("j", "r"))
	var atStop map[string]string
	for _, step := range steps {
		if step.Task == "" {
			atStop = finalStates(l.view())
			l.must(model.OpCancelRun, CancelRun{l.now, "r"})
		} else {
			o.end(l, l.view().Shard("r", step.Task, step.Shard))
		}
	}
	v := l.view()
	state := fmt.Sprint(atStop == nil, atStop, progressOfRun(v))
	if o.seen[state] {
		return
	}
	o.seen[state] = true
	var next []model.AttemptRef
	for s := range v.Shards("r") {
		if !s.State.Ended() {
			o.checkAncestors(v, s.Task, s.Task, steps)
			next = append(next, s.Ref())
		}
	}
	if len(next) == 0 {
		o.checkEnd(v, atStop, steps)
		o.checkMark(l, steps)
	} else if atStop == nil && v.Run("r").StartedAt != 0 && slices.ContainsFunc(o.tasks, func(t scriptedTask) bool { return t.cleanup }) {
		next = append(next, model.AttemptRef{})
	}
	for _, step := range next {
		o.explore(append(slices.Clip(steps), step))
	}
}

// end decides the condition of a shard, or runs its next attempt.
func (o *orderSearch) end(l *lab, s *model.Shard) {
	script := o.script(s.Task)
	if script.rolling && s.Index > 0 && resultByTheManual(scriptedTask{attempts: script.attempts, exits: script.exits[:s.Index]}) == "failed" {
		o.t.Fatalf("%s starts after a failed shard\ntasks: %+v", s.Ref(), o.tasks)
	}
	if s.Wait.Is(model.WaitRetry) {
		l.now = max(l.now, s.Wait.Until)
		s = l.decideShard(s, WaitExpire)
	}
	if s.Wait.Is(model.WaitChild) {
		s = l.decideShard(s, WaitCall)
		l.exit(s.Child, "main", "n1", script.exits[s.Index][s.Tries])
		l.decideShard(s, WaitCollect)
		return
	}
	if s.Wait != nil {
		l.took(l.decideWait("r", s.Task, map[string]WaitAction{"": WaitRelease, "true": WaitRelease, "false": WaitSkip, "error": WaitFail}[script.when]))
		return
	}
	result := model.ExitResult{Outcome: model.AttemptSucceeded}
	if code := script.exits[s.Index][s.Tries]; code != 0 && !s.Opener {
		result = model.ExitResult{Outcome: model.AttemptFailed, ExitCode: code}
	}
	l.took(l.arm(s, "n1"))
	report := AttemptReport{AttemptRef: l.view().Shard("r", s.Task, s.Index).Ref(), Kind: ReportEnded, ExitResult: result}
	l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{report}}))
}

func (o *orderSearch) checkAncestors(v *View, released, task string, steps []model.AttemptRef) {
	for _, d := range o.script(task).dependsOn {
		if !v.Task("r", d).State.Ended() {
			o.t.Fatalf("task %s can start before its ancestor %s has ended\ntasks: %+v\nsteps: %v", released, d, o.tasks, steps)
		}
		o.checkAncestors(v, released, d, steps)
	}
}

func (o *orderSearch) checkEnd(v *View, atStop map[string]string, steps []model.AttemptRef) {
	o.ends++
	got, want, run := finalStates(v), statesByTheManual(o.tasks, atStop), v.Run("r")
	succeeds := atStop == nil && !slices.Contains(slices.Collect(maps.Values(want)), "failed")
	if !maps.Equal(got, want) || !run.State.Ended() || succeeds != (run.State == model.RunSucceeded) {
		o.t.Fatalf("the run is %s with %v, want %v\ntasks: %+v\nsteps: %v", run.State, got, want, o.tasks, steps)
	}
}

// checkMark marks one unsuccessful task of an ended run as done. That must be refused exactly if an ancestor has not
// succeeded either. Otherwise the run must end as if the task had succeeded by itself.
func (o *orderSearch) checkMark(l *lab, steps []model.AttemptRef) {
	states, reopened := finalStates(l.view()), map[string]bool{}
	var failed []int
	followsReopened := func(t scriptedTask) bool {
		return slices.ContainsFunc(t.dependsOn, func(d string) bool { return reopened[d] })
	}
	for i, t := range o.tasks {
		reopened[t.name] = model.TaskState(states[t.name]).Failed() || followsReopened(t)
		if states[t.name] == "failed" {
			failed = append(failed, i)
		}
	}
	if len(failed) == 0 {
		return
	}
	after := &orderSearch{t: o.t, tasks: slices.Clone(o.tasks)}
	marked := &after.tasks[failed[o.ends%len(failed)]]
	err := l.markDone("r", marked.name)
	if followsReopened(*marked) != (err != nil) {
		o.t.Fatalf("marking task %s: %v\ntasks: %+v\nsteps: %v", marked.name, err, o.tasks, steps)
	}
	if err != nil {
		return
	}
	var remaining [][]int
	if marked.rolling && marked.when != "error" && resultByTheManual(scriptedTask{attempts: marked.attempts, exits: marked.exits[:1]}) == "failed" {
		remaining = marked.exits[1:]
	}
	marked.when, marked.exits = "", append([][]int{{0, 0}}, remaining...)
	for {
		live := slices.DeleteFunc(slices.Collect(l.view().Shards("r")), func(s *model.Shard) bool { return s.State.Ended() })
		if len(live) == 0 {
			break
		}
		for _, s := range live {
			o.checkAncestors(l.view(), s.Task, s.Task, steps)
		}
		if s := live[o.ends%len(live)]; s.Task == marked.name && s.Index > 0 && len(remaining) > 0 {
			after.end(l, s)
		} else {
			o.end(l, s) // by the old script, the marked task would fail again
		}
	}
	after.checkEnd(l.view(), nil, steps)
}

// finalStates returns the states of the tasks that have ended, or that have a failed shard.
func finalStates(v *View) map[string]string {
	states := map[string]string{}
	for rt := range v.Tasks("r") {
		if rt.State.Ended() {
			states[rt.Name] = string(rt.State)
		} else if rt.Failed > 0 {
			states[rt.Name] = "failed"
		}
	}
	return states
}

// progressOfRun describes everything about the run that the order of earlier steps could have changed.
func progressOfRun(v *View) string {
	var b strings.Builder
	fmt.Fprint(&b, v.Run("r").State, v.Run("r").TasksDone, v.Run("r").TasksFailed)
	for rt := range v.Tasks("r") {
		fmt.Fprintln(&b, rt.State, rt.Unmet, rt.Upstream, rt.Decided, rt.Placeholder)
	}
	for s := range v.Shards("r") {
		fmt.Fprintln(&b, s.Task, s.State, s.Tries, s.Opener, s.Wait == nil)
	}
	return b.String()
}

func TestGraphsMatchTheManualInEveryOrder(t *testing.T) {
	seeds, states, ends := uint64(400), 0, 0
	if testing.Short() {
		seeds = 15
	}
	for seed := range seeds {
		rng := rand.New(rand.NewPCG(seed, 0))
		search := newOrderSearch(t, randomScript(rng), rng)
		search.explore(nil)
		states, ends = states+len(search.seen), ends+search.ends
	}
	t.Logf("%d graphs, %d states, %d ends", seeds, states, ends)
}

func TestSmallestGraphsThatRanOutOfOrder(t *testing.T) {
	step := func(name, runIf string, exit int, deps ...string) scriptedTask {
		return scriptedTask{name: name, runIf: runIf, dependsOn: deps, attempts: 1, exits: [][]int{{exit}}, cleanup: runIf == "all_done"}
	}
	for name, tasks := range map[string][]scriptedTask{
		"a skip beside a failure": {
			step("config", "all_success", 0), step("lint", "all_success", exitSkip), step("test", "all_success", 1), step("package", "all_success", 0, "lint", "test"),
			step("deploy", "none_failed", 0, "package", "config"), step("undo", "any_failed", 0, "package"),
		},
		"an optional task": {
			step("stop", "all_success", 0), step("migrate", "all_success", exitSkip, "stop"), step("start", "success_or_skipped", 0, "migrate"),
		},
		"only skipped tasks before an optional task": {
			step("stop", "all_success", exitSkip), step("migrate", "all_success", 0, "stop"), step("start", "success_or_skipped", 0, "migrate"),
		},
		"a failure behind two skipped tasks": {
			step("install", "all_success", 1), step("undo", "any_failed", exitSkip, "install"), step("report", "all_success", 0, "undo"),
			step("start", "success_or_skipped", 0, "report"),
		},
		"a task between two cleanups": {
			step("open", "all_success", 0), step("dump", "all_success", 0, "open"), step("unmount", "all_done", 0, "dump"),
			step("check", "all_success", 0, "unmount"), step("detach", "all_done", 0, "check"),
		},
	} {
		t.Run(name, func(t *testing.T) { newOrderSearch(t, tasks, rand.New(rand.NewPCG(1, 0))).explore(nil) })
	}
}
