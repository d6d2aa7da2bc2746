package app

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
)

// Exit codes of the program.
const (
	ExitDone   = 0
	ExitFailed = 1
	ExitUsage  = 2
	// ExitChanges: a plan would change something.
	ExitChanges = 3
)

// SilentError ends a command with an exit code and no message, because the command's output already has the reason.
type SilentError struct {
	Code int
	Text string
}

func (e SilentError) Error() string { return e.Text }

// ExitStatus returns the exit code.
func (e SilentError) ExitStatus() int { return e.Code }

// UsageError is a mistake in the arguments.
type UsageError struct {
	command string
	err     error
}

func (e *UsageError) Error() string {
	return fmt.Sprintf("%s Run \"%s --help\" for usage", describe.Sentence(e.err.Error()), e.command)
}

func (e *UsageError) Unwrap() error { return e.err }

// Usage marks err as a mistake in the arguments of cmd.
func Usage(cmd *cobra.Command, err error) error {
	return &UsageError{command: cmd.CommandPath(), err: err}
}

// Usagef is like [Usage] for a formatted message.
func Usagef(cmd *cobra.Command, format string, args ...any) error {
	return Usage(cmd, fmt.Errorf(format, args...))
}

// ArgumentAdvice is an error about arguments that already says what to give instead, and is shown unchanged.
type ArgumentAdvice string

func (a ArgumentAdvice) Error() string { return string(a) }
