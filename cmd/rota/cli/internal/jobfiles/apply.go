package jobfiles

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// applied is the JSON of an apply.
type applied struct {
	api.PutAnswer
	// Deleted are the jobs that --prune deleted, or would delete.
	Deleted []model.JobKey `json:"deleted,omitempty"`
	// DeletedDeclarations are the other such objects.
	DeletedDeclarations []declaration `json:"deleted_declarations,omitempty"`
}

const applyHelp = `Create or update the jobs, receivers, calendars, executor apps, pools and defaults in job files. If
the cluster rejects one of them, nothing is applied.

A directory stands for the *.hcl files directly in it, and with --recursive also for those in its
subdirectories; - stands for standard input. A file may also be JSON, as "rota validate -o json" prints
it; pass such a file by name. Variables are evaluated on this machine. If Git tracks a file, "rota history"
shows the commit of each version that it creates.

Jobs that are in no file stay as they are, unless their calendar changes. --prune deletes those of one
namespace; --all-namespaces and --prune-kinds widen it. Nothing is applied if the files have no job in
that namespace, if --prune would delete an object that a job in the files needs or that a subdirectory
defines, or if a job of this Git repository would keep running in the namespace that it was moved from.`

// applyFlags are the flags that affect the requests of an apply.
type applyFlags struct {
	dryRun, failOnWarning bool
	prune                 pruneFlags
}

func applyCommand(a *app.App) *cobra.Command {
	var shadow bool
	var commit string
	var flags applyFlags
	var vars jobfile.Variables
	cmd := &cobra.Command{
		Use:   "apply FILE...",
		Short: "Create or update jobs from job files",
		Long:  applyHelp,
		Example: `  rota apply backup.hcl jobs/
  rota apply --var bucket=reports --var-file prod.hcl jobs/
  rota apply --recursive --prune --all-namespaces --prune-kinds all jobs/
  generate-jobs | rota apply -`,
		Args:    cobra.MinimumNArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error { return flags.prune.check(cmd, a.Namespace) },
		RunE: withFiles(a, &vars, &flags.prune, func(cmd *cobra.Command, client *api.Client, file *jobfile.File) error {
			file.Shadow = shadow
			if cmd.Flags().Changed("commit") {
				file.SetCommit(commit)
			} else if !flags.dryRun {
				app.Warn(cmd.ErrOrStderr(), file.FindCommits(cmd.Context()))
			}
			return apply(a, cmd, client, file, &flags)
		}),
	}
	cmd.Flags().BoolVar(&flags.dryRun, "dry-run", false, "show the result without changing anything")
	cmd.Flags().StringVar(&commit, "commit", "", "`COMMIT` to record in the history of the jobs; \"\" records none (default: the commit that is checked out)")
	cmd.Flags().BoolVar(&flags.failOnWarning, "fail-on-warning", false, "make a dry run first, and change nothing if it has a warning")
	cmd.Flags().BoolVar(&shadow, "shadow", false, shadowUsage)
	flags.prune.add(cmd, "after applying, delete the jobs of the namespace that are in no file")
	vars.AddFlags(cmd)
	jobfile.AddRecursiveFlag(cmd)
	return cmd
}

// withFiles returns the body of a command that sends job files to an agent. It does not send them if the files have
// errors or do not fit the prune flags.
func withFiles(a *app.App, vars *jobfile.Variables, prune *pruneFlags, run func(*cobra.Command, *api.Client, *jobfile.File) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		if err := a.UseContext(cmd); err != nil { // for the namespace
			return err
		}
		file, err := jobfile.LoadForCluster(cmd.Context(), storedJobs(a, cmd), vars, args, a.Namespace, cmd.InOrStdin(), cmd.ErrOrStderr())
		if err != nil {
			return err
		}
		if err := prune.checkFiles(cmd, new(file.Body()), a.Namespace); err != nil {
			return err
		}
		return a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			if err := checkPools(cmd.Context(), a, client, file); err != nil {
				return err
			}
			return run(cmd, client, file)
		})(cmd, args)
	}
}

// storedJobs returns a function that reports whether the cluster already has exactly the given job. A cluster that
// cannot be reached is asked only once.
func storedJobs(a *app.App, cmd *cobra.Command) func(*model.JobSpec) bool {
	reachable := true
	var defaults map[string]*model.NamespaceDefaults
	return func(spec *model.JobSpec) (same bool) {
		if !reachable {
			return false
		}
		err := a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			job, err := client.Job(cmd.Context(), spec.Key(), 0)
			if err == nil && defaults == nil {
				defaults, err = storedDefaults(cmd.Context(), client)
			}
			same = err == nil && job.Spec.ResultsFrom(spec, defaults[spec.Namespace])
			return err
		})(cmd, nil)
		reachable = err == nil || errors.Is(err, model.ErrNotFound)
		return same
	}
}

