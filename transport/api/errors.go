package api

import (
	"errors"
	"fmt"
)

// ErrNoServer means that no agent was reachable at the address. The request was not sent.
var ErrNoServer = errors.New("no rota agent is responding")

// StatusError is an error response from an agent. With the code CodeUnknownFate, it can also be a write whose response
// never arrived.
type StatusError struct {
	// Status is the HTTP status code, or 0 if no response arrived.
	Status      int
	Code        string
	Message     string
	Diagnostics []Diagnostic
	// Reason and Subject are those of the response.
	Reason, Subject string
	// Err is the error that broke the connection, if any, or errors.ErrUnsupported if the agent has no such route.
	Err error
}

// Error returns the message, or the code if there is no message.
func (e *StatusError) Error() string {
	if e.Message != "" {
		return e.Message
	}
	return fmt.Sprintf("the agent responded with status %d (%s)", e.Status, e.Code)
}

// Unwrap returns Err.
func (e *StatusError) Unwrap() error { return e.Err }

// ErrorCode returns the code of the StatusError in err's chain, or "".
func ErrorCode(err error) string {
	var status *StatusError
	if errors.As(err, &status) {
		return status.Code
	}
	return ""
}

// noServer is an ErrNoServer with what to do about it.
type noServer struct {
	addr, why string
	err       error
}

func (e *noServer) Error() string {
	return fmt.Sprintf("%v at %s: %s. Start one with \"rota agent\", or name another with --addr or ROTA_ADDR",
		ErrNoServer, e.addr, e.why)
}

func (e *noServer) Unwrap() []error { return []error{ErrNoServer, e.err} }
