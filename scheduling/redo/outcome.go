package redo

import (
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
