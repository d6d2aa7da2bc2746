package fsm

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file decides when the work of an incremental load is done: whether a run has loaded its window, and whether a run
// for an old time can still be given its window.

// loadCheck examines the loads of one run.
type loadCheck struct {
	model.Loads
	c       *change
	run     *model.Run
	isValue func(reference string) bool
}

// checkLoads returns the check of the loads that a version of a run's job has.
func checkLoads(c *change, r *model.Run, version *model.JobVersion, isValue func(string) bool) loadCheck {
	c.chargeReads(len(version.Spec().Tasks))
	return loadCheck{model.LoadsOf(version.Spec(), isValue), c, r, isValue}
}

// allLoaded reports whether all loads of the run have succeeded. A reader may have been skipped in favor of another one,
// as when a condition chooses between a full and an incremental load. If the value was empty, a condition on it may also
// have decided that there is nothing to load yet.
func (l loadCheck) allLoaded(wasEmpty bool) bool {
	chosen := slices.DeleteFunc(slices.Clone(l.Readers), l.wasNotChosen)
	if len(chosen) > 0 {
		return l.loaded(chosen...)
	}
	return !slices.ContainsFunc(l.Readers, func(t *model.Task) bool {
		return !wasEmpty || !slices.ContainsFunc(t.ReferencesIn(t.When), l.isValue)
	})
}

// wasNotChosen reports whether a task was skipped by a condition that reads only params and the last success.
func (l loadCheck) wasNotChosen(t *model.Task) bool {
	row := l.c.Task(l.run.ID, t.Name)
	if t.When == "" || row == nil || row.State != model.TaskSkipped || row.Decided {
		return false
	}
	isSkipped := func(name string) bool {
		dependency := l.c.Task(l.run.ID, name)
		return dependency != nil && dependency.State == model.TaskSkipped
	}
	return !slices.ContainsFunc(t.DependsOn, isSkipped) && !slices.ContainsFunc(t.ReferencesIn(t.When), func(reference string) bool {
		_, isParam := model.ParamReference(reference)
		return !isParam && !l.isValue(reference)
	})
}

// loaded reports whether the given tasks and their consumers have done all of their work. A run on selected nodes has not,
// because the other nodes may have data too.
func (l loadCheck) loaded(first ...*model.Task) bool {
	if l.run.Selection != nil {
		return false
	}
	steps := l.Steps(first, l.wasNotChosen)
	l.c.chargeReads(len(steps))
	for _, t := range steps {
		// A task has no row if it was added to the job after the run.
		if row := l.c.Task(l.run.ID, t.Name); row != nil && !(didAllWork(row) && l.callsLoaded(t)) {
			return false
		}
	}
	return true
}

// didAllWork reports whether a task has succeeded without skipping a part of its work.
func didAllWork(t *model.RunTask) bool {
	return t.DidWork() && (t.IdleCalls == 0 || t.MarkedDone != nil) && t.Skipped == 0 && len(t.LeftOut) == 0 && !t.OmitsDrained
}

// callsLoaded reports whether the runs to which a task has passed the value have loaded their data.
func (l loadCheck) callsLoaded(t *model.Task) bool {
	if !t.CallsJob() {
		return true
	}
	isPassed := func(reference string) bool {
		name, isParam := model.ParamReference(reference)
		return isParam && slices.ContainsFunc(t.ReferencesIn(t.Other.Params[name]), l.isValue)
	}
	for s := range l.c.ShardsOfTask(l.run.ID, t.Name) {
		child := l.c.Run(cmp.Or(s.Child, l.c.Task(l.run.ID, t.Name).Child))
		if child == nil || child.State != model.RunSucceeded { // the call may have been marked as done
			continue
		}
		version := l.c.Version(child.JobKey(), child.Version)
		if version != nil && !checkLoads(l.c, child, version, isPassed).allLoaded(false) {
			return false
		}
	}
	return true
}

// skippedLoad reports whether a run that has succeeded must not advance run.last_success because it has skipped a load.
func skippedLoad(c *change, r *model.Run) bool {
	if !r.ReadsLastSuccess || r.State != model.RunSucceeded || !c.supports(model.FeatureWholeLoads) {
		return false
	}
	return !checkLoads(c, r, c.Version(r.JobKey(), r.Version), model.IsLastSuccess).allLoaded(r.LastSuccess == 0)
}

