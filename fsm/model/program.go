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
