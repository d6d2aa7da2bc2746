package leader

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/awaited"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// jobFollower decides about the tasks of the drivers job and wait, in one state. It reads everything that a decision
// depends on through a watching view.
type jobFollower struct {
	view      *fsm.View
	schedules *schedules
	rules     *placement.RuleBook
	// withPastTime is [Config.WithPastTime].
	withPastTime func(*fsm.View, model.JobKey, model.Time) *fsm.View
	// runs caches the deciding run of each awaited job for each run.time.
	runs map[model.JobKey]map[model.Time]*model.Run
	// busy lists the jobs that cannot take another child.
	busy []*model.Job
	// decided counts the decisions for each namespace, and called the calls of each job among them.
	decided map[string]int
	called  map[model.JobKey]int
}

func newJobFollower(v *fsm.View, compiled *schedules, rules *placement.RuleBook) *jobFollower {
	return &jobFollower{
		view: v, schedules: compiled, rules: rules,
		runs: map[model.JobKey]map[model.Time]*model.Run{}, decided: map[string]int{}, called: map[model.JobKey]int{},
	}
}

// decideFairly is decide with limits that keep thousands of older calls from filling every log entry while later ones
// wait. A namespace gets at most half of an entry, and a job no more calls than it can queue.
func (f *jobFollower) decideFairly(s *model.Shard) *fsm.WaitDecision {
	job := model.JobKey{Namespace: s.Namespace, Name: s.Wait.Job}
	isNewCall := s.Wait.Kind == model.WaitChild && !s.Wait.HasChild()
	if f.decided[s.Namespace] == maxWaitDecisions/2 || isNewCall && f.called[job] == fsm.MaxQueuedRuns {
		return nil
	}
	d := f.decide(s)
	if d == nil {
		return nil
	}
	f.decided[s.Namespace]++
	if d.Action == fsm.WaitCall {
		f.called[job]++
	}
	return d
}

// decide returns nil if the shard must go on waiting.
func (f *jobFollower) decide(s *model.Shard) *fsm.WaitDecision {
	v := f.view
	if s.Wait.HasChild() {
		if v.MustCollect(s) {
			return decision(s, fsm.WaitCollect, "")
		}
		return nil
	}
	run, job := v.Run(s.RunID), v.UpstreamJob(s.Namespace, s.Wait.Job)
	switch {
	case run.Cancelling:
		return nil
	case (job == nil || job.Deleting) && model.IsForeign(s.Wait.Job):
		return decision(s, fsm.WaitFail, "job %s has been deleted, or is no longer shared with this namespace", s.Wait.Job)
	case job == nil || job.Deleting:
		return decision(s, fsm.WaitFail, "job %s has been deleted", s.Wait.Job)
	case s.Wait.Kind == model.WaitChild:
		return f.call(run, s, job)
	}
	return f.await(s, job)
}

// await decides about a task of the wait driver.
func (f *jobFollower) await(s *model.Shard, job *model.Job) *fsm.WaitDecision {
	v, w := f.view, s.Wait
	v.Stats(job.Key()) // it changes with every outcome in the ledger
	spec := v.Version(job.Key(), job.Version).Spec()
	fireTimes := make([]model.Time, len(spec.Schedules))
	for i := range spec.Schedules {
		fireTimes[i] = w.Time.Add(model.Duration(cronspec.Offset(job.Key(), spec.Schedules[i].Jitter)))
	}
	for _, t := range append(fireTimes, w.Time) { // a follower's times have no jitter
		switch b := v.Backfill(job.Key(), t).Counted(); {
		case b == nil || !b.Queued:
		case spec.Exclusive() && slices.ContainsFunc(f.withCallers(s.RunID), func(r *model.Run) bool { return r.JobKey() == job.Key() }):
			return decision(s, fsm.WaitFail, "the backfill for %s is queued behind this run or its caller, because the job does not allow overlap: "+
				"retry this run after the backfill has ended", w.Time.Seconds())
		default:
			return nil // a newer run is to come
		}
	}
	if other := f.runFor(job.Key(), w.Time); other != nil {
		return f.awaitRun(s, other)
	}
	if awaited.BeforeStart(spec, w.Time) {
		return decision(s, fsm.WaitSucceed, "%s is before the not_before of job %s", w.Time.Seconds(), w.Job)
	}
	if d := awaitLedger(f.view, s, job.Key(), w.Time, false); d != nil && len(spec.After) > 0 {
		return d
	}
	return f.awaitSchedules(s, job, spec, fireTimes)
}

