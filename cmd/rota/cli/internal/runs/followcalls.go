package runs

import (
	"cmp"
	"context"
	"fmt"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// attemptsOf returns the attempts of a run that have output, and its calls.
func (f *follower) attemptsOf(run *api.Run) (all []attempt) {
	for i := range run.Tasks {
		task := &run.Tasks[i]
		all = append(all, startedAttempts(&api.Run{Tasks: run.Tasks[i : i+1]})...)
		for k := range task.Items {
			if shard := &task.Items[k]; calledRun(task, shard) != "" {
				all = append(all, attempt{ref: shard.Ref(), label: shard.Label, host: hostOf(task, shard), ended: !shard.Wait.HasChild(), calledRun: calledRun(task, shard)})
			}
		}
	}
	for i := 0; f.depth > 0 && i < len(all); i++ {
		all[i].prefix = run.Job + "/"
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

// printCall prints the output of the run that an attempt has called. If the query follows, it waits for the end of that run.
func (f *follower) printCall(ctx context.Context, a attempt, q api.LogQuery) (err error) {
	if f.depth > model.MaxCallDepth {
		return fmt.Errorf("the calls that lead to run %s are nested more than %d deep, which no cluster allows", render.Clean(a.calledRun), model.MaxCallDepth)
	}
	if !f.quiet && !f.ofHost {
		name := a.prefix + a.ref.Task
		if a.label != "" || a.ref.Shard > 0 {
			name += ", shard " + shardTitle(a.ref.Shard, a.label) + ","
		}
		fmt.Fprintf(f.notes, "Task %s has called run %s.\n", render.Clean(name), render.Clean(a.calledRun))
	}
	called := *f // it shares what has been shown, because a retry may resume the same run
	called.query, called.want, called.task, called.oneShard, called.depth = q, nil, "", false, f.depth+1
	var run api.Run
	if q.Follow {
		run, err = called.followFurther(ctx, a.calledRun)
	} else if run, _, err = f.client.Run(ctx, a.calledRun, api.Read{}); err == nil {
		err = f.printCalled(ctx, &called, &run)
	}
	f.incomplete, f.truncated = called.incomplete, called.truncated
	switch code := api.ErrorCode(err); {
	case code == api.CodeNotFound || code == api.CodeForbidden:
		f.incomplete = true
		_, err = fmt.Fprintf(f.notes, "The output of the called run %s is unavailable: %s\n", render.Clean(a.calledRun), whyIncomplete(err))
	case err == nil && run.State.Ended() && run.State != model.RunSucceeded:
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
