package executor

import (
	"context"
	"errors"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/tick"
)

// reconciliation holds the state of one pass over the attempts of this node.
type reconciliation struct {
	// now is the cluster time at which the pass began. An attempt that becomes due during the pass waits for the next pass.
	now model.Time
	// next is the cluster time at which another pass is needed even if nothing changes, or 0 if there is none.
	next model.Time
	// correction is the clock correction in the state that this pass reads. Adding it to the node's clock gives cluster
	// time.
	correction model.Duration
	// leaseless is set if some work is waiting for the lease. The next renewal of the lease then starts another pass.
	leaseless bool
	// ahead is the number of armed attempts that are not due yet.
	ahead int
	// unclaimed lists the attempts that this agent has yet to claim.
	unclaimed []unclaimedAttempt
}

func (rc *reconciliation) wakeAt(t model.Time) {
	if rc.next == 0 || t < rc.next {
		rc.next = t
	}
}

// reconcile compares the attempts that the log assigns to this node with those that the node is running, and starts,
// kills, reports or forgets attempts accordingly. Calls never overlap.
//
// The view v only watches for the changes that trigger the next pass. All decisions use one newer view, the variable
// snapshot. Using both views for decisions would be unsafe: snapshot could have reached the lease's floor while v still
// shows an attempt that was taken from this node, and the node would start that attempt.
func (e *Engine) reconcile(ctx context.Context, v nodestate.View) reconciliation {
	for range v.Held() {
		// Reading the first shard is enough to watch all shards that are assigned to this node.
		break
	}
	// Also watch the settings, which contain the clock correction.
	v.Settings()
	snapshot := e.cfg.State.Read()
	rc := reconciliation{correction: correctionIn(snapshot)}
	rc.now = e.now(&rc)
	e.round++
	for s := range snapshot.Held() {
		if e.stillReconciled(s) {
			continue
		}
		e.noteUnclaimed(snapshot, s, &rc)
		if e.stillAhead(s, &rc) {
			// This is the fast path. Most attempts were armed in advance and are not due yet.
			continue
		}
		e.mu.Lock()
		a := e.attempts[s.Ref()]
		if a != nil {
			a.heldRound = e.round
		}
		// This node may have stopped waiting for the result of an XXL-JOB call, and the leader may then have assigned
		// the call to it again. The node must then resume waiting, which adoptCall does.
		unfollowed := a != nil && a.call != nil && (a.awaitsFollower() || a.state == tombstoned && a.report == nil)
		e.mu.Unlock()
		switch {
		case a == nil:
			e.reconcileNew(ctx, snapshot, v, s, &rc)
		case unfollowed && e.cfg.Lease.CaughtUp(snapshot.Index()):
			e.adoptCall(ctx, snapshot, s, a, &rc)
		case unfollowed:
			rc.leaseless = true
		default:
			e.reconcileKnown(ctx, s, a, &rc)
		}
	}
	e.planClaims(&rc)
	if len(e.ahead) > rc.ahead+maxStaleAhead {
		// Many entries of the cache e.ahead are for outdated shard rows, so empty it.
		clear(e.ahead)
	}
	e.forget(ctx, e.release(ctx, snapshot, v, &rc), &rc)
	return rc
}

// correctionIn returns the clock correction that is stored in v. It is nonzero if an operator has set cluster time.
func correctionIn(v nodestate.View) model.Duration { return v.Settings().ClockOrZero().Correction }

// now returns the current cluster time, using the clock correction of the given pass.
func (e *Engine) now(rc *reconciliation) model.Time { return e.cfg.Clock.Now().Add(rc.correction) }

