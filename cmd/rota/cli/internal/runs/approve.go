package runs

import (
	"cmp"
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const decisionHelp = `

RUN is the run's ID, or at least its first six characters. You can omit TASK if exactly one task of
the run waits. "rota ready" lists the tasks that wait. "rota status" and "rota audit" show who
decided.`

func approveCommand(a *app.App) *cobra.Command {
	return decisionCommand(a, true, &cobra.Command{
		Use:   "approve RUN|JOB [TASK]",
		Short: "Approve a task that waits for approval",
		Long: `Approve a task with driver = "approval". The task succeeds, and the run continues. Given a JOB,
the command approves nothing, because the run that waits may no longer be the one that you have
seen. It shows that run and its ID instead.` + decisionHelp,
		Example: `  rota approve 01MATG4P sign-off --comment "checked on staging"`,
	})
}

func rejectCommand(a *app.App) *cobra.Command {
	return decisionCommand(a, false, &cobra.Command{
		Use:   "reject RUN|JOB [TASK]",
		Short: "Reject a task that waits for approval",
		Long: `Reject a task with driver = "approval". The task fails. "rota retry" asks again. JOB stands for
its only run that waits for approval.` + decisionHelp,
		Example: `  rota reject 01MATG4P sign-off --comment "not before the release"`,
	})
}

// decisionCommand completes the command approve or reject.
func decisionCommand(a *app.App, approve bool, cmd *cobra.Command) *cobra.Command {
	var decision api.Decision
	cmd.Args = cobra.RangeArgs(1, 2)
	cmd.Flags().StringVar(&decision.Comment, "comment", "", "`TEXT` to store with the decision")
	cmd.RunE = a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
		if len(args) == 2 && args[1] == "" {
			return app.Usagef(cmd, "TASK is empty")
		}
		namedByID := false
		run, err := withRun(a, cmd, client, args[0], runsToDecide(client, args[1:]), func(ctx context.Context, name string) (api.Run, error) {
			namedByID = name == args[0]
			return runReader(client, api.Read{})(ctx, name)
		})
		if err != nil {
			return err
		}
		task, err := taskToDecide(&run, args[1:])
		if err != nil {
			return err
		}
		if approve && !namedByID {
			return cmp.Or(showStatus(a, cmd, client, &run), fmt.Errorf(`nothing was approved: check the run, and then run "rota approve %s %s"`, run.ID, task.Name))
		}
		if waitsForApproval(task) {
			decision.Attempt = task.Items[0].Current.Number
		}
		decide, done := client.Reject, "Rejected"
		if approve {
			decide, done = client.Approve, "Approved"
		}
		decided, err := decide(cmd.Context(), run.ID, task.Name, decision)
		if err != nil {
			return err
		}
		return a.Say(cmd, decided, "%s task %s of run %s (job %s).", done, task.Name, run.ID, run.JobKey())
	})
	return cmd
}

func waitsForApproval(t *api.Task) bool {
	return len(t.Items) > 0 && t.Items[0].Wait.Is(model.WaitApproval)
}

// taskToDecide returns the task that the optional argument names, or else the only task that waits for approval.
func taskToDecide(run *api.Run, args []string) (*api.Task, error) {
	if len(args) > 0 {
		return chooseTask(run, args[0], "", nil)
	}
	var found *api.Task
	var names []string
	for i := range run.Tasks {
		if t := &run.Tasks[i]; waitsForApproval(t) {
			found, names = t, append(names, t.Name)
		}
	}
	switch len(names) {
	case 0:
		return nil, fmt.Errorf(`run %s is %s, and none of its tasks waits for approval; see "rota status %[1]s"`, run.ID, run.State)
	case 1:
		return found, nil
	}
	return nil, fmt.Errorf("several tasks of run %s wait for approval (%s): name one after the run", run.ID, describe.Few(names))
}