func (f *jobFollower) runFor(job model.JobKey, t model.Time) *model.Run {
	if f.runs[job] == nil {
		f.runs[job] = map[model.Time]*model.Run{}
		for r := range f.view.Runs(job) {
			if fsm.Supersedes(r, f.runs[job][r.RunTime()]) {
				f.runs[job][r.RunTime()] = r
			}
		}
	}
	return f.runs[job][t]
}

// awaitRun decides by the run that has the awaited time.
func (f *jobFollower) awaitRun(s *model.Shard, other *model.Run) *fsm.WaitDecision {
	w := s.Wait
	name := "run " + other.ID + " of job " + w.Job + " for " + w.Time.Seconds()
	rt := f.view.Task(other.ID, w.Task)
	switch {
	case w.Task != "" && rt == nil:
		return decision(s, fsm.WaitFail, "%s has no task %s", name, w.Task)
	case rt != nil && rt.ForDependents() == model.TaskSucceeded:
		return decision(s, fsm.WaitSucceed, "task %s succeeded in %s", w.Task, name)
	case rt != nil && rt.State.Ended():
		return decision(s, fsm.WaitFail, "task %s did not succeed in %s: it is %s", w.Task, name, rt.State)
	case other.State == model.RunSucceeded:
		return decision(s, fsm.WaitSucceed, "%s succeeded", name)
	case other.State.Ended():
		return decision(s, fsm.WaitFail, "%s did not succeed: it is %s", name, other.State)
	case other.ID == s.RunID:
		return decision(s, fsm.WaitFail, "its time is %s, so the run would wait for itself", w.Time.Seconds())
	case f.waitsForCall(other, w.Task, s.RunID):
		return decision(s, fsm.WaitFail, "%s has called this run and waits for it, so neither would end", name)
	case other.State == model.RunPending && slices.ContainsFunc(f.withCallers(s.RunID), func(r *model.Run) bool { return slices.Contains(other.Condition, r.ID) }):
		return decision(s, fsm.WaitFail, "%s is queued behind this run or its caller: retry this run after that one has succeeded", name)
	}
	return nil
}

// withCallers returns an active run, followed by the runs that have called it, directly or indirectly, and wait for it.
func (f *jobFollower) withCallers(id string) []*model.Run {
	r := f.view.Run(id)
	chain := []*model.Run{r}
	for len(chain) <= model.MaxCallDepth && r.Caller != nil && f.view.RunActive(r.UpstreamRunID) {
		if call := f.view.CallBehind(r); call == nil || call.Child != r.ID || call.State.Ended() {
			break
		}
		r = f.view.Run(r.UpstreamRunID)
		chain = append(chain, r)
	}
	return chain
}

// waitsForCall reports whether a run, or the given task of it, cannot end before a run that it has called.
func (f *jobFollower) waitsForCall(run *model.Run, task, called string) bool {
	chain := f.withCallers(called)
	i := slices.IndexFunc(chain, func(r *model.Run) bool { return r.ID == run.ID })
	if i < 1 || task == "" {
		return i >= 1
	}
	behind := map[string]bool{chain[i-1].Caller.Task: true}
	for _, t := range model.InOrder(f.view.Spec(run)) {
		behind[t.Name] = behind[t.Name] || slices.ContainsFunc(t.DependsOn, func(d string) bool { return behind[d] })
	}
	return behind[task]
}

