package fsm

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// mixer applies random operations to a job that every trigger can start. Unlike the author, it behaves like real
// nodes and a real leader, so that it can check promises that are made to users.
type mixer struct {
	*originLab
	rng *rand.Rand
	// before has the active runs as they were before the current step.
	before map[string]*model.Run
	// newestFailure is the time of the newest run that has failed since the job last recovered.
	newestFailure map[string]model.Time // by group
	notified      uint64
}

type mixerStep struct {
	name   string
	weight int
	do     func(m *mixer)
}

var mixerSteps = []mixerStep{
	{"node", 22, (*mixer).advance},
	{"replace", 4, (*mixer).replaceAll},
	{"backlog", 3, func(m *mixer) { m.must(model.OpContinueBacklog, ContinueBacklog{m.now}) }},
	{"fire", 3, (*mixer).fire},
	{"upstream", 4, func(m *mixer) {
		m.now += model.Time(m.rng.IntN(2)) * 100 * second
		if v := m.view(); v.checkWaitingQuota(model.DefaultNamespace) == nil && v.fitsQuota(&model.Shard{Namespace: model.DefaultNamespace, Weight: 1}) {
			m.upstreamSucceeds()
		}
	}},
	{"manual", 2, func(m *mixer) { m.try(StartRun{}) }},
	{"call", 3, func(m *mixer) { m.try(StartRun{Call: true}) }},
	{"delay", 1, func(m *mixer) { m.try(StartRun{NotBefore: m.now + model.Time(1+m.rng.IntN(20))*second}) }},
	{"wake", 2, (*mixer).wakeDue},
	{"retry --update", 1, func(m *mixer) {
		run := m.anyRun()
		m.apply(model.OpRetryRunWithOptions, RetryRunWithOptions{RetryRun: RetryRun{At: m.now, ID: run.ID, Number: run.Retries + 1}, Version: m.view().Job(key("j")).Version})
	}},
	{"notify", 1, func(m *mixer) { m.try(StartRun{Notified: true, UpstreamAt: m.now - minute}) }},
	{"event", 2, func(m *mixer) { m.happens("j", authorNodes[m.rng.IntN(2)], []string{inbox, "boot"}[m.rng.IntN(2)]) }},
	{"backfill", 2, func(m *mixer) { m.runPast(model.TriggerBackfill, model.Time(1+m.rng.IntN(50))*second) }},
	{"pause", 2, func(m *mixer) { m.pause("j", true) }},
	{"resume", 3, (*mixer).resume},
	{"bind", 1, (*mixer).bind},
	{"apply", 1, func(m *mixer) { m.applyChange(fmt.Sprint(m.rng.IntN(3))) }},
	{"cancel", 1, func(m *mixer) { m.apply(model.OpCancelRun, CancelRun{m.now, m.anyRun().ID}) }},
	{"update", 1, func(m *mixer) {
		m.apply(model.OpUpdateRun, UpdateRun{m.now, m.anyRun().ID, m.view().Job(key("j")).Version})
	}},
	{"update waiting runs", 2, func(m *mixer) { m.apply(model.OpUpdateWaitingRuns, waitingUpdates(m.view(), m.now)) }},
	{"retry", 2, func(m *mixer) {
		run := m.anyRun()
		m.apply(model.OpRetryRun, RetryRun{At: m.now, ID: run.ID, Number: run.Retries + 1})
	}},
	{"retry --latest", 2, func(m *mixer) { m.try(StartRun{RetryOf: m.anyRun().ID}) }},
	{"quota", 1, (*mixer).toggleQuota},
	{"rare", 1, (*mixer).disturb},
}

func (m *mixer) try(cmd StartRun) {
	cmd.At, cmd.ID, cmd.Job = m.now, fmt.Sprint("r", m.index), key("j")
	if len(m.spec.Params) > 0 && !cmd.Call {
		cmd.Params = map[string]string{"customer": fmt.Sprint(m.rng.IntN(2))}
	}
	m.apply(model.OpStartRun, cmd)
}

// wakeDue admits the delayed runs that are due.
func (m *mixer) wakeDue() {
	for run := range m.view().AllDelayedRuns() {
		if run.WakeAt <= m.now {
			m.must(model.OpTimeoutRuns, TimeoutRuns{At: m.now, IDs: []string{run.ID}})
		}
	}
}

