package fsm

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

func (l *lab) losses() model.HistoryLosses {
	if losses := l.view().Settings().Losses; losses != nil {
		return *losses
	}
	return model.HistoryLosses{}
}

// coversRun reports whether the state admits that a run is missing.
func (l *lab) coversRun(r *model.Run) bool {
	until := r.EndedAt
	if clock := l.view().Settings().Clock; clock != nil && clock.Index > r.ModifyIndex {
		until = 1 // its time is that of another clock, which TestRemovedRunsDoNotLieAheadOfAClockThatWasSetBack covers
	}
	stats := l.view().Stats(r.JobKey())
	return l.losses().Forgotten >= until || stats != nil && slices.ContainsFunc(stats.Removed, func(removed model.RemovedRuns) bool {
		return removed.State == r.State && removed.Trigger == r.Trigger && removed.From <= r.CreatedAt && removed.Until >= until
	})
}

// The test keeps its own list of ended runs, so it finds any command that removes one without a record.
func TestEveryRemovedRunIsRecorded(t *testing.T) {
	steps, removed := 1500, 0
	if testing.Short() {
		steps = 700
	}
	for seed, budget := range []int{5000, 4} {
		a := newAuthor(newLab(t), uint64(seed))
		a.setBudget(budget)
		var ended []*model.Run
		for step := range steps {
			op, command := a.step()
			a.apply(op, command)
			a.apply(model.OpContinueBacklog, ContinueBacklog{At: a.now})
			for _, r := range ended {
				if a.view().Run(r.ID) != nil {
					continue
				}
				removed++
				if !a.coversRun(r) {
					t.Fatalf("seed %d, step %d: %T removed run %s without a record: %+v; the job has %+v", seed, step, command, r.ID, r, a.view().Stats(r.JobKey()))
				}
			}
			ended = slices.DeleteFunc(slices.Collect(a.view().AllRuns("")), func(r *model.Run) bool { return !r.State.Ended() })
		}
	}
	if removed < 20 {
		t.Errorf("only %d runs were removed", removed)
	}
}

// keepingOneRun returns a lab whose job a has failed once and then succeeded, so that the failure is removed.
func keepingOneRun(t *testing.T) (l *lab, failedAt model.Time) {
	l = newLab(t)
	l.node("n1", 1)
	job := spec("a", 0)
	job.History.Runs = 1
	l.put(job)
	l.now += 60 * minute
	l.succeed("a", "r1", true)
	failedAt = l.view().Run("r1").EndedAt
	l.now += minute
	l.succeed("a", "r2", false)
	return l, failedAt
}

func TestADeletedJobStaysKnownWhileItsRunsAreMissing(t *testing.T) {
	l, _ := keepingOneRun(t)
	last := l.view().Run("r2").EndedAt
	l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("a")})
	l.pruneAfter(30 * model.Day)
	if stats := l.view().Stats(key("a")); stats == nil || len(stats.Removed) != 2 || l.losses().Forgotten != 0 {
		t.Fatalf("after a month, the job has %+v and the cluster has %+v", stats, l.losses())
	}
	l.pruneAfter(model.KeptSumDays * model.Day)
	if l.view().DeletedJob(key("a")) != nil || l.losses().Forgotten != last {
		t.Errorf("after 400 more days, the cluster has %+v; want the job forgotten, and its last run at %s", l.losses(), last)
	}
}

func TestRemovedRunsDoNotLieAheadOfAClockThatWasSetBack(t *testing.T) {
	l, _ := keepingOneRun(t)
	l.setClock(model.Duration(-30*minute), false)
	setTo := l.now
	l.now += minute
	l.succeed("a", "r3", false) // this removes r2, which ended in what is now the future
	for _, removed := range l.view().Stats(key("a")).Removed {
		if removed.Until != setTo {
			t.Errorf("the %s runs are removed until %s; want %s", removed.State, removed.Until, setTo)
		}
	}
}

