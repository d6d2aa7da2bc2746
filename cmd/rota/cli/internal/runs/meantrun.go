package runs

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// listedCandidates is how many runs the error for an ambiguous name of a job lists.
const listedCandidates = 10

var activeStates = []string{string(model.RunPending), string(model.RunRunning)}

// candidates describes the runs of a job that a command may mean.
type candidates struct {
	// what completes the words "a run that".
	what string
	// states selects the runs that choose receives, newest first. If it is empty, choose receives the job's newest runs.
	states []string
	choose func(context.Context, []model.Run) ([]model.Run, error)
	// ifGone is advice for the ID of a run that is not found.
	ifGone string
}

// withRun calls do for the run that a name refers to. If the name is that of a job, the job must have exactly one candidate.
func withRun[T any](a *app.App, cmd *cobra.Command, client *api.Client, name string, c candidates, do func(context.Context, string) (T, error)) (T, error) {
	ctx := cmd.Context()
	result, noRun := do(ctx, name)
	if !app.IsNoRun(name, noRun) {
		return result, noRun
	}
	switch _, err := client.Job(ctx, a.JobKey(name), 0); {
	case api.ErrorCode(err) == api.CodeNotFound && api.IsRunID(name) && c.ifGone != "":
		return result, fmt.Errorf("%w. %s", a.NoSuchRun(name, noRun), c.ifGone)
	case api.ErrorCode(err) == api.CodeNotFound:
		return result, a.NoSuchRun(name, noRun)
	case api.ErrorCode(err) == api.CodeForbidden && !api.IsRunID(name):
		return result, err
	case err != nil:
		return result, noRun
	}
	id, err := c.only(ctx, a, client, a.JobKey(name))
	if err != nil {
		return result, err
	}
	return do(ctx, id)
}

// only returns the ID of a job's only candidate. If there are several, its error lists them.
func (c candidates) only(ctx context.Context, a *app.App, client *api.Client, job model.JobKey) (string, error) {
	query := api.RunQuery{Selection: api.Selection{Namespace: job.Namespace, Job: job.Name}, States: c.states}
	list, err := client.FindRuns(ctx, query, api.Page{PerPage: newestOf}, api.Read{})
	if err != nil {
		return "", err
	}
	if len(list.Items) == newestOf && len(c.states) > 0 {
		return "", fmt.Errorf(`job %s has %d or more active runs, so name one by its ID; "rota runs %[1]s" lists them`, job, newestOf)
	}
	runs, err := c.choose(ctx, slices.DeleteFunc(list.Items, func(r model.Run) bool { return r.Archived }))
	switch {
	case err != nil:
		return "", err
	case len(runs) == 0:
		return "", fmt.Errorf(`job %s has no recent run that %s; "rota runs %[1]s" lists its runs, which you can name by their IDs`, job, c.what)
	case len(runs) == 1:
		return runs[0].ID, nil
	}
	listed := make([]string, len(runs))
	for i := range runs {
		listed[i] = fmt.Sprintf("%s (%s, %s)", runs[i].ID, runs[i].State, a.FormatTime(runs[i].DueAt()))
	}
	return "", errors.New(render.Clean(fmt.Sprintf("job %s has more than one run that %s, so name one by its ID: %s", job, c.what, model.Few(listed, listedCandidates))))
}

// activeRuns omits a scheduled run whose time has not come, because such a run is created shortly before that time.
func activeRuns(now time.Time) candidates {
	return candidates{what: "is active", states: activeStates, choose: func(_ context.Context, runs []model.Run) ([]model.Run, error) {
		return slices.DeleteFunc(runs, func(r model.Run) bool { return !hasStarted(&r) && !r.Delayed() && r.ScheduledAt.Time().After(now) }), nil
	}}
}

// runsToDecide selects the runs in which a task waits for approval. tasks may hold the name of that task.
func runsToDecide(client *api.Client, tasks []string) candidates {
	waits := func(t api.Task) bool { return waitsForApproval(&t) && (len(tasks) == 0 || t.Name == tasks[0]) }
	what := strings.Join(append([]string{"waits for approval"}, tasks...), " of task ")
	return candidates{what: what, states: activeStates, choose: func(ctx context.Context, runs []model.Run) (chosen []model.Run, _ error) {
		for i := range runs {
			run, _, err := client.Run(ctx, runs[i].ID, api.Read{})
			if err != nil {
				return nil, err
			}
			if slices.ContainsFunc(run.Tasks, waits) {
				chosen = append(chosen, runs[i])
			}
		}
		return chosen, nil
	}}
}

// runsToRetry selects the failed and cancelled runs, unless a later run with the same params has succeeded on its nodes. With
// ofShards, it also selects the running ones.
func runsToRetry(ofShards bool) candidates {
	return candidates{
		what: "is left to retry", ifGone: `If the run is no longer kept, "rota backfill JOB --failed" runs the failed times of its job again`,
		choose: func(_ context.Context, runs []model.Run) (chosen []model.Run, _ error) {
			for i := range runs {
				r := &runs[i]
				replaces := func(later model.Run) bool {
					return later.State == model.RunSucceeded && maps.Equal(later.Params, r.Params) && later.CoversNodesOf(r)
				}
				hasStopped := r.State == model.RunFailed || r.State == model.RunCancelled
				if hasStopped && !slices.ContainsFunc(runs[:i], replaces) || ofShards && r.State == model.RunRunning {
					chosen = append(chosen, *r)
				}
			}
			return chosen, nil
		},
	}
}

// runReader returns a function for withRun that reads the run.
func runReader(client *api.Client, read api.Read) func(context.Context, string) (api.Run, error) {
	return func(ctx context.Context, id string) (api.Run, error) {
		run, _, err := client.Run(ctx, id, read)
		return run, err
	}
}
