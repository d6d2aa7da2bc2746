package jobspec

import (
	"errors"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Errors of ReadFiles. The message names the file.
var (
	// ErrTooLarge means that one file, or all files together, exceed a size limit.
	ErrTooLarge = model.ErrTooLarge
	// ErrTooManyFiles means that there are more than MaxFiles files.
	ErrTooManyFiles = errors.New("too many files")
	// ErrNoFiles means that a directory contains no job file, or that no path was given.
	ErrNoFiles = errors.New("no job files")
)
