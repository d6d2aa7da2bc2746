package send

import (
	"errors"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxBusy bounds the pause that a service can ask for.
const maxBusy = 10 * time.Minute

// BusyError is the error of a service that asks to be left alone.
type BusyError struct {
	Err error
	// After is for how long: more than 0, and at most ten minutes.
	After time.Duration
}

func (e *BusyError) Error() string { return e.Err.Error() }
func (e *BusyError) Unwrap() error { return e.Err }

// RefusedError is the error of a service that rejects the content of one message, and would accept other messages. A
// wrong URL or credential is not such an error: the message must wait until the receiver is corrected.
type RefusedError struct{ Err error }

func (e *RefusedError) Error() string { return e.Err.Error() }
func (e *RefusedError) Unwrap() error { return e.Err }

// IsRefused reports whether an error is or wraps a [RefusedError].
func IsRefused(err error) bool {
	_, ok := errors.AsType[*RefusedError](err)
	return ok
}

// suspectError is the error of a service that is running and has rejected a message for an unknown reason.
type suspectError struct{ error }

func (e suspectError) Unwrap() error { return e.error }

// MayBlameContent reports whether the content of a message may have caused an error that is not a [RefusedError]. It is
// false if the service is unreachable, asks for a pause, or names a fault of the configuration.
func MayBlameContent(err error) bool {
	_, suspect := errors.AsType[suspectError](err)
	_, exited := errors.AsType[*model.ExitError](err)
	return (suspect || exited) && !IsRefused(err)
}