// bind puts the job, but not its upstream job, under a binding pause.
func (m *mixer) bind() {
	if m.rng.IntN(2) == 0 {
		m.must(model.OpPauseMany, PauseMany{At: m.now, Scope: boundJobs, Paused: true, Binding: true})
	}
}

var boundJobs = model.PauseScope{Labels: []string{"bound"}}

func (m *mixer) resume() {
	m.apply(model.OpPauseMany, PauseMany{At: m.now, Scope: boundJobs, Binding: true}) // there may be no such pause
	m.pause("j", false)
}

// toggleQuota sets tight limits, or removes them.
func (m *mixer) toggleQuota() {
	if m.view().Quota(model.DefaultNamespace) != nil {
		m.must(model.OpDeleteQuota, DeleteQuota{model.DefaultNamespace})
		return
	}
	m.quota(model.QuotaLimits{MaxWeight: new(1), MaxWaiting: new(3)})
}

func (m *mixer) anyRun() *model.Run {
	runs := m.runsOf("j")
	if len(runs) == 0 {
		return &model.Run{ID: "none"}
	}
	return runs[len(runs)-1-m.rng.IntN(min(len(runs), 8))]
}

// fire decides a time that is about to come.
func (m *mixer) fire() {
	next := m.now + second
	for range 2 { // the first decision only moves the cursor
		cur := m.view().cursor(key("j"), 0)
		d := FireDecision{Job: key("j"), Version: cur.Version, Instant: cur.Next, Next: max(next, cur.Next+second)}
		if cur.Next < next {
			d.Skip = model.ReasonBlackout
		}
		if m.apply(model.OpDecideFires, DecideFires{At: m.now, Decisions: []FireDecision{d}}); d.Skip == "" {
			return
		}
	}
}

func (m *mixer) replaceAll() {
	for run := range m.view().Replacing() {
		if run.NotBefore <= m.now && len(run.WaitsFor) == 0 {
			m.apply(model.OpReplaceRuns, ReplaceRuns{m.now, run.ID})
		}
	}
}

// disturb sets the clock, restores a backup, or deletes the job and applies it again.
func (m *mixer) disturb() {
	switch m.rng.IntN(4) {
	case 0:
		m.setClock(model.Duration(model.Time(m.rng.IntN(61)-30)*second), false)
	case 1:
		if First(m.view().Held()) == nil && First(m.view().Backlog()) == nil {
			m.mustRestore(m.backedUp(), model.RestoreOptions{Force: true, CatchUp: m.rng.IntN(2) == 0})
		}
		return
	case 2:
		m.must(model.OpDeleteJob, DeleteJob{m.now, key("j")})
		m.settle(model.AttemptCancelled)
		m.put(m.spec)
		clear(m.before)
	default:
		return
	}
	clear(m.newestFailure)
}

func (m *mixer) liveShards() []*model.Shard {
	return slices.Concat(slices.Collect(m.view().Held()), slices.Collect(m.view().Pending()))
}

// advance lets one shard take its next step, or lets its node fail.
func (m *mixer) advance() {
	live := m.liveShards()
	if len(live) == 0 {
		return
	}
	s := live[m.rng.IntN(len(live))]
	switch n := m.rng.IntN(20); {
	case n == 0 && s.State.Held():
		m.took(m.displace(s, DisplaceLose))
	case n < 8 && s.State == model.ShardRetracting && m.view().ConditionMet(m.view().Run(s.RunID)):
		m.took(m.report(s, ReportStarted, "")) // it started just before it was retracted
	default:
		m.stepOf(s, []string{model.AttemptSucceeded, model.AttemptFailed}[n/14])
	}
}