// incrementalVersion returns the current version of a job if that and the version of a row are incremental, and otherwise
// nil. row may be nil.
func (v *View) incrementalVersion(key model.JobKey, row *model.Fire) *model.JobVersion {
	job := v.Job(key)
	if job == nil || !v.supports(model.FeatureWholeLoads) {
		return nil
	}
	version := v.Version(key, job.Version)
	if !isIncremental(version) {
		return nil
	}
	if row != nil {
		if then := v.Version(key, row.Version); then != nil && !isIncremental(then) {
			return nil
		}
	}
	return version
}

func isIncremental(version *model.JobVersion) bool {
	return version.Outline().ReadsLastSuccess || version.Outline().ReadsTaskLastSuccess
}

// succeededBeforeFailure returns the tasks that must have succeeded for the failed task of a row to start.
func succeededBeforeFailure(version *model.JobVersion, row *model.Fire) map[string]bool {
	succeeded := map[string]bool{}
	if row == nil || row.Failure == nil {
		return succeeded
	}
	for queue := []string{row.Failure.Task}; len(queue) > 0; queue = queue[1:] {
		t := version.Task(queue[0])
		if t == nil || !t.StopsAtFailure() {
			continue
		}
		for _, name := range t.DependsOn {
			if !succeeded[name] {
				succeeded[name], queue = true, append(queue, name)
			}
		}
	}
	return succeeded
}

// hasLoadedPast reports whether the last success that a task reads is after t. The ledger does not record the params of a
// time, so this must hold for the params of every schedule.
func (v *View) hasLoadedPast(version *model.JobVersion, reader *model.Task, t model.Time) bool {
	spec, key := version.Spec(), version.JobKey()
	schedules := spec.Schedules
	if len(schedules) == 0 {
		schedules = make([]model.Schedule, 1)
	}
	if !slices.ContainsFunc(reader.References(), model.IsTaskLastSuccess) {
		differs := func(s model.Schedule) bool { return !maps.Equal(s.Params, schedules[0].Params) }
		return v.Stats(key) != nil && v.Stats(key).SucceededFor > t && !slices.ContainsFunc(schedules, differs)
	}
	return !slices.ContainsFunc(schedules, func(s model.Schedule) bool {
		params, _ := spec.ResolveLoggedParams(s.Params)
		record, _ := v.taskSuccessOf(key, loadingTask(version, reader.Name), model.ParamsDigest(params))
		return record.For <= t
	})
}

// IsAwaited reports whether another job needs a success of a job for each of its times.
func (v *View) IsAwaited(spec *model.JobSpec) bool {
	key := spec.Key()
	if len(spec.SharedWith) > 0 || StartsOtherJobs(v, spec) {
		return true
	}
	waits := func(link model.Link) bool { return link.Kind == model.LinkWait && link.To == key }
	for user := range v.Users(key.Namespace, key.Name) {
		if slices.ContainsFunc(v.currentSpec(user).Links(), waits) {
			return true
		}
	}
	return false
}

// StartsOtherJobs reports whether a success of a job starts a follower, or the job of a notify block.
func StartsOtherJobs(v *View, spec *model.JobSpec) bool {
	startsJob := func(n model.Notify) bool {
		return n.Kind == model.NotifyJob && slices.Contains(n.On, model.EventSuccess)
	}
	return First(v.Followers(spec.Key())) != nil || slices.ContainsFunc(spec.Notify, startsJob)
}

// LastSuccessesFor returns the values that a run would get if it were created now for its time.
func LastSuccessesFor(v *View, r *model.Run) model.LastSuccesses {
	reader, past := &change{View: *v}, *r // the change only reads
	past.For = r.FireTime()               // a run for a past time ignores the successes for that same time
	return model.LastSuccesses{Job: lastSuccessFor(reader, &past), Tasks: taskSuccessesFor(reader, &past, slices.Sorted(maps.Keys(r.TaskLastSuccess)))}
}

