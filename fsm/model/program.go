package model

import "time"

// Program is a command that runs on a node without being an attempt of a job, such as the command of a notification.
type Program struct {
	// ID identifies the program. A second request with the same ID waits for the first instead of starting again.
	ID      string
	Argv    []string
	Env     []string
	User    string
	Timeout time.Duration
	// Secrets are masked in the program's output.
	Secrets []string
}

// ExitError is the error of a [Program] that has exited by itself with a code other than 0.
type ExitError struct {
	Code int
	// Message names the code, and may quote the last line of output.
	Message string
}

func (e *ExitError) Error() string { return e.Message }
