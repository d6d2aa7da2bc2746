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
	// maxDecisions bounds one entry of the log.
	maxDecisions = 512
	// gather is how much further than the horizon a pass looks, so that fires
	// close to each other share an entry. It must stay below 500 ms, or fires could be committed on
	// whole seconds, which Timing.Horizon avoids.
	gather = 300 * time.Millisecond
	// brokenPause is how long a schedule that cannot be evaluated is left alone.
	brokenPause = time.Minute
	// maxPostponed is past how many postponed cursors the past ones are dropped.
	maxPostponed = 1000
)

// firer is the state of one term's firing loop.
type firer struct {
	*Leader
	// broken holds schedules that failed, and when to try them again.
	broken map[scheduleKey]model.Time
	// later holds cursors whose decision was refused for now.
	later map[scheduleKey]model.Time
	// correction is that of the clock that both go by.
	correction model.Duration
}

// commitFires commits due instants a horizon ahead. Its cost follows the number of due
// instants: the store orders cursors by their next one.
func (l *Leader) commitFires(ctx context.Context) error {
	f := &firer{Leader: l, broken: map[scheduleKey]model.Time{}, later: map[scheduleKey]model.Time{}}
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

// collect decides what is due within the horizon, up to the bound of one entry,
// and returns when to look again if nothing is.
func (f *firer) collect(v *fsm.View) ([]fsm.FireDecision, model.Time) {
	now := f.Clock.NowIn(v)
	if f.correction != v.Correction() {
		f.correction = v.Correction()
		clear(f.broken)
		clear(f.later)
	}
	forget(f.broken, now)
	forget(f.later, now)
	var decisions []fsm.FireDecision
	var plan *firePlan
	ahead := now.Add(model.Duration(f.Timing.Horizon))
	wake := model.Time(0)
	sooner := func(t model.Time) {
		if wake == 0 || t < wake {
			wake = t
		}
	}
	until := ahead.Add(model.Duration(gather))
	for cur := range v.Due() {
		// Only a fire within the horizon begins a pass. Otherwise a busy cluster would make a pass for each fire.
		if cur.Next > until || len(decisions) == 0 && cur.Next > ahead {
			sooner(cur.Next.Add(-model.Duration(f.Timing.Horizon)))
			break
		}
		if t := f.postponed(cur, v, now); t != 0 {
			sooner(t)
			continue
		}
		if plan == nil {
			quiet := f.Store.Read() // what a plan reads is nothing to be woken by
			plan = f.newPlan(quiet, now, until)
		}
		if cur.Next > now {
			sooner(cur.Next) // in case its skip waits for another schedule
		}
		if plan.decided[cur.JobKey()] {
			continue // with another schedule of the job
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

// postponed returns when to look at a cursor again, or 0 if it can be decided.
// The times of a job that is paused or in shadow mode are decided when they come, so that its return does
// not find the next seconds already skipped.
func (f *firer) postponed(cur *model.Cursor, v *fsm.View, now model.Time) model.Time {
	key := keyOf(cur)
	for _, m := range []map[scheduleKey]model.Time{f.broken, f.later} {
		if t, ok := m[key]; ok {
			if t > now {
				return t
			}
			delete(m, key)
		}
	}
	job := v.Job(cur.JobKey())
	if job.Deleting {
		return now.Add(model.Duration(time.Hour)) // it goes away with its last run
	}
	if job.Idle() && cur.Next > now {
		return cur.Next
	}
	if f := v.Fire(cur.JobKey(), cur.Next); f != nil && f.Outcome == "" && f.Version != cur.Version {
		// The version before has not been taken back there yet. That changes
		// the fire, which v watches.
		return now.Add(model.Duration(brokenPause))
	}
	return 0
}

// forget drops what is past from a map of postponed cursors: jobs go away, and
// with them the visits that would drop it one by one.
func forget(m map[scheduleKey]model.Time, now model.Time) {
	if len(m) > maxPostponed {
		maps.DeleteFunc(m, func(_ scheduleKey, t model.Time) bool { return t <= now })
	}
}

// firePlan is what the decisions of one pass share.
type firePlan struct {
	view    *fsm.View
	cluster *placement.Cluster
	rules   *placement.RuleBook
	now     model.Time
	// until is up to when instants are decided.
	until model.Time
	// decided are the jobs that this pass has looked at.
	decided map[model.JobKey]bool
	// with remembers where this pass has put a job that runs one at a time, and ran
	// that it has made a run of it.
	with map[model.JobKey]string
	ran  map[model.JobKey]bool
}

// newPlan takes a snapshot in which what waits already has the room that it will be
// given: what is due in some seconds must not take it away.
func (f *firer) newPlan(quiet *fsm.View, now, until model.Time) *firePlan {
	cluster := placement.NewCluster(quiet, f.facts(), now)
	f.planner().Plan(quiet, quiet, cluster)
	return &firePlan{
		view: quiet, cluster: cluster, rules: f.rules, now: now, until: until,
		decided: map[model.JobKey]bool{}, with: map[model.JobKey]string{}, ran: map[model.JobKey]bool{},
	}
}

// decide says what becomes of the next instants of a job: of all its schedules that are
// due, since an instant that several of them share has one outcome. Schedules that
// cannot be evaluated are left alone for a while.
func (f *firer) decide(p *firePlan, key model.JobKey) []fsm.FireDecision {
	var schedules []decidedSchedule
	var moves []fsm.FireDecision
	undecided := model.Time(math.MaxInt64) // the first time of a schedule that has to wait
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
		return moves // they can change the order of the job's times
	}
	// A skip waits only until its time, because the later runs of its schedule wait behind it.
	shared := withoutSkipsFrom(inOrder(schedules), max(undecided, p.now+1))
	decisions := make([]fsm.FireDecision, len(shared))
	for i, d := range shared {
		due := cronspec.Due{Time: d.instant, Block: d.block}
		decisions[i] = fsm.FireDecision{
			Job: key, Version: d.cur.Version, Schedule: d.cur.Schedule, Instant: d.instant, Next: d.next, Local: d.local,
			Skip: d.skip, Until: d.until, Count: d.count, NotBefore: d.notBefore, Cause: d.block.Cause(d.instant, d.skip),
			Jitter: due.Jitter(), Moved: due.Moved(),
		}
		if d.until == 0 { // a skipped time needs them too, to count for the right group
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

// evaluate decides the next instants of one schedule by itself. It returns nil if a newer
// version of the job came between two reads.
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
	return decided, decided.followRules(p.view, s.Schedule)
}

// placeGate finds a node for the gate of a new run. A job that runs one at a
// time goes where its active run sits: there the condition can be judged even
// while no leader answers (rule 23). No place is no error: the placing loop
// tries again.
func (p *firePlan) placeGate(version *model.JobVersion, sched *model.Schedule, start model.Time) *fsm.Placement {
	spec := version.Spec()
	job, gate := spec.Key(), spec.Gate()
	if app := gate.App(); app != "" && p.view.CountExecutors(model.JobKey{Namespace: job.Namespace, Name: app}) == 0 {
		return nil
	}
	if gate.Shards.ForEachNode() || gate.When != "" || gate.OnlyWaits() || len(spec.OverlapBy) > 0 {
		return nil // the placing loop places these gates, once their nodes, their conditions or their rivals are known
	}
	req := &placement.Request{
		Ref: model.AttemptRef{Task: gate.Name}, Job: job, Version: version.Version, Rules: p.rules.Of(p.view, job, version.Version, gate.Name),
		Weight: gate.Load(), Pools: placement.PoolsWithQuota(p.view, job.Namespace, gate.Load(), gate.Pools),
		Line: model.PlaceInLine(start, p.view.Priority(spec)), Start: start,
	}
	exclusive := model.OverlapPolicyOf(spec.OverlapOf(sched)).Exclusive
	first := !p.ran[job]
	p.ran[job] = true
	if exclusive && len(req.Pools) > 0 && (!first || hasActive(p.view, job)) {
		return nil // it must wait for the other runs, or would hold pools that they need
	}
	if exclusive {
		req.With = p.with[job]
		if req.With == "" {
			req.With = holderOf(p.view, job)
		}
	}
	found := p.cluster.Place(req)
	if found != nil && exclusive {
		p.with[job] = found.Node
	}
	return found
}

// holderOf returns the node that holds the gate of the job's newest active run.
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

// propose commits decisions, and remembers those that were refused for now.
func (f *firer) propose(ctx context.Context, decisions []fsm.FireDecision) {
	now := f.Clock.Now()
	value, ok := f.commit(ctx, model.OpDecideFires, fsm.DecideFires{At: now, Decisions: decisions}, "cannot record the runs that are due; trying again", "fires", len(decisions))
	if !ok {
		return
	}
	for i, err := range itemErrors(value) {
		if err == nil || errors.Is(err, fsm.ErrEntryFull) { // the next pass decides it again
			continue
		}
		d := &decisions[i]
		f.Logger.Debug("cannot record the outcome of a job's scheduled time; deciding again from the current state", "job", d.Job, "instant", d.Instant, "error", err)
		f.later[scheduleKey{d.Job, d.Version, d.Schedule}] = now.Add(model.Duration(retryPause))
	}
}
