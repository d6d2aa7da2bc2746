package troubleshoot

import (
	"cmp"
	"context"
	"encoding/csv"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func accountCommand(a *app.App) *cobra.Command {
	var period api.Period
	var byJob, asCSV bool
	cmd := &cobra.Command{
		Use:   "account [JOB]",
		Short: "Count scheduled times that ran or were skipped, by reason",
		Long: `Count the scheduled times of the jobs in the namespace, including deleted jobs: how many ran,
and how many were skipped for each reason. Runs that no schedule started are counted separately.
Use -A for all namespaces. Without --since, the command covers all retained history.

The command compares the ledger with the schedules. A scheduled time that is missing from the
ledger is reported as unaccounted for, and the exit code is 1. In a large cluster, only --by-job
and --csv compare every job.`,
		Example: `  rota account --since 24h
  rota account -A --from 2026-03-01 --to 2026-04-01 --csv`,
		Args: cobra.MaximumNArgs(1),
	}
	selection := cliflag.Selection(a, cmd)
	cmd.RunE = a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
		if asCSV && a.JSON() {
			return app.Usagef(cmd, "--csv cannot be combined with --output json")
		}
		total, err := client.Account(cmd.Context(), selection(args), period)
		if err != nil {
			return err
		}
		defer a.NoteIncomplete(cmd.ErrOrStderr(), "daily totals", total.Incomplete)
		if total.Jobs == 0 && !a.JSON() {
			fmt.Fprintf(cmd.ErrOrStderr(), "No jobs match in %s.\n", a.Scope())
			a.NoteElsewhere(cmd, accountsElsewhere(client, selection(args), period))
		}
		if byJob || asCSV {
			return showAccounts(a, cmd, client, selection(args), &total, asCSV)
		}
		return cmp.Or(a.SayLines(cmd, total, accountLines(a, &total)), unbalanced(total.Unaccounted))
	})
	cliflag.Period(a, cmd, &period, input.Past)
	cmd.Flags().BoolVar(&byJob, "by-job", false, "print one row for each job")
	cmd.Flags().BoolVar(&asCSV, "csv", false, "print one row for each job, as CSV")
	return a.WithAllNamespaces(cmd)
}

func accountsElsewhere(client *api.Client, jobs api.Selection, period api.Period) app.Elsewhere {
	jobs.Namespace = api.AllNamespaces
	list := func(ctx context.Context, jobs api.Selection, page api.Page, _ api.Read) (api.List[api.JobAccount], error) {
		return client.JobAccounts(ctx, jobs, period, page)
	}
	return app.ElsewhereOf(list, jobs, func(j *api.JobAccount) string { return j.Namespace })
}

func unbalanced(n int) error {
	if n == 0 {
		return nil
	}
	return fmt.Errorf(`the ledger is missing %s: --by-job shows the first missing time of each job, and "rota why JOB --at TIME" explains it`, render.Count(n, "scheduled time"))
}

func accountLines(a *app.App, t *api.Account) []string {
	skipped, reasons := skippedOf(&t.Tally)
	sum := fmt.Sprintf("%d due = %d ran + %d skipped", t.Due, t.Ran, skipped)
	if t.Waiting > 0 {
		sum += fmt.Sprintf(" + %d waiting", t.Waiting)
	}
	ran := fmt.Sprintf("Ran:      %d succeeded, %d failed, %d cancelled", t.Succeeded, t.Failed, t.Cancelled)
	if rest := t.Ran - t.Succeeded - t.Failed - t.Cancelled; rest > 0 {
		ran += fmt.Sprintf(", %d without a result", rest)
	}
	if t.Healed > 0 {
		reasons += fmt.Sprintf("; %d of them healed", t.Healed)
	}
	from := cmp.Or(a.FormatTime(t.From), "the beginning")
	lines := []string{fmt.Sprintf("%s, %d unaccounted for", sum, t.Unaccounted), ran, "Skipped:  " + cmp.Or(reasons, "none")}
	if t.Due == 0 && t.OtherRuns.Runs > 0 {
		lines = []string{"No scheduled time was due."}
	}
	if t.OtherRuns.Runs > 0 {
		lines = append(lines, otherRunsLine(t.OtherRuns))
	}
	lines = append(lines, fmt.Sprintf("Covers %s from %s to %s.", render.Count(t.Jobs, "job"), from, a.FormatTime(t.To)))
	if t.WidenedBy != nil {
		lines = append(lines, fmt.Sprintf("The range was widened to whole days in UTC, because job %s has only daily totals for that period.", t.WidenedBy))
	}
	if t.Checked < t.Jobs {
		lines = append(lines, fmt.Sprintf("The ledger was compared with the schedules of %s; --by-job compares all jobs.", render.Count(t.Checked, "job")))
	}
	return lines
}

