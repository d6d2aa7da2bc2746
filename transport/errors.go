package transport

import (
	"errors"
	"fmt"
)

var (
	// ErrNoLeader means that no leader became known before the forwarding timeout.
	ErrNoLeader = errors.New("no leader is known")
	// ErrUnreachable means that no connection to the node was established, so the request was not delivered.
	ErrUnreachable = errors.New("node is unreachable")
	// ErrLoop means that nodes forwarded a request to each other too many times without serving it.
	ErrLoop = errors.New("request was forwarded too many times")
)

// APIError is an error response from another node.
type APIError struct {
	Status  int    // HTTP status
	Code    string // the API's error code, or empty if the body had none
	Message string
	Index   uint64 // the Raft index on which the response is based, or 0
}

func (e *APIError) Error() string {
	if e.Code == "" {
		return fmt.Sprintf("HTTP status %d: %s", e.Status, e.Message)
	}
	return fmt.Sprintf("%s (%s, HTTP status %d)", e.Message, e.Code, e.Status)
}
