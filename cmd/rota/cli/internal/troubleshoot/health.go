package troubleshoot

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// unhealthyError reports a cluster that is not ok, with the exit code of a monitoring plugin: warning or critical.
func unhealthyError(status string) error {
	code := 2
	if status == api.HealthDegraded {
		code = 1
	}
	return app.SilentError{Code: code, Text: "the cluster is " + status}
}

const healthHelp = `List the problems of the cluster and of its jobs. The checks cover the leader, quorum, nodes,
clocks, disks, backups and receivers; jobs that fail, miss their times or cannot be triggered;
and runs that wait or run for too long. They also warn about anything that a job's next run
would lack, such as a secret or a matching node, and about certificates and tokens that expire.
A node is also reported if every job fails on it, or if it stays out of service.
Jobs in all namespaces are checked unless you set --namespace.

The first line is the overall status and its cause, in the format of a Nagios plugin. The checks
that are not ok come next; --all or -o wide adds the others. The exit code is 0 (ok), 1 (degraded)
or 2 (down: there is no leader, or no agent responds). Warnings do not change it.`

func healthCommand(a *app.App) *cobra.Command {
	q, timeout := api.HealthQuery{Overdue: api.DefaultOverdue}, 5*time.Second
	cmd := &cobra.Command{
		Use: "health", Short: "Check the health of the cluster and its jobs", Long: healthHelp, Args: cobra.NoArgs,
		Example: "  rota health --skip failing,missed,waiting",
	}
	jobs, checks := clusterSelectFlags(a, cmd), strings.Join(api.OptionalChecks(), ", ")
	cmd.Flags().StringSliceVar(&q.Skip, "skip", nil, "`CHECKS` to skip: "+checks)
	cmd.Flags().Var((*input.DurationFlag)(&q.Overdue), "overdue", "how long a run may wait before it is reported")
	cmd.Flags().Var((*input.DurationFlag)(&timeout), "timeout", "how long to wait for an agent")
	cmd.Flags().IntVar(&q.Limit, "limit", 0, "how many problems to list for each check, up to 1000 (default 5)")
	all := cmd.Flags().Bool("all", false, "also list the checks that are ok")
	cmd.PreRunE = func(cmd *cobra.Command, _ []string) error {
		for _, name := range q.Skip {
			if !slices.Contains(api.OptionalChecks(), name) {
				return app.Usagef(cmd, "--skip %q: must be one or more of %s", name, checks)
			}
		}
		if q.Limit < 0 || q.Limit > api.MaxHealthLimit {
			return app.Usagef(cmd, "--limit %d: must be from 1 to %d", q.Limit, api.MaxHealthLimit)
		}
		if q.Overdue <= 0 || timeout <= 0 {
			return app.Usagef(cmd, "--overdue and --timeout require a positive duration such as 30s")
		}
		return nil
	}
	cmd.RunE = a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
		q.Jobs = jobs(nil)
		h, err := askHealth(cmd.Context(), client, q, timeout)
		if a.OnWorker() && h.Status == api.HealthDown {
			h.Summary = app.ErrOnWorker.Error()
		}
		if err == nil {
			err = a.Show(cmd, h, func(w *app.Output) { writeHealth(w, &h, *all || a.Wide()) })
		}
		if err == nil && h.Status != api.HealthOK {
			return unhealthyError(h.Status)
		}
		return err
	})
	return a.WithAllNamespaces(cmd)
}

// clusterSelectFlags is cliflag.Selection for commands about the whole cluster: they are about one namespace only
// if the command line names it, or a job.
func clusterSelectFlags(a *app.App, cmd *cobra.Command) func(args []string) api.Selection {
	selection := cliflag.Selection(a, cmd)
	return func(args []string) api.Selection {
		s := selection(args)
		if s.Job == "" && !cmd.Flags().Changed("namespace") {
			s.Namespace = api.AllNamespaces
		}
		return s
	}
}

// askHealth counts a cluster that gives no answer as down.
func askHealth(ctx context.Context, client *api.Client, q api.HealthQuery, timeout time.Duration) (api.ClusterHealth, error) {
	limited, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	h, err := client.ClusterHealth(limited, q)
	if err == nil || ctx.Err() != nil || api.ErrorCode(err) == api.CodeBadRequest {
		return h, err
	}
	h = api.ClusterHealth{Status: api.HealthDown, Summary: err.Error(), Findings: []api.Finding{}}
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		h.Summary = fmt.Sprintf("%v at %s within %s", api.ErrNoServer, client.Addr(), timeout)
	case api.ErrorCode(err) != "":
		h.Summary = "the agent at " + client.Addr() + " refused the check: " + h.Summary
	}
	return h, nil
}

var healthStyles = map[string]render.Style{
	api.HealthOK: render.Good, api.HealthInfo: render.Busy, model.SeverityWarning: render.Warn, api.HealthDegraded: render.Warn, api.HealthDown: render.Bad,
}

// writeHealth writes the verdict, a line for each check, and then the details of each problem. Unless all is set, it only
// counts the checks that are ok. It cuts no line, because the cause is at the end.
func writeHealth(w *app.Output, h *api.ClusterHealth, all bool) {
	hidden := 0
	var checks, details strings.Builder
	paint := func(text, status string) string {
		return render.Paint(render.Clean(text), healthStyles[status], w.Screen.Color)
	}
	fmt.Fprintf(&checks, "%s: %s\n", paint(strings.ToUpper(h.Status), h.Status), render.Clean(h.Summary))
	for _, f := range h.Findings {
		severity := f.Severity()
		if severity == api.HealthOK && !all {
			hidden++
			continue
		}
		fmt.Fprintf(&checks, "%s  %-9s  %s\n", paint(render.Pad(severity, len(api.HealthDegraded)), severity), render.Clean(f.Check), render.Clean(f.Text))
		if f.Advice == "" {
			continue
		}
		fmt.Fprintf(&details, "\n%s: %s\n", paint(f.Check, severity), render.Clean(f.Advice))
		if len(f.Problems)+f.Omitted > 1 {
			writeProblems(&details, &f)
		}
	}
	if hidden > 0 {
		fmt.Fprintf(&checks, "Checks that are ok: %d of %d. Use --all to list them.\n", hidden, len(h.Findings))
	}
	// To Nagios, performance data begins behind a bar.
	w.WriteString(strings.ReplaceAll(checks.String()+details.String(), "|", "¦"))
}

// writeProblems lists the problems of a finding, with the severities and fixes that differ from those of the first.
func writeProblems(w io.Writer, f *api.Finding) {
	for _, p := range f.Problems {
		if p.Severity != f.Problems[0].Severity {
			p.Text = p.Severity + ": " + p.Text
		}
		fmt.Fprintf(w, "  %s\n", render.Clean(p.Text))
		if p.Fix != "" && p.Fix != f.Advice {
			fmt.Fprintf(w, "    %s\n", render.Clean(p.Fix))
		}
	}
	if more := max(f.Count-len(f.Problems), f.Omitted); more > 0 {
		fmt.Fprintf(w, "  and %d more\n", more)
	}
}
