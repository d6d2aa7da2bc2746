package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/cmd/rota/cli/jobfile"
	"github.com/rota-scheduler/rota/cmd/rota/cli/render"
	"github.com/rota-scheduler/rota/transport/api"
)

// Exit codes of the program.
const (
	exitDone   = 0
	exitFailed = 1
	exitUsage  = 2
	// exitChanges: a plan would change something.
	exitChanges = 3
)

// Errors of the commands.
var (
	// errRunFailed: the run that was waited for did not succeed.
	errRunFailed = errors.New("the run did not succeed")
	// errWouldChange: fmt --check found files that are not formatted.
	errWouldChange = errors.New("not formatted")
)

// usageError is a mistake in the arguments.
type usageError struct {
	command string
	err     error
}

func (e *usageError) Error() string {
	return fmt.Sprintf("%s Run \"%s --help\" for usage", sentence(e.err.Error()), e.command)
}

func (e *usageError) Unwrap() error { return e.err }

func usage(cmd *cobra.Command, err error) error {
	return &usageError{command: cmd.CommandPath(), err: err}
}

func usagef(cmd *cobra.Command, format string, args ...any) error {
	return usage(cmd, fmt.Errorf(format, args...))
}

// exitCode is the one table of errors and exit codes. The usage errors are
// those of commands from other packages, whose errors may bring their own code.
func exitCode(err error, usageErrors []error) int {
	var bad *usageError
	var own interface{ ExitStatus() int }
	switch {
	case err == nil:
		return exitDone
	case errors.As(err, &own):
		return own.ExitStatus()
	case errors.As(err, &bad), errors.Is(err, jobfile.ErrBad), isDevUsage(err):
		return exitUsage
	}
	for _, other := range usageErrors {
		if errors.Is(err, other) {
			return exitUsage
		}
	}
	switch api.ErrorCode(err) {
	case api.CodeInvalid, api.CodeBadRequest, api.CodeTooLarge:
		return exitUsage
	}
	return exitFailed
}

// report prints an error: what happened, then what to do.
func report(w io.Writer, err error) {
	if errors.As(err, new(errWouldApply)) || errors.As(err, new(unhealthyError)) || errors.Is(err, errDisagree) {
		return // the output says it
	}
	if errors.Is(err, context.Canceled) {
		fmt.Fprintln(w, "Interrupted.")
		return
	}
	var status *api.StatusError
	if errors.As(err, &status) && len(status.Diagnostics) > 0 {
		for _, d := range status.Diagnostics {
			fmt.Fprintln(w, "Error: "+diagnosticLine(d)) // the message is the first of them
		}
		return
	}
	fmt.Fprintln(w, "Error: "+render.Clean(refused(status)+sentence(err.Error())+origin(status)))
}

// refused begins the text of an answer that lets nobody in, or not for this, as people know it.
func refused(status *api.StatusError) string {
	if status == nil || status.Code != api.CodeUnauthorized && status.Code != api.CodeForbidden {
		return ""
	}
	return fmt.Sprintf("%d: ", status.Status)
}

// origin says where the token was found that was refused.
func origin(status *api.StatusError) string {
	if refused(status) == "" || os.Getenv(tokenVariable) == "" {
		return ""
	}
	return " The token came from $" + tokenVariable + "."
}

func diagnosticLine(d api.Diagnostic) string {
	text := sentence(d.Summary)
	if d.Detail != "" {
		text += " " + sentence(d.Detail)
	}
	if d.Line == 0 { // the cluster has found it in a job, not in a text
		return render.Clean(text)
	}
	return render.Clean(fmt.Sprintf("%s:%d,%d: %s", d.File, d.Line, d.Column, text))
}

// sentence ends text with a full stop unless it has an end.
func sentence(text string) string {
	text = strings.TrimSpace(text)
	if text == "" || strings.HasSuffix(text, ".") || strings.HasSuffix(text, "?") || strings.HasSuffix(text, "!") {
		return text
	}
	return text + "."
}

// markUsageErrors, once the tree is whole, makes every complaint about arguments a usageError, and lets
// no command take arguments silently.
func markUsageErrors(cmd *cobra.Command) {
	check := cmd.Args
	if check == nil {
		check = cobra.NoArgs
	}
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if err := check(cmd, args); err != nil {
			return usage(cmd, argumentError(cmd, args, err))
		}
		return nil
	}
	if cmd.HasSubCommands() && !cmd.Runnable() {
		cmd.RunE = func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
	}
	for _, sub := range cmd.Commands() {
		markUsageErrors(sub)
	}
}

// flagError says what a flag takes, in place of the words of the parser that refused a value.
func flagError(err error) error {
	var bad *pflag.InvalidValueError
	if !errors.As(err, &bad) {
		return err
	}
	flag := bad.GetFlag()
	switch flag.Value.Type() {
	case "bool":
		return fmt.Errorf("--%s takes no value, but got %q", flag.Name, bad.GetValue())
	case "int", "int64", "uint64":
		return fmt.Errorf("--%s %q: must be a whole number", flag.Name, bad.GetValue())
	}
	return fmt.Errorf("--%s: %w", flag.Name, bad.Unwrap())
}

// checkHelp makes help refuse what is no command.
func checkHelp(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	help, _, err := root.Find([]string{"help"})
	if err != nil {
		return // cobra has none to check
	}
	help.Args = func(_ *cobra.Command, args []string) error {
		found, rest, err := root.Find(args)
		if err == nil && len(rest) > 0 {
			err = unknownCommand(found, rest[0])
		}
		return err
	}
}

// argumentAdvice is an error about arguments that already says what to give instead, and is shown unchanged.
type argumentAdvice struct{ error }

// argumentError says what a command takes, in place of cobra's count.
func argumentError(cmd *cobra.Command, args []string, err error) error {
	switch {
	case cmd.Name() == "help":
		return err // it is about the command that was asked for
	case errors.As(err, new(argumentAdvice)):
		return err
	case cmd.HasSubCommands() && len(args) > 0:
		return unknownCommand(cmd, args[0])
	case !strings.Contains(cmd.Use, " ") && len(args) > 0:
		return fmt.Errorf("%q takes no arguments, but got %q", cmd.CommandPath(), args[0])
	case cmd.HasParent():
		return fmt.Errorf("expected \"%s %s\", but got %s", cmd.Parent().CommandPath(), cmd.Use, jobfile.Count(len(args), "argument"))
	default:
		return err
	}
}

func unknownCommand(cmd *cobra.Command, name string) error {
	cmd.SuggestionsMinimumDistance = 2
	text := fmt.Sprintf("unknown command %q", cmd.CommandPath()+" "+name)
	if near := cmd.SuggestionsFor(name); len(near) > 0 {
		text += "; did you mean " + strings.Join(near, " or ") + "?"
	}
	return errors.New(text)
}
