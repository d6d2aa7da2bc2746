package leader

import (
	"context"
	"errors"
	"maps"
	"math"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

const (
	// maxDecisions is the number of decisions at which a pass stops collecting, which limits the size of a log entry.
	maxDecisions = 512
	// gather is how far beyond the horizon a pass looks, so that fires with nearby times share a log entry. Keep it
	// below 500 ms. Most jobs are due on a whole second, so their entries are written 5.5 s to 5.8 s earlier. That is
	// between two whole seconds, when the nodes are not busy starting jobs.
	gather = 300 * time.Millisecond
	// brokenPause is how long the leader waits before it tries again to evaluate a schedule that has failed.
	brokenPause = time.Minute
	// If firer.broken or firer.refused has more than maxPostponed entries, its expired entries are removed.
	maxPostponed = 1000
)

// firer holds the state of the commitFires loop for one term.
type firer struct {
	*Leader
	// broken maps each schedule that could not be evaluated to the time of the next try.
	broken map[scheduleKey]model.Time
	// refused maps each schedule whose decision Apply has refused to the time of the next try.
	refused map[scheduleKey]model.Time
	// correction is the clock correction that was in effect when the times in the maps broken and refused were
	// computed. If an operator sets cluster time, the correction changes, and both maps are cleared.
	correction model.Duration
}

// commitFires is the loop that decides whether each scheduled time runs or is skipped. It commits each decision
// Timing.Horizon in advance, so that a node can start the run punctually even if the leader fails in between. The store
// orders cursors by their next time, so a pass reads only the cursors that are due.
func (l *Leader) commitFires(ctx context.Context) error {
	f := &firer{Leader: l, broken: map[scheduleKey]model.Time{}, refused: map[scheduleKey]model.Time{}}
	for ctx.Err() == nil {
		v := l.Store.Watch()
		decisions, wake := f.collect(v)
		if len(decisions) == 0 {
			l.wait(ctx, v, wake)
			continue
		}
		f.propose(ctx, decisions)
	}
	return nil
}

// collect returns the decisions for the scheduled times within the horizon, as many as fit in one log entry. It also
// returns the time at which the next pass is needed, or 0 if no pass is needed until the state changes.
func (f *firer) collect(v *fsm.View) ([]fsm.FireDecision, model.Time) {
	now := f.Clock.NowIn(v)
	if f.correction != v.Correction() {
		f.correction = v.Correction()
		clear(f.broken)
		clear(f.refused)
	}
	dropExpired(f.broken, now)
	dropExpired(f.refused, now)
	var decisions []fsm.FireDecision
	var plan *firePlan
	defer func() {
		if plan != nil {
			plan.release()
		}
	}()
	ahead := now.Add(model.Duration(f.Timing.Horizon))
	wake := model.Time(0)
	sooner := func(t model.Time) {
		if wake == 0 || t < wake {
			wake = t
		}
	}
	until := ahead.Add(model.Duration(gather))
	for cur := range v.Due() {
		// A scheduled time up to gather beyond the horizon may join an entry that has other decisions, but never starts
		// an entry. If it could start one, a busy cluster would write a separate entry for every fire.
		if cur.Next > until || len(decisions) == 0 && cur.Next > ahead {
			sooner(cur.Next.Add(-model.Duration(f.Timing.Horizon)))
			break
		}
		if t := f.postponed(cur, v, now); t != 0 {
			sooner(t)
			continue
		}
		if plan == nil {
			plan = f.newPlan(now, until)
		}
		if cur.Next > now {
			// f.decide may leave a skip of cur.Next undecided while cur.Next is in the future. Run another pass then.
			sooner(cur.Next)
		}
		if plan.decided[cur.JobKey()] {
			// This pass has already decided all of the job's schedules together.
			continue
		}
		plan.decided[cur.JobKey()] = true
		decisions = append(decisions, f.decide(plan, cur.JobKey())...)
		if t := f.broken[keyOf(cur)]; t != 0 {
			sooner(t)
		}
		if len(decisions) >= maxDecisions {
			break
		}
	}
	return decisions, wake
}

func keyOf(cur *model.Cursor) scheduleKey {
	return scheduleKey{cur.JobKey(), cur.Version, cur.Schedule}
}

// postponed returns the time at which to look at a cursor again, or 0 if its next time can be decided now.
//
// While a job is paused or in shadow mode, each of its scheduled times is decided only when it is due. If the times
// were skipped in advance, the job would miss its runs in the first seconds after it is resumed.
func (f *firer) postponed(cur *model.Cursor, v *fsm.View, now model.Time) model.Time {
	key := keyOf(cur)
	for _, m := range []map[scheduleKey]model.Time{f.broken, f.refused} {
		if t, ok := m[key]; ok {
			if t > now {
				return t
			}
			delete(m, key)
		}
	}
	job := v.Job(cur.JobKey())
	if job.Deleting {
		// A job that is being deleted starts no more runs, so there is nothing to decide. Its cursors will be deleted.
		return now.Add(model.Duration(time.Hour))
	}
	if job.Idle() && cur.Next > now {
		return cur.Next
	}
	if f := v.Fire(cur.JobKey(), cur.Next); f != nil && f.Outcome == "" && f.Version != cur.Version {
		// An older version of the job has a fire for this time, which is still being retracted. The loop wakes when
		// that fire changes, so the returned time is only a fallback.
		return now.Add(model.Duration(brokenPause))
	}
	return 0
}

// dropExpired removes the expired entries from firer.broken or firer.refused, if the map has grown large. Nothing else
// removes the entries of deleted jobs.
func dropExpired(m map[scheduleKey]model.Time, now model.Time) {
	if len(m) > maxPostponed {
		maps.DeleteFunc(m, func(_ scheduleKey, t model.Time) bool { return t <= now })
	}
}

// firePlan holds the state that all decisions of one pass share.
type firePlan struct {
	view    *fsm.View
	cluster *placement.Cluster
	// release returns cluster to the planner, which cannot plan until then.
	release func()
	rules   *placement.RuleBook
	now     model.Time
	// until is the latest scheduled time that this pass decides.
	until model.Time
	// decided is the set of jobs that this pass has already handled.
	decided map[model.JobKey]bool
	// nodeOf maps each job whose runs must not overlap to the node that this pass has chosen for it. hasRun is the set
	// of jobs for which this pass has already tried to place a run.
	nodeOf map[model.JobKey]string
	hasRun map[model.JobKey]bool
}

// newPlan starts the plan of a pass. It first reserves node capacity for the shards that are already pending, so that
// the new runs, which are not due for a few seconds, cannot take that capacity. The plan's view is not watched, so
// changes to nodes and shards do not wake this loop.
func (f *firer) newPlan(now, until model.Time) *firePlan {
	view, cluster, release := f.planner.Remainder()
	return &firePlan{
		view: view, cluster: cluster, release: release, rules: f.rules, now: now, until: until,
		decided: map[model.JobKey]bool{}, nodeOf: map[model.JobKey]string{}, hasRun: map[model.JobKey]bool{},
	}
}

// decide returns the decisions for the next scheduled times of a job. It considers all of the job's schedules together,
// because a scheduled time that several schedules share has only one outcome. A schedule that cannot be evaluated is
// reported, and tried again after brokenPause.
func (f *firer) decide(p *firePlan, key model.JobKey) []fsm.FireDecision {
	var schedules []decidedSchedule
	var moves []fsm.FireDecision
	// undecided is the earliest scheduled time among the job's postponed schedules, which this pass cannot decide.
	undecided := model.Time(math.MaxInt64)
	for cur := range p.view.Cursors(key) {
		if cur.Next == 0 || cur.Next > p.until {
			continue
		}
		if f.postponed(cur, p.view, p.now) != 0 {
			if _, broken := f.broken[keyOf(cur)]; !broken {
				undecided = min(undecided, cur.Next)
			}
			continue
		}
		s, err := f.evaluate(p, cur)
		switch {
		case err != nil:
			f.Logger.Error("schedule cannot be evaluated; it starts no runs until the cause is fixed", "job", key, "schedule", cur.Schedule, "error", err)
			f.reportSchedule(cur, err)
			f.broken[keyOf(cur)] = p.now.Add(model.Duration(brokenPause))
		case s != nil && s.move != nil:
			moves = append(moves, *s.move)
		case s != nil:
			schedules = append(schedules, *s)
		}
	}
	if len(moves) > 0 {
		// The rules of a time zone have changed, so some cursors must be corrected. That can reorder the job's times,
		// so commit only the corrections now, and decide the times in the next pass.
		return moves
	}
	// A postponed schedule may need a run at a scheduled time that another schedule skips. So leave out the skips at or
	// after undecided. Keep the skips that are already due, because an undecided skip blocks its schedule's later runs.
	shared := withoutSkipsFrom(inOrder(schedules), max(undecided, p.now+1))
	decisions := make([]fsm.FireDecision, len(shared))
	for i, d := range shared {
		due := cronspec.Due{Time: d.instant, Block: d.block}
		decisions[i] = fsm.FireDecision{
			Job: key, Version: d.cur.Version, Schedule: d.cur.Schedule, Instant: d.instant, Next: d.next, Local: d.local,
			Skip: d.skip, Until: d.until, Count: d.count, NotBefore: d.notBefore, Cause: d.block.Cause(d.instant, d.skip),
			Jitter: due.Jitter(), Moved: due.Moved(),
		}
		// Record which schedules are due, even for a skip. If the job has overlap_by, its runs are grouped by parameter
		// values, and the parameters of these schedules determine which group the skip belongs to.
		if d.until == 0 {
			decisions[i].Schedules = d.table.SchedulesAt(d.instant)
		}
		start := max(d.instant, d.notBefore)
		first := i == 0 || shared[i-1].instant < d.instant
		if first && d.skip == "" && start <= p.now.Add(model.Duration(f.Timing.Horizon+gather)) {
			decisions[i].Arm = p.placeGate(d.version, d.block.Spec, start)
		}
	}
	return decisions
}

// evaluate decides the next times of one schedule, without regard to the job's other schedules. It returns nil if the
// cursor's job version no longer exists.
func (f *firer) evaluate(p *firePlan, cur *model.Cursor) (*decidedSchedule, error) {
	key := cur.JobKey()
	version := p.view.Version(key, cur.Version)
	if version == nil {
		return nil, nil
	}
	table, err := f.schedules.get(version.Spec())
	s := decider{Block: table.Block(cur.Schedule), job: p.view.Job(key), clock: p.view.Settings().ClockOrZero()}
	if s.Block == nil {
		return nil, err
	}
	instants, err := s.decideInstant(cur, p.now, f.Timing)
	if err != nil {
		return nil, err
	}
	decided := &decidedSchedule{cur: cur, version: version, table: table, block: s.Block, instants: instants}
	decided.followRules(p.view, s.Schedule)
	return decided, nil
}

// placeGate chooses a node for the gate of a new run. It returns nil if it cannot choose one now; the run is then
// created with a pending gate, which placeShards places later.
//
// If the job's runs must not overlap, placeGate prefers the node of the job's active run. That node sees the active run
// end, so it can start the new run even while there is no leader (rule 23).
func (p *firePlan) placeGate(version *model.JobVersion, sched *model.Schedule, start model.Time) *fsm.Placement {
	spec := version.Spec()
	job, gate := spec.Key(), spec.Gate()
	if app := gate.App(); app != "" && p.view.CountExecutors(model.JobKey{Namespace: job.Namespace, Name: app}) == 0 {
		return nil
	}
	if gate.Shards.ForEachNode() || gate.When != "" || gate.OnlyWaits() || len(spec.OverlapBy) > 0 {
		// Leave this gate to placeShards. Placing it needs facts that are known only once the run exists: its eligible
		// nodes, the value of its "when" expression, or its overlap_by group.
		return nil
	}
	req := &placement.Request{
		Ref: model.AttemptRef{Task: gate.Name}, Job: job, Version: version.Version, Rules: p.rules.Of(p.view, job, version.Version, gate.Name),
		Weight: gate.Load(), Pools: placement.PoolsWithQuota(p.view, job.Namespace, gate.Load(), gate.Pools),
		Line: model.PlaceInLine(start, p.view.Priority(spec)), Start: start,
	}
	exclusive := model.OverlapPolicyOf(spec.OverlapOf(sched)).Exclusive
	first := !p.hasRun[job]
	p.hasRun[job] = true
	if exclusive && len(req.Pools) > 0 && (!first || hasActive(p.view, job)) {
		// Do not arm the gate yet. It would occupy pool units while it waits for the job's earlier runs, and those runs
		// may need the same units to finish.
		return nil
	}
	if exclusive {
		req.With = p.nodeOf[job]
		if req.With == "" {
			req.With = holderOf(p.view, job)
		}
	}
	found := p.cluster.Place(req)
	if found != nil && exclusive {
		p.nodeOf[job] = found.Node
	}
	return found
}

// holderOf returns the node of the newest active run of the job whose gate is assigned to a node, or "".
func holderOf(v *fsm.View, job model.JobKey) string {
	node := ""
	for run := range v.ActiveRuns(job) {
		if s := v.Shard(run.ID, run.Gate, 0); s != nil && s.State.Held() {
			node = s.Current.Node
		}
	}
	return node
}

func hasActive(v *fsm.View, job model.JobKey) bool {
	for range v.ActiveRuns(job) {
		return true
	}
	return false
}

// propose commits decisions to the log. If Apply refuses a decision, the leader waits for retryPause, and then decides
// that schedule's time again from the new state.
func (f *firer) propose(ctx context.Context, decisions []fsm.FireDecision) {
	now := f.Clock.Now()
	value, ok := f.commit(ctx, model.OpDecideFires, fsm.DecideFires{At: now, Decisions: decisions}, "cannot record the runs that are due; trying again", "fires", len(decisions))
	if !ok {
		return
	}
	for i, err := range itemErrors(value) {
		// A decision that did not fit in the entry is not postponed. The next pass repeats it at once.
		if err == nil || errors.Is(err, fsm.ErrEntryFull) {
			continue
		}
		d := &decisions[i]
		f.Logger.Debug("cannot record the outcome of a job's scheduled time; deciding again from the current state", "job", d.Job, "instant", d.Instant, "error", err)
		f.refused[scheduleKey{d.Job, d.Version, d.Schedule}] = now.Add(model.Duration(retryPause))
	}
}
