package fsm

import (
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Before FeaturePlannedRedo, Apply gave the unfinished loads of a resumed run their current last successes, as scheduling/redo
// does now.

// loadRenewal describes the unfinished loads of a run whose last successes have advanced.
type loadRenewal struct {
	lastSuccess     model.Time
	taskLastSuccess map[string]model.Time
	// from names the tasks that have succeeded or were skipped with an outdated value. They run again, as they would in
	// the job's next run.
	from []string
	// repeated has those tasks, and the tasks that use their results.
	repeated map[string]bool
}

// renewLoads returns the values with which a run is resumed in the version now.
func (v *View) renewLoads(run *model.Run, now *model.JobVersion) loadRenewal {
	n := loadRenewal{lastSuccess: run.LastSuccess, taskLastSuccess: maps.Clone(run.TaskLastSuccess), repeated: map[string]bool{}}
	if !readsSuccesses(run) || run.FireTime() == 0 {
		return n
	}
	reader, past := &change{View: *v}, *run // the change only reads
	past.For = run.FireTime()               // a run for a past time ignores the successes for that same time
	last, ofTask := lastSuccessFor(reader, &past), taskSuccessesFor(reader, &past, slices.Sorted(maps.Keys(run.TaskLastSuccess)))
	loads := model.LoadsOf(now.Spec(), model.IsSuccessReference)
	hasFailed := func(t *model.Task) bool {
		rt := v.Task(run.ID, t.Name)
		return rt != nil && rt.State.Failed()
	}
	for _, t := range loads.Readers {
		steps := loads.Steps([]*model.Task{t}, nil)
		jobAdvanced := run.ReadsLastSuccess && last > run.LastSuccess && slices.ContainsFunc(t.References(), model.IsLastSuccess)
		taskAdvanced := ofTask[t.Name] > run.TaskLastSuccess[t.Name]
		decidesAgain := v.wasSkippedByValue(run, t)
		if !jobAdvanced && !taskAdvanced || !decidesAgain && !slices.ContainsFunc(steps, hasFailed) {
			continue
		}
		if jobAdvanced {
			n.lastSuccess = last
		}
		if taskAdvanced {
			n.taskLastSuccess[t.Name] = ofTask[t.Name]
		}
		if rt := v.Task(run.ID, t.Name); decidesAgain || rt != nil && rt.State == model.TaskSucceeded {
			n.from = append(n.from, t.Name)
			for _, step := range steps {
				n.repeated[step.Name] = true
			}
		}
	}
	return n
}

// wasSkippedByValue reports whether a task was skipped by a condition that reads a last success.
func (v *View) wasSkippedByValue(run *model.Run, t *model.Task) bool {
	rt := v.Task(run.ID, t.Name)
	return rt != nil && rt.State == model.TaskSkipped && slices.ContainsFunc(t.ReferencesIn(t.When), model.IsSuccessReference) &&
		v.dependenciesOf(run.ID, t).skipped == nil
}

// withValues returns a copy of a run with the renewed values.
func (n *loadRenewal) withValues(run *model.Run) *model.Run {
	r := *run
	r.LastSuccess, r.TaskLastSuccess = n.lastSuccess, n.taskLastSuccess
	return &r
}
