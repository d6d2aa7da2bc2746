package health

import (
	"cmp"
	"slices"
	"sync"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/redo"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/scheduling/report/internal/undone"
	"github.com/rota-scheduler/rota/scheduling/report/internal/waits"
)

// Refresh adds to the events of one message what is true now: the work that is not done, the command that makes it up,
// and the current cause of a wait. It changes the events, so the caller passes copies.
func (m *Monitor) Refresh(events []*model.Event) {
	v := m.Store.Read()
	r := &refresher{view: v, now: m.Clock(), undone: map[undoneKey]*model.Undone{}}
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
	view    *fsm.View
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
	switch run := r.view.Run(e.RunID); {
	case e.Name == model.EventMissed:
		noted = cmp.Or(r.view.Fire(e.JobKey(), e.ScheduledAt), &model.Fire{}).Cause
	case e.Name != model.EventLate || run == nil:
	case run.State == model.RunPending && r.explained < maxExplainedWaits:
		r.explained++
		noted = waits.CauseOfShard(r.view, run, r.view.Shard(run.ID, run.Gate, 0), r.waiting())
		e.Cause = model.Scope{e.Namespace}.HideHolders(cmp.Or(noted.String(), e.Cause))
	default:
		noted = run.Cause
	}
	if noted != nil && slices.ContainsFunc(noted.Runs, func(id string) bool { return !r.view.RunActive(id) }) {
		e.Cause = model.WithoutHolders(e.Cause)
	}
}

// addUndone sets the fields Undone and Fix of a failure, a missed time or a recovery.
func (r *refresher) addUndone(e *model.Event) {
	if e.UndoneFrom != 0 && (!e.Closed || e.RunID != "") { // a closed alert without a run was dismissed
		key := undoneKey{e.JobKey(), e.UndoneFrom}
		if _, known := r.undone[key]; !known {
			sums := cmp.Or(r.view.Catalog().Job(key.job).Sums(), &model.Sums{})
			r.undone[key] = undone.OfJob(r.view, key.job, key.from, r.now, sums.Until)
		}
		e.Undone = r.undone[key]
	}
	failed := r.failedRunOf(e)
	switch {
	case failed != nil && r.hasDoubts(failed):
		e.Fix = "rota why " + failed.ID
	case failed != nil:
		e.Fix = "rota retry " + failed.ID
	case e.Undone.NeedsRequest():
		e.Fix = e.Undone.Command(translation.ArgumentOf(e.JobKey()))
	}
}

// hasDoubts reports whether a plain retry of a run would be questioned or refused.
func (r *refresher) hasDoubts(run *model.Run) bool {
	plan, err := (&redo.Planner{View: r.view, Now: r.now}).Run(run, redo.Retry{})
	return err != nil || len(plan.Doubts)+len(plan.Notes) > 0
}

// failedRunOf returns the run of a failure if only a retry can repeat it, and no other run has done so.
func (r *refresher) failedRunOf(e *model.Event) *model.Run {
	run := r.view.Run(e.RunID)
	if e.Name != model.EventFailure || run == nil || run.State != model.RunFailed || run.Caller != nil {
		return nil
	}
	if t := run.FireTime(); t != 0 && !run.Side && !r.view.Fire(run.JobKey(), t).HadParams() {
		return nil
	}
	if successor, _ := r.view.SuccessorOf(run); successor != "" {
		return nil
	}
	return run
}
