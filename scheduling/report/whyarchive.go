package report

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
)

// loadFiresAround adds the archived outcomes of a range to the explanation's state, with the nearest one on each side and
// the skipped ones in between.
func (e *explanation) loadFiresAround(r model.Range) {
	reader, jobs := e.state.archived(), []model.JobKey{e.job.Key}
	if reader == nil || max(firesLeftUntil(e.job), e.state.losses().RestoredAt) == 0 {
		return
	}
	isSkipped := func(entry *archive.Entry) bool { return entry.Class().Outcome() == model.OutcomeSkipped }
	var entries []archive.Entry
	reader.ScanFires(jobs, model.Range{To: r.To}, func(entry *archive.Entry) bool {
		entries = append(entries, entry.Clone())
		return len(entries) <= maxAdjacent && (entry.Times[catalog.Scheduled] >= r.From || isSkipped(entry))
	})
	// A scan begins with the newest outcome, so the later ones are searched in periods that grow.
	var later []archive.Entry
	for from, period := r.To, model.Day/24; from <= e.state.Now && len(later) <= maxAdjacent; from, period = from.Add(period), 2*period {
		found := len(later)
		reader.ScanFires(jobs, model.Range{From: from, To: from.Add(period)}, func(entry *archive.Entry) bool {
			later = append(later, entry.Clone())
			return true
		})
		slices.Reverse(later[found:])
		if i := slices.IndexFunc(later, func(entry archive.Entry) bool { return !isSkipped(&entry) }); i >= 0 {
			later = later[:i+1]
			break
		}
	}
	e.state = e.state.withRecords(reader.Load(append(entries, later[:min(len(later), maxAdjacent+1)]...), false))
}

// archivedRunIn adds the newest archived run that was due or requested in a range to the explanation's state, and returns
// it. It returns nil if there is none.
func (e *explanation) archivedRunIn(r model.Range) *model.Run {
	if e.state.archived() == nil {
		return nil
	}
	var id string
	e.state.archived().ScanRuns([]model.JobKey{e.job.Key}, r, model.Range{}, nil, func(entry *archive.Entry) bool {
		id = entry.RunID
		return false
	})
	e.state = e.state.WithRun(id)
	return e.state.Run(id)
}

// suggestNewRun is suggestRetry for an archived run.
func (e *explanation) suggestNewRun(r *model.Run) {
	if t := r.FireTime(); t != 0 && !r.Side { // the time may have been made up since
		e.suggestForTime(t)
		return
	}
	e.suggest("%sThe run is archived, and cannot be retried. To do its work again: %s", e.outputHint(r), e.state.RepeatCommand(r))
}
