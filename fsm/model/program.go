package model

import "time"

// Program runs on a node and is no attempt of a job: what a notification runs.
type Program struct {
	// ID names it. A second one of the same ID is not started, but waited for.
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
