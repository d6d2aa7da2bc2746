package report

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// maxCells is past how many cells a grid gets no further column.
const maxCells = 100_000

// latest returns the newest n of a job's fires that are due, and of its runs that have no fire.
func (s *State) latest(j *catalog.Job, n int) (items []record) {
	for f := range s.FiresBack(j.Key, s.Now) {
		if len(items) == n {
			break
		}
		if f.Upstream == nil || s.Run(f.RunID) == nil { // a follower's run stands for itself
			items = append(items, record{due: f.DueAt(), fire: f})
		}
	}
	full := len(items) + n
	for r := range s.RunsBack(j.Key) {
		if len(items) == full {
			break
		}
		switch {
		case r.ScheduledAt != 0 || r.Delayed():
		case model.BeginsDelayed(r.Trigger): // it may have been cancelled before its time
			items = append(items, record{due: model.Earliest(r.DueAt(), r.EndedAt), run: r})
		default:
			items = append(items, record{due: r.CreatedAt, run: r})
		}
	}
	slices.SortStableFunc(items, func(a, b record) int { return cmp.Compare(b.due, a.due) })
	return items[:min(n, len(items))]
}

// Grid returns the states and durations of a job's tasks in its latest n due times and runs.
func (s *State) Grid(j *catalog.Job, n int) api.Grid {
	s = s.withLatest(j, n)
	grid, places := api.Grid{Tasks: []string{}, Columns: []api.GridColumn{}}, map[string]int{}
	placeOf := func(task string) int {
		if _, known := places[task]; !known {
			places[task], grid.Tasks = len(grid.Tasks), append(grid.Tasks, task)
		}
		return places[task]
	}
	if j.Version != nil {
		for i := range j.Version.Spec().Tasks {
			placeOf(j.Version.Spec().Tasks[i].Name)
		}
	}
	cells := 0
	records := s.latest(j, n)
	for _, it := range records {
		column := s.show(it)
		if r := s.Run(column.RunID); r != nil {
			column.For, column.RetryWait = r.For, r.RetryWait
		}
		for t := range s.Tasks(column.RunID) {
			place := placeOf(t.Name)
			column.Cells = append(column.Cells, make([]string, len(grid.Tasks)-len(column.Cells))...)
			column.Durations = append(column.Durations, make([]model.Duration, len(grid.Tasks)-len(column.Durations))...)
			if column.Cells[place] = string(t.State); t.Omitted != "" {
				column.Cells[place] = api.CellOmitted
			}
			column.Durations[place], _ = t.Took()
		}
		grid.Columns = append(grid.Columns, column)
		if cells += len(column.Cells); cells >= maxCells {
			break
		}
	}
	var shown model.Range
	if len(grid.Columns) > 0 && (len(records) == n || cells >= maxCells) {
		shown.From = grid.Columns[len(grid.Columns)-1].Due
	}
	grid.Incomplete = s.missingItems(selectorOf(j.Key), shown)
	return grid
}
