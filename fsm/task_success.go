package fsm

import (
	"bytes"
	"crypto/sha256"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/internal/storage"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file records the successes of the tasks that read run.task_last_success. run_lastsuccess.go decides when a run gets the
// value. Only a job of model.FeatureTaskLastSuccess can read it, so no other job has such records.

// maxHistorySearch bounds the runs and tasks that the search for the successes before one run visits.
const maxHistorySearch = 2000

// taskSuccess records the two latest successes of one task with one set of params.
type taskSuccess struct {
	Namespace string `codec:"ns"`
	Job       string `codec:"j"`
	Task      string `codec:"t"`
	// Params is the result of paramsDigest.
	Params []byte `codec:"p"`
	// For is the latest run.time of a success, and Before the latest one before that. Either may be unset.
	For    model.Time `codec:"f,omitempty"`
	Before model.Time `codec:"b,omitempty"`
}

// JobKey returns the name of the task's job.
func (s *taskSuccess) JobKey() model.JobKey {
	return model.JobKey{Namespace: s.Namespace, Name: s.Job}
}

func (s *taskSuccess) key() []byte {
	return append(rowkey.AppendText(rowkey.Job(s.JobKey()), s.Task), s.Params...)
}

func taskSuccessesLayout() *storage.Layout {
	return tableOf(tableTaskSuccesses, "task_successes",
		storage.IndexOf(indexID, (*taskSuccess).key),
		storage.IndexOf(bySuccessTime, func(s *taskSuccess) []byte { return append(rowkey.Fire(s.JobKey(), s.For), s.key()...) }),
		storage.CountOf(successCount, func(s *taskSuccess) []byte { return rowkey.Job(s.JobKey()) }))
}

// taskSuccessOf returns a copy of the record for a task and the params with the given digest, and reports whether it exists.
func (v *View) taskSuccessOf(job model.JobKey, task string, params []byte) (_ taskSuccess, exists bool) {
	s := taskSuccess{Namespace: job.Namespace, Job: job.Name, Task: task, Params: params}
	if stored := get[taskSuccess](v, tableTaskSuccesses, s.key()); stored != nil {
		return *stored, true
	}
	return s, false
}

// paramsDigest returns the [model.ParamsDigest] of a run. If the run has sealed params and their digest is unknown, it
// returns a value that no run with other params has.
func paramsDigest(r *model.Run) []byte {
	if !r.Masked.IsSealed() {
		return model.ParamsDigest(r.ExactParams())
	}
	if r.Masked.Digest != nil && !r.ParamsChanged {
		return r.Masked.Digest
	}
	digest := sha256.Sum256(slices.Concat(model.ParamsDigest(r.Params), r.Masked.Sealed))
	return digest[:]
}

// sameParams reports whether two runs have the same paramsDigest. It computes that only for sealed params.
func sameParams(a, b *model.Run) bool {
	within := func(some, all map[string]string) bool {
		// order does not matter: any difference gives the same result
		for name, value := range some {
			if all[name] != value {
				return false
			}
		}
		return true
	}
	if !within(a.ExactParams(), b.ExactParams()) || !within(b.ExactParams(), a.ExactParams()) {
		return false
	}
	return !a.Masked.IsSealed() && !b.Masked.IsSealed() || bytes.Equal(paramsDigest(a), paramsDigest(b))
}

// loadingTask returns the task whose successes count for a task. That is the task itself, unless it only lists the items of
// another one: the list must not advance while the work on its items fails.
func loadingTask(version *model.JobVersion, name string) string {
	if owner, ok := strings.CutSuffix(name, model.ListSuffix); ok {
		if t := version.Task(owner); t != nil && t.Shards != nil && t.Shards.ItemsFrom == name {
			return owner
		}
	}
	return name
}

// countsAsTaskSuccess reports whether a task has certainly done all of its work up to run.time, with the run's params. A
// side run counts, because its params have a record of their own.
func countsAsTaskSuccess(r *model.Run, t *model.RunTask) bool {
	return t != nil && !r.ParamsChanged && r.Part == nil && didAllWork(t) && isDueBy(r, t.EndedAt)
}

// loadedTasks returns those of the given tasks whose loads a run has completed. version defines the loads.
func loadedTasks(c *change, r *model.Run, version *model.JobVersion, tasks []string) (loaded []string) {
	var check loadCheck
	for _, name := range tasks {
		task := version.Task(loadingTask(version, name))
		if task == nil || !countsAsTaskSuccess(r, c.Task(r.ID, task.Name)) {
			continue
		}
		if needsWholeRun(c, version, task) {
			if check.run == nil {
				check = checkLoads(c, r, version, model.IsTaskLastSuccess)
			}
			if !check.loaded(task) {
				continue
			}
		}
		loaded = append(loaded, name)
	}
	return loaded
}

// needsWholeRun reports whether other tasks or jobs may take part in a task's load. Its success is then recorded when the
// run ends.
func needsWholeRun(c *change, version *model.JobVersion, t *model.Task) bool {
	isRead := slices.Contains(version.Reads.Lines, t.Name) || slices.Contains(version.Reads.Lists, t.Name)
	return c.supports(model.FeatureWholeLoads) && (isRead || t.CallsJob() || version.Spec().UsesWorkspace(t))
}

// noteTaskSuccess records the success of a task that is about to be stored, if it reads its last success and does its
// load alone.
func noteTaskSuccess(c *change, t *model.RunTask) {
	if t.State != model.TaskSucceeded {
		return
	}
	run := c.Run(t.RunID)
	if run == nil {
		return
	}
	if _, reads := run.TaskLastSuccess[t.Name]; !reads || !countsAsTaskSuccess(run, t) {
		return
	}
	version, old := c.Version(run.JobKey(), run.Version), c.Task(t.RunID, t.Name)
	if old != nil && old.State == model.TaskSucceeded || loadingTask(version, t.Name) != t.Name {
		return
	}
	if task := version.Task(t.Name); task != nil && needsWholeRun(c, version, task) {
		return
	}
	stats := c.statsFor(run.JobKey())
	if recordTaskSuccess(c, stats, run, t.Name, t.EndedAt) {
		c.putStats(stats) // a change of the clock finds the records through the counts
	}
}

// noteTaskSuccesses records the loads of an ended run that noteTaskSuccess has left out.
func noteTaskSuccesses(c *change, stats *model.JobStats, r *model.Run) {
	if len(r.TaskLastSuccess) == 0 {
		return
	}
	version := c.Version(r.JobKey(), r.Version)
	tasks := slices.DeleteFunc(slices.Sorted(maps.Keys(r.TaskLastSuccess)), func(name string) bool {
		return loadingTask(version, name) != name || !needsWholeRun(c, version, version.Task(name))
	})
	for _, task := range loadedTasks(c, r, version, tasks) {
		recordTaskSuccess(c, stats, r, task, r.EndedAt)
	}
}

// recordTaskSuccess adds a run's time to the record of a task, and reports whether that record is new. If the job has
// reached the limit, it removes the oldest record, and notes that in stats for rota health.
func recordTaskSuccess(c *change, stats *model.JobStats, r *model.Run, task string, at model.Time) (isNew bool) {
	job := r.JobKey()
	s, exists := c.taskSuccessOf(job, task, paramsDigest(r))
	if !exists && c.counted(tableTaskSuccesses, successCount, rowkey.Job(job)) >= model.MaxTaskSuccesses {
		c.remove(tableTaskSuccesses, First(scan[taskSuccess](&c.View, tableTaskSuccesses, bySuccessTime, rowkey.Job(job))))
		stats.SuccessDroppedAt = at
	}
	addSuccessTime(&s.For, &s.Before, r.RunTime())
	c.put(tableTaskSuccesses, &s)
	rearmFires(c, job, at)
	return !exists
}

// rewindTaskSuccesses forgets the successes for times after a cluster time that was set back. A record stays even if it
// becomes empty, so that the history is not searched for those successes.
func rewindTaskSuccesses(c *change, job model.JobKey, to model.Time) {
	for _, old := range slices.Collect(scanFrom[taskSuccess](&c.View, tableTaskSuccesses, bySuccessTime, rowkey.Job(job), rowkey.Fire(job, to+1))) {
		s := *old
		rewindSuccessTimes(&s.For, &s.Before, to)
		c.put(tableTaskSuccesses, &s)
	}
}

// setTaskLastSuccess gives run.task_last_success to a copy of a run that is new or has moved to another version. A task
// keeps the value that it has, unless the move has changed the params.
func setTaskLastSuccess(c *change, r *model.Run) {
	version, kept := c.Version(r.JobKey(), r.Version), r.TaskLastSuccess
	r.TaskLastSuccess = nil
	if !version.Outline().ReadsTaskLastSuccess {
		return
	}
	var tasks []string
	spec := version.Spec()
	for i := range spec.Tasks {
		if t := &spec.Tasks[i]; slices.Contains(t.References(), model.TaskLastSuccessReference) {
			tasks = append(tasks, t.Name, loadingTask(version, t.Name))
		}
	}
	tasks = slices.Compact(tasks)
	r.TaskLastSuccess = taskSuccessesFor(c, r, tasks)
	if old := c.Run(r.ID); old == nil || !sameParams(old, r) {
		return
	}
	for _, task := range tasks {
		if t, ok := kept[task]; ok {
			r.TaskLastSuccess[task] = t
		}
	}
}

// taskSuccessesFor returns run.task_last_success for some tasks of a run, or nil for no tasks. It searches the history for a
// task that has no record, or whose recorded successes are later than the run.
func taskSuccessesFor(c *change, r *model.Run, tasks []string) map[string]model.Time {
	if len(tasks) == 0 {
		return nil
	}
	version, params, limit := c.Version(r.JobKey(), r.Version), paramsDigest(r), latestSuccessTime(r)
	found := make(map[string]model.Time, len(tasks))
	var unknown []string
	for _, task := range tasks {
		s, exists := c.taskSuccessOf(r.JobKey(), loadingTask(version, task), params)
		found[task] = s.For
		if s.For > limit {
			found[task] = s.Before
		}
		if !exists || s.For > limit && (s.Before == 0 || s.Before > limit) {
			found[task], unknown = 0, append(unknown, task)
		}
	}
	c.chargeReads(len(tasks))
	if len(unknown) > 0 {
		searchTaskSuccesses(c, r, unknown, found)
	}
	for _, task := range tasks {
		found[task] = withinLimit(r, found[task])
	}
	return found
}

// searchTaskSuccesses raises the times in found to the successes of the given tasks in the job's ended runs.
func searchTaskSuccesses(c *change, r *model.Run, tasks []string, found map[string]model.Time) {
	version, limit, visited := c.Version(r.JobKey(), r.Version), latestSuccessTime(r), 0
	for other := range c.endedRuns(r.JobKey()) {
		visited++
		if visited > maxHistorySearch {
			break
		}
		if other.ID == r.ID || other.RunTime() > limit || !sameParams(other, r) {
			continue
		}
		for _, task := range loadedTasks(c, other, version, tasks) {
			found[task] = max(found[task], other.RunTime())
		}
		visited += len(tasks)
	}
	c.chargeReads(visited)
}