func otherRunsLine(c api.RunCounts) string {
	line := fmt.Sprintf("Other:    %s that no schedule started: %d succeeded, %d failed, %d cancelled", render.Count(c.Runs, "run"), c.Succeeded, c.Failed, c.Cancelled)
	if active := c.Runs - c.Succeeded - c.Failed - c.Cancelled; active > 0 {
		line += fmt.Sprintf(", %d active", active)
	}
	return line
}

func skippedOf(t *api.Tally) (sum int, reasons string) {
	var parts []string
	for _, reason := range slices.Sorted(maps.Keys(t.Skipped)) {
		part := fmt.Sprint(t.Skipped[reason], " ", reason)
		if reason == model.ReasonRestored {
			part += " (may have run)"
		}
		sum, parts = sum+t.Skipped[reason], append(parts, part)
	}
	return sum, strings.Join(parts, ", ")
}

// showAccounts prints the account of each job, all for the range of the total.
func showAccounts(a *app.App, cmd *cobra.Command, client *api.Client, jobs api.Selection, total *api.Account, asCSV bool) error {
	list, err := app.Collect(0, func(page api.Page) (api.List[api.JobAccount], error) {
		return client.JobAccounts(cmd.Context(), jobs, api.Period{From: total.From.String(), To: total.To.String()}, page)
	})
	switch {
	case err != nil:
		return err
	case asCSV:
		err = writeAccounts(cmd.OutOrStdout(), list.Items)
	default:
		err = a.ShowTable(cmd, list, func() *render.Table { return accountsTable(a, list.Items) })
	}
	unaccounted := 0
	for i := range list.Items {
		unaccounted += list.Items[i].Unaccounted
	}
	return cmp.Or(err, unbalanced(unaccounted))
}

func accountsTable(a *app.App, accounts []api.JobAccount) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "JOB", Name: true}}}
	optional := map[string]int{"HEALED": 1, "WAITING": 2}
	for _, title := range []string{"DUE", "RAN", "FAILED", "SKIPPED", "HEALED", "WAITING", "UNACCOUNTED"} {
		t.Columns = append(t.Columns, render.Column{Title: title, Right: true, Optional: optional[title]})
	}
	t.Columns = append(t.Columns, render.Column{Title: "NOTE", Whole: true})
	for i := range accounts {
		j := &accounts[i]
		skipped, note := skippedOf(&j.Tally)
		row := []render.Cell{render.Text(j.String())}
		for _, n := range []int{j.Due, j.Ran, j.Failed, skipped, j.Healed, j.Waiting, j.Unaccounted} {
			row = append(row, render.Text(strconv.Itoa(n)))
		}
		if other := j.OtherRuns; other.Runs > 0 {
			note = fmt.Sprintf("%s (%d failed); %s", render.Count(other.Runs, "other run"), other.Failed, note)
		}
		if j.Deleted {
			note = "deleted; " + note
		}
		if j.Unaccounted > 0 {
			note = "missing " + a.FormatTime(j.FirstUnaccounted) + "; " + note
		}
		t.Add(append(row, render.Text(strings.TrimSuffix(note, "; ")))...)
	}
	return t
}

// writeAccounts writes CSV. Its only texts are names, which begin with a letter or a digit: no spreadsheet takes
// one for a formula.
func writeAccounts(w io.Writer, accounts []api.JobAccount) error {
	header := []string{"namespace", "job", "deleted", "from", "to", "due", "ran", "skipped", "waiting", "unaccounted", "succeeded", "failed", "cancelled", "healed"}
	for _, reason := range model.SkipReasons() {
		header = append(header, "skipped_"+reason)
	}
	rows := [][]string{append(header, "other_runs", "other_succeeded", "other_failed", "other_cancelled")}
	for i := range accounts {
		j := &accounts[i]
		skipped, _ := skippedOf(&j.Tally)
		row := []string{j.Namespace, j.Name, strconv.FormatBool(j.Deleted), j.From.String(), j.To.String()}
		for _, n := range []int{j.Due, j.Ran, skipped, j.Waiting, j.Unaccounted, j.Succeeded, j.Failed, j.Cancelled, j.Healed} {
			row = append(row, strconv.Itoa(n))
		}
		for _, reason := range model.SkipReasons() {
			row = append(row, strconv.Itoa(j.Skipped[reason]))
		}
		for _, n := range []int{j.OtherRuns.Runs, j.OtherRuns.Succeeded, j.OtherRuns.Failed, j.OtherRuns.Cancelled} {
			row = append(row, strconv.Itoa(n))
		}
		rows = append(rows, row)
	}
	return csv.NewWriter(w).WriteAll(rows)
}
