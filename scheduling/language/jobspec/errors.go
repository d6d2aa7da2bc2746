package jobspec

import (
	"errors"
)

// Errors of ReadFiles. The message names the file.
var (
	// ErrTooManyFiles means that there are more than MaxFiles files.
	ErrTooManyFiles = errors.New("too many files")
	// ErrNoFiles means that a directory contains no job file, or that no path was given.
	ErrNoFiles = errors.New("no job files")
)
