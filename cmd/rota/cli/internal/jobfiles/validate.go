package jobfiles

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
)

func validateCommand(a *app.App) *cobra.Command {
	var vars jobfile.Variables
	cmd := &cobra.Command{
		Use:   "validate FILE...",
		Short: "Check job files without a cluster",
		Long: `Check job files as "rota apply" does, but without contacting a cluster. The command cannot check
that the cluster has the pools, calendars and receivers that the jobs refer to; use "rota plan"
for that. With -o json, it prints the files in the form that the API and "rota apply" accept,
including secrets.`,
		Example: `  rota validate jobs/
  rota validate --var bucket=reports backup.hcl`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			file, err := jobfile.Load(cmd.Context(), &vars, args, a.Namespace, cmd.InOrStdin(), cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			noteUnchecked(cmd, "pool", file.UnknownPools())
			noteUnchecked(cmd, "calendar", file.UnknownCalendars())
			app.Warn(cmd.ErrOrStderr(), lint.Texts(file.Warnings(a.Now())))
			for _, hint := range []string{orderHint(file.Jobs), waitHint(file.Jobs)} {
				if hint != "" {
					fmt.Fprintln(cmd.ErrOrStderr(), "hint: "+render.Clean(hint))
				}
			}
			checked := render.Count(len(file.Jobs), "job")
			if len(file.Receivers) > 0 {
				checked += ", " + render.Count(len(file.Receivers), "receiver")
			}
			if n := len(file.Calendars()); n > 0 {
				checked += ", " + render.Count(n, "calendar")
			}
			if n := len(file.Body().Apps); n > 0 {
				checked += ", " + render.Count(n, "executor app")
			}
			return a.Say(cmd, file.Body(), "%s: no errors.", checked)
		},
	}
	vars.AddFlags(cmd)
	jobfile.AddRecursiveFlag(cmd)
	return cmd
}

// orderHint returns the hint about the first job whose tasks have no order, or "".
func orderHint(jobs []model.JobSpec) string {
	for i := range jobs {
		if hint := lint.OrderHint(&jobs[i]); hint != "" {
			return fmt.Sprintf("job %s: %s", jobs[i].Key(), hint)
		}
	}
	return ""
}

// waitHint suggests on_node_loss = "wait" for the tasks that only one node may run. It returns "" if there are none.
func waitHint(jobs []model.JobSpec) string {
	first, count := "", 0
	for i := range jobs {
		for j := range jobs[i].Tasks {
			t := &jobs[i].Tasks[j]
			node := jobs[i].PinnedNode(t)
			if node == "" || t.OnNodeLoss != "" || t.Idempotent || !t.HasDefaultStopAfter() {
				continue
			}
			if count++; count == 1 {
				first = fmt.Sprintf("job %s, task %q can run only on node %s", jobs[i].Key(), t.Name, node)
			}
		}
	}
	if count == 0 {
		return ""
	}
	hint := first + `, and is killed if that node loses contact with the cluster for 10 minutes. ` +
		`Set on_node_loss = "wait" to let it finish, or "restart" to keep the default and hide this hint.`
	if count > 1 {
		hint += " The same applies to " + render.Count(count-1, "other task") + "."
	}
	return hint
}

func noteUnchecked(cmd *cobra.Command, kind string, names []string) {
	if len(names) > 1 {
		kind += "s"
	}
	if len(names) > 0 {
		fmt.Fprintf(cmd.ErrOrStderr(), "Not checked: the cluster must have the %s %s, which no file declares. Use \"rota plan\" to check.\n", kind, strings.Join(names, ", "))
	}
}
