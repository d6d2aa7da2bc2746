package fsm

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// checkInvariants checks what must hold of every state by itself.
func checkInvariants(t testing.TB, v *View) {
	t.Helper()
	for _, problem := range invariants(v) {
		t.Errorf("index %d: %s", v.index, problem)
	}
}

// audit collects the broken invariants of one state.
type audit struct {
	v        *View
	problems []string
	runs     map[string]*model.Run
	jobs     map[model.JobKey]*model.Job
}

func (a *audit) require(ok bool, format string, args ...any) {
	if !ok {
		a.problems = append(a.problems, fmt.Sprintf(format, args...))
	}
}

func invariants(v *View) []string {
	a := &audit{v: v, runs: map[string]*model.Run{}, jobs: map[model.JobKey]*model.Job{}}
	for j := range v.Jobs(model.JobKey{}) {
		a.jobs[j.Key()] = j
	}
	for r := range v.AllRuns("") {
		a.runs[r.ID] = r
	}
	a.orphans()
	a.indexes()
	a.deadlocks()
	a.lines()
	a.follows()
	a.watches()
	a.faults()
	a.notifications()
	a.receivers()
	a.troubles()
	a.pools()
	a.catalog()
	a.ledger()
	fires := map[string]string{}
	for _, r := range a.runs {
		a.run(r)
		if r.ScheduledAt != 0 {
			k := fmt.Sprint(r.JobKey(), r.ScheduledAt)
			a.require(fires[k] == "", "runs %s and %s of one fire", fires[k], r.ID)
			fires[k] = r.ID
		}
	}
	for _, j := range a.jobs {
		a.job(j)
		a.repeats(j)
	}
	return a.problems
}

// orphans: no row of any table belongs to a job or run that is not there.
func (a *audit) orphans() {
	owned := func(table table, namespace, name string) {
		k := model.JobKey{Namespace: namespace, Name: name}
		kept := a.v.DeletedJob(k) != nil && table != tableCursors && table != tableRuns
		a.require((a.jobs[k] != nil) != kept, "%s of job %s/%s, which is gone", table, namespace, name)
	}
	for x := range scan[model.JobVersion](a.v, tableVersions, indexID, nil) {
		owned(tableVersions, x.Namespace, x.Name)
	}
	for x := range scan[model.Cursor](a.v, tableCursors, indexID, nil) {
		owned(tableCursors, x.Namespace, x.Job)
	}
	for x := range scan[model.Fire](a.v, tableFires, indexID, nil) {
		owned(tableFires, x.Namespace, x.Job)
	}
	for x := range scan[model.JobStats](a.v, tableStats, indexID, nil) {
		owned(tableStats, x.Namespace, x.Job)
	}
	for x := range scan[taskSuccess](a.v, tableTaskSuccesses, indexID, nil) {
		owned(tableTaskSuccesses, x.Namespace, x.Job)
	}
	for _, x := range a.runs {
		owned(tableRuns, x.Namespace, x.Job)
	}
	for x := range scan[model.RunTask](a.v, tableTasks, indexID, nil) {
		a.require(a.runs[x.RunID] != nil, "task %s of run %s, which is gone", x.Name, x.RunID)
	}
	for x := range scan[model.Shard](a.v, tableShards, indexID, nil) {
		a.require(a.runs[x.RunID] != nil, "shard of run %s, which is gone", x.RunID)
	}
}

