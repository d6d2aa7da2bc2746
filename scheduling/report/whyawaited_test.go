package report

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAWaitIsRepairedOnceItsTimeIsMadeUp(t *testing.T) {
	waiting := fsmtest.Spec("b")
	waiting.Tasks[0] = model.Task{Name: "main", Driver: model.DriverWait, Other: &model.OtherJob{Job: "a"}, Timeout: model.Duration(hour)}
	w := newWorld(t, hourly("a"), waiting)
	w.run("a", model.AttemptFailed, 0)
	w.Do(model.OpStartRun, fsm.StartRun{At: w.now, ID: "r", Job: waiting.Key(), Time: midnight + hour})
	same(t, "after the failure", w.state().isWaitRepaired(&waiting.Tasks[0], "r"), false)
	failed := fsm.BackfillJob{Job: fsmtest.Key("a"), Times: []fsm.BackfillTime{{Time: midnight + hour}}}
	w.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: w.now + 1, Trigger: model.TriggerBackfill, Again: true, Jobs: []fsm.BackfillJob{failed}})
	same(t, "during the make-up", w.state().isWaitRepaired(&waiting.Tasks[0], "r"), true)
}

func TestWhySuggestsStoppingOnlyABlockingRunThatIsSlow(t *testing.T) {
	job := hourly("a")
	job.Schedules[0].Overlap, job.ExpectedDuration = model.OverlapForbid, model.Duration(2*hour)
	w := newWorld(t, job)
	w.skip("a", "", 1)
	gate := fsm.First(w.Store.Read().Held())
	w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
		AttemptRef: gate.Ref(), Kind: fsm.ReportStarted, StartedAt: w.now,
	}}})
	w.skip("a", model.ReasonOverlap, 1)
	w.why("a", (midnight + 2*hour).Seconds(), "To run it now: rota heal a")
	w.now += 2 * hour
	w.why("a", (midnight + 2*hour).Seconds(), "To stop that run: rota cancel "+gate.RunID)
}
