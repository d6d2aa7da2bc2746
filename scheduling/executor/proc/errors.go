package proc

import "errors"

// These errors are refusals of a start: nothing was started, and no result follows. Compare with errors.Is.
var (
	// ErrInvalid means that the request cannot be carried out as written.
	ErrInvalid = errors.New("invalid request")
	// ErrRepeated means that a live, ended or tombstoned attempt already has this ID.
	ErrRepeated = errors.New("attempt is known already")
	// ErrExpired means that the start request has expired, or that the last contact with the leader is too long ago.
	ErrExpired = errors.New("start has expired")
	// ErrKilled means that a kill arrived before the fork.
	ErrKilled = errors.New("killed before it started")
	// ErrExhausted means that the kernel ran out of processes, memory or file descriptors. A retry may succeed.
	ErrExhausted = errors.New("out of processes, memory or file descriptors")
	// ErrJournal means that a required record could not be written to the journal.
	ErrJournal = errors.New("cannot write the journal")
	// ErrClosed means that the Manager is closing or closed.
	ErrClosed = errors.New("process manager is closed")
)

// These errors are not refusals of a start.
var (
	// ErrUnknown means that no attempt has this ID.
	ErrUnknown = errors.New("unknown attempt")
	// ErrAlive means that an attempt cannot be forgotten because it is live.
	ErrAlive = errors.New("attempt is still live")
	// ErrLocked means that another process uses the same directory.
	ErrLocked = errors.New("directory is in use by another process")
	// ErrUnsupported means that the kernel lacks something this package needs.
	ErrUnsupported = errors.New("kernel is not supported")
)
