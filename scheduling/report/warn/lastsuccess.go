package warn

import (
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
)

// useTaskLastSuccess is the advice for a job whose runs must not share run.last_success. A task that only begins a load must
// not read the other value, which would advance even if the rest fails.
const useTaskLastSuccess = "use run.task_last_success in a task that does the whole load, or that calls a job for it"

// call is a task that calls another job.
type call struct {
	from model.JobKey
	task *model.Task
}

// params returns the params of the call, with the source of each expression in place of its value.
func (c call) params() map[string]string {
	shown := map[string]string{}
	for name, text := range c.task.Other.Params {
		shown[name] = c.task.Show(text)
	}
	return shown
}

// ofIncrementalLoads reports changes that make an incremental load start from an unintended time. Each
// warning involves a job that the edit changes.
func (w *warnings) ofIncrementalLoads(s *state) {
	edited, suspects := map[model.JobKey][]call{}, map[model.JobKey]bool{}
	for i := range s.Jobs {
		spec := &s.Jobs[i].Spec
		key := spec.Key()
		for _, link := range spec.Links() {
			if link.Kind == model.LinkCall {
				edited[link.To] = append(edited[link.To], call{key, link.Task})
				suspects[link.To] = suspects[link.To] || s.changes(key)
			}
		}
		suspects[key] = suspects[key] || s.changes(key)
	}
	for _, key := range slices.SortedFunc(maps.Keys(suspects), catalog.CompareKeys) {
		if !suspects[key] {
			continue
		}
		spec := s.spec(key)
		if spec == nil {
			continue
		}
		ofJob, ofTask := spec.ReadsLastSuccess(), spec.ReadsTaskLastSuccess()
		if !ofJob && !ofTask || w.outOfTime() {
			continue
		}
		calls := slices.Concat(edited[key], s.storedCalls(key))
		if ofJob {
			w.ofSharedLastSuccess(s, spec, calls)
		}
		if ofTask {
			w.ofCallParams(s, spec, calls)
			w.ofChangedDefaults(s, spec)
		}
	}
	w.ofPassedSuccesses(s)
}

// storedCalls returns the calls of a job from the jobs that are not part of the edit.
func (s *state) storedCalls(called model.JobKey) (calls []call) {
	for key := range s.before.Users(called.Namespace, called.Name) {
		if _, edited := s.specs[key]; edited || s.spec(key) == nil {
			continue
		}
		for _, link := range s.spec(key).Links() {
			if link.Kind == model.LinkCall && link.To == called {
				calls = append(calls, call{key, link.Task})
			}
		}
	}
	return calls
}

// ofSharedLastSuccess reports two calls that load different data with one run.last_success.
func (w *warnings) ofSharedLastSuccess(s *state, spec *model.JobSpec, calls []call) {
	calls = slices.DeleteFunc(slices.Clone(calls), func(c call) bool { return c.task.CallsPerShard() }) // problemsOf reports those
	first := slices.IndexFunc(calls, func(c call) bool { return s.changes(c.from) || s.changes(spec.Key()) })
	if first < 0 {
		return
	}
	a, selecting := calls[first], lint.SelectingParam(spec)
	for _, b := range calls {
		if param := selecting(a.params(), b.params()); param != "" {
			w.addf("job %s: task %q of job %s and task %q of job %s call it with different values of param %q, but it has one run.last_success, "+
				"so a call that has failed would miss data in the next run: %s",
				spec.Key(), a.task.Name, a.from.Name, b.task.Name, b.from.Name, param, useTaskLastSuccess)
			return
		}
	}
}

// ofCallParams reports the calls whose params do not identify the data that they load, as run.task_last_success needs.
func (w *warnings) ofCallParams(s *state, spec *model.JobSpec, calls []call) {
	ofRun := func(name string) bool { return name == "run.id" || model.IsTimeReference(name) }
	ofShard := func(name string) bool { return strings.HasPrefix(name, "shard.") || strings.HasPrefix(name, "node.") }
	for _, c := range calls {
		if !s.changes(c.from) && !s.changes(spec.Key()) {
			continue
		}
		var varying string
		shardsDiffer := false
		for _, p := range spec.Params {
			references := c.task.ReferencesIn(c.task.Other.Params[p.Name])
			shardsDiffer = shardsDiffer || slices.ContainsFunc(references, ofShard)
			if len(p.OneOf) == 0 && p.Type != model.ParamBool && slices.ContainsFunc(references, ofRun) {
				varying = p.Name
			}
		}
		if varying != "" {
			w.addf("job %s, task %q: run.task_last_success of job %s is empty whenever param %q has a new value: "+
				"remove the param, because a called job has the run.time of its caller", c.from, c.task.Name, spec.Name, varying)
		}
		if c.task.CallsPerShard() && !shardsDiffer {
			w.addf("job %s, task %q: job %s gets the same params for all shards, so they share its run.task_last_success, "+
				"and a shard that has failed would miss data in the next run: pass shard.name in params", c.from, c.task.Name, spec.Name)
		}
	}
}

// ofChangedDefaults reports a new version of a job whose runs have other params than the runs before it.
func (w *warnings) ofChangedDefaults(s *state, spec *model.JobSpec) {
	old := s.before.LatestVersion(spec.Key())
	if old == nil || !old.Outline().ReadsTaskLastSuccess {
		return
	}
	defaultOf := func(p *model.Param) string {
		if p == nil || p.Default == nil {
			return ""
		}
		return *p.Default
	}
	for _, p := range slices.Concat(old.Spec().Params, spec.Params) {
		if defaultOf(old.Spec().Param(p.Name)) != defaultOf(spec.Param(p.Name)) {
			w.addf("job %s: the default of param %q changes, so run.task_last_success will be empty in the next run that relies on the default", spec.Key(), p.Name)
			return
		}
	}
}
