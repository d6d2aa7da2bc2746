package resources

import (
	"fmt"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func quotasCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "quotas",
		Short:   "List the quotas of namespaces and their usage",
		Example: `  rota quotas`,
		Args:    cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			return app.Listing[api.Quota]{Table: quotasTable, Empty: "There are no quotas.", Fetch: app.Pages(cmd.Context(), client.Quotas, api.Read{})}.Show(a, cmd)
		}),
	}
	cmd.AddCommand(setQuotaCommand(a), deleteQuotaCommand(a))
	return a.WithWatch(cmd)
}

func quotasTable(quotas []api.Quota, _ time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "NAMESPACE", Name: true}, {Title: "WEIGHT", Right: true}, {Title: "JOBS", Right: true}, {Title: "WAITING", Right: true}, {Title: "MAX PRIORITY", Right: true},
	}}
	use := func(used int, limit *int) string {
		if limit == nil {
			return strconv.Itoa(used)
		}
		return fmt.Sprintf("%d of %d", used, *limit)
	}
	for i := range quotas {
		q, priority := &quotas[i], ""
		if q.MaxPriority != nil {
			priority = strconv.Itoa(*q.MaxPriority)
		}
		t.Add(render.Text(q.Namespace), render.Text(use(q.Used.Weight, q.MaxWeight)), render.Text(use(q.Used.Jobs, q.MaxJobs)),
			render.Text(use(q.Used.Waiting, q.MaxWaiting)), render.Text(priority))
	}
	return t
}

// limitValue is a flag that sets a limit of a quota, or removes it with "none".
type limitValue struct {
	limit *int
	given bool
}

func (v *limitValue) String() string { return "" }

func (v *limitValue) Type() string { return "N" }

func (v *limitValue) Set(text string) error {
	v.limit, v.given = nil, true
	if text == "none" {
		return nil
	}
	n, err := strconv.Atoi(text)
	if err != nil {
		return fmt.Errorf("must be a whole number, or %q to remove the limit", "none")
	}
	v.limit = &n
	return nil
}

func (v *limitValue) applyTo(limit **int) {
	if v.given {
		*limit = v.limit
	}
}

func setQuotaCommand(a *app.App) *cobra.Command {
	var weight, jobs, waiting, priority limitValue
	cmd := &cobra.Command{
		Use:   "set NAMESPACE",
		Short: "Set limits for a namespace",
		Long: `Set limits for a namespace, so that its jobs cannot starve the jobs of other namespaces. Limits
that you omit keep their values, and the value "none" removes a limit. Lowering a limit does not
stop running work or delete jobs.`,
		Example: "  rota quotas set web --weight 200 --jobs 500 --waiting 1000 --priority 60\n  rota quotas set web --priority none",
		Args:    cobra.ExactArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			if !weight.given && !jobs.given && !waiting.given && !priority.given {
				return app.Usagef(cmd, "specify at least one limit: --weight, --jobs, --waiting or --priority")
			}
			return nil
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			namespace := input.Name(args[0])
			limits, err := currentLimits(cmd, client, namespace)
			if err != nil {
				return err
			}
			weight.applyTo(&limits.MaxWeight)
			jobs.applyTo(&limits.MaxJobs)
			waiting.applyTo(&limits.MaxWaiting)
			priority.applyTo(&limits.MaxPriority)
			if limits == (model.QuotaLimits{}) {
				return deleteQuota(a, cmd, client, namespace)
			}
			quota, err := client.PutQuota(cmd.Context(), namespace, limits)
			if err != nil {
				return err
			}
			return a.ShowTable(cmd, quota, func() *render.Table { return quotasTable([]api.Quota{quota}, time.Time{}) })
		}),
	}
	cmd.Flags().Var(&weight, "weight", "total weight of the tasks that may run at once; further tasks wait")
	cmd.Flags().Var(&jobs, "jobs", "number of jobs; an apply that would create more is refused")
	cmd.Flags().Var(&waiting, "waiting", "number of runs that may wait to start; further requests are refused")
	cmd.Flags().Var(&priority, "priority", "highest priority, from 0 to 100; jobs with a higher priority are queued at this priority")
	return cmd
}

// currentLimits returns the limits that the leader has for a namespace. They are empty if it has no quota.
func currentLimits(cmd *cobra.Command, client *api.Client, namespace string) (model.QuotaLimits, error) {
	list, err := app.Collect(0, app.Pages(api.RequireKnownFields(cmd.Context()), client.Quotas, api.Read{Consistent: true}))
	for i := range list.Items {
		if list.Items[i].Namespace == namespace {
			return list.Items[i].QuotaLimits, nil
		}
	}
	return model.QuotaLimits{}, err
}

// deletedQuota is the JSON output of the deletion of a quota.
type deletedQuota struct {
	Namespace string `json:"namespace"`
	Deleted   bool   `json:"deleted"`
}

func deleteQuotaCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:     "delete NAMESPACE",
		Short:   "Remove all limits of a namespace",
		Example: `  rota quotas delete web`,
		Args:    cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			return deleteQuota(a, cmd, client, args[0])
		}),
	}
}

func deleteQuota(a *app.App, cmd *cobra.Command, client *api.Client, namespace string) error {
	if err := client.DeleteQuota(cmd.Context(), namespace); err != nil {
		return err
	}
	return a.Say(cmd, deletedQuota{namespace, true}, "Deleted the quota of namespace %s.", namespace)
}
