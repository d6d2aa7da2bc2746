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

// Endings determines which tasks of a job have certainly ended when another task starts: its ancestors.
type Endings struct {
	bit    map[string]int      // of each task that is asked about
	before map[string][]uint64 // by task: the bits of those that have ended
}

// NewEndings prepares queries about the given tasks. Its cost grows with the number of dependencies in the job, and
// with the number of given tasks divided by 64.
func NewEndings(s *JobSpec, about []string) *Endings {
	return newEndings(s, about, func(*Task) bool { return true })
}

// newEndings looks beyond the direct dependencies of a task only if transitive returns true for the task.
func newEndings(s *JobSpec, about []string, transitive func(*Task) bool) *Endings {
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
			if transitive(t) {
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

// distantRead is the use of an output by a task that does not depend directly on the task that prints it.
type distantRead struct {
	reader *Task
	source string
	// items is set if the output is the list of the reader's shards.
	items bool
}

// distantReads lists the distant reads of a job's tasks and of their notify blocks, and the source of each read.
func (s *JobSpec) distantReads() (reads []distantRead, sources []string) {
	add := func(reader *Task, source string, items bool) {
		if reader != nil && reader.Name != source && !slices.Contains(reader.DependsOn, source) {
			reads, sources = append(reads, distantRead{reader, source, items}), append(sources, source)
		}
	}
	for i := range s.Tasks {
		t := &s.Tasks[i]
		for _, name := range t.References() {
			if source, ok := TaskReference(name); ok {
				add(t, source, false)
			}
		}
		if t.Shards != nil && t.Shards.ItemsFrom != "" {
			add(t, t.Shards.ItemsFrom, true)
		}
	}
	for i := range s.Notify {
		for _, source := range s.Notify[i].outputs() {
			add(s.Task(s.Notify[i].Task), source, false)
		}
	}
	return reads, sources
}

// needsAncestorsFirst reports whether the job reads an output that log formats without [FeatureAncestorsFirst] do not
// provide. They order a task after its indirect ancestors only if it requires success.
func (s *JobSpec) needsAncestorsFirst() bool {
	reads, sources := s.distantReads()
	endings := newEndings(s, sources, func(t *Task) bool { return t.Condition() == RunIfAllSuccess })
	return slices.ContainsFunc(reads, func(r distantRead) bool { return r.items || !endings.Before(r.reader, r.source) })
}
