package cgroup

import "errors"

var (
	// ErrNoLimit means that this host cannot enforce a limit that was asked for.
	ErrNoLimit = errors.New("limit cannot be enforced on this host")
	// ErrNoGroup means that a group could not be made.
	ErrNoGroup = errors.New("make control group")
	// ErrInvalid means that a limit is not one.
	ErrInvalid = errors.New("invalid limit")
)