// reconcileNew handles an attempt that the log assigns to this node, but of which the node has no record. It starts the
// attempt, reports why the attempt will not start, or leaves it for a later pass. The order of the cases matters.
func (e *Engine) reconcileNew(ctx context.Context, snapshot, watch nodestate.View, s *model.Shard, rc *reconciliation) {
	ref := s.Ref()
	run := snapshot.Run(s.RunID)
	switch {
	case run == nil:
		// This cannot happen, because the state keeps a run while it has assigned shards.
		return
	case e.toForget(ref):
		// The process manager still remembers an ended attempt with this ID, and would refuse to start a duplicate.
		return
	case e.waits(run, s, rc):
		return
	case s.Current.Incarnation < e.cfg.Incarnation && !e.cfg.Lease.CaughtUp(snapshot.Index()):
		// The agent has restarted, and its copy of the state may be old. This attempt may have ended long ago, so wait
		// until the state is current.
		rc.leaseless = true
	case s.Current.Call.WasSent():
		e.adoptCall(ctx, snapshot, s, nil, rc)
	case s.State == model.ShardRunning:
		e.queueReport(ref, ended, fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportKilled, EndedAt: e.cfg.Clock.Now(), Error: "its process is gone from its node"})
	case e.beforeBoot(snapshot, run, s, rc):
		e.queueReport(ref, ended, fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportKilled, EndedAt: e.cfg.Clock.Now(), Error: "its machine was restarted; it may have started before"})
	case s.State == model.ShardRetracting, s.Current.Incarnation < e.cfg.Incarnation, e.cfg.Lease.Dropped():
		e.tombstone(ctx, fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportNever}, rc)
	case s.Current.Incarnation > e.cfg.Incarnation:
		// This cannot happen, because the leader arms attempts only for incarnations that have already started.
		return
	case e.owesResult(s):
		// This attempt replaces an attempt that was declared lost, but this node has the lost attempt's result. Do not
		// start the replacement: it will be retracted once that result is in the log (rule 33).
		return
	case s.Current.Unclaimed:
		// Until the claim is in the log, the leader may move this attempt to another node (rule 40), so do not start
		// it. Do not skip the run either: this node could then start the job's next run while the moved attempt runs.
		return
	case !run.Opened:
		e.reconcileGate(ctx, snapshot, watch, run, s, rc)
	case !e.conditionMet(snapshot, run):
		// A node started this run after it had seen the job's previous run end. That node was lost before it reported
		// the end, so the previous run is being repeated. This run's other shards wait until that has ended (rule 20).
		watch.WatchCondition(run)
	default:
		e.tryStart(ctx, snapshot, run, s, rc)
	}
}

// bootTolerance is the possible error in the computed boot time of this machine.
const bootTolerance = model.Duration(time.Second)

// beforeBoot reports whether an attempt could have started before this machine last booted. The process manager records
// each start, but a power failure can lose those records. So for the time before the boot, a missing record does not
// prove that an attempt never started (rule 13). An unclaimed attempt has certainly not started.
func (e *Engine) beforeBoot(v nodestate.View, run *model.Run, s *model.Shard, rc *reconciliation) bool {
	if s.Current.Incarnation >= e.cfg.Incarnation || s.Current.Unclaimed {
		return false
	}
	if s.Current.PredatesClock(v.Settings()) {
		return true
	}
	// Read the uptime before the cluster time. A delay between the two reads then makes the computed boot time too late
	// rather than too early. That is safe, because it only makes more attempts count as possibly started.
	uptime := e.cfg.Clock.Mono()
	boot := e.now(rc) - model.Time(uptime)
	due := max(s.Current.ArmedAt, run.StartFrom(s))
	return s.Current.ArmedAt < boot && due < boot.Add(bootTolerance)
}

