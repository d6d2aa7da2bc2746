package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// The result of a less trusted job marks all tasks after its call; see [model.Relay]. A task normally inherits the mark
// when it is released (applyRunIf).

// noteRelayedResult records in a calling task which less trusted values its result brings into the run. source is the
// task of the called run that has printed the result.
func noteRelayedResult(c *change, run *model.Run, rt, source *model.RunTask) {
	if !c.supports(model.FeatureRelayedOutputs) {
		return
	}
	rt.ResultRelays = source.Relays
	if rt.LessTrusted && source.Masked.HasSealedOutput() {
		rt.ResultRelays = max(source.Relays, source.Masked.Relay)
	} else if rt.LessTrusted {
		rt.ResultRelays = max(source.Relays, model.RelayOf(rt.Output))
	}
	countResult(c.Version(run.JobKey(), run.Version), rt)
}

// countResult marks a calling task with its result if the version reads that result.
func countResult(version *model.JobVersion, rt *model.RunTask) {
	if _, read := slices.BinarySearch(version.Reads.Lines, rt.Name); read {
		rt.Relays = max(rt.Relays, rt.ResultRelays)
	}
}

// spreadRelays marks the tasks of a run again. That is necessary when the run has a new version, and when tasks have
// ended without being released.
func spreadRelays(c *change, run *model.Run) {
	version := c.Version(run.JobKey(), run.Version)
	if !slices.ContainsFunc(version.Spec().Tasks, func(t model.Task) bool { return t.CallsJob() }) {
		return
	}
	marks := map[string]model.Relay{}
	for _, t := range model.InOrder(version.Spec()) {
		old := c.Task(run.ID, t.Name)
		rt := *old
		countResult(version, &rt)
		for _, d := range t.DependsOn {
			rt.Relays = max(rt.Relays, marks[d])
		}
		if rt.Relays != old.Relays {
			c.putTask(new(rt))
		}
		marks[t.Name] = rt.Relays
	}
}
