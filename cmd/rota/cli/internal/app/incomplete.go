package app

import (
	"fmt"
	"io"

	"github.com/rota-scheduler/rota/transport/api"
)

// NoteIncomplete prints from when a response is complete, and why earlier records may be missing. records names them
// in the plural. It prints nothing if missing is nil.
func (a *App) NoteIncomplete(notes io.Writer, records string, missing *api.Incomplete) {
	if missing != nil {
		fmt.Fprintf(notes, "The result may be incomplete before %s, because %s.\n", a.FormatTime(missing.CompleteFrom), whyMissing(records, missing))
	}
}

func whyMissing(records string, missing *api.Incomplete) string {
	switch {
	case missing.Reason == api.IncompleteRestored:
		return "a backup was restored at that time"
	case missing.Reason == api.IncompleteAbbreviated:
		return "older entries name only the first objects of each change"
	case missing.Reason == api.IncompleteGap:
		return `this server's archive has a gap: try another server with --addr, and see "rota health"`
	case missing.Reason == api.IncompleteArchived:
		return "--limit 0 does not read the archive without a time range: add one, such as --since 30d"
	case missing.Job == nil:
		return fmt.Sprintf("older %s are no longer kept", records)
	case missing.Jobs > 1:
		return fmt.Sprintf("older %s of %d jobs, such as %s, are no longer kept", records, missing.Jobs, missing.Job)
	}
	return fmt.Sprintf("older %s of job %s are no longer kept", records, missing.Job)
}
