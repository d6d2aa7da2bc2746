package report

import (
	"iter"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// State is what a question is answered from. It is for one goroutine.
type State struct {
	// View is from Store.Read.
	*fsm.View
	Now model.Time
	// Waiting returns what a shard that does not get on waits for, or "". It may be nil.
	Waiting func(*model.Shard) string
	// Observe asks the nodes about running shards, and returns each result at the index of its shard. It may be nil.
	Observe func([]*model.Shard) []Observation
	// ProblemsOf returns the current problems of a job in the state's language. It may be nil.
	ProblemsOf func(model.JobKey) []api.Problem
	// NoLeaderSince is unset while the answering node knows a leader.
	NoLeaderSince model.Time
	// SignInGroups are the groups of the server's oidc block.
	SignInGroups []string
	// Archive has the records that have left memory. It may be nil.
	Archive *archive.Archive
	// Language is "zh" for explanations, and for the notes of heals and backfills, in Simplified Chinese. Any other value means English.
	Language string

	timetables  cronspec.Cache
	knownLosses *model.HistoryLosses
	reader      *archive.Reader
	// withoutRecords is the state to which archived records were added, or nil.
	withoutRecords *State
}

// Known returns a job, which may be deleted. The error wraps model.ErrNotFound.
func (s *State) Known(key model.JobKey) (*catalog.Job, error) {
	if j := s.Catalog().Job(key); j != nil {
		return j, nil
	}
	return nil, model.Reason("no_job").Errorf("job %s: %w", key, model.ErrNotFound)
}

// maxNested is how many rows of a job's other schedules may lie within one that stands for many times.
const maxNested = 2000

// rows yields the rows of a job's ledger that have a time in a range, oldest first.
func (s *State) rows(key model.JobKey, r model.Range) iter.Seq[*model.Fire] {
	start, seen := r.From, 0
	for f := range s.FiresBack(key, r.From) {
		if f.Last() >= r.From {
			start = f.ScheduledAt
		}
		if seen++; seen > maxNested {
			break
		}
	}
	return func(yield func(*model.Fire) bool) {
		for f := range s.FiresFrom(key, start) {
			if f.ScheduledAt >= r.End() || f.Last() >= r.From && !yield(f) {
				return
			}
		}
	}
}

// stateOf returns the state of a fire's run, or the outcome if there is none that is known.
func (s *State) stateOf(f *model.Fire) string {
	if f.Result != "" {
		return string(f.Result)
	}
	if r := s.Run(f.RunID); r != nil {
		return string(r.State)
	}
	return f.Outcome
}

// text formats a message in the language of the state.
func (s *State) text(format string, args ...any) string {
	return translation.LocaleOf(s.Language).Text(format, args...)
}
