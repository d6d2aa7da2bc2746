package redo

import (
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file has the doubts about the outcome of earlier work, which concern a new run as much as a retry.

// doubtUnknown adds the doubt that [Request.Unknown] describes, if any.
func (p *Planner) doubtUnknown(plan *Plan, why string) {
	if why == "" {
		return
	}
	plan.doubt(model.DoubtUnknown, why)
	if plan.run == nil || plan.mayBeDone != nil {
		return
	}
	for rt := range p.View.Tasks(plan.run.ID) {
		if t := p.View.TaskSpec(plan.run, rt.Name); t != nil && rt.State.Failed() && t.RunIf != model.RunIfAnyFailed {
			plan.mayBeDone = append(plan.mayBeDone, rt.Name)
		}
	}
}

// doubtSkipped adds a doubt if the plan's run has failed only because it skipped a task that it owed.
func (p *Planner) doubtSkipped(plan *Plan) {
	if plan.run.Failure.Is(model.CauseSkipped) {
		plan.mayBeDone = p.View.SkippedOwed(plan.run)
		plan.doubt(model.DoubtSkipped, p.text("run %s was to make up task %s, but has skipped it", plan.run.ID, plan.run.Failure.Task))
	}
}

// doubtLateSuccess adds a doubt if a shard of the plan's run has failed although its lost node later reported a success. runs
// reports whether a task would run, and is nil if all tasks would.
func (p *Planner) doubtLateSuccess(plan *Plan, runs func(task string) bool) {
	if late := plan.run.LateResult; late == nil || late.Counted {
		return
	}
	var tasks []string
	for shard := range p.View.Shards(plan.run.ID) {
		late := shard.LastAttempt().Late
		if shard.State == model.ShardFailed && late != nil && late.Outcome == model.AttemptSucceeded && (runs == nil || runs(shard.Task)) {
			tasks = append(tasks, shard.Task)
		}
	}
	if len(tasks) > 0 {
		plan.mayBeDone = slices.Compact(tasks)
		plan.doubt(model.DoubtRepeats, p.text("a lost node has reported a success of task %s that did not count", tasks[0]))
	}
}

// doubtChosenNodes adds a doubt if a person has run the job on chosen nodes since the plan's run failed on some. That is all
// that a runner can do about a failure. runs is as for doubtLateSuccess.
func (p *Planner) doubtChosenNodes(plan *Plan, runs func(task string) bool) {
	run := plan.run
	if version := p.View.Version(plan.Job, run.Version); version == nil || !version.Outline().PerNode {
		return
	}
	for _, other := range p.startedRuns(plan.Job) {
		if other.Selection == nil || other.State != model.RunSucceeded || other.CreateIndex < run.ModifyIndex || !maps.Equal(other.Params, run.Params) {
			continue
		}
		for rt := range p.View.Tasks(run.ID) {
			if rt.State == model.TaskFailed && p.View.TaskSpec(run, rt.Name).Shards.ForEachNode() && (runs == nil || runs(rt.Name)) {
				plan.mayBeDone = []string{rt.Name}
				plan.doubt(model.DoubtRepeats, p.text("run %s has since done task %s on chosen nodes, where it may run again", other.ID, rt.Name))
				return
			}
		}
	}
}
