package fsm

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// changeRun draws a change of one run, dates the successes that wait for it, or closes the gap of a follower.
func (a *author) changeRun(v *View) (model.Opcode, any) {
	runs := slices.Collect(v.AllRuns(""))
	n := a.rng.IntN(4)
	if cmd := waitingUpdates(v, a.now); len(cmd.Updates) > 0 && n < 3 {
		if n == 0 {
			cmd.Updates[0].Refusal = "refused"
		}
		return model.OpUpdateWaitingRuns, cmd
	}
	if n == 3 && v.index%7 == 0 {
		return model.OpForgetKeys, ForgetKeys{At: a.now, Namespace: "default", Keep: model.Duration(minute)}
	}
	if f := First(v.FollowerGaps()); f == nil && n == 0 && v.index%3 == 0 {
		return model.OpRecordMissedTimes, RecordMissedTimes{At: a.now, Job: key("a"), Upstream: "b"}
	} else if f != nil && n < 2 {
		missed := Success{RunID: "missed", For: f.GapFrom, At: f.GapUntil}
		return model.OpRecordMissedTimes, RecordMissedTimes{
			At: a.now, Job: f.JobKey(), Version: v.Job(f.JobKey()).Version, Upstream: f.Upstream, GapUntil: f.GapUntil, Times: []MissedTime{{Success: missed}}, Closes: true,
		}
	}
	if n == 0 || len(runs) == 0 {
		cmd := DateSuccesses{At: a.now}
		for f := range v.Undated() {
			for _, s := range f.Days {
				cmd.Dates = append(cmd.Dates, Date{Job: f.JobKey(), Upstream: f.Upstream, For: s.For, Day: fmt.Sprint("2026-03-0", a.rng.IntN(3))})
			}
		}
		return model.OpDateSuccesses, cmd
	}
	return a.changeOf(v, runs[len(runs)-1-a.rng.IntN(min(len(runs), 20))], n)
}

func (a *author) changeOf(v *View, r *model.Run, kind int) (model.Opcode, any) {
	tasks := slices.Collect(v.Tasks(r.ID))
	rt := tasks[a.rng.IntN(len(tasks))]
	switch kind {
	case 1:
		return model.OpSetParallel, SetParallel{a.now, r.ID, rt.Name, a.rng.IntN(4)}
	case 2:
		if i := slices.IndexFunc(tasks, func(t *model.RunTask) bool { return t.Failed > 0 }); i >= 0 && a.rng.IntN(4) > 0 {
			rt = tasks[i]
		}
		return model.OpRetryShards, RetryShards{a.now, r.ID, rt.Name, []int{a.rng.IntN(3)}[:a.rng.IntN(2)], v.index}
	}
	return model.OpUpdateRun, UpdateRun{a.now, r.ID, v.Job(r.JobKey()).Version}
}

// randomTask returns a task that depends on some of those with lower numbers.
func randomTask(rng *rand.Rand, number int, before []model.Task) model.Task {
	t := task(fmt.Sprint("t", number))
	for i := range before {
		if rng.IntN(3) == 0 {
			t.DependsOn = append(t.DependsOn, before[i].Name)
		}
	}
	if len(t.DependsOn) > 0 {
		t.RunIf = []string{"", "", model.RunIfAllDone, model.RunIfAnyFailed}[rng.IntN(4)]
	}
	t.Shards = []*model.Shards{nil, nil, {Count: 4}, {Count: 5, MaxParallel: 2}, {NoItems: true}, {PerNode: true}, {PerNode: true, Range: &[2]int64{0, 9}}}[rng.IntN(7)]
	if t.Shards != nil && !t.Shards.Divides() && t.Shards.PerNode && rng.IntN(2) == 0 {
		t.OnNodeLoss = model.OnLossSkip
	}
	if t.RunIf != "" && rng.IntN(2) == 0 {
		t.RunIfStopped, t.Timeout = true, model.Duration(minute)
	}
	if t.Shards != nil && rng.IntN(2) == 0 {
		t.Shards.MaxFailures = new(rng.IntN(2))
	}
	t.Weight = rng.IntN(3)
	return t
}

