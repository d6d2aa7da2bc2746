package query

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// maxItems is up to how many items a timeline has them one by one.
	maxItems = 10_000
	// maxBins bounds the bins of all its rows together.
	maxBins = 200_000
)

// TimelineQuery asks for some rows of a timeline.
type TimelineQuery struct {
	Jobs model.Selector
	// Range has both bounds.
	model.Range
	// Group is job, ns, label:KEY, node or all.
	Group         string
	Offset, Limit int
	// Bins is how many a row has at most, at least 1.
	Bins int
	// OnlyBins asks for bins where the items are few, too.
	OnlyBins bool
}

// timeline is an answer that is being made.
type timeline struct {
	*State
	TimelineQuery
	answer api.Timeline
	// byJob or byNode has the places of the rows.
	byJob  map[catalog.ID]int
	byNode map[string]int
	kept   []placed
}

type placed struct {
	row int
	item
}

// Timeline returns what happened in a range, row by row. The error wraps fsm.ErrInvalid.
func (s *State) Timeline(q TimelineQuery) (api.Timeline, error) {
	t := &timeline{State: s, TimelineQuery: q, answer: api.Timeline{Range: q.Range, Rows: []api.TimelineRow{}}, byJob: map[catalog.ID]int{}}
	if err := t.makeRows(); err != nil {
		return api.Timeline{}, err
	}
	for i := range t.answer.Rows {
		t.answer.Rows[i].Bins = new(newBins(min(q.Bins, maxBins/len(t.answer.Rows))))
	}
	if t.byNode == nil {
		t.addByJob()
	} else {
		t.addByNode()
	}
	if t.hasItems() {
		t.listItems()
	}
	return t.answer, nil
}

func (t *timeline) makeRows() error {
	jobs := slices.Collect(t.Catalog().Jobs(t.TimelineQuery.Jobs, fsm.JobKey{}))
	switch label, labelled := strings.CutPrefix(t.Group, "label:"); {
	case t.Group == "job":
		for i, j := range pageOf(t, jobs) {
			t.answer.Rows = append(t.answer.Rows, api.TimelineRow{Key: fullName(j.Key)})
			t.assign(j, i)
		}
	case t.Group == "node":
		t.rowsOfNodes(jobs)
	case t.Group == "ns":
		t.rowsOfGroups(jobs, func(j *catalog.Job) string { return j.Key.Namespace })
	case t.Group == "all":
		t.rowsOfGroups(jobs, func(*catalog.Job) string { return "all" })
	case labelled && label != "":
		t.rowsOfGroups(jobs, func(j *catalog.Job) string {
			value, _ := j.Labels().Get(label)
			return value
		})
	default:
		return fmt.Errorf("%w: group=%.64s: want job, ns, label:KEY, node or all", fsm.ErrInvalid, t.Group)
	}
	return nil
}

func fullName(k fsm.JobKey) string { return k.Namespace + "/" + k.Name }

// pageOf counts the rows, and returns those that are asked for.
func pageOf[T any](t *timeline, rows []T) []T {
	t.answer.Total = len(rows)
	return rows[min(t.Offset, len(rows)):min(t.Offset+t.Limit, len(rows))]
}

// addRows makes the rows of those keys that are on the page, and returns their places.
func (t *timeline) addRows(keys map[string]bool) map[string]int {
	places := map[string]int{}
	for i, key := range pageOf(t, slices.Sorted(maps.Keys(keys))) {
		t.answer.Rows, places[key] = append(t.answer.Rows, api.TimelineRow{Key: key}), i
	}
	return places
}

func (t *timeline) rowsOfGroups(jobs []*catalog.Job, keyOf func(*catalog.Job) string) {
	keys, all := make([]string, len(jobs)), map[string]bool{}
	for i, j := range jobs {
		keys[i] = keyOf(j)
		all[keys[i]] = true
	}
	places := t.addRows(all)
	for i, j := range jobs {
		if row, shown := places[keys[i]]; shown {
			t.assign(j, row)
		}
	}
}

func (t *timeline) assign(j *catalog.Job, row int) {
	t.byJob[j.ID] = row
	if sums := j.Sums(); sums != nil {
		t.answer.Rows[row].KeptFrom = max(t.answer.Rows[row].KeptFrom, sums.Until+1)
	}
}

// rowsOfNodes makes a row for each node. Only runs know their nodes, and they are kept for less long than fires.
func (t *timeline) rowsOfNodes(jobs []*catalog.Job) {
	names := map[string]bool{}
	for n := range t.Nodes() {
		names[n.Name] = true
	}
	t.byNode = t.addRows(names)
	var keptFrom fsm.Time
	for _, j := range jobs {
		keptFrom = max(keptFrom, t.runsKeptFrom(j))
	}
	for i := range t.answer.Rows {
		t.answer.Rows[i].KeptFrom = keptFrom
	}
}

// runsKeptFrom returns from when on a job surely has all its runs; unset if it has lost none.
func (s *State) runsKeptFrom(j *catalog.Job) fsm.Time {
	if j.Row == nil {
		return j.Deleted.DeletedAt
	}
	history := j.Version.History()
	if j.Stats != nil && j.Stats.Runs >= history.KeepRuns() {
		return first(s.Runs(j.Key)).DueAt()
	}
	if oldest := s.Now.Add(-history.KeepFor()); j.Row.CreatedAt < oldest {
		return oldest
	}
	return 0
}

func (t *timeline) addByJob() {
	for it := range t.items(model.Selector{Namespace: t.TimelineQuery.Jobs.Namespace}, t.Range, true) {
		if row, shown := t.byJob[it.job]; shown {
			t.add(row, it)
		}
	}
}

func (t *timeline) addByNode() {
	for it := range t.items(t.TimelineQuery.Jobs, t.Range, false) {
		for _, name := range it.run.Nodes {
			if row, shown := t.byNode[name]; shown {
				t.add(row, it)
			}
		}
	}
}

func (t *timeline) add(row int, it item) {
	it.countIn(t.answer.Rows[row].Bins, t.Range)
	if t.hasItems() {
		t.kept = append(t.kept, placed{row, it})
	}
}

// hasItems reports whether the answer will list its items, if no more come.
func (t *timeline) hasItems() bool { return !t.OnlyBins && len(t.kept) <= maxItems }

// listItems puts the items in the place of the bins.
func (t *timeline) listItems() {
	for i := range t.answer.Rows {
		t.answer.Rows[i].Bins = nil
	}
	slices.SortStableFunc(t.kept, func(a, b placed) int { return cmp.Or(a.row-b.row, cmp.Compare(a.due, b.due)) })
	n := len(t.kept)
	out := &api.TimelineItems{
		Row: make([]int, n), Job: make([]string, n), Due: make([]int64, n), Start: make([]int64, n), End: make([]int64, n),
		State: make([]string, n), Reason: make([]string, n), Run: make([]string, n), Count: make([]int, n),
	}
	for i, p := range t.kept {
		c := t.describe(p.item)
		out.Row[i], out.Job[i], out.Count[i] = p.row, fullName(p.jobKey()), c.Count
		out.Due[i], out.Start[i], out.End[i] = int64(c.Due/1e6), int64(c.StartedAt/1e6), int64(c.EndedAt/1e6)
		out.State[i], out.Reason[i], out.Run[i] = c.State, c.Reason, c.RunID
	}
	t.answer.Items = out
}