// indexes: the partial indexes hold what the states say.
func (a *audit) indexes() {
	var held, pending []string
	for s := range scan[model.Shard](a.v, tableShards, indexID, nil) {
		switch {
		case s.State.Held():
			held = append(held, s.Ref().String())
			a.require(a.v.Node(s.Current.Node) != nil && s.Current.Number > 0, "%s is held by nobody", s.Ref())
		case s.State == model.ShardPending:
			if !s.Deferred && s.Wait == nil {
				pending = append(pending, s.Ref().String())
			}
			a.require(s.Current.Node == "", "%s is pending on node %s", s.Ref(), s.Current.Node)
		default:
			a.require(s.State.Ended(), "%s has state %q", s.Ref(), s.State)
		}
		asked := s.State == model.ShardRetracting || s.State == model.ShardRunning && a.runs[s.RunID].Cancelling
		evicted := s.State == model.ShardRunning && s.Why == model.WhyDrain
		a.require(s.Wait == nil || s.State == model.ShardPending, "%s is %s and has a wait", s.Ref(), s.State)
		if s.Wait.HasChild() {
			a.require(s.Why != "" || !a.runs[s.RunID].Cancelling, "%s has not stopped the run that it has called", s.Ref())
			continue
		}
		a.require(s.Offered == nil || s.State == model.ShardRetracting, "%s is %s and keeps a late result", s.Ref(), s.State)
		a.require(asked == (s.Why != "") || evicted, "%s is %s because %q", s.Ref(), s.State, s.Why)
	}
	refs := func(seq func(func(*model.Shard) bool)) []string {
		var out []string
		for s := range seq {
			out = append(out, s.Ref().String())
		}
		slices.Sort(out)
		return out
	}
	slices.Sort(held)
	slices.Sort(pending)
	a.require(slices.Equal(held, refs(a.v.Held())), "index of held shards: %v, states say %v", refs(a.v.Held()), held)
	a.require(slices.Equal(pending, refs(a.v.Pending())), "index of pending shards: %v, states say %v", refs(a.v.Pending()), pending)
	active := 0
	for r := range a.v.AllActiveRuns() {
		active++
		a.require(!r.State.Ended(), "ended run %s in the index of active ones", r.ID)
	}
	for _, r := range a.runs {
		if !r.State.Ended() && !r.Delayed() {
			active--
		}
	}
	a.require(active == 0, "the index of active runs is off by %d", active)
	bounded := map[string]bool{}
	for r := range a.v.Deadlines() {
		bounded[r.ID] = true
	}
	slow := map[string]bool{}
	for r := range a.v.SlowRuns() {
		slow[r.ID] = true
	}
	for _, r := range a.runs {
		a.require(bounded[r.ID] == ((r.Deadline != 0 || r.Stopping() || r.Delayed()) && !r.Cancelling && !r.State.Ended()), "run %s and the index of deadlines", r.ID)
		a.require(r.Slow || slow[r.ID] == (r.SlowAt != 0 && !r.State.Ended()), "run %s and the index of slow runs", r.ID)
		a.require(!r.TimedOut || r.State == model.RunFailed || r.Stopping(), "run %s has timed out and is %s", r.ID, r.State)
		a.require(r.State != model.RunRunning || r.StartedAt == 0 || a.v.Spec(r) == nil || a.v.Spec(r).Timeout == 0 || r.Deadline != 0, "run %s has no deadline", r.ID)
	}
}

// deadlocks: no runs wait for each other in a circle.
func (a *audit) deadlocks() {
	const visiting, done = 1, 2
	mark := map[string]int{}
	var visit func(r *model.Run)
	visit = func(r *model.Run) {
		if mark[r.ID] != 0 {
			a.require(mark[r.ID] == done, "run %s waits for itself", r.ID)
			return
		}
		mark[r.ID] = visiting
		if !r.Opened {
			for _, id := range r.Condition {
				if other := a.runs[id]; other != nil && !other.State.Ended() {
					visit(other)
				}
			}
		}
		mark[r.ID] = done
	}
	for _, r := range a.runs {
		if !r.State.Ended() {
			visit(r)
		}
	}
}

// lines: of two runs of a job that runs one at a time, one waits for the other, by itself or
// by others, as long as neither has begun.
func (a *audit) lines() {
	aheadOf := map[string]map[string]bool{}
	waitsFor := func(id, other string) bool {
		if aheadOf[id] == nil {
			aheadOf[id] = a.v.waitedFor([]string{id})
		}
		return aheadOf[id][other]
	}
	for _, r := range a.runs {
		if r.State.Ended() || r.Delayed() || r.Opened || r.Overlap == model.OverlapAllow || len(r.WaitsFor) > 0 {
			continue
		}
		for other := range a.v.ActiveRuns(r.JobKey()) {
			if other.ID == r.ID || other.Overlap == model.OverlapAllow || len(other.WaitsFor) > 0 || waitsFor(r.ID, other.ID) || a.independent(r, other) {
				continue
			}
			a.require(waitsFor(other.ID, r.ID), "runs %s and %s (%s) of %s do not wait for each other", r.ID, other.ID, other.State, r.Job)
		}
	}
}

// independent reports whether overlap_by separates two runs. The random jobs use it only with the parameter "customer".
func (a *audit) independent(r, other *model.Run) bool {
	return r.OverlapGroup != "" && other.OverlapGroup != "" && r.Params["customer"] != other.Params["customer"]
}

