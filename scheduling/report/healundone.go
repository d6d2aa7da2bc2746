package report

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/undone"
	"github.com/rota-scheduler/rota/transport/api"
)

// undoneTime is a scheduled time whose work is undone by accident. row and request may be nil.
type undoneTime struct {
	fsm.BackfillTime
	job     model.JobKey
	way     string
	row     *model.Fire
	request *model.Backfill
}

// ToMakeUp returns, by job, the times of a range that have failed, were cancelled or were missed, and describes the first
// [api.MaxUndoneTimes] of them. If node is not empty, it takes only the times that this node is involved in.
func (s *State) ToMakeUp(jobs model.Selector, r model.Range, node string) ([]*PastTimes, []api.UndoneTime, error) {
	plan, found := pastTimesByJob{}, map[model.JobKey]map[model.Time]undoneTime{}
	err := s.eachUndoneTime(jobs, r, model.Class.IsMishap, plan, func(t undoneTime) {
		queued := t.way == model.UndoneQueued // Apply leaves it out, and the caller can wait for it
		if node != "" && !queued && !s.involvesNode(t, node) {
			return
		}
		p := plan.of(t.job)
		if why := s.reasonToLeaveOut(t); why != "" && !queued {
			p.LeftOut, p.Note = p.LeftOut+1, why
			return
		}
		p.Times = append(p.Times, t.BackfillTime)
		if found[t.job] == nil {
			found[t.job] = map[model.Time]undoneTime{}
		}
		found[t.job][t.Time] = t
	})
	if err != nil {
		return nil, nil, err
	}
	s.noteSums(plan, jobs, r, model.Class.IsMishap, "earlier times are not included: see rota fires and rota backfill --again")
	all, listed := s.finishAll(plan), []api.UndoneTime{}
	for _, p := range all {
		for _, t := range p.Times {
			if u := found[p.JobKey][t.Time]; u.way != model.UndoneQueued && len(listed) < api.MaxUndoneTimes {
				listed = append(listed, s.describeUndone(u))
			}
		}
		if restored := s.restoredAt(s.Catalog().Job(p.JobKey), model.Range{From: p.First}); restored != 0 && len(p.Times) > 0 {
			warning := "a backup was restored at " + restored.Seconds() + `, so earlier times may have been made up after that backup: check "rota runs"`
			p.Note = strings.TrimSuffix(warning+"; "+p.Note, "; ")
		}
	}
	return all, listed, nil
}

// CountUndone counts the times of a range whose latest run has ended in one of the given ways. It returns nil if there
// are none.
func (s *State) CountUndone(jobs model.Selector, r model.Range, ways ...string) *model.Undone {
	u := &model.Undone{}
	hadRun := func(c model.Class) bool { return c.Outcome() == model.OutcomeRan && c.IsMishap() }
	err := s.eachUndoneTime(jobs, r, hadRun, pastTimesByJob{}, func(t undoneTime) {
		if slices.Contains(ways, t.way) {
			u.Add(t.way, 1, t.Time, t.Time)
		}
	})
	if u.Count() == 0 {
		return nil
	}
	u.Partial = err != nil
	return u
}

// UnscheduledFailures counts the failed runs of a range that have no scheduled time, and that no other run has repeated.
func (s *State) UnscheduledFailures(jobs model.Selector, r model.Range, node string) (count int) {
	for entry := range s.Catalog().Runs(catalog.RunQuery{Jobs: jobs, Range: r, States: []model.RunState{model.RunFailed}, Node: node}) {
		if run := entry.Row; run.FireTime() == 0 && run.Caller == nil {
			if successor, _ := s.SuccessorOf(run); successor == "" {
				count++
			}
		}
	}
	return count
}

// eachUndoneTime visits the undone times in the rows of the chosen classes, and those that have no such row. It notes in
// plan the times that it cannot determine.
func (s *State) eachUndoneTime(jobs model.Selector, r model.Range, class func(model.Class) bool, plan pastTimesByJob, visit func(undoneTime)) error {
	check := func(key model.JobKey, t fsm.BackfillTime, row *model.Fire) {
		request := s.Backfill(key, t.Time)
		if way := undone.WayOf(s.View, row, request); way != "" {
			visit(undoneTime{t, key, way, row, request})
		}
	}
	chosen := func(f *model.Fire) bool {
		return f.Until == 0 || fsm.UndoneAs(s.View, f, nil) != "" || f.HealedBy != ""
	}
	err := s.eachTimeOfRows(catalog.FireQuery{Jobs: jobs, Range: r, Class: class}, chosen, false, plan, func(row *model.Fire, t fsm.BackfillTime) {
		check(row.JobKey(), t, row)
	})
	for b := range s.otherRequests(jobs, r) {
		check(b.JobKey(), fsm.BackfillTime{Time: b.Time, Row: b.Row, Jitter: b.Jitter, Moved: b.Moved}, undone.RowOf(s.View, b))
	}
	return err
}

