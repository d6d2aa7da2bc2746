package report

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const oneSecond = model.Time(time.Second)

func keepingOneRun(spec model.JobSpec) model.JobSpec {
	spec.History.Runs = 1
	return spec
}

// removedOf returns the report for a job whose last removed record has the given time.
func removedOf(job string, until model.Time) *api.Incomplete {
	return &api.Incomplete{CompleteFrom: until + oneSecond, Reason: api.IncompleteRemoved, Job: new(fsmtest.Key(job)), Jobs: 1}
}

// runByHand advances the clock by an hour, and runs a job without a schedule.
func (w *world) runByHand(job, id string) {
	w.now += hour
	w.Do(model.OpStartRun, fsm.StartRun{At: w.now, ID: id, Job: fsmtest.Key(job)})
	ref := fsm.First(w.Store.Read().Shards(id)).Ref()
	w.Do(model.OpArmShards, fsm.ArmShards{At: w.now, Placements: []fsm.Placement{{AttemptRef: ref, Node: "n1", Incarnation: 1}}})
	w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
		AttemptRef: fsm.First(w.Store.Read().Held()).Ref(), Kind: fsm.ReportEnded, StartedAt: w.now, EndedAt: w.now,
		ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded},
	}}})
}

func TestOnlyQueriesThatRemovedRunsMayMatchAreIncomplete(t *testing.T) {
	w := newWorld(t, keepingOneRun(hourly("a")), fsmtest.Spec("b"))
	w.run("a", model.AttemptFailed, 0)
	same(t, "before a removal", w.state().MissingRuns(catalog.RunQuery{}), nil)
	w.run("a", model.AttemptSucceeded, 0)
	w.run("a", model.AttemptSucceeded, 0)
	failed := []model.RunState{model.RunFailed}
	tests := map[string]struct {
		query catalog.RunQuery
		want  *api.Incomplete
	}{
		"all runs":                 {catalog.RunQuery{}, removedOf("a", midnight+2*hour)},
		"failures":                 {catalog.RunQuery{States: failed}, removedOf("a", midnight+hour)},
		"failures from that time":  {catalog.RunQuery{States: failed, Range: model.Range{From: midnight + hour}}, removedOf("a", midnight+hour)},
		"failures after that time": {catalog.RunQuery{States: failed, Range: model.Range{From: midnight + hour + oneSecond}}, nil},
		"before the first run":     {catalog.RunQuery{Range: model.Range{To: midnight + hour}}, nil},
		"active runs":              {catalog.RunQuery{States: []model.RunState{model.RunRunning}}, nil},
		"another trigger":          {catalog.RunQuery{Triggers: []string{model.TriggerManual}}, nil},
		"another job":              {catalog.RunQuery{Jobs: selectorOf(fsmtest.Key("b"))}, nil},
	}
	for name, tt := range tests {
		same(t, name, w.state().MissingRuns(tt.query), tt.want)
	}
	isolated := &State{View: w.Store.Read().Within(model.Scope{"other"}), Now: w.now}
	same(t, "another namespace's view", isolated.MissingRuns(catalog.RunQuery{}), nil)
}

func TestRunsRemovedBeforeAnUpgradeAreEstimated(t *testing.T) {
	w := &world{fsmtest.NewOf(t, int(model.FeatureRemovedHistory)-1), t, midnight}
	w.Register(w.now, "n1", 1, 100)
	w.Put(w.now, keepingOneRun(hourly("a")), fsmtest.Spec("b"))
	w.run("a", model.AttemptFailed, 0)
	w.run("a", model.AttemptSucceeded, 0)
	failures := catalog.RunQuery{States: []model.RunState{model.RunFailed}}
	w.Do(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format, At: w.now + oneSecond})
	w.run("a", model.AttemptSucceeded, 0)
	w.run("a", model.AttemptSucceeded, 0)
	same(t, "after the upgrade", w.state().MissingRuns(failures), removedOf("a", midnight+2*hour+oneSecond))
}

func TestRemovedOutcomesMakeListsIncompleteButNotTheAccount(t *testing.T) {
	w := newWorld(t, keepingOneRun(hourly("a")))
	w.run("a", model.AttemptFailed, 0)
	for range 11 {
		w.run("a", model.AttemptSucceeded, 0)
	}
	s, want := w.state(), removedOf("a", midnight+2*hour)
	ofResult := func(result model.RunState) catalog.FireQuery {
		return catalog.FireQuery{Class: func(c model.Class) bool { return c.Result() == result }}
	}
	same(t, "failed times", s.MissingFires(ofResult(model.RunFailed)), want)
	same(t, "cancelled times", s.MissingFires(ofResult(model.RunCancelled)), nil)
	same(t, "the last day", s.Summary(model.Selector{}, model.Day).Incomplete, want)
	same(t, "the last hour", s.Summary(model.Selector{}, model.Duration(hour)).Incomplete, nil)
	job := s.Catalog().Job(fsmtest.Key("a"))
	same(t, "a long grid", s.Grid(job, 50).Incomplete, want)
	same(t, "a short grid", s.Grid(job, 5).Incomplete, nil)
	same(t, "the account", s.Account(model.Selector{}, model.Range{}).Incomplete, nil)
}

