package report

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/redo"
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
	plan    *redo.Plan
}

// wayNotRun is the way of a time that a backfill selects because it has had no run.
const wayNotRun = "not_run"

func timeOfRequest(b *model.Backfill) fsm.BackfillTime {
	return fsm.BackfillTime{Time: b.Time, Row: b.Row, Jitter: b.Jitter, Moved: b.Moved}
}

// ToHeal returns the past times that were skipped for one of the reasons. Without any, it takes the times whose work is
// owed; see [model.SkipKind].
func (s *State) ToHeal(req MakeUpRequest, reasons []string) (*MakeUps, error) {
	p := s.planner(req, func(c model.Class) bool {
		return c.Outcome() == model.OutcomeSkipped && (slices.Contains(reasons, c.Reason()) || len(reasons) == 0 && model.SkipKindOf(c.Reason()).Owed)
	}, "heal")
	if len(reasons) > 0 {
		p.flags = []string{"--reason", strings.Join(reasons, ",")}
	}
	everyRow := func(*model.Fire) bool { return true }
	err := p.state.eachTimeOfRows(p.query, everyRow, slices.Contains(reasons, model.ReasonCalendar), p.plan, func(row *model.Fire, t fsm.BackfillTime) {
		skipped := undoneTime{BackfillTime: t, job: row.JobKey(), way: model.OutcomeSkipped, row: row, request: p.state.Backfill(row.JobKey(), t.Time)}
		switch {
		case p.isArchived(skipped.request):
			p.plan.of(skipped.job).LeftOut++
		case skipped.request.Counted().Run().RunID != "" || skipped.request != nil && skipped.request.Queued:
			skipped.way = model.UndoneQueued
			fallthrough
		default:
			p.add(skipped)
		}
	})
	p.noteMissingRows(p.plan, p.query)
	return p.finish(err, false)
}

// ToMakeUp returns the times that have failed, were cancelled or were missed.
func (s *State) ToMakeUp(req MakeUpRequest) (*MakeUps, error) {
	p := s.planner(req, model.Class.IsMishap, "heal", "--undone")
	err := p.state.eachUndoneTime(p.query, p.plan, func(t undoneTime) {
		if req.Node == "" || t.way == model.UndoneQueued || p.state.involvesNode(t, req.Node) {
			p.add(t)
		}
	})
	p.noteMissingRows(p.plan, p.query)
	return p.finish(err, true)
}

// ToRepeat returns the times of one job whose latest run has failed. It does not consult the schedules.
func (s *State) ToRepeat(req MakeUpRequest, parallel int) (*MakeUps, error) {
	key := model.JobKey{Namespace: req.Jobs.Namespace, Name: req.Jobs.Name}
	if err := s.CheckBackfill(key, req.Params); err != nil {
		return nil, err
	}
	if err := checkParallel(s.LatestVersion(key).Spec(), parallel); err != nil {
		return nil, err
	}
	p := s.planner(req, func(c model.Class) bool { return c.Result() == model.RunFailed }, "backfill", "--failed")
	p.plan.of(key)
	for b := range p.state.Backfills(key, req.From) {
		row := undone.RowOf(p.state.View, b)
		t := undoneTime{BackfillTime: timeOfRequest(b), job: key, way: model.UndoneFailed, row: row, request: b}
		switch {
		case !req.Has(b.Time):
		case (b.UnlessDone || b.HadParams || fsm.LatestRun(row, b).Result == model.RunFailed) && (b.Queued || p.state.RunActive(b.RunID)):
			t.way = model.UndoneQueued
			p.add(t)
		case fsm.HasFailed(p.state.View, row, b, true):
			p.add(t)
		case fsm.IsOnlyCovered(p.state.View, row, b):
			p.plan.of(key).Covered++
		}
	}
	everyRow := func(f *model.Fire) bool {
		return p.state.Backfill(key, f.ScheduledAt) == nil && fsm.HasFailed(p.state.View, f, nil, false)
	}
	err := p.state.eachTimeOfRows(p.query, everyRow, false, p.plan, func(row *model.Fire, t fsm.BackfillTime) {
		p.add(undoneTime{BackfillTime: t, job: key, way: model.UndoneFailed, row: row})
	})
	p.noteMissingRows(p.plan, p.query)
	return p.finish(err, true)
}