// otherRequests is undone.OtherRequests for all chosen jobs.
func (s *State) otherRequests(jobs model.Selector, r model.Range) iter.Seq[*model.Backfill] {
	return func(yield func(*model.Backfill) bool) {
		for j := range s.Catalog().Jobs(jobs, model.JobKey{}) {
			if j.Stats == nil || j.Stats.Backfills == 0 {
				continue
			}
			for b := range undone.OtherRequests(s.View, j.Key, r) {
				if !yield(b) {
					return
				}
			}
		}
	}
}

// latest returns the ID of the time's latest run, and the cause of its failure or of the skip. Both may be unknown.
func (t undoneTime) latest(v *fsm.View) (runID string, cause *model.Cause) {
	switch {
	case t.way == model.UndoneMissed:
		return "", t.row.Cause
	case t.request != nil && (t.row == nil || t.request.EndedAt >= t.row.EndedAt):
		return t.request.RunID, cmp.Or(v.Run(t.request.RunID), &model.Run{}).Failure
	}
	return t.row.RunID, t.row.Failure
}

func (s *State) describeUndone(t undoneTime) api.UndoneTime {
	runID, cause := t.latest(s.View)
	return api.UndoneTime{
		JobKey: t.job, Time: t.Time, State: t.way, RunID: runID, Cause: cause, Succeeded: undone.RepeatedWork(s.View, s.Run(runID)),
		MayHaveRun: t.way == model.UndoneFailed && (cause.Is(model.CauseNodeLost) || cause.Is(model.CauseResultLost)),
	}
}

// reasonToLeaveOut explains why a new run would be wrong for a time, or returns "".
func (s *State) reasonToLeaveOut(t undoneTime) string {
	runID, _ := t.latest(s.View)
	if t.request != nil && t.request.HadParams {
		return fmt.Sprintf(`the run for %s was given params: repeat it with "rota retry %s"`, t.Time.Seconds(), t.request.RunID)
	}
	if run := s.Run(runID); run == nil || run.LateResult == nil || run.LateResult.Counted {
		return ""
	}
	for shard := range s.Shards(runID) {
		if late := shard.LastAttempt().Late; shard.State == model.ShardFailed && late != nil && late.Outcome == model.AttemptSucceeded {
			return fmt.Sprintf(`a lost node has reported a success for %s that did not count: see "rota why %s"`, t.Time.Seconds(), runID)
		}
	}
	return ""
}

// involvesNode reports whether a time has failed on a node, was running there when it was stopped, was waiting for it,
// or was blocked by a run for which one of these is true.
func (s *State) involvesNode(t undoneTime, node string) bool {
	runID, cause := t.latest(s.View)
	if namesNode(cause, node) || s.runInvolvesNode(runID, node) {
		return true
	}
	return t.way == model.UndoneMissed && cause != nil && slices.ContainsFunc(cause.Runs, func(id string) bool { return s.runInvolvesNode(id, node) })
}

func (s *State) runInvolvesNode(id, node string) bool {
	with := s.WithRun(id)
	run := with.Run(id)
	if run == nil {
		return false
	}
	if run.Failure == nil || run.Failure.Node == "" {
		return slices.Contains(run.Nodes, node) || namesNode(run.Cause, node)
	}
	for shard := range with.Shards(id) { // the failure names only the first shard that has failed
		if shard.State == model.ShardFailed && with.NodeName(cmp.Or(shard.LastAttempt().Node, shard.NodeID)) == node {
			return true
		}
	}
	return run.Failure.Node == node
}

// namesNode reports whether a cause, which may be nil, blames a node. A node that a job's constraints exclude is not
// involved in that job.
func namesNode(cause *model.Cause, node string) bool {
	if cause == nil {
		return false
	}
	return cause.Node == node || slices.ContainsFunc(cause.Nodes, func(g model.NodeGroup) bool {
		return g.Kind != model.CauseConstraint && slices.Contains(g.Names, node)
	})
}
