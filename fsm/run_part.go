package fsm

import (
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A run can be limited to a part of its graph. The other tasks keep their place, so that they order the chosen ones, and are
// skipped when their turn comes. Such a run is admitted like a retry, because its first task may never reach a node. A part
// without tasks marks its time as done.

// reasonOmitted explains why a task that is not part of its run was skipped, and why it may have no output.
const reasonOmitted = "it is not part of this run"

// PlannedPart is a part of a job as scheduling/redo has planned it. It requires [model.FeatureRunParts].
type PlannedPart struct {
	model.RunPart `codec:"p"`
	// Outputs names the tasks, in sorted order, whose outputs are copied from the source.
	Outputs []string `codec:"o,omitempty"`
	// Side makes the run a side run.
	Side bool `codec:"s,omitempty"`
}

// startPart limits a new run to a part, puts it ahead of the fires that have not started, and creates it. With an error, nothing
// has changed. link is called just before the run is stored.
func startPart(c *change, run *model.Run, part *PlannedPart, link func()) error {
	if err := c.Settings().CheckFeature(model.FeatureRunParts); err != nil {
		return err
	}
	if part.Source != "" && c.Run(part.Source) == nil {
		return fmt.Errorf("%w: run %s has just left memory: repeat the request", model.ErrConflict, part.Source)
	}
	armed, behind, err := clearWay(c, run)
	if err != nil {
		return err
	}
	run.Part, run.Side, run.Opened = &part.RunPart, run.Side || part.Side, true
	if run.MarksDone() {
		run.Owed = nil
	}
	goAhead(c, run, armed, behind)
	link()
	spec := c.Spec(run)
	selected, _ := part.Selected(spec)
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		rt := waitingTask(run, t)
		if !selected[t.Name] {
			omitTask(rt, t, c.Task(part.Source, t.Name), part)
		}
		c.putTask(rt)
	}
	storeRun(c, run, spec)
	return nil
}

// omitTask marks a task of a new run as left out. source is that task in the part's source, or nil.
func omitTask(rt *model.RunTask, t *model.Task, source *model.RunTask, part *PlannedPart) {
	rt.Omitted, rt.Unread = model.TaskSucceeded, reasonOmitted
	if t.RunIf == model.RunIfAnyFailed || source != nil && source.ForDependents() == model.TaskSkipped {
		rt.Omitted = model.TaskSkipped
	}
	if _, copies := slices.BinarySearch(part.Outputs, t.Name); copies && source != nil {
		rt.Output, rt.Unread, rt.LessTrusted, rt.Relays = source.Output, "", source.LessTrusted, source.Relays
	}
}

// passOver ends a task that is left out, once its run_if is met. It passes on what its source has received.
func passOver(c *change, rt *model.RunTask, received model.Relay, at model.Time) *model.RunTask {
	rt.Passed, rt.Relays = rt.Omitted == model.TaskSucceeded, max(rt.Relays, received)
	return endUnreleased(c, rt, model.TaskSkipped, reasonOmitted, at)
}

// keepOmission carries over to the new row of a task that it is left out, with the output that stands in for its own.
func keepOmission(rt, old *model.RunTask) {
	if old.Omitted != "" {
		rt.Omitted, rt.Output, rt.Unread, rt.LessTrusted, rt.Relays = old.Omitted, old.Output, old.Unread, old.LessTrusted, old.Relays
	}
}

// GuardsWithApproval reports whether a task calls or waits for an approval of another job, or whether that cannot be checked.
func GuardsWithApproval(v *View, namespace string, t *model.Task) bool {
	search := approvalSearch{v: v, namespace: namespace, searched: map[string]bool{}}
	return search.whyCallIsNotMarked(nil, t) != ""
}
