package report

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"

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
	state *State
	TimelineQuery
	answer api.Timeline
	// byJob or byNode has the places of the rows, unless there is one row for all.
	byJob  map[catalog.ID]int
	byNode map[string]int
	// jobs are the rows, if each is a job.
	jobs []*catalog.Job
	kept []placed
}

type placed struct {
	row int
	item
}

// Timeline returns what happened in a range, row by row. The error wraps model.ErrInvalid.
func (s *State) Timeline(q TimelineQuery) (api.Timeline, error) {
	if q.Group == "node" { // the index of the archive does not have the nodes of a run
		s = s.inMemory()
	}
	t := &timeline{state: s.forDrawing(q.Jobs, q.Range), TimelineQuery: q, answer: api.Timeline{Range: q.Range, Rows: []api.TimelineRow{}}, byJob: map[catalog.ID]int{}}
	if err := t.makeRows(); err != nil {
		return api.Timeline{}, err
	}
	for i := range t.answer.Rows {
		t.answer.Rows[i].Bins = new(newBins(min(q.Bins, maxBins/len(t.answer.Rows))))
	}
	t.addItems()
	t.addArchivedItems()
	if t.hasItems() {
		t.listItems()
	}
	return t.answer, nil
}

func (t *timeline) makeRows() error {
	jobs := t.state.Catalog().Jobs(t.TimelineQuery.Jobs, model.JobKey{})
	switch label, labelled := strings.CutPrefix(t.Group, "label:"); {
	case t.Group == "job":
		t.rowsOfJobs(jobs)
	case t.Group == "node":
		t.rowsOfNodes(jobs)
	case t.Group == "ns":
		t.rowsOfGroups(slices.Collect(jobs), func(j *catalog.Job) string { return j.Key.Namespace })
	case t.Group == "all":
		t.rowOfAll(jobs)
	case labelled && label != "":
		t.rowsOfGroups(slices.Collect(jobs), func(j *catalog.Job) string {
			value, _ := j.Labels().Get(label)
			return value
		})
	default:
		return fmt.Errorf("%w: group=%.64s: use job, ns, label:KEY, node or all", model.ErrInvalid, t.Group)
	}
	return nil
}

func fullName(k model.JobKey) string { return k.Namespace + "/" + k.Name }

// countRow counts one more row, and reports whether it is asked for.
func (t *timeline) countRow() bool {
	t.answer.Total++
	return t.answer.Total > t.Offset && len(t.answer.Rows) < t.Limit
}

func (t *timeline) rowsOfJobs(jobs iter.Seq[*catalog.Job]) {
	for j := range jobs {
		if t.countRow() {
			t.answer.Rows, t.jobs = append(t.answer.Rows, api.TimelineRow{Key: fullName(j.Key)}), append(t.jobs, j)
			t.assign(j, len(t.jobs)-1)
		}
	}
}

func (t *timeline) rowOfAll(jobs iter.Seq[*catalog.Job]) {
	row, found := api.TimelineRow{Key: "all"}, false
	for j := range jobs {
		row.KeptFrom, found = max(row.KeptFrom, t.itemsKeptFrom(j)), true
	}
	if found && t.countRow() {
		t.answer.Rows = append(t.answer.Rows, row)
	}
}

// addRows makes the rows of those keys that are on the page, and returns their places.
func (t *timeline) addRows(keys map[string]bool) map[string]int {
	places := map[string]int{}
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		if t.countRow() {
			places[key] = len(t.answer.Rows)
			t.answer.Rows = append(t.answer.Rows, api.TimelineRow{Key: key})
		}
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
	t.answer.Rows[row].KeptFrom = max(t.answer.Rows[row].KeptFrom, t.itemsKeptFrom(j))
}

// itemsKeptFrom returns the time from which none of a job's fires and runs are missing, or 0 if none are.
func (t *timeline) itemsKeptFrom(j *catalog.Job) model.Time {
	return t.keptFrom(j, t.state.itemsRemovedUntil(j, model.Range{}))
}

// keptFrom returns the time that follows both a job's removed records and the latest restore of the job, or 0.
func (t *timeline) keptFrom(j *catalog.Job, removedUntil model.Time) model.Time {
	until := max(removedUntil, t.state.restoredAt(j, t.Range))
	if until == 0 {
		return 0
	}
	return until + 1
}