// awaitSchedules decides by the schedules and the ledger if no run has the awaited time. fireTimes holds that time with
// the jitter of each schedule.
func (f *jobFollower) awaitSchedules(s *model.Shard, job *model.Job, spec *model.JobSpec, fireTimes []model.Time) *fsm.WaitDecision {
	when, passed := s.Wait.Time.Seconds(), model.Time(0)
	table, _ := f.schedules.get(spec) // the firing loop reports an error, and the task's timeout ends the wait
	for cursor := range f.view.Cursors(job.Key()) {
		t, block := fireTimes[cursor.Schedule], table.Block(cursor.Schedule)
		due := block == nil || block.Has(t)
		if d := awaitLedger(f.view, s, job.Key(), t, due); d != nil {
			return d
		}
		if due && cursor.Decided < t {
			return nil
		}
		if due && f.withPastTime != nil {
			if d := awaitLedger(f.withPastTime(f.view, job.Key(), t), s, job.Key(), t, due); d != nil {
				return d
			}
		}
		if due {
			passed = t
		}
	}
	switch {
	case passed != 0:
		return decision(s, fsm.WaitFail, "job %s has no run for %s, %s", s.Wait.Job, when, f.adviseOnMissingRun(s, job, passed))
	case awaited.OnlyScheduled(spec) && model.IsForeign(s.Wait.Job):
		return decision(s, fsm.WaitFail, "job %s is not scheduled for %s, and has no run for that time: change time in the task", s.Wait.Job, when)
	case awaited.OnlyScheduled(spec):
		return decision(s, fsm.WaitFail, `job %s is not scheduled for %s, and has no run for that time: change time in the task; "rota next %[1]s" lists its times`, job.Key(), when)
	}
	return nil
}

// askOwner is the advice about a missing run of a job in another namespace.
const askOwner = "ask the job's owner to make that time up, then retry this run"

// adviseOnMissingRun explains why a scheduled time of the past has no run, and says how to go on. t is that time with
// its jitter.
func (f *jobFollower) adviseOnMissingRun(s *model.Shard, job *model.Job, t model.Time) string {
	if model.IsForeign(s.Wait.Job) {
		return "which is in the past: " + askOwner
	}
	cause := "which is before the job was applied: "
	backfill := fmt.Sprintf("rota backfill %s --from %s --to %s", job.Key(), t.Seconds(), t.Add(model.Duration(time.Second)).Seconds())
	if s.Wait.Time >= job.CreatedAt {
		cause, backfill = "which has left its history or was not scheduled then: raise outcomes in its history block; ", backfill+" --again"
	}
	if own := f.view.Run(s.RunID).RunTime(); job.Name == s.Job && s.Wait.Time < own { // a backfilled run would miss its own predecessor
		return cause + "to continue without that run, set not_before to " + own.Seconds() + " in each schedule and retry this run"
	}
	return cause + awaited.Advice(f.view.LatestVersion(job.Key()).Spec(), s.Wait.Time, backfill) + ", then retry this run"
}

// awaitLedger decides by the recorded outcome of a fire time whose run is not kept. It returns nil if there is none. due
// is set if a schedule fires at that time.
func awaitLedger(v *fsm.View, s *model.Shard, job model.JobKey, t model.Time, due bool) *fsm.WaitDecision {
	w, fire := s.Wait, v.Fire(job, t)
	if fire == nil && due {
		fire = v.FireCovering(job, t)
	}
	fire = cmp.Or(fire, &model.Fire{})
	name := "the run of job " + w.Job + " for " + w.Time.Seconds()
	switch result := fsm.LatestRun(fire, v.Backfill(job, t)).Result; {
	case result == model.RunSucceeded && w.Task == "":
		return decision(s, fsm.WaitSucceed, "%s succeeded", name)
	case result == model.RunSucceeded:
		return decision(s, fsm.WaitFail, "%s has left the history, so the result of its task %s is unknown: "+
			"raise runs and age in the job's history block, or remove task to wait for the whole run", name, w.Task)
	case result != "":
		return decision(s, fsm.WaitFail, "%s did not succeed: it is %s", name, result)
	case fire.Outcome == model.OutcomeSkipped && model.IsForeign(w.Job): // the cause may name people and nodes
		return decision(s, fsm.WaitFail, "%s was skipped (%s): %s", name, fire.Reason, askOwner)
	case fire.Outcome == model.OutcomeSkipped:
		command := fire.HealCommand(job.String(), t, t)
		advice := `run "` + command + `"`
		if !fire.Healable() || model.SkipKindOf(fire.Reason).Elsewhere {
			advice = awaited.Advice(v.LatestVersion(job).Spec(), w.Time, command)
		}
		return decision(s, fsm.WaitFail, "%s was skipped (%s): %s, then retry this run", name, cmp.Or(fire.Cause.String(), fire.Reason), advice)
	}
	return nil
}