// advancedLoads returns the last successes of a called run, advanced by the earlier times that have been loaded since it started.
func (v *View) advancedLoads(child *model.Run) *model.LastSuccesses {
	past := *child
	past.For = child.RunTime()
	current, loads := LastSuccessesFor(v, &past), &model.LastSuccesses{Job: child.LastSuccess, Tasks: maps.Clone(child.TaskLastSuccess)}
	if child.ReadsLastSuccess {
		loads.Job = max(loads.Job, current.Job)
	}
	// order does not matter: each task has its own entry
	for task, value := range loads.Tasks {
		loads.Tasks[task] = max(value, current.Tasks[task])
	}
	return loads
}

// LoadedUntil returns the latest time up to which a task that reads a last success has loaded the data for a run's params.
func LoadedUntil(v *View, r *model.Run, version *model.JobVersion, reader *model.Task) model.Time {
	if slices.ContainsFunc(reader.References(), model.IsTaskLastSuccess) {
		record, _ := v.taskSuccessOf(r.JobKey(), loadingTask(version, reader.Name), paramsDigest(r))
		return record.For
	}
	if stats := v.Stats(r.JobKey()); stats != nil && !r.Side {
		return stats.SucceededFor
	}
	return 0
}

// lacksSuccess reports whether a run has an empty last success although a run for a later time has succeeded. Such a
// run would load all data again.
func lacksSuccess(v *View, r *model.Run) bool {
	key := r.JobKey()
	if stats := v.Stats(key); r.ReadsLastSuccess && r.LastSuccess == 0 && stats != nil && stats.SucceededFor > r.RunTime() {
		return true
	}
	// order does not matter: any such task gives the same result
	for task, value := range r.TaskLastSuccess {
		if value != 0 {
			continue
		}
		if record, _ := v.taskSuccessOf(key, loadingTask(v.Version(key, r.Version), task), paramsDigest(r)); record.For > r.RunTime() {
			return true
		}
	}
	return false
}

// LoadsOfNewRun returns a run with the last successes that a new run for a past time would get, or nil if the job reads none.
// given are the params of the request.
func LoadsOfNewRun(v *View, key model.JobKey, t BackfillTime, given map[string]string) *model.Run {
	job := v.Job(key)
	if job == nil || !isIncremental(v.Version(key, job.Version)) {
		return nil
	}
	spec := v.Version(key, job.Version).Spec()
	run := v.newRun(job, spec, model.Origin{Trigger: model.TriggerBackfill, For: t.Time, Jitter: t.Jitter}, "", t.Time)
	run.Params, _ = spec.ResolveLoggedParams(spec.WithScheduleParams(given, t.Schedules))
	run.LoadsFrom = t.LoadsFrom
	setFirstLastSuccess(&change{View: *v}, run) // it only reads
	return run
}

// refuseUnknownSuccess refuses a run that a person has requested, if it would have no last success to start from.
func refuseUnknownSuccess(r *model.Run) error {
	if !r.SuccessUnknown || !r.ByHand() {
		return nil
	}
	return fmt.Errorf("%w: %w", model.ErrConflict, r.UnknownSuccessError())
}

// checkRetriedLoads refuses a retry that would load all data again: a run keeps its values, and one of them is empty although
// a later time has succeeded since.
func (v *View) checkRetriedLoads(p *retryPlan) error {
	if !readsSuccesses(p.run) || p.run.Again || !v.supports(model.FeatureWholeLoads) {
		return nil
	}
	r := *p.run
	r.ReadsLastSuccess, r.TaskLastSuccess = false, map[string]model.Time{}
	for _, step := range p.steps {
		if !step.runs() {
			continue
		}
		r.ReadsLastSuccess = r.ReadsLastSuccess || p.run.ReadsLastSuccess && slices.ContainsFunc(step.task.References(), model.IsLastSuccess)
		if value, reads := p.run.TaskLastSuccess[step.task.Name]; reads {
			r.TaskLastSuccess[step.task.Name] = value
		}
	}
	if !lacksSuccess(v, &r) {
		return nil
	}
	return fmt.Errorf(`%w: run %s has no last success, and its job has loaded later times since, so a retry would load all data again: `+
		`if that is intended, request a new run for %s with --again`, model.ErrConflict, r.ID, r.RunTime().Seconds())
}
