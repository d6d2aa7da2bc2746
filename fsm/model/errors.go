package model

import (
	"errors"
	"fmt"
)

// The refusals of Apply and of validation. They are answers, not faults: the
// state is as it was. transport/httpapi maps each to one HTTP status and code.
var (
	// ErrNotFound: there is no object of that name.
	ErrNotFound = errors.New("not found")
	// ErrInvalid: the object breaks a rule of its type; the text names the field.
	ErrInvalid = errors.New("invalid")
	// ErrConflict: the object changed since the caller looked, or its state
	// does not allow the change.
	ErrConflict = errors.New("conflict")
	// ErrPinsStale is the ErrConflict of a job that changed or fired after its [PinBasis] was read.
	ErrPinsStale = fmt.Errorf("%w: the job changed or came due while it was being applied: repeat the request", ErrConflict)
	// ErrStale: a plan, a decision or a report that speaks of an attempt or a
	// version that is no longer the current one.
	ErrStale = errors.New("stale")
	// ErrDeleting: the job is being deleted; it can be applied again once its
	// last run has ended.
	ErrDeleting = errors.New("job is being deleted")
	// ErrOverlap: the job's overlap policy does not allow another run now.
	ErrOverlap = errors.New("another run of this job is active")
	// ErrQuota means that a namespace has reached a limit of its quota.
	ErrQuota = errors.New("quota exceeded")
	// ErrEnded: the run has already ended.
	ErrEnded = errors.New("run has already ended")
	// ErrFormat: some node runs a version of rota that could not apply the
	// command, so that it is not written.
	ErrFormat = errors.New("not until every node runs a version of rota that knows it")
	// ErrUnknownOpcode: the entry was written by a newer version of rota.
	ErrUnknownOpcode = errors.New("unknown opcode in the log")
)

var (
	// ErrUnknownFate: the answer to a change was lost. It may have been made, or be made later.
	ErrUnknownFate = errors.New("it is not known whether the change was made")
	// ErrTooLarge: a text, a request or a command is over its limit.
	ErrTooLarge = errors.New("too large")
)