// repeats checks that a repeating job has an active run or one delayed run of its current version.
func (a *audit) repeats(j *model.Job) {
	next := slices.DeleteFunc(slices.Collect(a.v.DelayedRuns(j.Key())), func(r *model.Run) bool { return r.Trigger != model.TriggerRepeat })
	switch {
	case j.Deleting:
	case j.Paused || j.Shadow || a.v.currentSpec(j.Key()).RepeatDelay() == 0:
		a.require(len(next) == 0, "job %s must not repeat", j.Name)
	case len(next) == 0:
		a.require(a.v.hasActiveRuns(j.Key()), "job %s will never repeat", j.Name)
	default:
		a.require(len(next) == 1 && next[0].Version == j.Version, "job %s has %d repeats, the first of version %d", j.Name, len(next), next[0].Version)
	}
}

// halted checks that no further shard can start once a task has too many failures, and reports whether it has.
func (a *audit) halted(r *model.Run, task *model.RunTask, rule *model.Shards) bool {
	if rule == nil || rule.MaxFailures == nil || task.Failed <= *rule.MaxFailures {
		return false
	}
	a.require(task.Live > len(task.Deferred), "run %s: nothing will end the halted task %s", r.ID, task.Name)
	for s := range a.v.ShardsOfTask(r.ID, task.Name) {
		canStart := s.State == model.ShardArmed || s.State == model.ShardPending && !s.Deferred
		a.require(!canStart || s.Known || s.Maybe || s.Tries > 0, "%s can start in a halted task", s.Ref())
	}
	return true
}

// run: counters are the sums of what they count, and an active run has
// something that will end it.
func (a *audit) run(r *model.Run) {
	alive, ended, failed, total := 0, 0, 0, 0
	for task := range a.v.Tasks(r.ID) {
		total++
		counts := map[model.ShardState]int{}
		for s := range a.v.ShardsOfTask(r.ID, task.Name) {
			// Of a task that is done over, what it did the last time does not count.
			if s.Index < task.Made || task.Again == againRest && s.State == model.ShardSucceeded {
				counts[s.State]++
			}
		}
		if task.State.Ended() {
			ended++
			if task.State.Failed() {
				failed++
			}
		}
		open := counts[model.ShardPending] + counts[model.ShardArmed] + counts[model.ShardRetracting] + counts[model.ShardRunning]
		alive += open
		a.task(r, task, open)
		a.require(open == 0 || !task.State.Ended(), "run %s: task %s is %s with live shards", r.ID, task.Name, task.State)
		a.require(!r.State.Ended() || task.State.Ended(), "run %s is %s, its task %s %s", r.ID, r.State, task.Name, task.State)
		if !task.State.Ended() {
			a.require(task.Done == counts[model.ShardSucceeded] && task.Failed == counts[model.ShardFailed] && task.Cancelled == counts[model.ShardCancelled],
				"run %s: task %s counts %d/%d/%d, its shards %v", r.ID, task.Name, task.Done, task.Failed, task.Cancelled, counts)
		}
		a.require(task.State != model.TaskWaiting || open == 0, "run %s: waiting task %s has shards", r.ID, task.Name)
	}
	a.require(total == r.TasksTotal && ended == r.TasksDone, "run %s: %d of %d tasks ended, it says %d of %d", r.ID, ended, total, r.TasksDone, r.TasksTotal)
	a.require(failed == r.TasksFailed, "run %s: %d tasks failed, it says %d", r.ID, failed, r.TasksFailed)
	if r.State.Ended() {
		a.require(len(r.WaitsFor) == 0, "ended run %s waits for %v", r.ID, r.WaitsFor)
		return
	}
	a.require(a.v.Spec(r) != nil, "the version of active run %s is gone", r.ID)
	if alive == 0 && len(r.WaitsFor) == 0 && !r.Delayed() {
		a.require(false, "nothing will ever end run %s (%s): %s", r.ID, r.State, a.describe(r))
	}
	a.require(len(r.WaitsFor) == 0 || alive == 0, "run %s waits for %v and has shards", r.ID, r.WaitsFor)
	for _, id := range r.WaitsFor {
		other := a.runs[id]
		a.require(other != nil && a.v.Shard(id, other.Gate, 0).State == model.ShardRetracting, "run %s waits for %s, which is not asked back", r.ID, id)
	}
	a.unopened(r)
}

