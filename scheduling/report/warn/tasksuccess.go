package warn

import (
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// call is a task that calls another job.
type call struct {
	from model.JobKey
	task *model.Task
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
		if spec != nil && spec.ReadsTaskLastSuccess() && !w.outOfTime() {
			w.ofCallParams(s, spec, slices.Concat(edited[key], s.storedCalls(key)))
			w.ofReaders(s, spec)
			w.ofChangedDefaults(s, spec)
		}
	}
}

// ofReaders reports the tasks of a changed job that are new and so start without a value.
func (w *warnings) ofReaders(s *state, spec *model.JobSpec) {
	if !s.changes(spec.Key()) {
		return
	}
	old := s.before.LatestVersion(spec.Key())
	for _, t := range model.LoadsOf(spec, model.IsTaskLastSuccess).Readers {
		if name := strings.TrimSuffix(t.Name, model.ListSuffix); old != nil && old.Task(name) == nil {
			w.addf("job %s, task %q: the task is new, so run.task_last_success will be empty in its first run", spec.Key(), name)
		}
	}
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

// ofCallParams reports the calls whose params change with each run, although run.task_last_success is kept for each value.
func (w *warnings) ofCallParams(s *state, spec *model.JobSpec, calls []call) {
	ofRun := func(name string) bool { return name == "run.id" || model.IsTimeReference(name) }
	for _, c := range calls {
		if !s.changes(c.from) && !s.changes(spec.Key()) {
			continue
		}
		var varying string
		for _, p := range spec.Params {
			references := c.task.ReferencesIn(c.task.Other.Params[p.Name])
			if len(p.OneOf) == 0 && p.Type != model.ParamBool && slices.ContainsFunc(references, ofRun) {
				varying = p.Name
			}
		}
		if varying != "" {
			w.addf("job %s, task %q: run.task_last_success of job %s is empty whenever param %q has a new value: "+
				"remove the param, because a called job has the run.time of its caller", c.from, c.task.Name, spec.Name, varying)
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
