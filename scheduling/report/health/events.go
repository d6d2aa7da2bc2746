package health

import (
	"cmp"
	"slices"
	"sync"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/scheduling/report/internal/undone"
	"github.com/rota-scheduler/rota/scheduling/report/internal/waits"
)

// Refresh adds to the events of one message what is true now: the work that is not done, the command that makes it up,
// and the current cause of a wait. It changes the events, so the caller passes copies.
func (m *Monitor) Refresh(events []*model.Event) {
	v := m.Store.Read()
	r := &refresher{View: v, now: m.Clock(), undone: map[undoneKey]*model.Undone{}}
	r.waiting = sync.OnceValue(func() func(*model.Shard) string { return m.WaitingIn(v) })
	for _, e := range events {
		if job := v.Job(e.JobKey()); job != nil && !job.Deleting && !e.IsCondition() {
			r.refreshCause(e)
			r.addUndone(e)
		}
	}
}

// refresher refreshes the events of one message.
type refresher struct {
	*fsm.View
	now     model.Time
	waiting func() func(*model.Shard) string
	// undone holds the results for the events so far, and explained counts the waits that were examined.
	undone    map[undoneKey]*model.Undone
	explained int
}

type undoneKey struct {
	job  model.JobKey
	from model.Time
}

// refreshCause replaces the cause that the leader noted when a wait began. Other runs may be in the way by now.
func (r *refresher) refreshCause(e *model.Event) {
	var noted *model.Cause
	switch run := r.Run(e.RunID); {
	case e.Name == model.EventMissed:
		noted = cmp.Or(r.Fire(e.JobKey(), e.ScheduledAt), &model.Fire{}).Cause
	case e.Name != model.EventLate || run == nil:
	case run.State == model.RunPending && r.explained < maxExplainedWaits:
		r.explained++
		noted = waits.CauseOfShard(r.View, run, r.Shard(run.ID, run.Gate, 0), r.waiting())
		e.Cause = model.Scope{e.Namespace}.HideHolders(cmp.Or(noted.String(), e.Cause))
	default:
		noted = run.Cause
	}
	if noted != nil && slices.ContainsFunc(noted.Runs, func(id string) bool { return !r.RunActive(id) }) {
		e.Cause = model.WithoutHolders(e.Cause)
	}
}

// addUndone sets the fields Undone and Fix of a failure, a missed time or a recovery.
func (r *refresher) addUndone(e *model.Event) {
	if e.UndoneFrom != 0 && !e.Closed {
		key := undoneKey{e.JobKey(), e.UndoneFrom}
		if _, known := r.undone[key]; !known {
			r.undone[key] = undone.OfJob(r.View, key.job, key.from, r.now)
		}
		e.Undone = r.undone[key]
	}
	// A retry is better than a new run if it is the only way, or if it keeps work that has succeeded.
	failed := r.failedRunOf(e)
	switch {
	case failed != nil && (failed.FireTime() == 0 || r.Fire(e.JobKey(), failed.FireTime()).HadParams() || e.Undone.Count() == 1 && undone.RepeatedWork(r.View, failed) > 0):
		e.Fix = "rota retry " + failed.ID
	case e.Undone.NeedsRequest():
		e.Fix = e.Undone.Command(translation.ArgumentOf(e.JobKey()))
	}
}

// failedRunOf returns the failed run that an event concerns, if it has not been repeated and can be retried by itself.
func (r *refresher) failedRunOf(e *model.Event) *model.Run {
	id := e.RunID
	if e.Undone.Count() == 1 && e.Name == model.EventRecovered {
		id = cmp.Or(r.Fire(e.JobKey(), e.Undone.From), &model.Fire{}).RunID
	} else if e.Name != model.EventFailure {
		return nil
	}
	run := r.Run(id)
	if run == nil || run.State != model.RunFailed || run.Caller != nil {
		return nil
	}
	if successor, _ := r.SuccessorOf(run); successor != "" {
		return nil
	}
	return run
}
