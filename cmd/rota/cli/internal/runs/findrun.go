package runs

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// newestOf bounds the runs of a job that are looked through for the newest of some kind:
// those that are due soon come first.
const newestOf = 100

// findRun returns a part of the run that a name refers to: a run ID, a prefix of one, or a job. For a job, it chooses the newest
// run that is due, and prints that choice to notes. With forOutput, it prefers a run that has started.
func findRun(ctx context.Context, a *app.App, client *api.Client, notes io.Writer, name string, forOutput bool, part api.RunPart) (api.Run, error) {
	run, notFound := readPart(ctx, client, name, part)
	if !app.IsNoRun(name, notFound) {
		return run, notFound
	}
	list, err := client.Runs(ctx, api.RunFilter{Namespace: a.Namespace, Job: name}, api.Page{PerPage: newestOf}, api.Read{})
	if api.ErrorCode(err) == api.CodeForbidden && !api.IsRunID(name) { // the token cannot read this namespace
		return run, err
	}
	if err != nil && api.ErrorCode(err) != api.CodeNotFound {
		return run, notFound
	}
	if found, note := chooseRun(list.Items, a.Now(), forOutput); found != nil {
		fmt.Fprintln(notes, render.Clean(note))
		return readPart(ctx, client, found.ID, part)
	}
	switch _, err := client.Job(ctx, a.JobKey(name), 0); {
	case api.ErrorCode(err) == api.CodeNotFound && list.Incomplete != nil:
		return run, &app.NoRunError{Cause: notFound, Text: fmt.Sprintf(`job %s was deleted, and its runs are no longer kept; "rota why %s" shows when`, a.JobKey(name), name)}
	case api.ErrorCode(err) == api.CodeNotFound:
		return run, a.NoSuchRun(name, notFound)
	case err != nil:
		return run, notFound
	}
	if len(list.Items) > 0 {
		return run, fmt.Errorf("job %s has no run that is due; \"rota runs %s\" lists its upcoming runs", a.JobKey(name), name)
	}
	return run, fmt.Errorf("job %s has no runs in its retained history; \"rota fires %s\" lists the outcomes of its scheduled times", a.JobKey(name), name)
}

// readPart returns a part of a run. If the part names a task that the run lacks, the result has all tasks, so that
// checkTask can list them.
func readPart(ctx context.Context, client *api.Client, id string, part api.RunPart) (api.Run, error) {
	run, _, err := client.RunPart(ctx, id, part, api.Read{})
	if err == nil && run.Partial && len(run.Tasks) == 0 {
		run, _, err = client.Run(ctx, id, api.Read{Brief: true})
	}
	return run, err
}

// chooseRun makes the choice of findRun among a job's runs, newest first, and describes it. It returns nil if no run is
// due.
func chooseRun(runs []model.Run, now time.Time, forOutput bool) (*model.Run, string) {
	newest := slices.IndexFunc(runs, func(r model.Run) bool { return hasStarted(&r) || !r.Delayed() && !r.ScheduledAt.Time().After(now) })
	if newest < 0 {
		return nil, ""
	}
	run := &runs[newest]
	note := fmt.Sprintf("The newest run of job %s is %s, %s.", run.JobKey(), run.ID, run.State)
	if started := slices.IndexFunc(runs, func(r model.Run) bool { return hasStarted(&r) }); forOutput && started > newest {
		run = &runs[started]
		note += fmt.Sprintf(" It has no output, so the earlier run %s (%s) is shown instead.", run.ID, run.State)
	}
	return run, note
}

// hasStarted reports whether something of a run may have been written.
func hasStarted(r *model.Run) bool { return r.StartedAt != 0 }
