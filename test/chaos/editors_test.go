package chaos

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/check"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	editorCount = 3
	// editEvery is the mean time between two changes of a client.
	editEvery = 400 * time.Millisecond
	// callWithin bounds one call; a client that has no answer by then asks another
	// node.
	callWithin = 3 * time.Second
	// tryAgain is how long a client waits before it does.
	tryAgain = 100 * time.Millisecond
)

// editors are the clients that change jobs while the damage is done.
type editors struct {
	t       *testing.T
	c       *cluster.Cluster
	records *cluster.Records
	cancel  context.CancelFunc
	group   sync.WaitGroup
	all     []*editor
}

// editor is one client, and the calls that it has made. Nobody else changes its
// job.
type editor struct {
	*editors
	r     *rand.Rand
	job   model.JobKey
	calls []check.Call
}

func startEditors(w *world) *editors {
	ctx, cancel := context.WithCancel(w.t.Context())
	e := &editors{t: w.t, c: w.c, records: w.load.records, cancel: cancel}
	for i := range editorCount {
		key := model.JobKey{Namespace: model.DefaultNamespace, Name: fmt.Sprintf("edit-%d", i)}
		one := &editor{editors: e, r: fork(w.r), job: key}
		e.all = append(e.all, one)
		e.group.Go(func() { one.edit(ctx) })
	}
	w.t.Cleanup(e.stop)
	return e
}

func (e *editors) stop() {
	e.cancel()
	e.group.Wait()
}

// edit makes one change after the other. Each is tried until there is an answer;
// every try is a call of its own.
func (e *editor) edit(ctx context.Context) {
	op := check.Apply // there is no job yet
	for n := 1; ctx.Err() == nil; n++ {
		mark := fmt.Sprintf("%s change %d", e.job, n)
		for ctx.Err() == nil && !e.try(ctx, op, mark) {
			pauseFor(ctx, tryAgain)
		}
		ops := []check.Op{check.Apply, check.Apply, check.Pause, check.Resume, check.Resume, check.Run, check.Run, check.Delete}
		if op == check.Delete {
			ops = ops[:1]
		}
		op = ops[e.r.IntN(len(ops))]
		pauseFor(ctx, time.Duration(e.r.Int64N(int64(2*editEvery))))
	}
}

// pauseFor returns after d, or when ctx ends.
func pauseFor(ctx context.Context, d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-ctx.Done():
	case <-timer.C:
	}
}

// try makes a call to some node, and reports whether there was an answer.
func (e *editor) try(ctx context.Context, op check.Op, mark string) bool {
	up := e.c.Up()
	if len(up) == 0 {
		return false
	}
	n := up[e.r.IntN(len(up))]
	ctx, cancel := context.WithTimeout(ctx, callWithin)
	defer cancel()
	spec := everySecond(e.job.Name, e.records)
	spec.Description = mark
	call := check.Call{Op: op, Job: e.job, Spec: &spec, Mark: mark, Node: n.Name, Wait: callWithin}
	err := call.Make(ctx, n.Client())
	e.calls = append(e.calls, call)
	return err == nil || check.Refused(err)
}

// tell adds to the evidence what the clients have asked for, and what there is of
// it now that they have stopped.
func (e *editors) tell(evidence *cluster.Evidence) {
	e.t.Helper()
	fates := map[check.Fate]int{}
	for _, one := range e.all {
		for _, call := range one.calls {
			fates[call.Fate]++
		}
		evidence.Calls = append(evidence.Calls, one.calls...)
	}
	e.t.Logf("clients: %d changes acknowledged, %d refused, the fate of %d unknown", fates[check.Done], fates[check.NotDone], fates[check.Unknown])
	if fates[check.Done] == 0 {
		e.t.Errorf("no change was acknowledged: %+v", e.all[0].calls)
	}
	ctx, cancel := context.WithTimeout(e.t.Context(), patience)
	defer cancel()
	if err := pollSlowly(ctx, func() error { return e.look(ctx, evidence) }); err != nil {
		e.t.Errorf("reading what the clients made: %v", err)
	}
}

// look reads the clients' jobs and their runs.
func (e *editors) look(ctx context.Context, evidence *cluster.Evidence) error {
	evidence.Jobs, evidence.Runs = nil, []model.Run{}
	client := e.c.Leader().Client()
	list, err := client.Jobs(ctx, model.DefaultNamespace, all, api.Read{Consistent: true})
	if err != nil {
		return err
	}
	for _, job := range list.Items {
		if !job.Deleting {
			evidence.Jobs = append(evidence.Jobs, check.Job{Key: job.Key(), Mark: job.Description, Paused: job.Paused})
		}
	}
	for _, one := range e.all {
		runs, err := client.Runs(ctx, api.RunFilter{Job: one.job.Name}, all, api.Read{Consistent: true})
		if err != nil && api.ErrorCode(err) != api.CodeNotFound { // the job may be deleted
			return err
		}
		evidence.Runs = append(evidence.Runs, runs.Items...)
	}
	return nil
}
