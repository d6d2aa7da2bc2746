package fsm

import (
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// WithRecords returns a disposable copy of a view that also has the runs and outcomes of some records, so that code
// that reads the state can explain them. The copy hides the same rows as v, and is not watched. A job that the state no
// longer knows appears as deleted.
//
// A run is left out if the view or an earlier record has one with the same ID, and likewise an outcome.
func WithRecords(v *View, records []Record) *View {
	return fork(v, func(c *change) {
		for i := range records {
			switch r := &records[i]; {
			case r.Run != nil && c.Run(r.Run.ID) == nil:
				putRecordedRun(c, r)
			case r.Fire != nil:
				putRecordedFire(c, r.Fire)
			}
		}
	})
}

// fork returns a copy of a view with the changes that edit makes.
func fork(v *View, edit func(*change)) *View {
	whole := v.Whole()
	db, cataloger := whole.rows.Fork(), catalog.Fork(whole.catalog)
	c := &change{View: View{rows: whole.rows, index: whole.index, known: whole.known, draft: newDraft(whole.rows)}}
	edit(c)
	c.draft.Commit(db, cataloger.Update)
	db.Commit()
	forked := &View{rows: db.Snapshot(), index: whole.index, known: whole.known, catalog: cataloger.Publish(), sealer: whole.sealer}
	if v.hidesAdminText {
		forked = forked.WithoutAdminText()
	}
	return forked.Within(v.Scope())
}

func putRecordedFire(c *change, f *model.Fire) {
	if c.Fire(f.JobKey(), f.ScheduledAt) == nil {
		knowJob(c, f.JobKey(), f.Version, f.Last())
		c.putFire(f)
	}
}

func putRecordedRun(c *change, r *Record) {
	knowJob(c, r.Run.JobKey(), r.Run.Version, r.Run.EndedAt)
	c.deleteRun(r.Run.ID) // the backlog may not have removed its shards yet
	c.put(tableRuns, r.Run)
	for _, t := range r.Tasks {
		c.putTask(t)
	}
	for _, s := range r.Shards {
		c.put(tableShards, s)
	}
	// After a restore, or after a deleted job was forgotten, another version may have the same number.
	if kept := c.Version(r.Run.JobKey(), r.Run.Version); r.Version != nil && (kept == nil || kept.CreatedAt != r.Version.CreatedAt) {
		c.putVersion(r.Version)
	}
}

// knowJob adds a deleted job, unless the state knows one of that name.
func knowJob(c *change, key model.JobKey, version uint64, at model.Time) {
	if c.Job(key) == nil && c.DeletedJob(key) == nil {
		c.put(tableDeleted, &model.DeletedJob{Job: model.Job{Namespace: key.Namespace, Name: key.Name, Version: version, DeletedAt: at}})
		c.putStats(c.statsFor(key))
	}
}
