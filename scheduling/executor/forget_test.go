package executor

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// fullDisk refuses to forget, as the journal does while the disk is full.
type fullDisk struct {
	*processes
	full  bool
	tries int
}

func (f *fullDisk) Forget(ctx context.Context, ids ...string) error {
	f.mu.Lock()
	full := f.full
	f.tries++
	f.mu.Unlock()
	if full {
		return proc.ErrJournal
	}
	return f.processes.Forget(ctx, ids...)
}

func (f *fullDisk) fill(full bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.full = full
}

func (f *fullDisk) counts() (known, tries int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return len(f.known), f.tries
}

func onFullDisk(t *testing.T, test func(r *rig, disk *fullDisk)) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		disk := &fullDisk{processes: r.procs, full: true}
		r.cfg.Processes = disk
		r.grant()
		r.run()
		defer r.end()
		test(r, disk)
	})
}

// TestForgettingIsRepeated: by itself, and not at every reconcile.
func TestForgettingIsRepeated(t *testing.T) {
	onFullDisk(t, func(r *rig, disk *fullDisk) {
		ref := r.fire(job{name: "a"})
		r.after(time.Second + step)
		r.procs.end(ref, model.AttemptSucceeded)
		for range 60 {
			r.after(time.Second)
			r.grant()
			r.wakeReconciler()
		}
		if known, tries := disk.counts(); known != 1 || tries < 5 || tries > 8 {
			t.Errorf("%d results are known after %d tries in a minute", known, tries)
		}
		disk.fill(false)
		r.after(forgetAgain + step)
		if known, _ := disk.counts(); known != 0 {
			t.Errorf("%d results are still known", known)
		}
	})
}

// TestAResultIsNotTakenForTheNextRun: a run that has the ID of a forgotten one starts
// once the process manager has forgotten that, too.
func TestAResultIsNotTakenForTheNextRun(t *testing.T) {
	onFullDisk(t, func(r *rig, disk *fullDisk) {
		spec := model.JobSpec{Name: "j", History: model.History{Age: model.Duration(time.Second)}, Tasks: []model.Task{{Name: "t", Command: "x"}}}
		ref := model.AttemptRef{RunID: "run", Task: "t", Attempt: 1}
		r.runHere(spec, nil)
		r.procs.end(ref, model.AttemptSucceeded)
		r.after(5 * time.Second)
		r.apply(model.OpPruneHistory, fsm.PruneHistory{At: r.clock.Now(), Jobs: []model.JobKey{{Namespace: model.DefaultNamespace, Name: "j"}}})
		r.grant()
		r.runHere(spec, nil)
		r.after(time.Second)
		if run := r.store.Read().Run("run"); run.State.Ended() {
			t.Errorf("the second run %s without having been started", run.State)
		}
		disk.fill(false)
		for range 12 {
			r.after(time.Second)
			r.grant()
		}
		if got := r.procs.state(ref); got != proc.Running {
			t.Errorf("the second run's process is %q", got)
		}
		r.procs.end(ref, model.AttemptSucceeded)
		r.after(time.Second)
	})
}
