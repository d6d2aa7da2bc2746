package model

import (
	"errors"
	"fmt"
	"strings"
)

// Errors with which Apply and validation refuse a command. A refusal is a normal result and leaves the state unchanged.
// The HTTP API maps each error to one status and code.
var (
	// ErrNotFound means that no object has the given name.
	ErrNotFound = errors.New("not found")
	// ErrInvalid means that an object fails validation. The message names the field.
	ErrInvalid = errors.New("invalid")
	// ErrConflict means that an object has changed since the caller read it, or that its state does not allow the
	// change.
	ErrConflict = errors.New("conflict")
	// ErrPinsStale is the ErrConflict of a job that changed or fired after its [PinBasis] was read.
	ErrPinsStale = fmt.Errorf("%w: the job changed or came due while it was being applied: repeat the request", ErrConflict)
	// ErrStale means that a plan, a decision or a report refers to an attempt or a version that is no longer current.
	ErrStale = errors.New("stale")
	// ErrDeleting means that the job is being deleted. It can be applied again once its last run has ended.
	ErrDeleting = errors.New("job is being deleted")
	// ErrOverlap means that the job's overlap policy does not allow another run now.
	ErrOverlap = errors.New("another run of this job is active")
	// ErrQuota means that a namespace has reached a limit of its quota.
	ErrQuota = errors.New("quota exceeded")
	// ErrNotApprover means that the caller may not decide about an approval.
	ErrNotApprover = errors.New("not allowed")
	// ErrEnded means that the run has already ended.
	ErrEnded = errors.New("run has already ended")
	// ErrFormat means that a command was not written, because a node runs a version of rota that could not apply it.
	ErrFormat = errors.New("not until every node runs a version of rota that knows it")
	// ErrNewerFormat means that a server's data has a log format that this program does not support.
	ErrNewerFormat = errors.New("this version of rota is too old for the cluster's data")
	// ErrUnknownOpcode means that a log entry was written by a newer version of rota.
	ErrUnknownOpcode = errors.New("unknown opcode in the log")
)

var (
	// ErrUnknownFate means that the response to a change was lost. The change may have been applied, or may still be
	// applied later.
	ErrUnknownFate = errors.New("it is not known whether the change was made")
	// ErrNoValueKey means that a value cannot be sealed yet. The leader adds a key within moments.
	ErrNoValueKey = errors.New("the cluster has no current key for values with secrets yet: try again in a moment")
	// ErrTooLarge means that a string, a request or a command exceeds its size limit.
	ErrTooLarge = errors.New("too large")
)

// ProblemOf returns the message of an error that wraps ErrInvalid without that prefix, for use in another message.
func ProblemOf(err error) string { return strings.TrimPrefix(err.Error(), ErrInvalid.Error()+": ") }

// MissingParamError means that a run was requested without a value for a required parameter.
type MissingParamError struct {
	Job   JobKey
	Param string
}

// Error returns a message that must not change, because Apply stores it for a failed call.
func (e *MissingParamError) Error() string {
	return fmt.Sprintf("param %q of job %s has no default and must be given", e.Param, e.Job)
}
