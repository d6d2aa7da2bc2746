package model

import (
	"fmt"
	"strings"
)

// Imported is a job file that was converted from the files of another scheduler, with notes on the conversion. It is
// not stored.
type Imported struct {
	// Parts holds the job file, split between jobs into pieces that each fit the size limit of a file.
	Parts []string `json:"parts"`
	// Jobs is the number of jobs, including paused jobs.
	Jobs int `json:"jobs"`
	// Complete is true if no note is more serious than a warning.
	Complete bool `json:"complete"`
	// Notes lists remarks on the conversion, which also appear as comments in the job file. A note about several jobs is
	// listed once.
	Notes []ImportNote `json:"notes"`
}

// ImportNote is a remark on the conversion of an entry from another scheduler.
type ImportNote struct {
	// File is the name of the file that contains the entry.
	File string `json:"file"`
	// Line is the line number of the entry, counted from 1. It is omitted for a note about a whole file.
	Line int `json:"line,omitempty"`
	// Level is the severity of the note: warning, partial, paused or left_out.
	Level string `json:"level"`
	// Message is the text of the note.
	Message string `json:"message"`
}

// Place returns FILE:LINE, or only FILE if the note concerns the whole file.
func (n ImportNote) Place() string {
	if n.Line == 0 {
		return n.File
	}
	return fmt.Sprintf("%s:%d", n.File, n.Line)
}

// Text returns the message, prefixed with its level.
func (n ImportNote) Text() string { return strings.ReplaceAll(n.Level, "_", " ") + ": " + n.Message }
