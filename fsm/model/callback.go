package model

import (
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/input"
)

// JobStart holds the values that a run passes to the job that one of its notify blocks starts. They are captured when
// the event occurs.
type JobStart struct {
	// Params are the parameters, with references expanded. Output is the last line of the task that params_from names.
	Params map[string]string `codec:"p,omitempty"`
	Output string            `codec:"o,omitempty"`
	// For is the run's WorkTime.
	For Time `codec:"f,omitempty"`
	// Nodes is set if the run was limited to some nodes.
	Nodes *NodeSelection `codec:"no,omitempty"`
	// Problem explains why the values are unavailable. If it is set, the job is not started.
	Problem string `codec:"e,omitempty"`
	// Secrets are the secrets that Params and Output may contain.
	Secrets []string `codec:"se,omitempty"`
	// Inputs is set if some values are sealed. Params and Output are then empty, and the notifier computes them.
	Inputs *StartInputs `codec:"in,omitempty"`
}

// PassesValues reports whether the start gives parameters to its job. s may be nil.
func (s *JobStart) PassesValues() bool {
	return s != nil && (len(s.Params) > 0 || s.Output != "" || s.Inputs != nil)
}

// StartInputs holds the values to which a notify block refers, as they were at the time of its event.
type StartInputs struct {
	// Values holds the value of each reference. It is masked if the exact value is sealed.
	Values map[string]string `codec:"v,omitempty"`
	// Outputs holds the sealed outputs, by reference.
	Outputs map[string][]byte `codec:"o,omitempty"`
	// Params describes the sealed parameters of the run, or is nil.
	Params *MaskedParams `codec:"p,omitempty"`
}

// MaxStartBytes is the maximum total size of the values of a JobStart without [FeatureLongParams].
const MaxStartBytes = 16 << 10

// isCallback reports whether the block is of a task, or starts a job: FeatureNodeFaults.Format() brings those.
func (n Notify) isCallback() bool { return n.Task != "" || n.Kind == NotifyJob || n.startsJob() }

func (n *Notify) startsJob() bool { return n.Job != "" || len(n.Params) > 0 || n.ParamsFrom != "" }

// references returns those in the values of Params, in the order of their names.
func (n *Notify) references() (names []string) {
	for _, param := range slices.Sorted(maps.Keys(n.Params)) {
		found, _ := References(n.Params[param]) // what is wrong with it is reported elsewhere
		names = append(names, found...)
	}
	return names
}

// outputs returns the tasks whose last line the block reads.
func (n *Notify) outputs() (tasks []string) {
	for _, name := range n.references() {
		if task, ok := OutputReference(name); ok {
			tasks = append(tasks, task)
		}
	}
	if n.ParamsFrom != "" {
		tasks = append(tasks, n.ParamsFrom)
	}
	return tasks
}

// normalParams normalises the names of params, and those in their references.
func normalParams(given map[string]string) map[string]string {
	if len(given) == 0 {
		return given
	}
	params := make(map[string]string, len(given))
	for _, name := range slices.Sorted(maps.Keys(given)) {
		params[input.Name(name)] = normalReferences(given[name])
	}
	return params
}

// callbacks checks the notify blocks of tasks, and those that start jobs.
func (v *validator) callbacks(s *JobSpec) {
	var read []string
	for i := range s.Notify {
		read = append(read, s.Notify[i].outputs()...)
	}
	tasks, endings, blocks := NewGraph(s).Tasks, NewEndings(s, read), map[string]int{}
	for i := range s.Notify {
		n, path := &s.Notify[i], indexed("notify", i)
		blocks[n.Task]++
		switch {
		case n.Task == "":
		case tasks[n.Task] == nil:
			v.add(path, "there is no task %q in this job", n.Task)
			continue
		case blocks[n.Task] == MaxNotifyBlocks+1:
			v.add(path, "a task has at most %d notify blocks", MaxNotifyBlocks)
		case slices.Contains(n.On, EventMissed) || slices.Contains(n.On, EventSlow):
			v.add(path+" on", "a task's notify block accepts the events success, failure, retry and lost: put the others in a notify block of the job")
		}
		if n.Kind == NotifyJob {
			v.notifyJob(path, s, n)
			v.notifyOutputs(path, n, tasks, endings)
		}
	}
}

func (v *validator) notifyJob(path string, s *JobSpec, n *Notify) {
	switch {
	case n.Job == "":
		v.add(path+" job", `name the job to start: job = "NAME"`)
	case n.Job == s.Name:
		v.add(path+" job", "the job cannot start itself")
	default:
		v.name(path+" job", n.Job)
	}
	v.between(path+" params", int64(len(n.Params)), 0, MaxParams)
	for _, name := range slices.Sorted(maps.Keys(n.Params)) {
		v.paramName(path+" params", name)
		if _, err := References(n.Params[name]); err != nil {
			v.add(path+" params", "%s", err)
		}
	}
	for _, name := range n.references() {
		param, isParam := ParamReference(name)
		_, isOutput := OutputReference(name)
		switch _, ofRun := (&Run{}).Value(name); {
		case slices.Contains(n.On, EventMissed):
			v.add(path+" params", "${%s}: a missed time has no run", name)
		case isParam && s.Param(param) == nil:
			v.add(path+" params", "${%s}: the job has no param %q", name, param)
		case !isParam && !isOutput && !ofRun:
			v.add(path+" params", "${%s}: use params.NAME, tasks.NAME.output, or a value of the whole run such as run.id", name)
		}
	}
}

// notifyOutputs checks that the outputs which a block reads are there at each of its events.
func (v *validator) notifyOutputs(path string, n *Notify, tasks map[string]*Task, endings *Endings) {
	for _, name := range n.outputs() {
		at := path + " params"
		if name == n.ParamsFrom {
			at += "_from"
		}
		switch t := tasks[name]; {
		case t == nil:
			v.add(at, "there is no task %q in this job", name)
		case t.DriverKind().NoOutput:
			v.add(at, "task %q has the %s driver, which has no output", name, t.Driver)
		case t.Shards != nil:
			v.add(at, "task %q has shards, and each shard has its own output", name)
		case slices.ContainsFunc(n.On, func(event string) bool { return event != EventSuccess && event != EventFailure }):
			v.add(at, "the output of task %q is available only for the events success and failure", name)
		case n.Task != "" && name != n.Task && !endings.Before(tasks[n.Task], name):
			v.add(at, "task %q may not have ended when task %q does: name it in depends_on", name, n.Task)
		}
	}
}
