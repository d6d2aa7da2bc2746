package fsm

import "math"

// load puts a row of a snapshot into a state that has no readers yet.
func (st *state) load(table string, row any) {
	if f, ok := row.(*Fire); ok {
		st.loadFire(f)
		return
	}
	layoutOf[table].put(st.db, row)
}

// finishLoading publishes what was loaded, and fills the catalog.
func (st *state) finishLoading() {
	st.closePage()
	st.rows = st.db.Publish()
	for _, table := range []string{tableJobs, tableDeleted, tableVersions, tableStats, tableFires, tableRuns} {
		for _, row := range st.rows.Ascend(primaryOf(table), nil, nil) {
			st.cataloger.Update(nil, row)
		}
	}
	st.catalog = st.cataloger.Publish()
}

// loadFire makes each page of the ledger once, since fires come in order.
func (st *state) loadFire(f *Fire) {
	if !st.loading.Continues(f) {
		st.closePage()
		last, _ := pageFor(st.db.Draft(), fireKey(f.JobKey(), math.MaxInt64))
		if last != nil && last.Entry(last.Len()-1).At >= f.ScheduledAt { // it is out of order
			layoutOf[tableFires].put(st.db, f)
			return
		}
	}
	st.loading.Add(f)
}

func (st *state) closePage() {
	if p := st.loading.Page(); p != nil {
		st.db.Set(primaryOf(tableFires), keyOfPage(p), p)
	}
}
