package catalog

import (
	"github.com/rota-scheduler/rota/fsm/ledger"
	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Catalog is the indexes of one state.
type Catalog struct {
	jobs    tree[*Job]
	pages   tree[page]
	mishaps tree[mishap]
	runs    tree[Run]
	// scope is set by Within. It is a pointer, so that Catalog stays comparable.
	scope    *model.Scope
	revision Revision
}

// Revision identifies one state of the jobs and of the objects that they need: nodes, secrets, executor apps and the
// limits of pools and quotas. Runs do not change it, so a result that is derived from these rows can be cached by it.
type Revision struct{ identity *byte }

// Revision returns the revision of the catalog's state. It is never the zero value.
func (c *Catalog) Revision() Revision { return c.revision }

// Within returns the catalog without the jobs of namespaces outside the scope.
func (c *Catalog) Within(scope model.Scope) *Catalog {
	limited := *c
	limited.scope = &scope
	return &limited
}

func (c *Catalog) shows(namespace string) bool { return c.scope == nil || c.scope.Has(namespace) }

// Writer keeps a catalog up to date.
type Writer struct {
	draft Catalog
	// published is nil once the draft has changed.
	published *Catalog
	// fresh has entries of jobs that no published catalog has, and that can therefore be changed in place. The
	// rows of one job come one after another.
	fresh map[model.JobKey]*Job
}

// NewWriter returns the writer of an empty catalog.
func NewWriter() *Writer {
	return &Writer{draft: Catalog{jobs: memstore.NewSet(lessJob), pages: memstore.NewSet(lessPage), mishaps: memstore.NewSet(lessMishap), runs: memstore.NewSet(lessRun)}, fresh: map[model.JobKey]*Job{}}
}

// Fork returns, in constant time, the writer of a copy of a catalog. Any goroutine may call it.
func Fork(c *Catalog) *Writer {
	return &Writer{draft: Catalog{jobs: fork(c.jobs), pages: fork(c.pages), mishaps: fork(c.mishaps), runs: fork(c.runs)}, fresh: map[model.JobKey]*Job{}}
}

// Publish returns the catalog as it is now, in constant time.
func (w *Writer) Publish() *Catalog {
	if w.published == nil {
		if w.draft.revision == (Revision{}) {
			w.draft.revision = Revision{new(byte)}
		}
		w.published = &Catalog{jobs: clone(w.draft.jobs), pages: clone(w.draft.pages), mishaps: clone(w.draft.mishaps), runs: clone(w.draft.runs), revision: w.draft.revision}
		clear(w.fresh)
	}
	return w.published
}

// Compact rebuilds the indexes with full nodes. Loading a snapshot leaves about two thirds of their space unused.
func (w *Writer) Compact() {
	w.draft.jobs, w.draft.pages, w.draft.runs = compact(w.draft.jobs, lessJob), compact(w.draft.pages, lessPage), compact(w.draft.runs, lessRun)
	w.published = nil
}

// Update takes the change of a row of any table, or of a page of the ledger. before is nil if it is new, after if it is removed.
func (w *Writer) Update(before, after any) {
	row := after
	if row == nil {
		row = before
	}
	if endsRevision(before, row) {
		w.draft.revision, w.published = Revision{}, nil
	}
	switch row := row.(type) {
	case *ledger.Page:
		replace(w.draft.pages, before, after, pageOf, lessPage)
		w.updateMishaps(before, after)
	case *model.Run:
		replace(w.draft.runs, before, after, runOf, lessRun)
	case *model.Job:
		w.updateJob(row.Key(), func(j *Job) { j.Row, _ = after.(*model.Job) })
	case *model.DeletedJob:
		w.updateJob(row.Key(), func(j *Job) { j.Deleted, _ = after.(*model.DeletedJob) })
	case *model.JobStats:
		w.updateJob(row.JobKey(), func(j *Job) { j.Stats, _ = after.(*model.JobStats) })
	case *model.JobVersion:
		w.updateJob(row.JobKey(), func(j *Job) { j.updateVersion(row, after == nil) })
	default:
		return
	}
	w.published = nil
}

// endsRevision reports whether the change of a row starts a new [Revision]. For a removal, both arguments are the old row.
func endsRevision(before, row any) bool {
	switch row := row.(type) {
	case *model.Job, *model.JobVersion, *model.Node, *model.StoredSecret, *model.ExecutorApp, *model.Quota:
		return true
	case *model.Pool:
		old, _ := before.(*model.Pool)
		return old == nil || old == row || old.Limit != row.Limit
	}
	return false
}