// changedGraph returns a graph in which about one task of five is another.
func changedGraph(rng *rand.Rand, old model.JobSpec) model.JobSpec {
	s := old
	s.Tasks = nil
	for n := range 6 {
		t := old.Task(fmt.Sprint("t", n))
		whole := t != nil && !slices.ContainsFunc(t.DependsOn, func(d string) bool { return s.Task(d) == nil })
		switch {
		case whole && rng.IntN(5) > 0:
			s.Tasks = append(s.Tasks, *t)
			if t.Shards != nil && rng.IntN(4) == 0 {
				rule := *t.Shards
				rule.MaxFailures, s.Tasks[len(s.Tasks)-1].Shards = new(rng.IntN(3)), &rule
			}
		case n == 0 || rng.IntN(3) > 0:
			s.Tasks = append(s.Tasks, randomTask(rng, n, s.Tasks))
		}
	}
	s.Notify = []model.Notify{{Kind: model.NotifyExec, On: model.TaskEvents, Command: "call", Task: "t0"}}
	return s
}

// TestGraphsThatChange: whatever is changed of a run and whenever, no task is live before its dependencies allow it, and
// the run comes to an end.
func TestGraphsThatChange(t *testing.T) {
	seeds, taken := 400, map[model.Opcode]int{}
	if testing.Short() || slow {
		seeds = 20
	}
	for seed := range seeds {
		a := newAuthor(newLab(t), uint64(seed))
		s, h := spec("j", seed%2), newHistory(t)
		s.RunOverlap, s.History.Runs = model.OverlapPolicies()[seed/2%4], 50
		s = changedGraph(a.rng, s)
		a.put(s)
		for step := range 120 {
			if a.rng.IntN(15) == 0 {
				s = changedGraph(a.rng, s)
				a.put(s)
			}
			op, command := a.graphStep(a.view())
			if a.apply(op, command).Err == nil {
				taken[op]++
			}
			h.see(a.view())
			checkInvariants(t, a.view())
			if checkOrder(t, a.view()); t.Failed() || len(a.faults) > 0 {
				t.Fatalf("seed %d, step %d: %d %+v; faults %v", seed, step, op, command, a.faults)
			}
		}
	}
	for _, op := range []model.Opcode{model.OpRetryShards, model.OpSetParallel, model.OpUpdateRun} {
		if taken[op] < seeds/2 {
			t.Errorf("only %d commands of opcode %d were taken", taken[op], op)
		}
	}
}

// graphStep draws what happens next to the job of TestGraphsThatChange.
func (a *author) graphStep(v *View) (model.Opcode, any) {
	a.now += second / 2
	runs := slices.Collect(v.AllRuns(""))
	live := slices.Concat(slices.Collect(v.Held()), slices.Collect(v.Pending()))
	n := a.rng.IntN(20)
	switch cuts := a.cuts(v); {
	case n < 6 && len(runs) > 0:
		return a.changeOf(v, runs[a.rng.IntN(len(runs))], 1+n/2)
	case n == 6 && len(cuts) > 0, n == 7 && len(cuts) > 0:
		return model.OpCutTasks, CutTasks{a.now, cuts}
	case n == 6 && len(runs) < 4:
		return a.decideDue(v)
	case len(live) == 0:
		return a.startRun(key("j"))
	}
	s := live[a.rng.IntN(len(live))]
	events := []string{"succeeded", "succeeded", "succeeded", "failed", "failed", "started", "never", "lose"}
	if s.State == model.ShardPending {
		events = []string{"arm", "arm", "arm", "arm", "strand"}
	}
	if a.rng.IntN(25) == 0 {
		events = []string{"cancel", "retry", "retry"}
	}
	return a.command(v, s, events[a.rng.IntN(len(events))])
}

// checkOrder: what is live has dependencies that have ended as it wants them to, and what waits has some that have not.
func checkOrder(t *testing.T, v *View) {
	t.Helper()
	for r := range v.AllActiveRuns() {
		for rt := range v.Tasks(r.ID) {
			task := v.Spec(r).Task(rt.Name)
			deps := v.dependenciesOf(r.ID, task)
			unmet, blocked := deps.unmet, deps.blocks(task)
			switch {
			case rt.Live > 0 && (unmet > 0 || blocked) && len(r.Renewed) == 0:
				t.Errorf("run %s: task %s is live, with %d dependencies that have not ended; blocked: %v", r.ID, rt.Name, unmet, blocked)
			case rt.State.Ended() && rt.State != model.TaskCancelled && rt.State != model.TaskUpstreamFailed && unmet > 0 && len(r.Renewed) == 0:
				t.Errorf("run %s: task %s is %s before %d of its dependencies have ended", r.ID, rt.Name, rt.State, unmet)
			case rt.State == model.TaskWaiting && unmet != rt.Unmet:
				t.Errorf("run %s: task %s waits for %d, and %d have not ended; blocked: %v", r.ID, rt.Name, rt.Unmet, unmet, blocked)
			}
		}
	}
}