func TestUpgradesAndRestoresRecordTheirLosses(t *testing.T) {
	l := emptyLab(t)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: int(model.FeatureRemovedHistory) - 1})
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.Format, At: start})
	backup := l.backedUp()
	l.now += minute
	check := func(what string, want model.HistoryLosses) {
		t.Helper()
		if diff := cmp.Diff(want, l.losses()); diff != "" {
			t.Errorf("after %s (-want +got):\n%s", what, diff)
		}
	}
	l.mustRestore(backup, model.RestoreOptions{NoHistory: true})
	check("a restore without history", model.HistoryLosses{Unrecorded: start, RestoredAt: l.now})
	l.now += minute
	l.mustRestore(backup, model.RestoreOptions{})
	check("a restore", model.HistoryLosses{Unrecorded: start, RestoredFrom: start, RestoredAt: l.now})
	l.now += minute
	backup = l.backedUp()
	l.must(model.OpNameCluster, NameCluster{Cluster: "another"})
	l.mustRestore(backup, model.RestoreOptions{})
	check("a restore of a restored cluster", model.HistoryLosses{Unrecorded: start, RestoredFrom: start, RestoredAt: l.now, Moved: l.now})
}

func TestAnExpiredBackfillRequestIsRecorded(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(withAgeLimit(spec("a", 1)))
	l.backfill(QueueBackfills{Trigger: model.TriggerBackfill}, second)
	l.endOldest(model.AttemptSucceeded)
	ended := l.view().Backfill(key("a"), second).EndedAt
	l.pruneAfter(30 * model.Day)
	if got := l.view().Stats(key("a")).BackfillsRemovedUntil; got != ended || l.view().Backfill(key("a"), second) != nil {
		t.Errorf("requests are removed until %s; want %s", got, ended)
	}
}

func TestAFullAuditLogReportsItsOldestRow(t *testing.T) {
	l := newLab(t)
	l.put(spec("a", 0))
	for i := range MaxAuditRows + 2 {
		if got := AuditRemovedUntil(l.view()); i < MaxAuditRows && got != 0 {
			t.Fatalf("%d rows count as removed until %s", i, got)
		}
		l.actor = &model.Actor{Kind: model.ActorToken, Name: "ann", At: start + model.Time(i)}
		l.must(model.OpSetPaused, SetPaused{At: l.now, Job: key("a"), Paused: i%2 == 0})
	}
	for _, v := range []*View{l.view(), l.view().Within(model.Scope{model.DefaultNamespace})} {
		if got := AuditRemovedUntil(v); got != start+2 {
			t.Errorf("rows are removed until %d; want %d", got, start+2)
		}
	}
}

func TestAFullHistoryOfEventsReportsItsOldestEvent(t *testing.T) {
	c := newLab(t).store.state.Load().change(2)
	record := func(namespace string, n int) {
		for i := range n {
			recordClusterEvent(c, model.ClusterEvent{At: start + model.Time(i), Kind: model.ClusterEventProblemStarted, Namespace: namespace})
		}
	}
	record("busy", maxEventsOfClass+2)
	record("quiet", 1)
	for namespace, want := range map[string]model.Time{"": start + 2, "busy": start + 2, "quiet": 0} {
		if got := ClusterEventsRemovedUntil(&c.View, namespace); got != want {
			t.Errorf("the events of %q are removed until %d; want %d", namespace, got, want)
		}
	}
}

func TestOnlyOldAuditRowsAreAbbreviated(t *testing.T) {
	for format, want := range map[int]bool{int(model.FeatureAuditedObjects) - 1: true, model.Format: false} {
		for _, name := range []string{"short", fmt.Sprintf("%060d", 0)} {
			l := emptyLab(t)
			l.must(model.OpRaiseFormat, RaiseFormat{Format: format})
			cmd := model.PutJobs{At: l.now}
			for i := range 6 {
				cmd.Jobs = append(cmd.Jobs, model.PutJob{Spec: spec(fmt.Sprint(name, i), 0)})
			}
			l.auditedBy(model.OpPutJobs, cmd)
			if got := slices.ContainsFunc(slices.Collect(l.view().Audit()), IsAbbreviated); got != want {
				t.Errorf("format %d, jobs named %s: abbreviated is %v; want %v", format, name, got, want)
			}
		}
	}
}
