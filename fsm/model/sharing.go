package model

import (
	"slices"
	"strings"
)

// MaxSharedWith is the maximum number of namespaces with which one job is shared.
const MaxSharedWith = 100

// IsForeign reports whether a reference to a job, in after or in a task, names another namespace; see [KeyIn].
func IsForeign(reference string) bool { return strings.Contains(reference, "/") }

// Admits reports whether the jobs of a namespace may follow this job or wait for it. s may be nil.
func (s *JobSpec) Admits(namespace string) bool {
	return s != nil && (s.Namespace == namespace || slices.Contains(s.SharedWith, namespace))
}

func (s *JobSpec) crossesNamespaces() bool {
	return len(s.SharedWith) > 0 || slices.ContainsFunc(s.Links(), func(l Link) bool { return l.Foreign })
}

// sharing checks shared_with, and the tasks that name another namespace.
func (v *validator) sharing(s *JobSpec) {
	v.between("shared_with", int64(len(s.SharedWith)), 0, MaxSharedWith)
	for i, namespace := range s.SharedWith[:min(len(s.SharedWith), MaxSharedWith)] {
		switch {
		case namespace == AllNamespaces:
			v.add("shared_with", "name each namespace that may follow the job")
		case v.checkName(namespace) != nil:
			v.name("shared_with", namespace)
		case slices.Contains(s.SharedWith[:i], namespace):
			v.add("shared_with", "names namespace %q twice", namespace)
		}
	}
	for i := range s.Tasks {
		switch t := &s.Tasks[i]; {
		case t.Other == nil || !IsForeign(t.Other.Job):
		case t.CallsJob():
			v.add(taskPath(t)+" job", "a task can call only jobs of its own namespace: to start a job of another one, have that job follow this one with after")
		case t.Other.Task != "":
			v.add(taskPath(t)+" task", "a shared job does not show its tasks: remove task to wait for the whole run")
		default:
			v.foreignJob(taskPath(t)+" job", s.Namespace, t.Other.Job)
		}
	}
}

// foreignJob checks a reference of the form NAMESPACE/JOB in a job of the namespace own.
func (v *validator) foreignJob(path, own, reference string) {
	switch key := KeyIn(own, reference); {
	case v.checkName(key.Namespace) != nil || v.checkName(key.Name) != nil:
		v.add(path, "%.128q is not the name of a job: write JOB, or NAMESPACE/JOB for a job of another namespace", reference)
	case key.Namespace == own:
		v.add(path, "%q is in the job's own namespace: write %q", reference, key.Name)
	}
}