// task: a task has put up as many shards as it may, and those that it must.
func (a *audit) task(r *model.Run, task *model.RunTask, open int) {
	a.require(task.Live == open, "run %s: task %s has %d live shards, it says %d", r.ID, task.Name, open, task.Live)
	a.require(task.Made <= task.Shards, "run %s: task %s has made %d of %d shards", r.ID, task.Name, task.Made, task.Shards)
	if spec := a.v.Spec(r); spec != nil {
		s := spec.Task(task.Name)
		a.deferred(r, task)
		admitted, limit := open-len(task.Deferred), a.v.parallelOf(s, task)
		if r.Opened && !r.Cancelling && !r.State.Ended() && (task.State == model.TaskPending || task.State == model.TaskRunning) {
			a.require(a.halted(r, task, s.Shards) || task.Made == task.Shards && len(task.Deferred) == 0 || admitted >= limit || a.v.uncut(s, task) || task.Throttled(),
				"run %s: task %s holds shards back: %d of %d made, %d live", r.ID, task.Name, task.Made, task.Shards, open)
		}
	}
	moves := a.v.Spec(r) == nil || len(task.Nodes) > 0 && cmp.Or(a.v.Spec(r).Task(task.Name).Shards, &model.Shards{}).Divides()
	for i := range task.Nodes {
		s := a.v.Shard(r.ID, task.Name, i)
		if s != nil && r.Opened && i < task.Made && s.Version == r.Version {
			// A call of another job moves to another node of its task, and any other shard loses its binding.
			spec := a.v.TaskSpec(r, task.Name)
			moved := moves && (s.NodeID == "" || (spec == nil || spec.CallsJob()) && slices.Contains(task.Nodes, s.NodeID))
			a.require(s.NodeID == task.Nodes[i] || moved, "run %s: shard %d of task %s is bound to %q, not %q", r.ID, i, task.Name, s.NodeID, task.Nodes[i])
			a.require(!s.State.Held() || s.MayGoTo(s.Current.Node), "%s is on %s, bound to %s", s.Ref(), s.Current.Node, s.NodeID)
		}
	}
}

// deferred: a task lists its deferred shards, which are pending, and all its live ones are of its run's version.
func (a *audit) deferred(r *model.Run, task *model.RunTask) {
	var indexes []int
	for s := range a.v.ShardsOfTask(r.ID, task.Name) {
		if s.Deferred {
			indexes = append(indexes, s.Index)
		}
		a.require(!s.Deferred || s.State == model.ShardPending, "%s is deferred and %s", s.Ref(), s.State)
		a.require(s.State.Ended() || s.Version == r.Version, "%s is of version %d, its run of %d", s.Ref(), s.Version, r.Version)
	}
	a.require(slices.Equal(indexes, task.Deferred) || task.Again == againChosen, "run %s: task %s lists %v as deferred, not %v", r.ID, task.Name, task.Deferred, indexes)
}

// follows: the entries of the after lists are those of the jobs' current versions.
func (a *audit) follows() {
	var want, have []string
	for _, j := range a.jobs {
		for _, name := range a.v.Version(j.Key(), j.Version).Spec().After {
			want = append(want, name+"/"+j.Name)
		}
	}
	for f := range scan[Follow](a.v, tableFollows, indexID, nil) {
		have = append(have, f.Upstream+"/"+f.Job)
	}
	slices.Sort(want)
	slices.Sort(have)
	a.require(slices.Equal(want, have), "after lists: %v, entries %v", want, have)
}

// notifications: the counts are right, the bounds are kept, and what waits can be
// delivered.
func (a *audit) notifications() {
	pending, kept := 0, 0
	jobs := map[model.JobKey]int{}
	events := map[string]bool{}
	for n := range a.v.Notifications(0) {
		id := fmt.Sprint(n.ID, "/", n.Block)
		a.require(!events[id] || n.Receiver != "", "event %s twice", id)
		events[id] = events[id] || n.Receiver == ""
		a.require(n.Seq <= a.v.NotifyStats().Seq, "notification %d, the latest is said to be %d", n.Seq, a.v.NotifyStats().Seq)
		if n.Status != model.NotificationPending {
			kept++
			a.require(n.Target == nil && n.Tail == nil, "notification %d is %s and keeps what it needed", n.Seq, n.Status)
			continue
		}
		if pending++; n.Receiver != "" {
			continue
		}
		jobs[n.JobKey()]++
		a.require(n.Target != nil && slices.Contains(n.Target.On, n.Name), "notification %d of %s goes to %v", n.Seq, n.Name, n.Target)
	}
	due := len(a.v.pendingNotifications())
	for k, n := range jobs {
		a.require(n <= MaxJobNotifications, "job %s has %d notifications waiting", k, n)
	}
	stats := a.v.NotifyStats()
	a.require(pending == stats.Pending && kept == stats.Kept && due == pending, "%d notifications wait, %d are due, %d are kept; the counts say %+v", pending, due, kept, stats)
	a.require(pending-stats.ForReceivers <= MaxNotifications && kept <= MaxKeptNotifications, "%d notifications wait, %d are kept", pending, kept)
	a.require(stats.Seq == uint64(pending)+stats.Delivered+stats.Failed+stats.Dropped+stats.Merged+stats.Withdrawn, "%d notifications wait; the counts say %+v", pending, stats)
}

