package app

import (
	"errors"
	"fmt"
	"unicode"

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
	text := fmt.Sprintf(`no run or job named %q was found in namespace %s; list them with "rota runs" and "rota jobs"`, name, a.JobKey(name).Namespace)
	if api.IsRunID(name) && unicode.IsDigit(rune(name[0])) { // every ID begins with a digit, and few names of jobs do
		text += ". The run may no longer be kept"
		if reason, until := api.ErrorReason(cause); reason == api.ReasonArchiveGap {
			text += ": this server's archive is incomplete before " + until + ", so another server may have the run"
		}
	}
	return &NoRunError{Cause: cause, Text: text}
}

// IsNoRun reports whether an agent has answered that a text names no run. Of several runs that
// it may name the agent says more.
func IsNoRun(text string, err error) bool {
	code := api.ErrorCode(err)
	return code == api.CodeNotFound && !errors.Is(err, errors.ErrUnsupported) || code == api.CodeBadRequest && !api.IsRunID(text)
}
