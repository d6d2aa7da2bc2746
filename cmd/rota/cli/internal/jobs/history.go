package jobs

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func historyCommand(a *app.App) *cobra.Command {
	var source, spec bool
	var version uint64
	cmd := &cobra.Command{
		Use:   "history JOB [VERSION]",
		Short: "List the versions of a job: who changed what, when, and from where",
		Long: `List the stored versions of a job, newest first, with the Git commit that each was applied from.
For a deleted job, the list also shows who deleted it.

With a VERSION, or with --source for the newest version, print the job's block as it was applied, with
secrets masked. If the block was not stored, the job is printed as JSON.`,
		Example: `  rota history backup
  rota history backup 3`,
		Args: jobAndVersions(&version),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			switch {
			case spec:
				return showSource(a, cmd, client, args[0], version, api.FormSpec)
			case source || version != 0:
				return showSource(a, cmd, client, args[0], version, "")
			}
			list, err := client.JobVersions(cmd.Context(), a.JobKey(args[0]), api.Read{})
			if err != nil {
				return err
			}
			defer a.NoteIncomplete(cmd.ErrOrStderr(), "versions", list.Incomplete)
			return a.ShowTable(cmd, list, func() *render.Table { return historyTable(a, list.Items) })
		}),
	}
	cmd.Flags().BoolVar(&source, "source", false, "print the job's block as it was applied")
	cmd.Flags().BoolVar(&spec, "spec", false, "print the job as JSON, with its variables filled in")
	return a.WithWatch(cmd)
}

// jobAndVersions checks arguments that are a job and optional versions, and stores the versions.
func jobAndVersions(into ...*uint64) cobra.PositionalArgs {
	return cobra.MatchAll(cobra.RangeArgs(1, 1+len(into)), func(_ *cobra.Command, args []string) error {
		for i, arg := range args[1:] {
			n, err := strconv.ParseUint(strings.TrimPrefix(arg, "v"), 10, 63)
			if err != nil || n == 0 {
				return fmt.Errorf("invalid version %q: use a number that \"rota history\" lists", arg)
			}
			*into[i] = n
		}
		return nil
	})
}

// historyTable has a column for commits only if a version has one.
func historyTable(a *app.App, versions []api.JobVersion) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "VERSION", Right: true}, {Title: "TIME"}, {Title: "BY"}, {Title: "FROM", Flexible: true}}}
	withCommits := slices.ContainsFunc(versions, func(v api.JobVersion) bool { return v.Commit != "" })
	if withCommits {
		t.Columns = append(t.Columns, render.Column{Title: "COMMIT"})
	}
	t.Columns = append(t.Columns, render.Column{Title: "CHANGE", Whole: true})
	add := func(version string, at model.Time, by, from, commit string, change render.Cell) {
		cells := []render.Cell{render.Text(version), render.TimeCell(at, a.Now()), render.Text(by), render.Text(from)}
		if withCommits {
			cells = append(cells, render.Cell{Text: shortCommit(commit), Full: commit})
		}
		t.Add(append(cells, change)...)
	}
	for _, v := range versions {
		if v.DeletedAt != 0 {
			add("", v.DeletedAt, v.DeletedBy, "", "", render.Cell{Text: "deleted", Style: render.Bad})
		}
		if v.RollbackOf != 0 {
			v.Summary = fmt.Sprintf("rollback to %d: %s", v.RollbackOf, v.Summary)
		}
		add(fmt.Sprint(v.Version), v.CreatedAt, v.By.String(), appliedFrom(v), v.Commit, render.Text(v.Summary))
	}
	return t
}

var fullCommitHash = lazyregexp.New(`^([0-9a-f]{12})[0-9a-f]{28,52}(-dirty)?$`)

// shortCommit abbreviates a commit's hash. Any other value of --commit is returned unchanged.
func shortCommit(commit string) string { return fullCommitHash().ReplaceAllString(commit, "$1$2") }

// appliedFrom returns the address and the file that a version came from, as far as they are known.
func appliedFrom(v api.JobVersion) string {
	if v.By == nil {
		return v.File
	}
	return strings.TrimSpace(v.By.Address + " " + v.File)
}

func showSource(a *app.App, cmd *cobra.Command, client *api.Client, job string, version uint64, form string) error {
	source, err := client.JobSource(cmd.Context(), a.JobKey(job), version, form)
	if err != nil {
		return err
	}
	return a.Show(cmd, source, func(w *app.Output) {
		w.WriteString(describe.Source(cmd, source.Text, source.Verified))
	})
}
