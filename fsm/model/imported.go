package model

import (
	"fmt"
	"strings"
)

// Imported is the job file for the entries of another scheduler, and what it lacks. It is never stored.
type Imported struct {
	// Parts are the job file, cut between jobs into pieces that each are within the limit of a file.
	Parts []string `json:"parts"`
	// Jobs counts the jobs, paused ones included.
	Jobs int `json:"jobs"`
	// Complete: no note is more than a warning.
	Complete bool `json:"complete"`
	// Notes are also comments in the job file. One about several jobs stands here once.
	Notes []ImportNote `json:"notes"`
}

// ImportNote is something to know about an entry.
type ImportNote struct {
	File string `json:"file"`
	// Line counts from 1, and is 0 for a whole file.
	Line int `json:"line,omitempty"`
	// Level is warning, partial, paused or left_out.
	Level   string `json:"level"`
	Message string `json:"message"`
}

// Place returns FILE:LINE, or FILE for a note about all of it.
func (n ImportNote) Place() string {
	if n.Line == 0 {
		return n.File
	}
	return fmt.Sprintf("%s:%d", n.File, n.Line)
}

// Text returns the message after its level.
func (n ImportNote) Text() string { return strings.ReplaceAll(n.Level, "_", " ") + ": " + n.Message }