// stepOf does what the leader or the node would do next with a shard, and reports whether that is anything. A running
// attempt ends with the given outcome, or hangs if that is empty.
func (m *mixer) stepOf(s *model.Shard, outcome string) bool {
	run := m.view().Run(s.RunID)
	free := m.view().ConditionMet(run)
	switch {
	case s.State == model.ShardPending && readsSuccesses(run) && !free: // it is not placed, so the leader decides
		return run.OverlapPolicy().Skips && !run.Held && run.NotBefore <= m.now && m.displace(s, DisplaceSkip) == nil
	case s.State == model.ShardPending:
		node := "n1"
		if s.NodeID != "" {
			node = s.NodeID
		}
		return m.arm(s, node) == nil
	case s.State == model.ShardRetracting:
		return m.report(s, ReportNever, "") == nil
	case s.State == model.ShardRunning && s.Why == model.WhyCancel:
		return m.report(s, ReportEnded, model.AttemptCancelled) == nil
	case s.State == model.ShardRunning:
		return outcome != "" && m.report(s, ReportEnded, outcome) == nil
	case run.StartFrom(s) > m.now:
		return false
	case free:
		return m.report(s, ReportStarted, "") == nil
	}
	return run.OverlapPolicy().Skips && !s.Maybe && !run.Opened && m.report(s, ReportSkipped, "") == nil
}

// settle advances all shards until nothing changes.
func (m *mixer) settle(outcome string) {
	for range 5000 {
		m.wakeDue()
		m.replaceAll()
		if First(m.view().Backlog()) != nil {
			m.must(model.OpContinueBacklog, ContinueBacklog{m.now})
			continue
		}
		if !slices.ContainsFunc(m.liveShards(), func(s *model.Shard) bool { return m.stepOf(s, outcome) }) {
			return
		}
	}
	m.t.Fatal("the runs never settle")
}

// check verifies the promises after a step.
func (m *mixer) check(step string) {
	v := m.view()
	for id, was := range m.before {
		m.checkAccepted(step, was, v.Run(id))
	}
	m.checkRecovered()
	clear(m.before)
	running := map[string]int{}
	for run := range v.ActiveRuns(key("j")) {
		m.before[run.ID] = run
		byPerson := (run.Trigger == model.TriggerManual || run.IsRetry()) && len(v.Settings().Pauses) == 0
		for s := range v.Shards(run.ID) {
			if s.State == model.ShardArmed && run.State == model.RunPending && !byPerson && v.Job(key("j")).Paused && First(v.Backlog()) == nil {
				m.t.Errorf("the job is paused, and run %s (%s) can start", run.ID, run.Trigger)
			}
		}
		if slices.ContainsFunc(slices.Collect(v.Shards(run.ID)), func(s *model.Shard) bool { return s.State == model.ShardRunning }) {
			running[run.Params["customer"]]++
		}
	}
	for customer, n := range running {
		if n > 1 && m.spec.RunOverlap != model.OverlapAllow {
			m.t.Errorf("%d runs for %q are running at once", n, customer)
		}
	}
}

// checkAccepted verifies that a run is given up only for a cause that the manual names, and that the cause is visible.
func (m *mixer) checkAccepted(step string, was, now *model.Run) {
	switch {
	case now == nil && was.ScheduledAt == 0:
		m.t.Errorf("run %s (%s) has vanished", was.ID, was.Trigger)
	case now == nil:
		if f := m.view().Fire(key("j"), was.ScheduledAt); f != nil && f.Cause == nil {
			m.t.Errorf("the time of run %s is skipped without a cause", was.ID)
		}
	case now.State.Ended() && now.State != model.RunSucceeded && now.Failure == nil:
		m.t.Errorf("run %s is %s without a cause", now.ID, now.State)
	case was.Stopping() || !now.Stopping(), step == "cancel", step == "rare":
	case step == "replace":
		by := m.before[strings.TrimPrefix(now.Reason, "replaced by run ")]
		if by == nil || !maps.Equal(by.Params, now.Params) || now.For != 0 || by.UpstreamDay != now.UpstreamDay || now.Origin != "" && by.Origin != now.Origin {
			m.t.Errorf("the work of run %+v is lost: %s", model.OriginOf(now), now.Reason)
		}
	case len(was.WaitsFor) == 0: // otherwise its request was still waiting for a response
		m.t.Errorf("%s has cancelled the accepted run %s (%s): %s", step, now.ID, now.Trigger, now.Reason)
	}
}