// unopened: a fire that has not started is undecided and sits in its gate alone.
func (a *audit) unopened(r *model.Run) {
	if r.Opened || r.ScheduledAt == 0 {
		return
	}
	f := a.v.Fire(r.JobKey(), r.ScheduledAt)
	a.require(f != nil && f.Outcome == "" && f.RunID == r.ID, "the fire of unstarted run %s is %+v", r.ID, f)
	for s := range a.v.Shards(r.ID) {
		a.require(s.Task == r.Gate && s.Index == 0, "run %s has not started, but has shard %s", r.ID, s.Ref())
		if a.jobs[r.JobKey()].Paused {
			a.require(s.State == model.ShardRetracting, "job %s is paused and its fire %s is %s", r.Job, r.ID, s.State)
		}
	}
}

// job: what is kept of a job's past is within its bounds and counted right.
func (a *audit) job(j *model.Job) {
	k := j.Key()
	a.require(a.v.Version(k, j.Version) != nil, "job %s has no version %d", k, j.Version)
	versions := 0
	for range a.v.Versions(k) {
		versions++
	}
	stats := a.v.Stats(k)
	if stats == nil {
		stats = &model.JobStats{}
	}
	history := a.v.historyOf(k)
	ended, needed, decided, active, bytes := 0, 0, 0, 0, 0
	for r := range a.v.Runs(k) {
		bytes += r.Bytes
		if r.State.Ended() {
			ended++
			if r.Caller != nil || r.FireTime() != 0 && (needsRetry(r) || r.LateResult != nil) { // it is spared, and then kept until the next run ends
				needed++
			}
		} else {
			active++
		}
	}
	for f := range a.v.Fires(k) {
		if f.Outcome != "" {
			decided++
		} else {
			a.require(a.v.RunActive(f.RunID), "undecided fire %s of job %s without an active run", f.ScheduledAt, k)
		}
	}
	// A version that a run needed when the last one came stays until the next.
	a.require(versions <= model.KeptVersions+active+20, "job %s keeps %d versions", k, versions)
	if j.Deleting {
		a.require(active > 0, "job %s is being deleted and nothing is active", k)
		return
	}
	a.require(stats.Runs == ended && stats.Fires == decided, "job %s keeps %d runs and %d fires, it says %d and %d", k, ended, decided, stats.Runs, stats.Fires)
	a.require(stats.Bytes == bytes, "job %s: its runs take %d bytes, it says %d", k, bytes, stats.Bytes)
	a.require(ended-needed <= max(history.KeepRuns(), a.largest(k).KeepRuns()), "job %s keeps %d runs", k, ended)
	a.require(decided <= max(history.KeepFires(), a.largest(k).KeepFires())+active, "job %s keeps %d fires", k, decided)
}

// largest returns the widest history among the kept versions: a bound that was
// just lowered takes effect with the next end.
func (a *audit) largest(k model.JobKey) model.History {
	var h model.History
	for v := range a.v.Versions(k) {
		if v.History().KeepRuns() > h.Runs {
			h.Runs = v.History().KeepRuns()
		}
	}
	return h
}

// describe writes a run with its tasks and shards.
func (a *audit) describe(r *model.Run) string {
	text := fmt.Sprintf("%+v", *r)
	for task := range a.v.Tasks(r.ID) {
		text += fmt.Sprintf("\n\t%+v", *task)
	}
	for s := range a.v.Shards(r.ID) {
		text += fmt.Sprintf("\n\t%s %s %s", s.Ref(), s.State, s.Why)
	}
	return text
}
