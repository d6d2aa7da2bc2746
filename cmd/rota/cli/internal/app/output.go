package app

import (
	"encoding/json"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/render"
)

// Forms of output.
const (
	OutputTable = "table"
	OutputJSON  = "json"
)

// JSON reports whether the user asked for JSON output.
func (a *App) JSON() bool { return a.output == OutputJSON }

// Show prints v as JSON, or what text writes, as the user asked.
func (a *App) Show(cmd *cobra.Command, v any, text func(w io.Writer, screen render.Screen) error) error {
	out := cmd.OutOrStdout()
	if !a.JSON() {
		return text(out, render.ScreenOf(out))
	}
	enc := json.NewEncoder(out)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	return enc.Encode(v)
}

// ShowTable is like [App.Show] for a table.
func (a *App) ShowTable(cmd *cobra.Command, v any, table func() *render.Table) error {
	return a.Show(cmd, v, func(w io.Writer, screen render.Screen) error { return table().Write(w, screen) })
}

// Say prints a line about what was done, or v as JSON.
func (a *App) Say(cmd *cobra.Command, v any, format string, args ...any) error {
	return a.Show(cmd, v, func(w io.Writer, _ render.Screen) error {
		_, err := fmt.Fprintf(w, format+"\n", args...)
		return err
	})
}

// SayLines prints some lines, or v as JSON.
func (a *App) SayLines(cmd *cobra.Command, v any, lines []string) error {
	return a.Show(cmd, v, func(w io.Writer, _ render.Screen) error {
		for _, line := range lines {
			if _, err := fmt.Fprintln(w, render.Clean(line)); err != nil {
				return err
			}
		}
		return nil
	})
}

// Warn prints each warning on its own line.
func Warn(w io.Writer, warnings []string) {
	for _, text := range warnings {
		fmt.Fprintln(w, "warning: "+render.Clean(text))
	}
}

// StartProgress shows a line of progress on standard error, if that is a terminal. The command may go on writing to its
// streams. The caller must call stop.
func StartProgress(cmd *cobra.Command, text string) (progress *render.Progress, stop func()) {
	stdout, stderr := cmd.OutOrStdout(), cmd.ErrOrStderr()
	progress = render.StartProgress(stderr, text)
	cmd.SetOut(progress.Around(stdout))
	cmd.SetErr(progress.Around(stderr))
	return progress, func() {
		progress.Stop()
		cmd.SetOut(stdout)
		cmd.SetErr(stderr)
	}
}
