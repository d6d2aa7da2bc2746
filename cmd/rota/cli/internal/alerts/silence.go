package alerts

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// defaultSilence is how long a silence lasts without --for.
const defaultSilence = 2 * time.Hour

func silenceCommand(a *app.App) *cobra.Command {
	var request api.CreateSilence
	lasts := defaultSilence
	cmd := &cobra.Command{
		Use:   "silence [JOB]",
		Short: "Temporarily suppress the alerts of jobs or of a node",
		Long: `Suppress the alerts of a job, of the jobs with certain labels, or of a node. The jobs keep
running, and their failures are still recorded. A problem that remains when the silence ends is
reported then. Recoveries from problems that were already reported are still sent.

Silencing the same job, labels or node again replaces the silence. To silence a job that is
named "list" or "expire", write its name last, after "--".`,
		Example: `  rota silence backup --for 2h --reason "the disk is being replaced"
  rota silence --label team=data --for 1d
  rota silence --node n3 --for 30m --reason reboot`,
		Args: func(_ *cobra.Command, args []string) error {
			if err := checkSilenceTarget(args, request.SilenceScope); err != nil {
				return app.ArgumentAdvice(err.Error())
			}
			return nil
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if len(args) == 1 {
				key := a.JobKey(args[0])
				request.Namespace, request.Job = key.Namespace, key.Name
			} else if request.Node == "" {
				request.Namespace = a.Namespace
			}
			request.For, request.Labels = model.Duration(lasts), splitLabels(request.Labels)
			// The list only serves to mention a replaced silence, so its error is ignored.
			before, _ := client.Silences(cmd.Context(), cmp.Or(request.Namespace, a.Namespace), false, api.Page{PerPage: model.MaxSilences}, api.Read{})
			s, err := client.CreateSilence(cmd.Context(), request)
			if err != nil {
				return err
			}
			lines := []string{fmt.Sprintf("Silenced %s until %s.", render.Clean(s.SilenceScope.String()), a.FormatTime(s.EndsAt))}
			for _, old := range before.Items {
				if old.ID != s.ID && old.Equal(s.SilenceScope) {
					lines = append(lines, fmt.Sprintf("It replaces the silence %s, which would have ended at %s.", old.ID, a.FormatTime(old.EndsAt)))
				}
			}
			if len(s.Labels) > 0 {
				lines = append(lines, matchingJobs(cmd, client, s.SilenceScope)...)
			}
			return a.SayLines(cmd, s, append(lines, "To end the silence early: rota silence expire "+s.ID))
		}),
	}
	cmd.Flags().StringArrayVarP(&request.Labels, "label", "l", nil, "silence the jobs of the namespace with this label: `KEY=VALUE`, or KEY; repeat it or use commas to require several")
	cmd.Flags().StringVar(&request.Node, "node", "", "silence the alerts about the node with this `NAME`; requires an admin")
	cmd.Flags().Var((*input.DurationFlag)(&lasts), "for", "how long the silence lasts, at most 30d")
	cmd.Flags().StringVar(&request.Reason, "reason", "", "why the alerts are silenced; shown in lists and in the audit log")
	cmd.AddCommand(listSilencesCommand(a), expireSilenceCommand(a))
	return cmd
}

// checkSilenceTarget returns an error unless the arguments and the flags name exactly one target.
func checkSilenceTarget(args []string, flags model.SilenceScope) error {
	switch targets := len(args) + min(len(flags.Labels), 1) + min(len(flags.Node), 1); {
	case targets == 0:
		return errors.New(`name what to silence: a JOB, --label KEY=VALUE or --node NAME; "rota silence list" shows the active silences`)
	case targets == 1:
		return nil
	}
	if len(args) > 0 && new(input.DurationFlag).Set(args[len(args)-1]) == nil {
		return fmt.Errorf("give the duration as a flag: --for %s", args[len(args)-1])
	}
	return errors.New("a silence has one target: give only one JOB, or only --label, or only --node")
}

