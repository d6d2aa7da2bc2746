package report

import (
	"bytes"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/undone"
)

func TestTimesWhoseOutcomeARestoreHides(t *testing.T) {
	for _, hasArchive := range []bool{false, true} {
		w, job := newArchivingWorld(t, model.History{}), fsmtest.Key("a")
		report := func(kind fsm.ReportKind, outcome string) {
			w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
				AttemptRef: fsm.First(w.Store.Read().Held()).Ref(), Kind: kind, StartedAt: w.now, EndedAt: w.now, ExitResult: model.ExitResult{Outcome: outcome},
			}}})
		}
		// In the backup, one time is missed, one is active, and one is queued.
		w.skip("a", model.ReasonMissed, 1)
		w.skip("a", "", 1)
		report(fsm.ReportStarted, "")
		w.Do(model.OpSetPaused, fsm.SetPaused{At: w.now, Job: job, Paused: true})
		queued := fsm.BackfillJob{Job: job, Times: []fsm.BackfillTime{{Time: midnight - hour}}}
		w.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: w.now, Trigger: model.TriggerBackfill, Jobs: []fsm.BackfillJob{queued}})
		var backup bytes.Buffer
		if err := w.Store.Read().WriteBackup(&backup, model.BackupHeader{CreatedAt: w.now}); err != nil {
			t.Fatal(err)
		}
		w.now += hour / 60
		report(fsm.ReportEnded, model.AttemptSucceeded)
		w.now += hour
		w.Do(model.OpStageBackup, fsm.StageBackup{ID: "r", Data: backup.Bytes()})
		w.Do(model.OpRestoreBackup, fsm.RestoreBackup{At: w.now, ID: "r", Pieces: 1, RestoreOptions: model.RestoreOptions{Force: true}})
		w.Do(model.OpSetPaused, fsm.SetPaused{At: w.now, Job: job})
		w.Do(model.OpSetPaused, fsm.SetPaused{At: w.now + 1, Job: job, Paused: true}) // as if the operator checks the jobs first
		w.skip("a", model.ReasonRestored, 1)
		w.now += hour
		if run := fsm.First(w.Store.Read().ActiveRuns(job)); run != nil {
			t.Fatalf("run %s has started by itself", run.ID)
		}

		s, want := w.world.state(), []int{0, 4}
		if hasArchive { // it knows that only the active time has succeeded
			s, want = w.state(), []int{3, 0}
		}
		plan, err := s.ToMakeUp(MakeUpRequest{Range: model.Range{From: 1}})
		if err != nil {
			t.Fatal(err)
		}
		same(t, "the times that are taken and left out", []int{len(plan.Jobs[0].Times), plan.Undecided}, want)
		v, _ := s.WithReplacedRuns(job, 1, 10)
		same(t, "the times that health counts", undone.OfJob(v, job, 1, s.Now, 0).Count(), want[0]+want[1])
	}
}

// The run of a time is active in the backup, and succeeds before the restore. Its restored state then leaves memory.
func TestASuccessAfterTheBackupOutlivesTheRestoredRun(t *testing.T) {
	for _, isRequested := range []bool{false, true} {
		w, job := newArchivingWorld(t, model.History{Runs: 1}), fsmtest.Key("a")
		if isRequested {
			w.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: w.now, Trigger: model.TriggerBackfill, Jobs: []fsm.BackfillJob{{Job: job, Times: []fsm.BackfillTime{{Time: midnight - hour}}}}})
			w.Do(model.OpArmShards, fsm.ArmShards{At: w.now, Placements: []fsm.Placement{{AttemptRef: fsm.First(w.Store.Read().Pending()).Ref(), Node: "n1", Incarnation: 1}}})
		} else {
			w.skip("a", "", 1)
		}
		active := fsm.AttemptReport{AttemptRef: fsm.First(w.Store.Read().Held()).Ref(), Kind: fsm.ReportStarted, StartedAt: w.now}
		w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{active}})
		var backup bytes.Buffer
		if err := w.Store.Read().WriteBackup(&backup, model.BackupHeader{CreatedAt: w.now}); err != nil {
			t.Fatal(err)
		}
		w.now += hour / 60
		active.Kind, active.EndedAt, active.Outcome = fsm.ReportEnded, w.now, model.AttemptSucceeded
		w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{active}})
		w.now += hour / 60
		w.Do(model.OpStageBackup, fsm.StageBackup{ID: "r", Data: backup.Bytes()})
		w.Do(model.OpRestoreBackup, fsm.RestoreBackup{At: w.now, ID: "r", Pieces: 1, RestoreOptions: model.RestoreOptions{Force: true}})
		for i := 0; i < 2*model.NewestRuns && w.Store.Read().Run(active.RunID) != nil; i++ {
			w.run("a", model.AttemptSucceeded, 1)
			w.prune("a")
		}
		if w.Store.Read().Run(active.RunID) != nil {
			t.Fatal("the run is still in memory")
		}
		plan, err := w.state().ToMakeUp(MakeUpRequest{Range: model.Range{From: 1}})
		if err != nil || len(plan.Listed) > 0 {
			t.Errorf("with a request = %t, the heal lists %+v, %v", isRequested, plan.Listed, err)
		}
	}
}