// storedDefaults returns the defaults of each namespace that has some.
func storedDefaults(ctx context.Context, client *api.Client) (map[string]*model.NamespaceDefaults, error) {
	list, err := app.Collect(0, app.Pages(ctx, client.Defaults, api.Read{}))
	if err != nil {
		return nil, err
	}
	defaults := make(map[string]*model.NamespaceDefaults, len(list.Items))
	for i := range list.Items {
		defaults[list.Items[i].Namespace] = &list.Items[i]
	}
	return defaults, nil
}

func apply(a *app.App, cmd *cobra.Command, client *api.Client, file *jobfile.File, flags *applyFlags) error {
	ctx := cmd.Context()
	if !a.JSON() {
		fmt.Fprintln(cmd.ErrOrStderr(), "Cluster:", render.Clean(a.ClusterName(client)))
	}
	unwanted, err := findSurplus(ctx, a, client, file, &flags.prune)
	if err == nil {
		err = checkMayDelete(ctx, client, unwanted.others)
	}
	if err != nil {
		return err
	}
	unwanted.noteSpared(a, cmd)
	if flags.failOnWarning {
		tried, err := unwanted.send(ctx, file.Body(), client.DryRun)
		if err != nil {
			return err
		}
		if len(tried.Warnings) > 0 {
			app.Warn(cmd.ErrOrStderr(), tried.Warnings)
			return errWarned
		}
	}
	results, err := unwanted.send(ctx, file.BodyWithSources(), func(ctx context.Context, body api.PutJobs) (api.PutAnswer, error) {
		return client.Put(ctx, body, flags.dryRun)
	})
	if err != nil {
		return err
	}
	app.Warn(cmd.ErrOrStderr(), results.Warnings)
	for _, change := range results.TimeChanges {
		if change.OldNext != change.NewNext {
			fmt.Fprintf(cmd.ErrOrStderr(), "%s: %s\n", render.Clean(change.Job.String()), strings.Join(timeLines(&change, a.ChosenZone()), ", "))
		}
	}
	for _, waiting := range results.WaitingRuns {
		fmt.Fprintf(cmd.ErrOrStderr(), "%s: %s\n", render.Clean(waiting.Job.String()), waitingRunsLine(waiting.Count))
	}
	if flags.dryRun {
		fmt.Fprintln(cmd.ErrOrStderr(), "Nothing was changed: this is what apply would do.")
	}
	done := applied{PutAnswer: results, Deleted: unwanted.jobs, DeletedDeclarations: unwanted.others}
	if err := a.ShowTable(cmd, done, done.table); err != nil || flags.dryRun {
		return err
	}
	return unwanted.delete(ctx, client)
}

// checkPools asks the cluster for the pools that the files name and do not have.
func checkPools(ctx context.Context, a *app.App, client *api.Client, file *jobfile.File) error {
	if len(file.UnknownPools()) == 0 {
		return nil
	}
	list, err := app.Collect(0, app.Pages(ctx, client.Pools, api.Read{Consistent: true}))
	if err != nil {
		return err
	}
	return file.CheckPools(list.Items)
}

func (results applied) table() *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "JOB", Name: true}, {Title: "RESULT"}, {Title: "VERSION", Right: true}}}
	for _, p := range results.Pools {
		t.Add(render.Text("pool "+p.Name), resultCell(actionOf(p.Created, p.Changed)), render.Text(""))
	}
	for _, r := range results.Declared {
		t.Add(render.Text(r.String()), resultCell(actionOf(r.Created, r.Changed)), render.Text(""))
	}
	for _, r := range results.Receivers {
		t.Add(render.Text(receiverTitle(&r)), resultCell(actionOf(r.Created, r.Changed)), render.Text(""))
	}
	for _, r := range results.Items {
		result := resultCell(actionOf(r.Created, r.Changed))
		if r.Shadow {
			result.Text += ", in shadow mode"
		}
		t.Add(render.Text(r.Job.String()), result, render.Text(fmt.Sprint(r.Version)))
	}
	for _, key := range results.Deleted {
		t.Add(render.Text(key.String()), resultCell(api.PlanDelete), render.Text(""))
	}
	for _, d := range results.DeletedDeclarations {
		t.Add(render.Text(d.String()), resultCell(api.PlanDelete), render.Text(""))
	}
	return t
}

// receiverTitle names a receiver among jobs.
func receiverTitle(r *model.ReceiverResult) string {
	if r.Name == model.HeartbeatName {
		return r.Name
	}
	return "receiver " + model.JobKey{Namespace: r.Namespace, Name: r.Name}.String()
}

// resultCell describes the action that apply has taken on an object.
func resultCell(action string) render.Cell {
	return render.Cell{Text: signs[action].result, Style: signs[action].style}
}
