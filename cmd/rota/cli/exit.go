package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/clustersetup"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/transport/api"
)

// exitCode is the one table of errors and exit codes. The usage errors are
// those of commands from other packages, whose errors may bring their own code.
func exitCode(err error, usageErrors []error) int {
	var own interface{ ExitStatus() int }
	switch {
	case err == nil:
		return app.ExitDone
	case errors.As(err, &own):
		return own.ExitStatus()
	case errors.As(err, new(*app.UsageError)), errors.Is(err, jobfile.ErrBad), clustersetup.IsDevUsage(err):
		return app.ExitUsage
	}
	for _, other := range usageErrors {
		if errors.Is(err, other) {
			return app.ExitUsage
		}
	}
	switch api.ErrorCode(err) {
	case api.CodeInvalid, api.CodeBadRequest, api.CodeTooLarge:
		return app.ExitUsage
	}
	return app.ExitFailed
}

// report prints an error: what happened, then what to do.
func report(w io.Writer, err error) {
	if errors.As(err, new(app.SilentError)) {
		return // the output says it
	}
	if errors.Is(err, context.Canceled) {
		fmt.Fprintln(w, "Interrupted.")
		return
	}
	var status *api.StatusError
	if errors.As(err, &status) && len(status.Diagnostics) > 0 {
		for _, d := range status.Diagnostics {
			severity := "Error: "
			if d.Warning {
				severity = "Warning: "
			}
			fmt.Fprintln(w, severity+diagnosticLine(d)) // the message only repeats the first error
		}
		return
	}
	text := describe.Sentence(err.Error())
	if status != nil && (status.Code == api.CodeUnauthorized || status.Code == api.CodeForbidden) {
		text = fmt.Sprintf("%d: %s", status.Status, text) // users know these refusals by their HTTP status
		if os.Getenv(app.TokenVariable) != "" {
			text += " The token came from $" + app.TokenVariable + "."
		}
	}
	fmt.Fprintln(w, "Error: "+render.Clean(text))
}

func diagnosticLine(d api.Diagnostic) string {
	text := describe.Sentence(d.Summary)
	if d.Detail != "" {
		text += " " + describe.Sentence(d.Detail)
	}
	if d.Line == 0 { // the cluster has found it in a job, not in a text
		return render.Clean(text)
	}
	return render.Clean(fmt.Sprintf("%s:%d,%d: %s", d.File, d.Line, d.Column, text))
}
