package app

import (
	"errors"
	"fmt"

	"github.com/rota-scheduler/rota/transport/api"
)

// NoRunError says more of a text that names no run than the agent, which was asked for a run
// alone.
type NoRunError struct {
	Cause error
	Text  string
}

func (e *NoRunError) Unwrap() error { return e.Cause }

func (e *NoRunError) Error() string { return e.Text }

// NoSuchRun returns the error for a name that is neither a run nor a job.
func (a *App) NoSuchRun(name string, cause error) error {
	return &NoRunError{Cause: cause, Text: fmt.Sprintf("no run or job named %q exists in namespace %s; list them with \"rota runs\" and \"rota jobs\"", name, a.JobKey(name).Namespace)}
}

// IsNoRun reports whether an agent has answered that a text names no run. Of several runs that
// it may name the agent says more.
func IsNoRun(text string, err error) bool {
	code := api.ErrorCode(err)
	return code == api.CodeNotFound && !errors.Is(err, errors.ErrUnsupported) || code == api.CodeBadRequest && !api.IsRunID(text)
}
