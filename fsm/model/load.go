package model

import (
	"fmt"
	"slices"
)

// Loads describes the incremental loads of a job. A load consists of a task that reads a last success, and of the tasks
// that process its results. Apply uses it, so its results for a released log format must not change.
type Loads struct {
	// Readers are the tasks that read the value, in the order of the file. Handlers of failures are left out.
	Readers []*Task
	// consumers maps each task to the tasks that use its list of items, its output, or its files in the workspace.
	consumers map[string][]*Task
}

// LoadsOf returns the loads of a job. isValue recognizes the references that hold the last success.
func LoadsOf(spec *JobSpec, isValue func(reference string) bool) Loads {
	l, graph := Loads{consumers: map[string][]*Task{}}, NewGraph(spec)
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		if t.RunIf == RunIfAnyFailed {
			continue
		}
		references := t.References()
		if slices.ContainsFunc(references, isValue) {
			l.Readers = append(l.Readers, t)
		}
		if t.Shards != nil && t.Shards.ItemsFrom != "" {
			l.consumers[t.Shards.ItemsFrom] = append(l.consumers[t.Shards.ItemsFrom], t)
		}
		for _, reference := range references {
			if name, ok := TaskReference(reference); ok {
				l.consumers[name] = append(l.consumers[name], t)
			}
		}
		for _, name := range t.DependsOn {
			if t.StopsAtFailure() && spec.UsesWorkspace(t) && spec.UsesWorkspace(graph.Tasks[name]) {
				l.consumers[name] = append(l.consumers[name], t)
			}
		}
	}
	return l
}

// Steps returns the given tasks and their direct and indirect consumers. If omit is not nil, the search does not enter the
// consumers for which it returns true.
func (l Loads) Steps(first []*Task, omit func(*Task) bool) []*Task {
	steps, seen := slices.Clone(first), map[string]bool{}
	for _, t := range first {
		seen[t.Name] = true
	}
	for i := 0; i < len(steps); i++ {
		for _, t := range l.consumers[steps[i].Name] {
			if !seen[t.Name] && (omit == nil || !omit(t)) {
				steps = append(steps, t)
			}
			seen[t.Name] = true
		}
	}
	return steps
}

// IsLastSuccess reports whether a reference is run.last_success.
func IsLastSuccess(reference string) bool { return reference == LastSuccessReference }

// IsTaskLastSuccess reports whether a reference is run.task_last_success.
func IsTaskLastSuccess(reference string) bool { return reference == TaskLastSuccessReference }

// UnknownSuccessError returns the error for a run whose last success is no longer known, or nil.
func (r *Run) UnknownSuccessError() error {
	if !r.SuccessUnknown {
		return nil
	}
	return fmt.Errorf("job %s has loaded later times, and its last success before %s is not known, so the run would load all data again: "+
		"if that is intended, request the run with --again", r.JobKey(), r.RunTime().Seconds())
}
