package report

import (
	"cmp"
	"iter"
	"slices"
	"sort"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
)

// endedRun holds the fields of a run that a trend uses. It is filled from memory or from the archive.
type endedRun struct {
	due     model.Time
	state   model.RunState
	took    model.Duration
	started bool
	tasks   iter.Seq[archive.Task]
}

// endedRuns reads the ended runs of one job.
type endedRuns struct {
	state *State
	job   model.JobKey
	// memory is sorted by due time, the latest first.
	memory []*model.Run
	// reader is nil if the archive is not read.
	reader *archive.Reader
}

func (s *State) endedRunsOf(job model.JobKey, withArchive bool) *endedRuns {
	runs := &endedRuns{state: s, job: job}
	runs.memory = slices.DeleteFunc(slices.Collect(s.RunsBack(job)), func(r *model.Run) bool { return !r.State.Ended() })
	slices.SortStableFunc(runs.memory, func(a, b *model.Run) int { return cmp.Compare(b.DueAt(), a.DueAt()) })
	if withArchive {
		runs.reader = s.archived()
	}
	return runs
}

// dueIn yields the runs that were due in a range: those in memory, and then the archived ones, each with the newest first.
// The tasks of a run can be read only until the next run is yielded.
func (e *endedRuns) dueIn(r model.Range) iter.Seq[endedRun] {
	return func(yield func(endedRun) bool) {
		first := sort.Search(len(e.memory), func(i int) bool { return e.memory[i].DueAt() < r.To })
		for _, run := range e.memory[first:] {
			if run.DueAt() < r.From {
				break
			}
			took, started := run.Took()
			if !yield(endedRun{run.DueAt(), run.State, took, started, e.state.tasksOf(run.ID)}) {
				return
			}
		}
		if e.reader == nil {
			return
		}
		e.reader.ScanRuns([]model.JobKey{e.job}, r, model.Range{}, nil, func(entry *archive.Entry) bool {
			took, started := entry.Took()
			return yield(endedRun{entry.Times[catalog.Scheduled], entry.Class().Result(), took, started, entry.Tasks()})
		})
	}
}

func (s *State) tasksOf(run string) iter.Seq[archive.Task] {
	return func(yield func(archive.Task) bool) {
		for t := range s.Tasks(run) {
			if !yield(archive.TaskOf(t)) {
				return
			}
		}
	}
}
