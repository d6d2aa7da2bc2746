package cli

import (
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/render"
	"github.com/rota-scheduler/rota/transport/api"
)

func (a *app) historyCommand() *cobra.Command {
	var source, spec bool
	var version uint64
	cmd := &cobra.Command{
		Use:   "history JOB [VERSION]",
		Short: "List the versions of a job: who changed what, when, and from where",
		Long: `List the versions that are kept of a job, newest first, and who deleted it if it is gone.

With a VERSION, or with --source for the newest, print the job's own block as it was
applied, secrets masked. Where no block is kept, the job is printed as JSON.`,
		Example: `  rota history backup
  rota history backup 3`,
		Args: jobAndVersions(&version),
		RunE: a.withClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			switch {
			case spec:
				return a.showSource(cmd, client, args[0], version, api.FormSpec)
			case source || version != 0:
				return a.showSource(cmd, client, args[0], version, "")
			}
			list, err := client.JobVersions(cmd.Context(), a.key(args[0]), api.Read{})
			if err != nil {
				return err
			}
			return a.showTable(cmd, list, func() *render.Table { return historyTable(list.Items) })
		}),
	}
	cmd.Flags().BoolVar(&source, "source", false, "print the job's block as it was applied")
	cmd.Flags().BoolVar(&spec, "spec", false, "print the job as JSON, with its variables filled in")
	return cmd
}

// jobAndVersions checks arguments that are a job and optional versions, and stores the versions.
func jobAndVersions(into ...*uint64) cobra.PositionalArgs {
	return cobra.MatchAll(cobra.RangeArgs(1, 1+len(into)), func(_ *cobra.Command, args []string) error {
		for i, arg := range args[1:] {
			n, err := strconv.ParseUint(strings.TrimPrefix(arg, "v"), 10, 63)
			if err != nil || n == 0 {
				return fmt.Errorf("version %q: want a number that \"rota history\" lists", arg)
			}
			*into[i] = n
		}
		return nil
	})
}

func historyTable(versions []api.JobVersion) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "VERSION", Right: true}, {Title: "TIME"}, {Title: "BY"}, {Title: "FROM", Flexible: true}, {Title: "CHANGE", Whole: true},
	}}
	for _, v := range versions {
		if v.DeletedAt != 0 {
			t.Add(render.Text(""), render.Text(v.DeletedAt.Seconds()), render.Text(v.DeletedBy), render.Text(""), render.Cell{Text: "deleted", Style: render.Bad})
		}
		if v.RollbackOf != 0 {
			v.Summary = fmt.Sprintf("rollback to %d: %s", v.RollbackOf, v.Summary)
		}
		t.Add(render.Text(fmt.Sprint(v.Version)), render.Text(v.CreatedAt.Seconds()), render.Text(v.By.String()), render.Text(appliedFrom(v)), render.Text(v.Summary))
	}
	return t
}

// appliedFrom returns the address and the file that a version came from, as far as they are known.
func appliedFrom(v api.JobVersion) string {
	if v.By == nil {
		return v.File
	}
	return strings.TrimSpace(v.By.Address + " " + v.File)
}

const unverifiedSource = `This is the text that the client sent. It depends on values that are not kept; "rota history JOB VERSION --spec" shows what runs.`

func (a *app) showSource(cmd *cobra.Command, client *api.Client, job string, version uint64, form string) error {
	source, err := client.JobSource(cmd.Context(), a.key(job), version, form)
	if err != nil {
		return err
	}
	return a.show(cmd, source, func(w io.Writer, _ render.Screen) error { return writeSource(cmd, w, source.Text, source.Verified) })
}

// writeSource prints the text of a job. Of its control characters only line ends and tabs take effect.
func writeSource(cmd *cobra.Command, w io.Writer, text string, verified bool) error {
	if !verified {
		fmt.Fprintln(cmd.ErrOrStderr(), unverifiedSource)
	}
	var b strings.Builder
	for line := range strings.Lines(text) {
		parts := strings.Split(strings.TrimSuffix(line, "\n"), "\t")
		for i := range parts {
			parts[i] = render.Clean(parts[i])
		}
		b.WriteString(strings.Join(parts, "\t") + "\n")
	}
	_, err := io.WriteString(w, b.String())
	return err
}