// CountUndone counts the times of a range whose latest run has ended in one of the given ways. It returns nil if there
// are none.
func (s *State) CountUndone(jobs model.Selector, r model.Range, ways ...string) *model.Undone {
	u := &model.Undone{}
	hadRun := func(c model.Class) bool { return c.Outcome() == model.OutcomeRan && c.IsMishap() }
	q := catalog.FireQuery{Jobs: jobs, Range: r, Class: hadRun}
	past := s.withPastTimes(q, maxTimes)
	err := past.state.eachUndoneTime(q, pastTimesByJob{}, func(t undoneTime) {
		if slices.Contains(ways, t.way) {
			u.Add(t.way, 1, t.Time, t.Time)
		}
	})
	if u.Count() == 0 {
		return nil
	}
	u.Partial = err != nil || past.truncated
	return u
}

// UnscheduledFailures counts the failed runs of a request's range that have no time in the ledger, and that no other run
// has repeated. It counts at most maxTimes archived runs.
func (s *State) UnscheduledFailures(req MakeUpRequest) (count int) {
	q := catalog.RunQuery{Jobs: req.Jobs, Range: req.Range, States: catalog.FailureStates(), FailureGroup: catalog.AnyFailure, Node: req.Node, Triggers: unscheduled}
	var runs []*model.Run
	if keys := s.archivedJobs(req.Jobs, req.From, runsLeftUntil); len(keys) > 0 {
		runs, _ = s.archived().Runs(keys, &q, 0, maxTimes)
	}
	for entry := range s.Catalog().Runs(q) {
		runs = append(runs, entry.Row)
	}
	for _, run := range runs {
		if run.FireTime() != 0 && !run.Side || run.Caller != nil {
			continue
		}
		if successor, _ := s.SuccessorOf(run); successor == "" {
			count++
		}
	}
	return count
}

// eachUndoneTime visits the undone times in the rows that match a query, and those that have no such row. It notes in
// plan the times that it cannot determine, and those that are covered.
func (s *State) eachUndoneTime(q catalog.FireQuery, plan pastTimesByJob, visit func(undoneTime)) error {
	check := func(key model.JobKey, t fsm.BackfillTime, row *model.Fire) {
		request := s.Backfill(key, t.Time)
		if way := undone.WayOf(s.View, row, request); way != "" {
			visit(undoneTime{BackfillTime: t, job: key, way: way, row: row, request: request})
		} else if fsm.IsOnlyCovered(s.View, row, request) {
			plan.of(key).Covered++
		}
	}
	chosen := func(f *model.Fire) bool {
		if f.Until != 0 && f.HealedBy == "" && fsm.IsOnlyCovered(s.View, f, nil) {
			_, count := s.timesOf(f, q.Range, 0)
			plan.of(f.JobKey()).Covered += count
		}
		return f.Until == 0 || f.HealedBy != "" || undone.WayOfRow(s.View, f) != ""
	}
	err := s.eachTimeOfRows(q, chosen, false, plan, func(row *model.Fire, t fsm.BackfillTime) {
		check(row.JobKey(), t, row)
	})
	for b := range s.otherRequests(q.Jobs, q.Range) {
		check(b.JobKey(), timeOfRequest(b), undone.RowOf(s.View, b))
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
	switch runID = fsm.LatestRun(t.row, t.request).RunID; {
	case t.way == wayNotRun:
		return "", nil
	case t.way == model.UndoneMissed || t.way == model.OutcomeSkipped:
		return "", t.row.Cause
	case t.row != nil && t.row.RunID == runID:
		return runID, t.row.Failure
	case runID == "": // only a side run has failed
		runID = t.request.Run().RunID
	}
	return runID, cmp.Or(v.Run(runID), &model.Run{}).Failure
}

func (s *State) describeUndone(t undoneTime) api.UndoneTime {
	runID, cause := t.latest(s.View)
	return api.UndoneTime{
		JobKey: t.job, Time: t.Time, State: t.way, RunID: runID, Cause: cause, Succeeded: undone.SucceededWork(s.View, s.Run(runID)),
		MayHaveRun: t.way == model.UndoneFailed && (cause.Is(model.CauseNodeLost) || cause.Is(model.CauseResultLost)),
	}
}

// healCommand returns the command that previews the make-up of one time. job names the job on the command line.
func healCommand(job string, at model.Time) string {
	return (&model.Undone{From: at}).Command(job) + " --to " + at.Add(model.Duration(time.Second)).Seconds()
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