// splitLabels splits lists such as "team=data,env=prod". In "zones=a,b" the comma is part of the value.
func splitLabels(given []string) (labels []string) {
	for _, list := range given {
		parts := strings.Split(list, ",")
		if strings.Contains(parts[0], "=") && slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(part, "=") }) {
			parts = []string{list}
		}
		labels = append(labels, parts...)
	}
	return labels
}

// matchingJobs says how many jobs a silence by label covers, so that a mistyped label is noticed. It returns nothing if the
// jobs cannot be listed, because the silence exists anyway.
func matchingJobs(cmd *cobra.Command, client *api.Client, scope model.SilenceScope) []string {
	filter := api.JobFilter{Selection: api.Selection{Namespace: scope.Namespace, Labels: scope.Labels}}
	list, err := client.FindJobs(cmd.Context(), filter, api.Page{PerPage: 1}, api.Read{Consistent: true})
	switch {
	case err != nil || list.Total == nil:
		return nil
	case *list.Total == 0:
		return []string{"No job has these labels now: check --label and --namespace."}
	}
	return []string{fmt.Sprintf("It covers %s now.", render.Count(*list.Total, "job"))}
}

func listSilencesCommand(a *app.App) *cobra.Command {
	var ended bool
	cmd := &cobra.Command{
		Use:   "list",
		Short: "List the active silences",
		Long: `List the active silences of the namespace and of nodes. SUPPRESSED counts the notifications
that each silence has suppressed. -A lists the silences of all namespaces.`,
		Example: "  rota silence list --ended",
		Args:    cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			list := func(ctx context.Context, namespace string, page api.Page, read api.Read) (api.List[model.Silence], error) {
				return client.Silences(ctx, namespace, ended, page, read)
			}
			return app.Listing[model.Silence]{
				Table: silencesTable, Empty: "There are no silences in " + a.Scope() + ".", Fetch: app.PagesOf(cmd.Context(), list, a.Namespace, api.Read{}),
				Elsewhere: app.ElsewhereOf(list, api.AllNamespaces, func(s *model.Silence) string { return s.Namespace }),
			}.Show(a, cmd)
		}),
	}
	cmd.Flags().BoolVar(&ended, "ended", false, "also list the silences that ended in the last 24 hours")
	return a.NamespacedList(cmd)
}

func silencesTable(list []model.Silence, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "ID"}, {Title: "SILENCED", Name: true}, {Title: "STATE"}, {Title: "END"}, {Title: "SUPPRESSED", Right: true, Optional: 2}, {Title: "BY", Optional: 1}, {Title: "REASON", Flexible: true},
	}}
	for i := range list {
		s := &list[i]
		state := render.Cell{Text: "active", Style: render.Warn}
		if s.Ended {
			state = render.Cell{Text: "ended", Style: render.Dim}
		}
		t.Add(render.Text(s.ID), render.Text(s.SilenceScope.String()), state, render.TimeCell(s.EndsAt, now),
			render.Text(fmt.Sprint(s.Suppressed)), render.Text(s.By), render.Text(s.Reason))
	}
	return t
}

func expireSilenceCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:     "expire ID",
		Short:   "End a silence early",
		Long:    `End a silence now. Suppressed problems that still exist are then reported.`,
		Example: "  rota silence expire k3v7q2xw5m4a",
		Args:    cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			s, err := client.ExpireSilence(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			return a.Say(cmd, s, "The silence of %s ended at %s.", render.Clean(s.SilenceScope.String()), a.FormatTime(s.EndsAt))
		}),
	}
}

// noteSilences tells the reader of a table about alerts that they may be missing. It ignores errors, because the
// table is complete without the note.
func noteSilences(a *app.App, cmd *cobra.Command, client *api.Client) {
	if a.JSON() {
		return
	}
	if list, err := client.Silences(cmd.Context(), a.Namespace, false, api.Page{PerPage: 1}, api.Read{}); err == nil && len(list.Items) > 0 {
		fmt.Fprintln(cmd.ErrOrStderr(), `Some alerts are silenced: see "rota silence list".`)
	}
}
