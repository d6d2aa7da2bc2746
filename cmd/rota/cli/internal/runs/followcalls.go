package runs

import (
	"cmp"
	"context"
	"fmt"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// attemptsOf returns the attempts of a run that have output. For a standalone follower, they include the calls.
func (f *follower) attemptsOf(run *api.Run) (all []attempt) {
	if !f.standalone {
		return startedAttempts(run)
	}
	for i := range run.Tasks {
		task := &run.Tasks[i]
		all = append(all, startedAttempts(&api.Run{Tasks: run.Tasks[i : i+1]})...)
		for k := range task.Items {
			if shard := &task.Items[k]; calledRun(task, shard) != "" {
				all = append(all, attempt{ref: shard.Ref(), label: shard.Label, calledRun: calledRun(task, shard)})
			}
		}
	}
	if run.Caller != nil {
		for i := range all {
			all[i].prefix = run.Job + "/"
		}
	}
	return all
}

// calledRun returns the ID of the run that a shard has called in its latest try, or "".
func calledRun(task *api.Task, shard *api.Shard) string {
	callEnded := task.State.Ended() || shard.State.Ended() || shard.Wait.Is(model.WaitRetry)
	if shard.Wait.HasChild() || callEnded { // until it calls again, a task names its earlier run
		return cmp.Or(shard.Child, task.Child)
	}
	return ""
}

// printCall prints the output of a called run until that run ends.
func (f *follower) printCall(ctx context.Context, id string) error {
	run, err := f.followFurther(ctx, id)
	if err == nil && run.State != model.RunSucceeded {
		_, err = fmt.Fprintln(f.notes, endSentence(&run.Run))
	}
	return err
}

// notePolls prints when the next poll of each shard is due.
func (f *follower) notePolls(run *api.Run) {
	for _, shard := range shardsOf(run) {
		if ref := shard.Ref(); shard.Wait.Is(model.WaitPoll) && !f.questioned[ref] {
			f.questioned[ref] = true
			fmt.Fprintf(f.notes, "Task %s is not ready; the next poll starts %s.\n", shard.Task, render.When(shard.Wait.Until, f.now()))
		}
	}
}
