package cli

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/jobfile"
	"github.com/rota-scheduler/rota/cmd/rota/cli/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// applied is the JSON of an apply.
type applied struct {
	api.PutAnswer
	// Deleted are the jobs that --prune deleted, or would delete.
	Deleted []model.JobKey `json:"deleted,omitempty"`
}

func (a *app) applyCommand() *cobra.Command {
	var dryRun, prune, shadow bool
	var vars jobfile.Variables
	cmd := &cobra.Command{
		Use:   "apply FILE...",
		Short: "Apply job files: all their jobs, or none if one is refused",
		Long: `Apply job files: all their jobs or, if one is refused, none. A directory stands for the *.hcl
files directly in it, and with --recursive also for those in its subdirectories; - stands for standard
input. A file may also be JSON, as "rota validate -o json" prints it; name such a file by itself.
Variables are evaluated on this machine.

Jobs that are in no file stay as they are, unless their calendar changes. --prune deletes those of the
namespace. It is refused, and nothing is applied, if the files have no job in that namespace, or if it
would delete a job that a remaining job follows or starts, or that a subdirectory defines.`,
		Example: `  rota apply backup.hcl jobs/
  rota apply --var bucket=reports --var-file prod.hcl jobs/
  generate-jobs | rota apply -`,
		Args:    cobra.MinimumNArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error { return a.checkPrune(cmd, prune) },
		RunE: a.withFiles(&vars, &prune, func(cmd *cobra.Command, client *api.Client, file *jobfile.File) error {
			file.Shadow = shadow
			return a.apply(cmd, client, file, dryRun, prune)
		}),
	}
	cmd.Flags().BoolVar(&dryRun, "dry-run", false, "ask the cluster what would change, and change nothing")
	cmd.Flags().BoolVar(&prune, "prune", false, "then delete the jobs of the namespace that are in no file")
	cmd.Flags().BoolVar(&shadow, "shadow", false, shadowUsage)
	vars.AddFlags(cmd)
	jobfile.AddRecursiveFlag(cmd)
	return cmd
}

// withFiles makes the body of a command that takes job files and needs an agent to
// ask: the files are read first, and nothing is asked if they are wrong or if prune
// is set and does not fit them.
func (a *app) withFiles(vars *jobfile.Variables, prune *bool, run func(*cobra.Command, *api.Client, *jobfile.File) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		if err := a.useContext(cmd); err != nil { // for the namespace
			return err
		}
		file, err := jobfile.LoadWith(cmd.Context(), vars, args, a.namespace, cmd.InOrStdin(), cmd.ErrOrStderr())
		if err != nil {
			return err
		}
		if *prune {
			if err := a.checkPruned(cmd, file.Jobs); err != nil {
				return err
			}
		}
		return a.withClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			if err := a.checkPools(cmd.Context(), client, file); err != nil {
				return err
			}
			return run(cmd, client, file)
		})(cmd, args)
	}
}

// checkPrune refuses to prune all namespaces at once.
func (a *app) checkPrune(cmd *cobra.Command, prune bool) error {
	if prune && a.namespace == api.AllNamespaces {
		return usagef(cmd, "--prune deletes the jobs of one namespace: name it with --namespace")
	}
	return nil
}

// checkPruned refuses to prune a namespace in which the files have no job: that would
// delete all of its jobs, and is almost always another namespace than was meant.
func (a *app) checkPruned(cmd *cobra.Command, jobs []model.JobSpec) error {
	var others []string
	for i := range jobs {
		if jobs[i].Namespace == a.namespace {
			return nil
		}
		others = append(others, jobs[i].Namespace)
	}
	slices.Sort(others)
	others = slices.Compact(others)
	if len(others) == 0 {
		return usagef(cmd, "--prune would delete every job of the namespace %s, because the files have no job; nothing was changed. Leave --prune out, or use \"rota delete\"", a.namespace)
	}
	return usagef(cmd, "--prune would delete every job of the namespace %s, because the files have jobs only in %s; nothing was changed. To prune there, add --namespace %s",
		a.namespace, strings.Join(others, ", "), others[0])
}

