package fsm

import (
	"math"
	"reflect"
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// catalog: it has the rows of the store, and no others.
func (a *audit) catalog() {
	c := a.v.Catalog()
	if c == nil {
		return
	}
	fires := slices.SortedFunc(scan[model.Fire](a.v, tableFires, indexID, nil), catalog.CompareFires)
	a.require(reflect.DeepEqual(fires, c.NewestFires(catalog.FireQuery{Range: model.Range{From: math.MinInt64}}, len(fires)+1)), "the catalog has other fires than the store")
	mishaps := slices.DeleteFunc(fires, func(f *model.Fire) bool { return !f.Class().IsMishap() })
	indexed := slices.SortedFunc(c.Mishaps(model.Selector{}, math.MinInt64, func(model.JobKey) bool { return true }), catalog.CompareFires)
	a.require(len(mishaps)+len(indexed) == 0 || reflect.DeepEqual(mishaps, indexed), "the catalog has other mishaps than the store")
	runs := slices.SortedFunc(a.v.AllRuns(""), catalog.CompareRuns)
	a.require(slices.Equal(runs, c.NewestRuns(catalog.RunQuery{}, len(runs)+1)), "the catalog has other runs than the store")
	jobs := len(a.jobs) + count(a.v.DeletedJobs())
	for j := range c.Jobs(model.Selector{}, model.JobKey{}) {
		jobs--
		var newest *model.JobVersion
		for version := range a.v.Versions(j.Key) {
			newest = version
		}
		a.require(j.Row == a.v.Job(j.Key) && j.Deleted == a.v.DeletedJob(j.Key) && j.Stats == a.v.Stats(j.Key) && j.Version == newest, "the catalog has %+v", j)
	}
	a.require(jobs == 0, "the catalog lacks %d jobs", jobs)
}

// ledger: results are those of the runs, counts are right, and a queue of backfills gets on.
func (a *audit) ledger() {
	for stats := range a.v.AllStats() {
		k := stats.JobKey()
		a.require(stats.Backfills == count(a.v.Backfills(k, 0)), "job %s counts %d backfills", k, stats.Backfills)
		a.require(a.jobs[k] != nil || stats.Fires == count(a.v.Fires(k)), "deleted job %s counts %d fires", k, stats.Fires)
		if First(a.v.QueuedBackfills(k)) != nil {
			a.require(a.jobs[k] != nil && (a.v.BackfillsBlocked(k) != "" || a.v.hasActiveRuns(k) || TimeToPlan(a.v, k) != nil), "nothing will start the backfills of job %s", k)
		}
		for f := range a.v.Fires(k) {
			if r := a.runs[f.RunID]; r != nil && f.Result != "" {
				a.require(f.Result == r.State, "run %s is %s, the ledger has %s", r.ID, r.State, f.Result)
			}
			a.require(f.Healed == 0 || f.Outcome == model.OutcomeSkipped, "fire %+v was healed", f)
		}
	}
}