// reconcileGate handles a gate that is due. If the start deadline has passed, the run is missed. Before the deadline,
// the gate starts if the earlier runs that it must not overlap have ended (rule 8). If one is active, the overlap
// policy says whether to skip or wait. A run that may have started is never missed or skipped (rule 20).
func (e *Engine) reconcileGate(ctx context.Context, snapshot, watch nodestate.View, run *model.Run, s *model.Shard, rc *reconciliation) {
	late := run.StartDeadline != 0 && e.cfg.Clock.Latest().Add(rc.correction) > run.StartDeadline
	switch run.OverlapPolicy().Decide(model.DueRun{Late: late, Blocked: !e.conditionMet(snapshot, run), MayHaveStarted: s.Maybe}) {
	case model.DecisionMiss:
		e.tombstone(ctx, fsm.AttemptReport{AttemptRef: s.Ref(), Kind: fsm.ReportMissed, NoRoom: !e.hasRoom(s)}, rc)
	case model.DecisionStart:
		e.tryStart(ctx, snapshot, run, s, rc)
	case model.DecisionSkip:
		e.tombstone(ctx, fsm.AttemptReport{AttemptRef: s.Ref(), Kind: fsm.ReportSkipped}, rc)
	default:
		watch.WatchCondition(run)
		if run.StartDeadline != 0 && !s.Maybe {
			rc.wakeAt(run.StartDeadline + 1)
		}
	}
}

// conditionMet reports whether the given run is free of overlap: every run that it has to wait for has ended, according
// to the log or to this node's own results. A run whose state is unknown counts as still running (rule 23).
func (e *Engine) conditionMet(v nodestate.View, run *model.Run) bool {
	for other := range v.Blockers(run) {
		if !e.endedHere(v, other) {
			return false
		}
	}
	return true
}

// endedHere reports whether this node knows that a run has ended, although the log does not show that yet. This is true
// only if the run has a single shard, whose attempt succeeded, was skipped or missed its deadline on this node. A
// failed attempt does not count, because it may be retried on another node.
func (e *Engine) endedHere(v nodestate.View, run *nodestate.Blocker) bool {
	if run.OnlyTask == "" {
		return false
	}
	s := v.Shard(run.ID, run.OnlyTask, 0)
	if s == nil || s.Count > 1 || s.Opener || !s.State.Held() || s.Current.Node != e.cfg.NodeID {
		return false
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	a := e.attempts[s.Ref()]
	if a == nil || a.report == nil {
		return false
	}
	switch a.report.Kind {
	case fsm.ReportSkipped, fsm.ReportMissed:
		return true
	case fsm.ReportEnded:
		return a.report.Outcome == model.AttemptSucceeded
	}
	return false
}

// tryStart starts an attempt if the lease is valid and the node has enough free capacity. The permission to start
// expires with the lease or at the run's start deadline, whichever comes first.
func (e *Engine) tryStart(ctx context.Context, v nodestate.View, run *model.Run, s *model.Shard, rc *reconciliation) {
	bounded := run.BoundsStart(s)
	if bounded {
		rc.wakeAt(run.StartDeadline + 1)
	}
	base, end, ok := e.cfg.Lease.Check(e.cfg.Clock.Mono(), v.Index())
	if !ok {
		rc.leaseless = true
		if e.cfg.Lease.Behind(e.cfg.Clock.Mono(), v.Index()) {
			rc.wakeAt(e.now(rc).Add(model.Duration(floorPoll)))
		}
		return
	}
	if !e.hasRoom(s) {
		// The next pass tries again. It begins when a running attempt ends and frees capacity.
		return
	}
	expiry := end
	if bounded {
		// Read the monotonic clock before the cluster time. A delay between the two reads then makes expiry too early
		// rather than too late, so the attempt cannot start after its deadline.
		mono := e.cfg.Clock.Mono()
		left := run.StartDeadline.Sub(e.cfg.Clock.Latest().Add(rc.correction))
		expiry = min(expiry, mono+int64(left)+1)
	}
	e.start(ctx, v, run, s, base, expiry)
}

func (e *Engine) hasRoom(s *model.Shard) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.busy+s.Weight <= e.cfg.Capacity || e.busy == 0
}