// rowsOfNodes makes a row for each node. Only runs know their nodes, and they are kept for less long than fires.
func (t *timeline) rowsOfNodes(jobs iter.Seq[*catalog.Job]) {
	names := map[string]bool{}
	for n := range t.state.Nodes() {
		names[n.Name] = true
	}
	t.byNode = t.addRows(names)
	var keptFrom model.Time
	for j := range jobs {
		keptFrom = max(keptFrom, t.keptFrom(j, t.state.runsRemovedUntil(j, &catalog.RunQuery{})))
	}
	for i := range t.answer.Rows {
		t.answer.Rows[i].KeptFrom = keptFrom
	}
}

// addItems finds the items of the rows, in the cheapest way that their kind allows.
func (t *timeline) addItems() {
	switch {
	case len(t.answer.Rows) == 0:
	case t.Group == "node":
		t.addByNode()
	case t.Group == "all":
		for it := range t.state.items(t.TimelineQuery.Jobs, t.Range, true) {
			t.add(0, it)
		}
	case t.Group == "job" && t.state.Catalog().Few(len(t.jobs)):
		t.addByJob(t.state.itemsOf(t.jobs, t.Range))
	default:
		t.addByJob(t.state.items(model.Selector{Namespace: t.TimelineQuery.Jobs.Namespace}, t.Range, true))
	}
}

func (t *timeline) addArchivedItems() {
	t.state.eachArchivedItem(t.TimelineQuery.Jobs, t.Range, func(it item) {
		row, shown := t.byJob[it.job]
		if !shown && (t.Group != "all" || len(t.answer.Rows) == 0) {
			return
		}
		if t.hasItems() {
			it.archived = new(it.archived.Clone())
		}
		t.add(row, it)
	})
}

func (t *timeline) addByJob(items iter.Seq[item]) {
	for it := range items {
		if row, shown := t.byJob[it.job]; shown {
			t.add(row, it)
		}
	}
}

// addByNode works in batches, because the rows of the runs are scattered in memory. A short loop lets the processor
// fetch many of them at the same time.
func (t *timeline) addByNode() {
	batch := make([]item, 0, nodeBatch)
	for it := range t.state.items(t.TimelineQuery.Jobs, t.Range, false) {
		if batch = append(batch, it); len(batch) == nodeBatch {
			t.addBatchByNode(batch)
			batch = batch[:0]
		}
	}
	t.addBatchByNode(batch)
}

const nodeBatch = 64

func (t *timeline) addBatchByNode(batch []item) {
	var nodes [nodeBatch][]string
	for i := range batch {
		nodes[i] = batch[i].run.Nodes
	}
	for i := range batch {
		for _, name := range nodes[i] {
			if row, shown := t.byNode[name]; shown {
				t.add(row, batch[i])
			}
		}
	}
}

func (t *timeline) add(row int, it item) {
	it.countIn(t.answer.Rows[row].Bins, t.Range)
	if t.hasItems() && !it.hidden {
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
	t.kept = t.state.loadItems(t.kept)
	slices.SortStableFunc(t.kept, func(a, b placed) int {
		return cmp.Or(a.row-b.row, cmp.Compare(a.due, b.due), catalog.CompareKeys(a.jobKey(), b.jobKey()))
	})
	n := len(t.kept)
	out := &api.TimelineItems{
		Row: make([]int, n), Job: make([]string, n), Due: make([]int64, n), Start: make([]int64, n), End: make([]int64, n),
		State: make([]string, n), Reason: make([]string, n), Run: make([]string, n), Count: make([]int, n),
	}
	for i, p := range t.kept {
		c := t.state.show(p.record())
		out.Row[i], out.Job[i], out.Count[i] = p.row, fullName(p.jobKey()), c.Count
		out.Due[i], out.Start[i], out.End[i] = int64(c.Due/1e6), int64(c.StartedAt/1e6), int64(c.EndedAt/1e6)
		out.State[i], out.Reason[i], out.Run[i] = c.State, c.Reason, c.RunID
		if run := cmp.Or(p.record().run, t.state.Run(c.RunID)); run != nil && run.For != 0 {
			if out.For == nil {
				out.For = make([]int64, n)
			}
			out.For[i] = int64(run.For / 1e6)
		}
	}
	t.answer.Items = out
}
