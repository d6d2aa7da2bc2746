package redo

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file plans runs of a part of a graph. A success is never reopened, so each of them is a new run.

// ErrNotDone means that a part cannot be repeated for a time, because other tasks of that time have not succeeded either.
var ErrNotDone = errors.New("its other tasks have not succeeded")

// Part is a request to run some tasks of a job.
type Part struct {
	model.RunPart
	// Keep accepts that the results of the tasks before them may be gone or replaced.
	Keep bool
}

func partOf(answer model.Answer) Part {
	return Part{RunPart: model.RunPart{Tasks: answer.FromTasks}, Keep: answer.Keep}
}

// PartOfTime plans to repeat the tasks of an answer and their dependents for a past time. The run counts for that time.
func (p *Planner) PartOfTime(t Time, answer model.Answer) (*fsm.PlannedPart, error) {
	latest := fsm.LatestRun(t.Row, t.Requested)
	source := p.View.Run(latest.RunID)
	if t.OnlyArchived {
		source = nil
	}
	if source == nil && (latest.Result != model.RunSucceeded || latest.NoWork) {
		return nil, notDone(t.Job)
	}
	return p.PartOfRun(t.Job, source, partOf(answer))
}

func notDone(key model.JobKey) error {
	return model.Reason("part_not_done").Errorf("%w: a part of job %s cannot be repeated, because %w: make them up first", model.ErrConflict, key, ErrNotDone)
}

// PartOfRun plans to repeat a part of the work of a run, with the job's current version. source is nil if that run has succeeded
// and has left memory.
func (p *Planner) PartOfRun(key model.JobKey, source *model.Run, part Part) (*fsm.PlannedPart, error) {
	if source != nil && source.MarksDone() { // it has no results
		source = nil
	}
	planned, err := p.part(key, source, part.RunPart)
	if err == nil && source != nil {
		planned.Side = source.Side
		err = p.checkOtherTasks(source, part.RunPart)
	}
	if err = cmp.Or(err, p.checkResults(key, source, part)); err != nil {
		return nil, err
	}
	return planned, nil
}

// checkOtherTasks refuses a part that would count for the time of a run in which the other tasks have not succeeded.
func (p *Planner) checkOtherTasks(source *model.Run, part model.RunPart) error {
	key := source.JobKey()
	spec := p.View.LatestVersion(key).Spec()
	selected, before := part.Selected(spec)
	for i := range spec.Tasks {
		switch name, rt := spec.Tasks[i].Name, p.View.Task(source.ID, spec.Tasks[i].Name); {
		case selected[name] || source.Side:
		case rt == nil && before[name]:
			return inputError(key, name, "did not exist in run "+source.ID)
		case rt != nil && rt.Omitted == "" && (rt.State.Failed() || slices.Contains(p.View.SkippedOwed(source), name)):
			return notDone(key)
		}
	}
	return nil
}

// SidePart plans a side run of some tasks. The others are represented by the job's last success with the given params. If runTime
// is not 0, that success must be for it.
func (p *Planner) SidePart(key model.JobKey, params map[string]string, runTime model.Time, part Part) (*fsm.PlannedPart, error) {
	var source *model.Run
	for _, r := range p.startedRuns(key) {
		isWhole := r.State == model.RunSucceeded && !r.Idle && r.Selection == nil && (r.Part == nil || !r.Side)
		if isWhole && maps.Equal(r.ExactParams(), params) && (runTime == 0 || r.RunTime() == runTime) && (source == nil || r.RunTime() > source.RunTime()) {
			source = r
		}
	}
	planned, err := p.part(key, source, part.RunPart)
	if err = cmp.Or(err, p.checkResults(key, source, part)); err != nil {
		return nil, err
	}
	planned.Side = true
	return planned, nil
}

