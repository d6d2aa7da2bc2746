package model

import "slices"

// RunPart limits a run to some tasks of its job.
type RunPart struct {
	// Tasks names the chosen tasks. The approvals before them run too. It is omitted if the run only marks its time as done.
	Tasks []string `codec:"t" json:"tasks,omitempty"`
	// Only is true if the tasks that depend on the chosen ones are left out.
	Only bool `codec:"o,omitempty" json:"only,omitempty"`
	// Source is the ID of the run whose results stand in for the tasks that are left out. It is omitted if there is none in memory.
	Source string `codec:"s,omitempty" json:"source_run_id,omitempty"`
}

// MarksDone reports whether the run has no tasks to run, and only records that a person has marked its time as done.
func (r *Run) MarksDone() bool { return r.Part != nil && len(r.Part.Tasks) == 0 }

// Selected returns the tasks of a job that run, and those that come before one of them.
func (p *RunPart) Selected(spec *JobSpec) (selected, before map[string]bool) {
	selected, before = map[string]bool{}, map[string]bool{}
	for _, name := range p.Tasks {
		selected[name], selected[name+ListSuffix] = true, true // an items_command belongs to its task
	}
	tasks := InOrder(spec)
	for _, t := range tasks {
		selected[t.Name] = selected[t.Name] || !p.Only && slices.ContainsFunc(t.DependsOn, func(name string) bool { return selected[name] })
	}
	for _, t := range slices.Backward(tasks) {
		selected[t.Name] = selected[t.Name] || before[t.Name] && t.IsApproval()
		for _, name := range t.DependsOn {
			before[name] = before[name] || before[t.Name] || selected[t.Name]
		}
	}
	return selected, before
}
