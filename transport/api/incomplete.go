package api

import "github.com/rota-scheduler/rota/fsm/model"

// Incomplete reports that a response about the past may lack records that match the request.
type Incomplete struct {
	// CompleteFrom is the time from which no record is missing. A run counts at the time at which it ended.
	CompleteFrom model.Time `json:"complete_from"`
	// Reason explains why earlier records may be missing. It is removed if they are no longer kept, restored if a backup
	// has replaced them, gap if the server that responds lacks a part of the archive, archived if the request did not read
	// the archive, and abbreviated if older entries of the audit log do not name all of their objects.
	Reason string `json:"reason"`
	// Job identifies the selected job whose records were removed last. It is omitted if no single job is known.
	Job *model.JobKey `json:"job,omitempty"`
	// Jobs is the number of selected jobs whose records were removed, including job.
	Jobs int `json:"jobs,omitempty"`
}

// Values of Incomplete.Reason.
const (
	IncompleteRemoved     = "removed"
	IncompleteRestored    = "restored"
	IncompleteAbbreviated = "abbreviated"
	IncompleteGap         = "gap"
	IncompleteArchived    = "archived"
)

// BulkPageSize is the page size from which a list of runs, outcomes or audit entries omits the archive, unless it has a time
// range. Programs that page through a whole list would otherwise receive millions of items.
const BulkPageSize = 1000

// MaxPageSize is the largest number of items in a page.
const MaxPageSize = 10_000