// part refuses a part whose inputs are gone, and otherwise returns its plan. source may be nil.
func (p *Planner) part(key model.JobKey, source *model.Run, part model.RunPart) (*fsm.PlannedPart, error) {
	version := p.View.LatestVersion(key)
	if err := version.CheckTasks(part.Tasks); err != nil {
		return nil, err
	}
	spec := version.Spec()
	planned := &fsm.PlannedPart{RunPart: part}
	planned.Source = ""
	if source != nil {
		planned.Source = source.ID
	}
	selected, before := part.Selected(spec)
	for _, name := range version.Reads.Lines {
		if !selected[name] && p.keepsOutput(source, version, name) {
			planned.Outputs = append(planned.Outputs, name)
		}
	}
	skipped := map[string]string{} // for a task that will be skipped, the task that was skipped in the source
	for _, t := range model.InOrder(spec) {
		for _, name := range t.DependsOn {
			if skipped[name] != "" && t.BlockedBy(model.TaskSkipped) {
				skipped[t.Name] = skipped[name]
			}
		}
		var err error
		switch rt := p.View.Task(planned.Source, t.Name); {
		case selected[t.Name] && skipped[t.Name] != "" && slices.Contains(part.Tasks, t.Name):
			err = inputError(key, skipped[t.Name], fmt.Sprintf("was skipped in run %s, so task %s would be skipped too", planned.Source, t.Name))
		case selected[t.Name]:
			err = checkInputs(key, t, selected, planned)
		case !before[t.Name]:
		case fsm.GuardsWithApproval(p.View, key.Namespace, t):
			err = inputError(key, t.Name, "includes an approval, which must be given again")
		case rt == nil && t.MaySkipItself():
			err = inputError(key, t.Name, "decides whether later tasks run, and no run in memory has its result")
		case rt != nil && rt.ForDependents() == model.TaskSkipped && skipped[t.Name] == "":
			skipped[t.Name] = t.Name
		}
		if err != nil {
			return nil, err
		}
	}
	return planned, nil
}

// keepsOutput reports whether a run, which may be nil, has an output of a task that the given version may read.
func (p *Planner) keepsOutput(source *model.Run, version *model.JobVersion, task string) bool {
	if source == nil {
		return false
	}
	rt, old := p.View.Task(source.ID, task), p.View.Version(source.JobKey(), source.Version)
	if rt == nil || old == nil || rt.Unread != "" || rt.Masked != nil || version.Task(task).Sensitive || rt.State.Failed() && rt.Omitted == "" {
		return false
	}
	_, gained := version.Spec().GainedUser(old.Spec())
	return !gained && slices.Contains(old.Reads.Lines, task) && slices.Contains(old.Reads.Bodies, task) == slices.Contains(version.Reads.Bodies, task)
}

// checkInputs refuses a chosen task that reads an output or a list which the run would not have.
func checkInputs(key model.JobKey, t *model.Task, selected map[string]bool, planned *fsm.PlannedPart) error {
	reads := model.ReadsOf(&model.JobSpec{Tasks: []model.Task{*t}})
	for _, name := range reads.Lists {
		if !selected[name] {
			return inputError(key, name, "lists the items of task "+t.Name+", and lists are not kept")
		}
	}
	for _, name := range reads.Lines {
		if _, isKept := slices.BinarySearch(planned.Outputs, name); !selected[name] && !isKept {
			return inputError(key, name, "has an output that task "+t.Name+" reads, and no run in memory can hand it over")
		}
	}
	return nil
}

func inputError(key model.JobKey, task, why string) error {
	return model.Reason("part_lacks_input").Errorf("%w: that part of job %s cannot run alone, because task %s %s: choose task %[3]s too", model.ErrConflict, key, task, why)
}

// resultsError refuses a part that may need the results of a task. isStorable is set if the job's make_up can accept that risk.
func resultsError(key model.JobKey, why, task string, isStorable bool) error {
	var stored string
	if isStorable {
		stored = `, or set make_up = "keep" in the job`
	}
	return model.Reason("part_needs_keep").Errorf("%w: that part of job %s may lack its inputs, because %s: "+
		"if the chosen tasks read a result that is gone or replaced, such as a file, choose task %s too; otherwise add --keep%s",
		model.ErrConflict, key, why, task, stored)
}

// DescribePart lists the tasks that a part would run.
func (p *Planner) DescribePart(key model.JobKey, part *fsm.PlannedPart) *model.RetryPlan {
	version := p.View.LatestVersion(key)
	plan := &model.RetryPlan{RunID: part.Source, FromVersion: version.Version, ToVersion: version.Version, NewRun: true}
	if source := p.View.Run(part.Source); source != nil {
		plan.FromVersion = source.Version
	}
	if version.Spec().Workspace {
		plan.NewWorkspace = "the tasks that are left out do not write their files"
	}
	selected, before := part.Selected(version.Spec())
	for _, t := range model.InOrder(version.Spec()) {
		step := model.TaskRetry{Name: t.Name, Action: model.RetryRepeats, Reason: "it comes after a chosen task"}
		_, hasOutput := slices.BinarySearch(part.Outputs, t.Name)
		switch {
		case slices.Contains(part.Tasks, t.Name):
			step.Reason = "it was chosen"
		case selected[t.Name] && t.IsApproval() && before[t.Name]:
			step.Reason = "an approval is asked again"
		case hasOutput:
			step.Action, step.Reason = model.RetryKeeps, "its output comes from run "+part.Source
		case !selected[t.Name]:
			step.Action, step.Reason = model.RetryKeeps, "it is left out"
		}
		plan.Tasks = append(plan.Tasks, step)
	}
	return plan
}