// tombstone records the decision never to start an attempt, and queues the given report. The process manager stores the
// decision first, so that a restarted agent cannot start an attempt that was reported as not started (rule 24).
func (e *Engine) tombstone(ctx context.Context, report fsm.AttemptReport, rc *reconciliation) {
	ref, kind := report.AttemptRef, report.Kind
	err := e.cfg.Processes.Tombstone(ctx, ref.String(), []byte(kind))
	// The process manager already has a record of this attempt. Adopt that record instead of making a new decision.
	if errors.Is(err, proc.ErrRepeated) {
		err = e.adopt(ctx)
		if err == nil {
			return
		}
	}
	if errors.Is(err, proc.ErrJournal) && e.giveBack(ref, err) {
		// The decision not to start could not be saved, so it must not be reported. giveBack has returned the attempt
		// to the leader instead (rule 24).
		return
	}
	if err != nil {
		if ctx.Err() == nil {
			e.cfg.Logger.Error("cannot save in the data directory that this node has given up an attempt before starting it; trying to save it again",
				"attempt", ref, "decision", kind, "error", err)
			rc.wakeAt(e.now(rc).Add(model.Duration(time.Second)))
		}
		return
	}
	e.queueReport(ref, tombstoned, report)
}

// queueReport sets the local state of an attempt that is not running, frees any capacity that it occupied, and queues r
// to be sent to the leader.
func (e *Engine) queueReport(ref model.AttemptRef, state attemptState, r fsm.AttemptReport) {
	e.mu.Lock()
	if old := e.attempts[ref]; old != nil && (old.state == starting || old.state == live) {
		e.busy -= old.weight
	}
	e.putAttemptLocked(ref, &attempt{state: state, report: &r})
	e.mu.Unlock()
	tick.Wake(e.send)
}

// reconcileKnown applies changes in the log to an attempt of which this node has a record. For example, it kills an
// attempt that has been cancelled.
func (e *Engine) reconcileKnown(ctx context.Context, s *model.Shard, a *attempt, rc *reconciliation) {
	e.mu.Lock()
	kill, reason := false, ""
	if a.state == live && !a.killed {
		kill, reason = toKill(s, a)
	}
	a.killed = a.killed || kill
	if a.state == live && a.call != nil && a.call.result == nil && s.Current.Call.HasResult() {
		a.call.result = s.Current.Call.Result
		tick.Wake(a.call.changed)
	}
	// A running attempt has no weight if this node's previous agent started it. Add its weight to the used capacity.
	if a.state == live && a.weight == 0 {
		a.weight = s.Weight
		e.busy += s.Weight
	}
	if a.state == live && s.State == model.ShardRunning && a.report != nil && (a.report.Kind != fsm.ReportIdle || s.Current.WasIdle) {
		// The report has reached the log, so stop sending it.
		a.report = nil
	}
	e.noteReconciledLocked(s, a)
	e.mu.Unlock()
	if kill {
		e.kill(ctx, s.Ref(), reason, rc)
	}
}

// reasonDrained is the reason for killing an attempt because its node is being drained.
const reasonDrained = "drained"

// toKill reports whether the log asks for an attempt to be killed, and why.
//
// A drain does not interrupt a request of the http driver, because the request may already have had its effect and will
// end soon. A drain does stop an XXL-JOB call, if no other server can take the call over.
func toKill(s *model.Shard, a *attempt) (kill bool, reason string) {
	switch {
	case s.Why == model.WhyCancel:
		return true, proc.ReasonCancelled
	case s.State == model.ShardRunning && s.Why == model.WhyDrain && a.cancel == nil:
		return true, reasonDrained
	}
	return false, ""
}

func (e *Engine) kill(ctx context.Context, ref model.AttemptRef, reason string, rc *reconciliation) {
	e.mu.Lock()
	a := e.attempts[ref]
	remote := a != nil && (a.cancel != nil || a.call != nil)
	if remote && a.call != nil {
		e.stopCallLocked(a, reason)
	} else if remote {
		a.cancel()
	}
	e.mu.Unlock()
	if remote {
		return
	}
	err := e.cfg.Processes.Kill(ctx, ref.String(), reason)
	if err == nil || ctx.Err() != nil {
		return
	}
	e.cfg.Logger.Error("cannot kill an attempt; trying again", "attempt", ref, "reason", reason, "error", err)
	rc.wakeAt(e.now(rc).Add(model.Duration(time.Second)))
	e.mu.Lock()
	if a := e.attempts[ref]; a != nil {
		// Clear the flag so that the next pass tries again.
		a.killed = false
	}
	e.mu.Unlock()
}

