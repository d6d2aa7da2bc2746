package render

import (
	"regexp"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// compactRunID is the length of a shortened run ID. Commands accept any unique prefix. The first ten characters are the
// time, which all runs that are due together share; five more give each of 10,000 such runs a chance of 0.03% of being
// ambiguous.
const compactRunID = 15

// RunID is a cell with the ID of a run. A narrow terminal shows a prefix, without "…", so that it can be copied.
func RunID(id string) Cell { return Cell{Text: id, Compact: id[:min(len(id), compactRunID)]} }

// runIDPattern matches the ID of a run.
var runIDPattern = regexp.MustCompile(`\b[0-7][0-9A-HJKMNP-TV-Z]{25}\b`)

// TextWithRunIDs is a cell with a text in which the IDs of runs are shortened like those of [RunID].
func TextWithRunIDs(text string) Cell {
	return Cell{Text: text, Compact: runIDPattern.ReplaceAllStringFunc(text, func(id string) string { return id[:compactRunID] })}
}

// TimeCell is a cell with a [Time] in the zone of now. A narrow terminal shows only the time of day for today, the day
// and the minute within half a year, and otherwise the date.
func TimeCell(t model.Time, now time.Time) Cell {
	if t == 0 {
		return Cell{}
	}
	local, layout := t.Time().In(now.Location()), time.DateOnly
	switch {
	case local.Format(time.DateOnly) == now.Format(time.DateOnly):
		layout = time.TimeOnly
	case local.Sub(now).Abs() < 180*day:
		layout = "Jan 02 15:04"
	}
	return Cell{Text: Time(t, now.Location()), Compact: local.Format(layout)}
}