// checkRecovered verifies that the event recovered follows only a success that is at least as new as the failures.
func (m *mixer) checkRecovered() {
	for n := range m.view().Notifications(m.notified) {
		run := m.view().Run(n.RunID)
		switch m.notified = n.Seq; {
		case run == nil || n.Job != "j":
		case n.Name == model.EventFailure:
			m.newestFailure[n.GroupID()] = max(m.newestFailure[n.GroupID()], min(run.WorkTime(), run.EndedAt))
		case n.Name == model.EventRecovered && run.WorkTime() < m.newestFailure[n.GroupID()]:
			m.t.Errorf("run %s for %s has recovered from a failure for %s", run.ID, run.WorkTime(), m.newestFailure[n.GroupID()])
		case n.Name == model.EventRecovered:
			m.newestFailure[n.GroupID()] = 0
		}
	}
}

// checkHang lets the job be due while none of its runs ends. The cluster must then count as degraded.
func (m *mixer) checkHang() {
	m.resume()
	for range 4 {
		m.now += 60 * minute
		m.settle("")
		m.fire()
		m.now += 2 * second
		m.settle("")
	}
	overdue := slices.ContainsFunc(m.runsOf("j"), func(r *model.Run) bool { return r.Overdue(m.now - 5*minute) })
	mayWait := m.spec.RunOverlap == model.OverlapReplace || m.view().Quota(model.DefaultNamespace) != nil
	if stats := m.view().Stats(key("j")); !stats.Failing() && (!overdue || !mayWait) {
		m.t.Errorf("the job keeps being due and never succeeds, and nothing shows that: %+v", stats)
	}
}

// addControls gives some of the jobs a repeat trigger, overlap_by or a last success.
func (m *mixer) addControls(seed int) {
	if seed%5 < 2 {
		m.spec.Triggers = append(m.spec.Triggers, model.Trigger{Kind: model.TriggerRepeat, Delay: model.Duration(2 * second)})
	}
	if seed%5%2 == 1 && m.spec.RunOverlap != model.OverlapAllow {
		m.spec.Params, m.spec.OverlapBy = []model.Param{{Name: "customer", Default: new("0")}}, []string{"customer"}
	}
	if seed%7 < 2 {
		m.spec.Tasks[0] = incremental("a")
	} else if seed%7 == 2 {
		m.spec.Tasks[0] = loader("a")
	}
}

func (m *mixer) draw() mixerStep {
	total := 0
	for _, step := range mixerSteps {
		total += step.weight
	}
	n := m.rng.IntN(total)
	for _, step := range mixerSteps {
		if n -= step.weight; n < 0 {
			return step
		}
	}
	return mixerSteps[0]
}

// TestFeaturesInCombination checks that an accepted run starts or ends with a visible cause, a paused job starts
// nothing by itself, only a newer success recovers, and a job that never succeeds is noticed.
func TestFeaturesInCombination(t *testing.T) {
	seeds := 48
	if testing.Short() || slow {
		seeds = 16
	}
	for seed := range seeds {
		l := newOriginLab(t, model.OverlapPolicies()[seed%4], []string{model.AfterSameDay, ""}[seed/4%2])
		m := &mixer{originLab: l, rng: rand.New(rand.NewPCG(uint64(seed), 2)), before: map[string]*model.Run{}, newestFailure: map[string]model.Time{}}
		m.spec.Tasks = []model.Task{task("a"), task("b"), ifStopped(task("c", "a"), model.RunIfAllDone)}[:1+seed/8%2*2]
		m.spec.History.Runs, m.spec.Labels = 1000, map[string]string{"bound": "yes"}
		m.addControls(seed)
		m.applyChange("")
		m.putReceivers(receiver("hook", model.ReceiverWebhook))
		if seed%3 == 2 {
			m.setBudget(4) // most commands leave work to the backlog
		}
		for i := range 200 {
			step := m.draw()
			m.now += second / 2
			step.do(m)
			if m.check(step.name); i%10 == 0 && First(m.view().Backlog()) == nil {
				checkInvariants(t, m.view())
			}
			if t.Failed() {
				t.Fatalf("seed %d, step %d: %s", seed, i, step.name)
			}
		}
		m.checkHang()
		m.settle(model.AttemptSucceeded)
		if run := m.newest(); run != nil && !isNextRepeat(run) || t.Failed() {
			t.Fatalf("seed %d: at the end, this run is still active: %+v", seed, run)
		}
	}
}