func (a *app) apply(cmd *cobra.Command, client *api.Client, file *jobfile.File, dryRun, prune bool) error {
	var unwanted []model.JobKey
	if prune {
		var err error
		if unwanted, err = a.jobsToPrune(cmd.Context(), client, file); err != nil {
			return err
		}
	}
	list, err := client.Put(cmd.Context(), file.BodyWithSources(), dryRun)
	if err != nil {
		return explainWaitRefusal(err)
	}
	warn(cmd.ErrOrStderr(), list.Warnings)
	if dryRun {
		fmt.Fprintln(cmd.ErrOrStderr(), "Nothing was changed: this is what apply would do.")
	}
	done := applied{PutAnswer: list, Deleted: unwanted}
	if err := a.showTable(cmd, done, func() *render.Table { return resultsTable(list, done.Deleted) }); err != nil || dryRun {
		return err
	}
	for i, key := range done.Deleted {
		if err := client.DeleteJob(cmd.Context(), key, 0); err != nil {
			return fmt.Errorf("the jobs of the files are applied, and %d of %d others deleted; deleting %s: %w", i, len(done.Deleted), key, err)
		}
	}
	return nil
}

// checkPools asks the cluster for the pools that the files name and do not have.
func (a *app) checkPools(ctx context.Context, client *api.Client, file *jobfile.File) error {
	if len(file.UnknownPools()) == 0 {
		return nil
	}
	list, err := collect(0, func(page api.Page) (api.List[model.Pool], error) {
		return client.Pools(ctx, page, api.Read{Consistent: true})
	})
	if err != nil {
		return err
	}
	return file.CheckPools(list.Items)
}

// warn prints what was applied and cannot run as things are.
func warn(w io.Writer, warnings []string) {
	for _, text := range warnings {
		fmt.Fprintln(w, "warning: "+render.Clean(text))
	}
}

// unwanted returns the jobs of the namespace that are in no file.
func (a *app) unwanted(ctx context.Context, client *api.Client, wanted []model.JobSpec) ([]model.JobKey, error) {
	keep := make(map[model.JobKey]bool, len(wanted))
	for i := range wanted {
		keep[wanted[i].Key()] = true
	}
	list, err := collect(0, func(page api.Page) (api.List[api.Job], error) {
		return client.Jobs(ctx, a.namespace, page, api.Read{Consistent: true})
	})
	if err != nil {
		return nil, err
	}
	var keys []model.JobKey
	for i := range list.Items {
		if job := &list.Items[i]; !job.Deleting && !keep[job.Key()] {
			keys = append(keys, job.Key())
		}
	}
	return keys, nil
}

func resultsTable(results api.PutAnswer, deleted []model.JobKey) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "JOB"}, {Title: "RESULT"}, {Title: "VERSION", Right: true}}}
	for _, p := range results.Pools {
		t.Add(render.Text("pool "+p.Name), resultCell(p.Created, p.Changed), render.Text(""))
	}
	for _, r := range results.Declared {
		t.Add(render.Text(r.String()), resultCell(r.Created, r.Changed), render.Text(""))
	}
	for _, r := range results.Receivers {
		t.Add(render.Text(receiverTitle(&r)), resultCell(r.Created, r.Changed), render.Text(""))
	}
	for _, r := range results.Items {
		result := resultCell(r.Created, r.Changed)
		if r.Shadow {
			result.Text += ", in shadow mode"
		}
		t.Add(render.Text(r.Job.String()), result, render.Text(fmt.Sprint(r.Version)))
	}
	for _, key := range deleted {
		t.Add(render.Text(key.String()), render.Cell{Text: "deleted", Style: render.Bad}, render.Text(""))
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

func resultCell(created, changed bool) render.Cell {
	switch {
	case created:
		return render.Cell{Text: "created", Style: render.Good}
	case changed:
		return render.Cell{Text: "updated", Style: render.Busy}
	default:
		return render.Cell{Text: "unchanged", Style: render.Dim}
	}
}