func TestTheTimesOfARestoredPauseAreAskedAboutAfterTheResume(t *testing.T) {
	w, job := newArchivingWorld(t, model.History{}), fsmtest.Key("a")
	w.Do(model.OpSetPaused, fsm.SetPaused{At: w.now, Job: job, Paused: true})
	var backup bytes.Buffer
	if err := w.Store.Read().WriteBackup(&backup, model.BackupHeader{CreatedAt: w.now}); err != nil {
		t.Fatal(err)
	}
	w.now += hour + hour/2
	w.Do(model.OpStageBackup, fsm.StageBackup{ID: "r", Data: backup.Bytes()})
	w.Do(model.OpRestoreBackup, fsm.RestoreBackup{At: w.now, ID: "r", Pieces: 1, RestoreOptions: model.RestoreOptions{Force: true}})
	restoredAt := w.now
	w.skip("a", model.ReasonRestored, 1)
	w.now = restoredAt + hour/60
	for questions := range 2 {
		for _, s := range []*State{w.world.state(), w.state()} { // without and with the archive
			plan, err := s.ToMakeUp(MakeUpRequest{Range: model.Range{From: 1}})
			if err != nil || len(plan.Questions) != questions || len(plan.Listed) != questions {
				t.Errorf("the heal has the plan %+v, %v; want %d questions", plan, err, questions)
			}
		}
		w.Do(model.OpSetPaused, fsm.SetPaused{At: w.now, Job: job})
	}
}

// A job is paused in the backup. Before the restore, it is resumed, and a time before and a time after the backup fail.
func TestFailuresThatARestoredPauseHides(t *testing.T) {
	w, job := newArchivingWorld(t, model.History{}), fsmtest.Key("a")
	w.Do(model.OpSetPaused, fsm.SetPaused{At: w.now, Job: job, Paused: true})
	w.skip("a", model.ReasonPaused, 1)
	paused := w.now
	var backup bytes.Buffer
	if err := w.Store.Read().WriteBackup(&backup, model.BackupHeader{CreatedAt: w.now}); err != nil {
		t.Fatal(err)
	}
	w.now += hour / 60
	w.Do(model.OpSetPaused, fsm.SetPaused{At: w.now, Job: job})
	w.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: w.now, Trigger: model.TriggerHeal, Jobs: []fsm.BackfillJob{{Job: job, Times: []fsm.BackfillTime{{Time: paused}}}}})
	w.Do(model.OpArmShards, fsm.ArmShards{At: w.now, Placements: []fsm.Placement{{AttemptRef: fsm.First(w.Store.Read().Pending()).Ref(), Node: "n1", Incarnation: 1}}})
	w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
		AttemptRef: fsm.First(w.Store.Read().Held()).Ref(), Kind: fsm.ReportEnded, StartedAt: w.now, EndedAt: w.now, Outcome: model.AttemptFailed,
	}}})
	w.run("a", model.AttemptFailed, 1)
	w.now += hour
	w.Do(model.OpStageBackup, fsm.StageBackup{ID: "r", Data: backup.Bytes()})
	w.Do(model.OpRestoreBackup, fsm.RestoreBackup{At: w.now, ID: "r", Pieces: 1, RestoreOptions: model.RestoreOptions{Force: true}})
	w.skip("a", model.ReasonRestored, 2)

	plan, err := w.state().ToMakeUp(MakeUpRequest{Jobs: selectorOf(job), Range: model.Range{From: 1}, Again: true})
	if err != nil || len(plan.Jobs) != 1 {
		t.Fatal(plan, err)
	}
	heal := fsm.QueueBackfills{At: w.now, Trigger: model.TriggerHeal, Again: true, Undone: true, Anew: true, Jobs: []fsm.BackfillJob{{Job: job, Times: plan.Jobs[0].Times}}}
	same(t, "the times that are listed and queued", append([]int{len(plan.Listed)}, w.Do(model.OpQueueBackfills, heal).([]int)...), []int{2, 2})
}
