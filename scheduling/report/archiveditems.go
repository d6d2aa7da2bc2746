package report

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
)

// This file adds the archive to the timeline, the summary and the grid.

// maxArchivedItems bounds the archived records that a drawing reads from the index. The web UI repeats its request every
// few seconds.
const maxArchivedItems = 300_000

// forDrawing returns the state from which the items of a range are read. It has no archive if that has too many of them.
func (s *State) forDrawing(jobs model.Selector, r model.Range) *State {
	n := 0
	s.scanItems(jobs, r, func(*archive.Entry) bool {
		n++
		return n <= maxArchivedItems
	})
	if n > maxArchivedItems {
		return s.inMemory()
	}
	return s
}

// scanItems yields the archived counterpart of items, with fires.
func (s *State) scanItems(jobs model.Selector, r model.Range, yield func(*archive.Entry) bool) {
	more := true
	visit := func(e *archive.Entry) bool {
		more = more && yield(e)
		return more
	}
	if keys := s.archivedJobs(jobs, r.From, firesLeftUntil); len(keys) > 0 {
		s.archived().ScanFires(keys, r, visit)
	}
	if keys := s.archivedJobs(jobs, r.From, runsLeftUntil); len(keys) > 0 {
		ended := model.Range{From: r.From}
		s.archived().ScanRuns(keys, model.Range{To: r.To}, ended, unscheduled, visit)
		s.archived().ScanRuns(keys, model.Range{To: max(r.From, 1)}, ended, []string{model.TriggerSchedule}, visit)
	}
}

// eachArchivedItem calls visit for the archived items of a range. An item's entry is valid only during the call.
func (s *State) eachArchivedItem(jobs model.Selector, r model.Range, visit func(item)) {
	var job *catalog.Job
	itemOf := func(e *archive.Entry) (it item, known bool) {
		if job == nil || job.Key != e.Job {
			job = s.Catalog().Job(e.Job)
		}
		if job == nil {
			return it, false
		}
		class := e.Class()
		return item{
			job: job.ID, due: e.Times[catalog.Scheduled], failed: class.Result() == model.RunFailed, skipped: class.Outcome() == model.OutcomeSkipped,
			asPlanned: model.SkipKindOf(class.Reason()).Routine(), hidden: e.HasFollowerRun(), archived: e,
		}, true
	}
	var many []archive.Entry // counting them requires their rows
	s.scanItems(jobs, r, func(e *archive.Entry) bool {
		if !e.IsPlain() {
			many = append(many, e.Clone())
		} else if it, known := itemOf(e); known {
			visit(it)
		}
		return true
	})
	if len(many) == 0 {
		return
	}
	for i, record := range s.archived().Load(many, false) {
		if it, known := itemOf(&many[i]); known && record.Fire != nil {
			it.many, it.loaded, it.madeUp = true, record.Fire, s.isMadeUp(record.Fire)
			visit(it)
		}
	}
}

// loadItems reads the rows of the archived items. It returns the items without those that cannot be read.
func (s *State) loadItems(items []placed) []placed {
	var entries []archive.Entry
	for i := range items {
		if e := items[i].archived; e != nil {
			entries = append(entries, *e)
		}
	}
	if len(entries) == 0 {
		return items
	}
	records := s.archived().Load(entries, false)
	for i := range items {
		if it := &items[i]; it.archived != nil {
			it.run, it.loaded, records = records[0].Run, records[0].Fire, records[1:]
		}
	}
	return slices.DeleteFunc(items, func(it placed) bool { return it.archived != nil && it.run == nil && it.loaded == nil })
}

// withLatest returns a state that has a job's newest n outcomes and runs in memory. Archived runs have only the states and
// durations of their tasks.
func (s *State) withLatest(j *catalog.Job, n int) *State {
	var since model.Time
	if latest := s.latest(j, n); len(latest) == n && n > 0 {
		since = latest[n-1].due
	}
	left := max(runsLeftUntil(j), firesLeftUntil(j), s.losses().RestoredAt)
	if s.archived() == nil || left == 0 || left < since {
		return s
	}
	var entries []archive.Entry
	takeNewest := func() func(*archive.Entry) bool {
		full := len(entries) + n
		return func(e *archive.Entry) bool {
			entries = append(entries, e.Clone())
			return len(entries) < full
		}
	}
	jobs, r := []model.JobKey{j.Key}, model.Range{From: since}
	s.archived().ScanFires(jobs, r, takeNewest())
	s.archived().ScanRuns(jobs, r, model.Range{}, nil, takeNewest())
	records := s.archived().Load(entries, false)
	for i := range records {
		records[i] = fsm.Record{Run: records[i].Run, Fire: records[i].Fire}
		for t := range entries[i].Tasks() {
			task := &model.RunTask{RunID: entries[i].RunID, Name: t.Name, State: cmp.Or(t.State, model.TaskCancelled)}
			if t.Started {
				task.StartedAt = entries[i].Times[catalog.Started]
				task.EndedAt = task.StartedAt.Add(t.Took)
			}
			records[i].Tasks = append(records[i].Tasks, task)
		}
	}
	return s.withRecords(records)
}
