package app

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
)

// Forms of output.
const (
	OutputTable = "table"
	OutputWide  = "wide"
	OutputJSON  = "json"
)

// JSON reports whether the user asked for JSON output.
func (a *App) JSON() bool { return a.output == OutputJSON }

// Wide reports whether the user asked for tables in full.
func (a *App) Wide() bool { return a.output == OutputWide }

// ShortenedNote follows a table that did not fit the terminal.
const ShortenedNote = "Shortened to fit the terminal; -o wide shows everything."

// Output collects the text of a command. Writing to it cannot fail, so only [App.Show] handles write errors.
type Output struct {
	strings.Builder
	Screen render.Screen
}

// Lines adds lines that are already safe to print.
func (o *Output) Lines(lines []string) {
	for _, line := range lines {
		o.WriteString(line + "\n")
	}
}

// Table adds a table that fits the screen.
func (o *Output) Table(t *render.Table) { o.Lines(t.Lines(o.Screen)) }

// Facts returns a function that adds a name and a text in the given format, unless the text is empty.
func (o *Output) Facts(format string) func(name, text string) {
	return func(name, text string) {
		if text != "" {
			fmt.Fprintf(o, format, name, render.Clean(text))
		}
	}
}

// Show prints v as JSON if the user asked for that, and otherwise the output of text.
func (a *App) Show(cmd *cobra.Command, v any, text func(*Output)) error {
	out := cmd.OutOrStdout()
	if !a.JSON() {
		w := &Output{Screen: screenOf(out)}
		w.Screen.Wide, w.Screen.Shortened = a.Wide(), new(false)
		text(w)
		_, err := io.WriteString(out, w.String())
		if *w.Screen.Shortened {
			fmt.Fprintln(cmd.ErrOrStderr(), ShortenedNote)
		}
		return err
	}
	enc := json.NewEncoder(out)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	return enc.Encode(v)
}

// screenOf is like render.ScreenOf, but also knows the screen for which --watch collects output.
func screenOf(w io.Writer) render.Screen {
	if collected, ok := w.(*Output); ok {
		return collected.Screen
	}
	return render.ScreenOf(w)
}

// ShowTable is like [App.Show] for a table.
func (a *App) ShowTable(cmd *cobra.Command, v any, table func() *render.Table) error {
	return a.Show(cmd, v, func(w *Output) { w.Table(table()) })
}

// Say prints a line about what was done, or v as JSON.
func (a *App) Say(cmd *cobra.Command, v any, format string, args ...any) error {
	return a.Show(cmd, v, func(w *Output) { fmt.Fprintf(w, format+"\n", args...) })
}

// SayLines prints some lines, or v as JSON.
func (a *App) SayLines(cmd *cobra.Command, v any, lines []string) error {
	return a.Show(cmd, v, func(w *Output) {
		for _, line := range lines {
			fmt.Fprintln(w, render.Clean(line))
		}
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
