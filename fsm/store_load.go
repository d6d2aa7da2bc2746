package fsm

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/internal/storage"
	"github.com/rota-scheduler/rota/fsm/ledger"
	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// load puts a row of a snapshot into a state that has no readers yet.
func (st *state) load(table table, row any) {
	if f, ok := row.(*model.Fire); ok {
		st.fires.load(st.db, f)
		return
	}
	layoutOf[table].Put(st.db, row)
}

// finishLoading commits what was loaded, and fills the catalog.
func (st *state) finishLoading() {
	st.fires.flush(st.db)
	st.db.Commit()
	st.readSettings()
	for _, table := range []table{tableJobs, tableDeleted, tableVersions, tableStats, tableFires, tableRuns} {
		for _, row := range st.db.Draft().Ascend(primaryOf(table), nil, nil) {
			st.cataloger.Update(nil, row)
		}
	}
	st.cataloger.Compact()
}

// fireLoader makes each page of the ledger once, as long as fires come in order. Any rota writes them so.
type fireLoader struct {
	open ledger.Builder
	// full are put into the database at the end. Keys that were made one by one, among the garbage of millions of
	// rows, would each keep a piece of memory from going back to the system.
	full []*ledger.Page
	last *model.Fire
	// flushed: further fires are written one by one.
	flushed bool
}

func (l *fireLoader) load(db *memstore.DB, f *model.Fire) {
	if l.last != nil && cmp.Or(catalog.CompareKeys(l.last.JobKey(), f.JobKey()), cmp.Compare(l.last.ScheduledAt, f.ScheduledAt)) >= 0 {
		l.flush(db)
	}
	if l.flushed {
		layoutOf[tableFires].Put(db, f)
		return
	}
	if !l.open.Continues(f) {
		l.closePage()
	}
	l.open.Add(f)
	l.last = f
}

func (l *fireLoader) closePage() {
	if p := l.open.Page(); p != nil {
		l.full = append(l.full, p)
	}
}

func (l *fireLoader) flush(db *memstore.DB) {
	l.closePage()
	for p := range memstore.Interleaved(l.full) {
		db.Set(primaryOf(tableFires), storage.KeyOfPage(p), p)
	}
	*l = fireLoader{flushed: true}
}
