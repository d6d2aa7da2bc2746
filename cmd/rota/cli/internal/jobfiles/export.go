package jobfiles

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/export"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobprint"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
)

const exportHelp = `Write the jobs, receivers, calendars, executor apps, pools and namespace defaults of the cluster as job
files. Applying the files to the same cluster changes nothing. Without --dir, they are printed as one file.
Above 1 MiB, comments divide that file into parts; keep those comments.

By default every namespace that you can read is exported. --namespace selects one namespace, without the
pools and the heartbeat, and JOB selects one job.

The files contain values instead of variables, and no comments. A secret that was written into a receiver
or a notify block appears as "(redacted)", which keeps the stored secret as long as the block is unchanged.
The values of "rota secret", tokens, quotas, settings and runs are not exported; "rota backup" saves them.`

func exportCommand(a *app.App) *cobra.Command {
	var dir string
	cmd := &cobra.Command{
		Use:   "export [JOB]",
		Short: "Write the cluster's jobs as job files",
		Long:  exportHelp,
		Example: `  rota export --dir jobs
  rota export --namespace billing > billing.hcl
  rota export backup`,
		Args: cobra.MaximumNArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			namespace := api.AllNamespaces
			if cmd.Flags().Changed("namespace") {
				namespace = a.Namespace
			}
			content, err := readExport(cmd.Context(), a, client, namespace, args)
			if err != nil {
				return err
			}
			app.Warn(cmd.ErrOrStderr(), content.Warnings())
			if dir == "" {
				return printExport(a, cmd, content)
			}
			return writeExport(a, cmd, content, dir)
		}),
	}
	cmd.Flags().StringVar(&dir, "dir", "", "write a file for each object into `DIR`, which must be empty or not exist")
	_ = cmd.MarkFlagDirname("dir") // it fails only for an unknown flag
	return cmd
}

// readExport reads the job that args names or, without one, all objects of a namespace or of api.AllNamespaces.
func readExport(ctx context.Context, a *app.App, client *api.Client, namespace string, args []string) (*export.Content, error) {
	complete := api.RequireKnownFields(ctx)
	stored, err := readDeclarations(complete, client, func(kind string) bool {
		return kind == pruneDefaults || len(args) == 0 && (kind != prunePools || namespace == api.AllNamespaces)
	})
	if err != nil {
		return nil, err
	}
	if len(args) > 0 {
		job, err := client.Job(complete, a.JobKey(args[0]), 0)
		if err != nil {
			return nil, err
		}
		return export.New(jobprint.File{}, []api.Job{job}, stored.Defaults), nil
	}
	keys, err := jobKeys(ctx, client, namespace)
	if err != nil {
		return nil, err
	}
	jobs, err := readJobs(complete, client, keys)
	if namespace != api.AllNamespaces {
		stored.Receivers = slices.DeleteFunc(stored.Receivers, func(r model.ReceiverSpec) bool { return r.Namespace != namespace || r.IsHeartbeat() })
		stored.Calendars = slices.DeleteFunc(stored.Calendars, func(c model.WorkCalendar) bool { return c.Namespace != namespace })
		stored.Apps = slices.DeleteFunc(stored.Apps, func(app model.ExecutorApp) bool { return app.Namespace != namespace })
		stored.Defaults = slices.DeleteFunc(stored.Defaults, func(d model.NamespaceDefaults) bool { return d.Namespace != namespace })
	}
	declared := jobprint.File{Defaults: stored.Defaults, Pools: stored.Pools, Calendars: stored.Calendars, Receivers: stored.Receivers, Apps: stored.Apps}
	return export.New(declared, jobs, stored.Defaults), err
}

func printExport(a *app.App, cmd *cobra.Command, content *export.Content) error {
	if a.JSON() {
		text := content.All.JSON()
		if len(text) > jobspec.MaxSourceBytes {
			app.Warn(cmd.ErrOrStderr(), []string{"the output is too large to be applied as one file in JSON: omit --output json"})
		}
		return printFile(cmd, text)
	}
	items := content.Items()
	var inexact []string
	for _, item := range items {
		if item.IsJSON {
			inexact = append(inexact, item.Title)
		}
	}
	text := export.Join(items)
	switch {
	case len(inexact) > 0 && !strings.HasPrefix(text, jobspec.PartMark): // only a part can have a syntax of its own
		app.Warn(cmd.ErrOrStderr(), []string{"the output is a job file in JSON, because HCL cannot express these objects exactly: " + listProblems(inexact) +
			". With --dir, only their files contain JSON"})
		text = export.Join([]export.Item{{Text: content.All.JSON()}})
	case len(items) == 0:
		fmt.Fprintln(cmd.ErrOrStderr(), "There is nothing to export.")
	}
	app.Warn(cmd.ErrOrStderr(), content.Oversize(len(text)))
	return printFile(cmd, text)
}

// printFile prints a job file unchanged, except that a terminal gets no control characters.
func printFile(cmd *cobra.Command, text string) error {
	if render.IsTerminal(cmd.OutOrStdout()) {
		text = describe.Source(cmd, text, true)
	}
	_, err := io.WriteString(cmd.OutOrStdout(), text)
	return err
}

func writeExport(a *app.App, cmd *cobra.Command, content *export.Content, dir string) error {
	items := content.Items()
	files, warnings, err := export.Write(dir, items)
	if err != nil {
		return err
	}
	app.Warn(cmd.ErrOrStderr(), append(warnings, content.Oversize(len(export.Join(items)))...))
	written := struct {
		Files []string `json:"files"`
	}{files}
	return a.Say(cmd, written, `Wrote %s to %s. "rota plan %[2]s" compares them with the cluster.`, render.Count(len(files), "file"), render.Clean(dir))
}
