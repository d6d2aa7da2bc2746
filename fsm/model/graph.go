package model

import (
	"slices"
)

// Graph is an index of a job's tasks.
type Graph struct {
	Tasks      map[string]*Task
	Dependents map[string][]*Task
}

// NewGraph returns the index of a job.
func NewGraph(spec *JobSpec) *Graph {
	g := &Graph{make(map[string]*Task, len(spec.Tasks)), make(map[string][]*Task, len(spec.Tasks))}
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		g.Tasks[t.Name] = t
		for _, d := range t.DependsOn {
			g.Dependents[d] = append(g.Dependents[d], t)
		}
	}
	return g
}

// InOrder returns the tasks in topological order, so each comes after its dependencies.
func InOrder(spec *JobSpec) []*Task {
	g := NewGraph(spec)
	waits := make(map[string]int, len(spec.Tasks))
	var order []*Task
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		if waits[t.Name] = len(t.DependsOn); waits[t.Name] == 0 {
			order = append(order, t)
		}
	}
	for i := 0; i < len(order); i++ {
		for _, dep := range g.Dependents[order[i].Name] {
			if waits[dep.Name]--; waits[dep.Name] == 0 {
				order = append(order, dep)
			}
		}
	}
	return order
}

// Endings determines which tasks of a job have certainly ended when another task starts.
//
// A task's direct dependencies have always ended. Their own dependencies have certainly ended only if they ran, because
// a task that will never run ends immediately, while earlier tasks may still be running. The search therefore continues
// through a task that requires success, and stops at a task that accepts any result.
type Endings struct {
	bit    map[string]int      // of each task that is asked about
	before map[string][]uint64 // by task: the bits of those that have ended
}

// NewEndings prepares queries about the given tasks. Its cost grows with the number of dependencies in the job, and
// with the number of given tasks divided by 64.
func NewEndings(s *JobSpec, about []string) *Endings {
	if len(about) == 0 {
		return &Endings{}
	}
	e := &Endings{bit: make(map[string]int, len(about)), before: make(map[string][]uint64, len(s.Tasks))}
	for _, name := range about {
		if _, known := e.bit[name]; !known {
			e.bit[name] = len(e.bit)
		}
	}
	words := (len(e.bit) + 63) / 64
	for _, t := range InOrder(s) {
		set := make([]uint64, words)
		for _, d := range t.DependsOn {
			if n, asked := e.bit[d]; asked {
				set[n/64] |= 1 << (n % 64)
			}
			if t.Condition() == RunIfAllSuccess {
				for i, w := range e.before[d] {
					set[i] |= w
				}
			}
		}
		e.before[t.Name] = set
	}
	return e
}

// Before reports whether a task has certainly ended when t starts. The task must be one of those passed to NewEndings.
func (e *Endings) Before(t *Task, name string) bool {
	if slices.Contains(t.DependsOn, name) {
		return true
	}
	n, asked := e.bit[name]
	set := e.before[t.Name]
	return asked && n/64 < len(set) && set[n/64]&(1<<(n%64)) != 0
}
