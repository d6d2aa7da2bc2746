package jobfiles

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
)

// errWouldApply reports that the plan has changes. It is not a failure, and has its own exit code.
var errWouldApply = app.SilentError{Code: app.ExitChanges, Text: "there are changes"}

var errWarned = errors.New("there are warnings, and --fail-on-warning is set; nothing was changed")

// plan is the JSON of "rota plan".
type plan struct {
	api.Plan
	// DeletedDeclarations are the objects other than jobs that --prune would delete.
	DeletedDeclarations []declaration `json:"deleted_declarations,omitempty"`
	// Notes lists what the plan could not check. Unlike warnings, they do not indicate a mistake.
	Notes []string `json:"notes,omitempty"`
	// Omitted is the number of unchanged objects that --changes-only has left out.
	Omitted int `json:"omitted,omitempty"`
	// cluster names the cluster that the files were compared with.
	cluster string
}

const planHelp = `Show what "rota apply" would do with these files: the objects that it would create, change or, with
--prune, delete, and the next five times of each job. Scripts are compared line by line.

Warnings describe the consequences, such as a run that a new schedule drops or repeats, another job that
would fail, and the active runs and pauses that a deletion ends.

Nothing is changed, and a viewer's token is enough. With such a token, the plan does not compare secrets
that are written into the files, and does not check your right to apply them. --for-token checks the
rights of the token that will apply them. Unless you are an admin, that must be an operator's token.

The exit code is 0 if apply would change nothing, and 3 if it would change something. With
--fail-on-warning, it is 1 if there is a warning.`

func planCommand(a *app.App) *cobra.Command {
	var shadow, changesOnly, markdown, failOnWarning bool
	var forToken string
	var prune pruneFlags
	var vars jobfile.Variables
	cmd := &cobra.Command{
		Use:   "plan FILE...",
		Short: "Show what applying job files would change",
		Long:  planHelp,
		Example: `  rota plan --changes-only jobs/
  rota plan --markdown --fail-on-warning --for-token ci-apply jobs/ > plan.md
  rota plan --recursive --prune --all-namespaces --prune-kinds all jobs/`,
		Args: cobra.MinimumNArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			if markdown && a.JSON() {
				return app.Usagef(cmd, "--markdown cannot be used with --output json")
			}
			return prune.check(cmd, a.Namespace)
		},
		RunE: withFiles(a, &vars, &prune, func(cmd *cobra.Command, client *api.Client, file *jobfile.File) error {
			file.Shadow = shadow
			p, err := makePlan(a, cmd, client, file, &prune, forToken)
			if err != nil {
				return err
			}
			if changesOnly || markdown {
				p.dropUnchanged()
			}
			err = showPlan(a, cmd, p, markdown)
			if failOnWarning && len(p.Warnings) > 0 {
				return errWarned
			}
			return err
		}),
	}
	cmd.Flags().BoolVar(&changesOnly, "changes-only", false, "omit unchanged objects, and the next times of jobs whose schedules do not change")
	cmd.Flags().BoolVar(&markdown, "markdown", false, "print the changes as Markdown, for a comment on a pull request")
	cmd.Flags().BoolVar(&failOnWarning, "fail-on-warning", false, "exit with 1 if there is a warning")
	cmd.Flags().StringVar(&forToken, "for-token", "", "fail if the token with this `NAME` could not apply the files")
	cmd.Flags().BoolVar(&shadow, "shadow", false, shadowUsage)
	prune.add(cmd, `also show the jobs of the namespace that are in no file, which "rota apply --prune" deletes`)
	vars.AddFlags(cmd)
	jobfile.AddRecursiveFlag(cmd)
	return cmd
}

// showPlan prints a plan, and returns errWouldApply if it has changes.
func showPlan(a *app.App, cmd *cobra.Command, p *plan, markdown bool) error {
	app.Warn(cmd.ErrOrStderr(), p.Warnings)
	for _, note := range p.Notes {
		fmt.Fprintln(cmd.ErrOrStderr(), "Note:", render.Clean(note))
	}
	entries := p.entries(a.ChosenZone())
	err := a.Show(cmd, p, func(w *app.Output) {
		if markdown {
			p.writeMarkdown(w, entries)
			return
		}
		p.writeText(w, entries)
	})
	if err == nil && slices.ContainsFunc(entries, func(e planEntry) bool { return e.action != api.PlanNone }) {
		return errWouldApply
	}
	return err
}

// makePlan asks the cluster what an apply would change, and compares the changed jobs with their current versions.
func makePlan(a *app.App, cmd *cobra.Command, client *api.Client, file *jobfile.File, prune *pruneFlags, forToken string) (*plan, error) {
	ctx := cmd.Context()
	unwanted, err := findSurplus(ctx, a, client, file, prune)
	if err != nil {
		return nil, err
	}
	unwanted.noteSpared(a, cmd)
	body := file.Body()
	body.RightsOf = unwanted.rightsOf(forToken)
	results, err := unwanted.send(ctx, body, client.DryRun)
	if err != nil {
		return nil, err
	}
	current, err := changedSpecs(ctx, client, results.Items)
	if err != nil {
		return nil, err
	}
	planner := jobdiff.Planner{Now: a.Now(), NextTimes: jobspec.Upcoming, Current: func(key model.JobKey) (*model.JobSpec, error) { return current[key], nil }}
	made, err := planner.Plan(file.Jobs, results)
	deleted := setOf(unwanted.jobs)
	made.Jobs = slices.DeleteFunc(made.Jobs, func(j api.PlannedJob) bool { return deleted[j.Job] }) // a changed calendar lists its jobs
	for _, key := range unwanted.jobs {
		made.Jobs = append(made.Jobs, api.PlannedJob{Job: key, Action: api.PlanDelete})
	}
	return &plan{Plan: made, Notes: results.Notes, DeletedDeclarations: unwanted.others, cluster: a.ClusterName(client)}, err
}

// changedSpecs returns the current specs of the jobs that a dry run would update.
func changedSpecs(ctx context.Context, client *api.Client, results []model.PutResult) (map[model.JobKey]*model.JobSpec, error) {
	var keys []model.JobKey
	for _, r := range results {
		if r.Changed && !r.Created {
			keys = append(keys, r.Job)
		}
	}
	jobs, err := readJobs(ctx, client, keys)
	specs := make(map[model.JobKey]*model.JobSpec, len(jobs))
	for i := range jobs {
		specs[jobs[i].Key()] = jobs[i].Spec
	}
	return specs, err
}
