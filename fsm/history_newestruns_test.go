package fsm

import (
	"fmt"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// withAgeLimit returns a spec whose newest runs expire like the others.
func withAgeLimit(s model.JobSpec) model.JobSpec {
	s.History.Age = model.DefaultHistoryAge
	return s
}

// pruneAfter lets time pass, and prunes as the leader does. One command for each job must leave nothing to prune.
func (l *lab) pruneAfter(d model.Duration) {
	l.t.Helper()
	l.now = l.now.Add(d)
	for stats := range l.view().AllStats() {
		if l.view().Prunable(stats, l.now) {
			l.must(model.OpPruneHistory, PruneHistory{At: l.now, Jobs: []model.JobKey{stats.JobKey()}})
		}
	}
	for stats := range l.view().AllStats() {
		if l.view().Prunable(stats, l.now) {
			l.t.Errorf("job %s would be pruned again", stats.Job)
		}
	}
	checkInvariants(l.t, l.view())
}

// failedFires gives job "a" eight scheduled runs that have failed.
func (l *lab) failedFires(history model.History) (runs []*model.Run) {
	l.node("n1", 1)
	s := spec("a", 1)
	s.History = history
	l.put(s)
	for range 8 {
		run := l.fireNow()
		l.took(l.report(l.gate(run), ReportEnded, model.AttemptFailed))
		runs = append(runs, run)
	}
	return runs
}

func TestTheNewestRunsStayRegardlessOfTheirAge(t *testing.T) {
	for name, c := range map[string]struct {
		format  RaiseFormat
		history model.History
		kept    int
	}{
		"default":    {RaiseFormat{Format: model.Format}, model.History{}, 5},
		"few runs":   {RaiseFormat{Format: model.Format}, model.History{Runs: 2}, 2},
		"outcomes":   {RaiseFormat{Format: model.Format}, model.History{Outcomes: model.Day}, 5},
		"age":        {RaiseFormat{Format: model.Format}, model.History{Age: model.DefaultHistoryAge}, 0},
		"old format": {RaiseFormat{Format: 8}, model.History{}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			l := emptyLab(t)
			l.must(model.OpRaiseFormat, c.format)
			runs := l.failedFires(c.history)
			l.pruneAfter(90 * model.Day)
			v := l.view()
			for i, r := range runs {
				got := []bool{v.Run(r.ID) != nil, v.Fire(key("a"), r.ScheduledAt) != nil, v.KeepsOutput(model.RunRef{ID: r.ID, CreateIndex: r.CreateIndex})}
				if want := i >= len(runs)-c.kept; slices.Contains(got, !want) {
					t.Errorf("run %d, its outcome and its output are kept: %v, want %v", i, got, want)
				}
			}
		})
	}
}

func TestAnOldRunCanBeRetriedUntilItIsDisplaced(t *testing.T) {
	l := newLab(t)
	runs := l.failedFires(model.History{})
	for i := range 2 * model.KeptVersions {
		s := spec("a", 0)
		s.Description = fmt.Sprint(i)
		l.put(s)
	}
	l.pruneAfter(90 * model.Day)
	l.took(l.retry(runs[7].ID, 1))
	l.pruneAfter(model.Day)
	l.endOldest(model.AttemptSucceeded)
	if f := l.view().Fire(key("a"), runs[7].ScheduledAt); f == nil || f.Result != model.RunSucceeded {
		t.Errorf("the outcome after the retry is %+v", f)
	}
	l.backfill(QueueBackfills{Trigger: model.TriggerBackfill}, second)
	l.endOldest(model.AttemptFailed)
	l.pruneAfter(90 * model.Day)
	if stats := l.view().Stats(key("a")); stats.Runs != 5 || stats.Fires != 4 || stats.Backfills != 1 {
		t.Errorf("after a backfill, the job keeps %+v", stats)
	}
	l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("a")})
	l.pruneAfter(500 * model.Day)
	if stats := l.view().Stats(key("a")); stats != nil {
		t.Errorf("the deleted job keeps %+v", stats)
	}
}

func TestTheWorkspacesOfKeptRunsExpire(t *testing.T) {
	l, called := failedChildLab(t, true)
	for _, want := range []int{2, 0} {
		l.pruneAfter(4 * model.Day)
		if got := len(slices.Collect(l.view().WorkspaceRuns("n1"))); got != want || l.view().Run(called) == nil {
			t.Fatalf("%d runs have a workspace, want %d; the called run is %+v", got, want, l.view().Run(called))
		}
	}
	l.wantRefusal(l.resumeWith("r", false), "its workspace has expired")
	l.took(l.resumeWith("r", false, "fetch"))
	l.exit("r", "fetch", "n1", 0)
	l.wantSharingChild()
}