func TestAnAccountIsIncompleteBeyondItsDailyTotals(t *testing.T) {
	w := newWorld(t, hourly("a"))
	for range 3 {
		w.skip("a", model.ReasonMissed, 24*210)
	}
	w.prune("a")
	s := w.state()
	from := s.Catalog().Job(fsmtest.Key("a")).Sums().From
	same(t, "all time", s.Account(model.Selector{}, model.Range{}).Incomplete, removedOf("a", from-oneSecond))
	same(t, "the kept days", s.Account(model.Selector{}, model.Range{From: from}).Incomplete, nil)
}

func TestWhyDoesNotDenyARemovedRun(t *testing.T) {
	w := newWorld(t, keepingOneRun(fsmtest.Spec("a")))
	w.runByHand("a", "r1")
	ranAt := w.now
	w.runByHand("a", "r2")
	s := w.state()
	job := s.Catalog().Job(fsmtest.Key("a"))
	why, err := s.WhyAt(job, ranAt.Seconds(), time.UTC)
	if err != nil || why.State != stateUnknown || !strings.Contains(strings.Join(why.Lines, " "), "may be missing from the history") {
		t.Errorf("at the time of the removed run: %+v, %v", why, err)
	}
	same(t, "the explanation", why.Incomplete, removedOf("a", ranAt))
	why, err = s.WhyAt(job, (ranAt + hour/2).Seconds(), time.UTC)
	if err != nil || why.State != stateNotDue || why.Incomplete != nil {
		t.Errorf("after the removed run: %+v, %v", why, err)
	}
	timeline, err := s.Timeline(TimelineQuery{Range: model.Range{From: midnight, To: s.Now}, Group: "job", Limit: 1, Bins: 1})
	if err != nil || timeline.Rows[0].KeptFrom != ranAt+1 {
		t.Errorf("the timeline is %+v, %v; want it kept from %d", timeline.Rows, err, ranAt+1)
	}
}

func TestARestoreMakesItsPeriodIncomplete(t *testing.T) {
	w := newWorld(t, fsmtest.Spec("kept"))
	w.runByHand("kept", "r1")
	var backup bytes.Buffer
	if err := w.Store.Read().WriteBackup(&backup, model.BackupHeader{CreatedAt: w.now}); err != nil {
		t.Fatal(err)
	}
	w.Put(w.now, hourly("discarded"))
	w.run("discarded", model.AttemptFailed, 0)
	ranAt := w.now
	w.now += hour
	w.Do(model.OpStageBackup, fsm.StageBackup{ID: "r", Data: backup.Bytes()})
	w.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now, ID: "n1", Status: model.NodeDraining})
	w.Do(model.OpRestoreBackup, fsm.RestoreBackup{At: w.now, ID: "r", Pieces: 1, RestoreOptions: model.RestoreOptions{Force: true}})
	want := &api.Incomplete{CompleteFrom: w.now + oneSecond, Reason: api.IncompleteRestored}
	w.Put(w.now+hour, hourly("discarded"))
	w.now += 60 * day
	w.Put(w.now, fsmtest.Spec("new"))

	s, discarded := w.state(), fsmtest.Key("discarded")
	same(t, "the runs of a job that was applied again", s.MissingRuns(catalog.RunQuery{Jobs: selectorOf(discarded)}), want)
	same(t, "outcomes", s.MissingFires(catalog.FireQuery{}), want)
	same(t, "the account", s.Account(model.Selector{}, model.Range{}).Incomplete, want)
	same(t, "backfills", s.MissingBackfills(fsmtest.Key("kept")), want)
	same(t, "versions", s.MissingVersions(fsmtest.Key("kept")), want)
	same(t, "notifications", s.MissingNotifications(0), want)
	same(t, "the audit log, which a restore keeps", s.MissingAudit(0, 0), nil)
	same(t, "runs before the backup", s.MissingRuns(catalog.RunQuery{Range: model.Range{To: midnight + hour}}), nil)
	same(t, "active runs", s.MissingRuns(catalog.RunQuery{States: []model.RunState{model.RunRunning}}), nil)
	same(t, "a much later job", s.MissingRuns(catalog.RunQuery{Jobs: selectorOf(fsmtest.Key("new"))}), nil)
	same(t, "the latest run before the restore", s.WhyJob(s.Catalog().Job(fsmtest.Key("kept")), time.UTC).Incomplete, want)
	why, err := s.WhyAt(s.Catalog().Job(discarded), ranAt.Seconds(), time.UTC)
	if err != nil || why.State != stateUnknown || why.Incomplete == nil || strings.Contains(strings.Join(why.Lines, " "), "backfill") {
		t.Errorf("at the time of a discarded run: %+v, %v", why, err)
	}
}