// release handles the local attempts that the log no longer assigns to this node. It kills those that are still running
// (rule 28), and returns the IDs of those that have ended, which the process manager can forget.
//
// An attempt that was declared lost but has a result is kept until that result is in the log (rule 33). release does
// nothing until the node has reached its lease's floor, because an older state may omit attempts that the node owns.
func (e *Engine) release(ctx context.Context, v, watch nodestate.View, rc *reconciliation) (forget []string) {
	if !e.cfg.Lease.CaughtUp(v.Index()) {
		// The node's state is still too old. Applying the missing log entries might not trigger another pass, so
		// request a pass at the next renewal of the lease.
		rc.leaseless = true
		return nil
	}
	var kill []model.AttemptRef
	e.mu.Lock()
	for ref, a := range e.attempts {
		// Keep the attempts that the log still assigns to this node. Comparing a.heldRound finds most of them quickly,
		// and e.holds finds the others.
		if a.heldRound == e.round || e.holds(v, ref) {
			continue
		}
		switch a.state {
		case ended, tombstoned:
			if a.hasResult() && v.Shard(ref.RunID, ref.Task, ref.Shard).AwaitsResult(ref.Attempt, e.cfg.NodeID) {
				watch.Shard(ref.RunID, ref.Task, ref.Shard)
				continue
			}
			forget = append(forget, ref.String())
			e.deleteAttemptLocked(ref)
			if a.workDir != "" || a.adopted {
				tick.Wake(e.workDirsChanged)
			}
		case live:
			// Kill an XXL-JOB call even if it was killed before, so that the node stops waiting for its result.
			if !a.killed || a.call != nil {
				a.killed = true
				kill = append(kill, ref)
			}
		}
	}
	e.mu.Unlock()
	for _, ref := range kill {
		e.kill(ctx, ref, proc.ReasonLost, rc)
	}
	return forget
}

// maxStaleAhead is the number of outdated entries that Engine.ahead may hold before it is cleared.
const maxStaleAhead = 256

// stillAhead reports whether an earlier pass has cached the due time of this shard, and that time has not come yet. The
// cache is keyed by pointer. Stored rows are immutable, so a changed shard has a new pointer and misses the cache.
func (e *Engine) stillAhead(s *model.Shard, rc *reconciliation) bool {
	due, known := e.ahead[s]
	if !known {
		return false
	}
	if rc.now >= due || e.cfg.Lease.Dropped() {
		delete(e.ahead, s)
		return false
	}
	rc.ahead++
	rc.wakeAt(due)
	return true
}

// waits reports whether an attempt is armed for this incarnation but is not due yet. Examples are a fire that was
// committed in advance, and a delayed retry. If the attempt is not due, waits schedules a pass for the due time.
func (e *Engine) waits(run *model.Run, s *model.Shard, rc *reconciliation) bool {
	due := run.StartFrom(s)
	if s.State != model.ShardArmed || s.Current.Incarnation != e.cfg.Incarnation || e.cfg.Lease.Dropped() {
		return false
	}
	if rc.now >= due {
		return e.waitsForWallClock(run, due, rc)
	}
	e.ahead[s] = due
	rc.ahead++
	rc.wakeAt(due)
	return true
}

func (e *Engine) holds(v nodestate.View, ref model.AttemptRef) bool {
	s := v.Shard(ref.RunID, ref.Task, ref.Shard)
	return s != nil && s.State.Held() && s.Current.Node == e.cfg.NodeID && s.Ref() == ref
}
