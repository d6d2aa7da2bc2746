package model

import (
	"cmp"
	"iter"
	"slices"
)

// GateOf returns the task by which a run of the job starts. origin is the node whose boot or path has started the run,
// if any; such a node was chosen for the first task in the file.
func (s *Settings) GateOf(spec *JobSpec, origin string) *Task {
	gate := spec.Gate()
	if len(spec.Tasks) == 1 || origin != "" || !s.Supports(FeatureConditionsFirst) {
		return gate
	}
	for t := range spec.roots() {
		if spec.compareGates(t, gate) < 0 {
			gate = t
		}
	}
	return gate
}

// GateCandidates returns the tasks without dependencies, with the best gate first.
func (s *JobSpec) GateCandidates() []*Task { return slices.SortedStableFunc(s.roots(), s.compareGates) }

func (s *JobSpec) roots() iter.Seq[*Task] {
	return func(yield func(*Task) bool) {
		for i := range s.Tasks {
			if len(s.Tasks[i].DependsOn) == 0 && !yield(&s.Tasks[i]) {
				return
			}
		}
	}
}

// What a task needs in order to start, in addition to the needs of its whole job.
const (
	needsAnyNode = iota
	needsWorkspace
	needsMore
)

// compareGates prefers the task that needs less, because the other tasks wait until the gate has started. Two tasks
// are equal only if they can start at the same times, so the order of the file does not decide when a run starts.
func (s *JobSpec) compareGates(a, b *Task) int {
	if s.needsOf(a) == needsMore && s.needsOf(b) == needsMore {
		return cmp.Or(cmp.Compare(len(a.Pools), len(b.Pools)), cmp.Compare(a.Load(), b.Load()), cmp.Compare(a.Name, b.Name))
	}
	return cmp.Compare(s.needsOf(a), s.needsOf(b))
}

func (s *JobSpec) needsOf(t *Task) int {
	limited := len(t.Pools) > 0 || t.MaxPerNode > 0 || t.Load() > DefaultWeight
	selective := len(t.Constraints) > 0 || t.Container != nil || t.Handler != nil
	switch {
	case limited || selective:
		return needsMore
	case s.UsesWorkspace(t):
		return needsWorkspace
	}
	return needsAnyNode
}
