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

// reconciliation is one run over everything that the node holds, and says when the next is
// due by itself.
type reconciliation struct {
	// now is when it began: the clock is read once for all attempts. What is due a
	// moment later is left to the next one.
	now  model.Time
	next model.Time
	// correction is what the snapshot adds to the clock.
	correction model.Duration
	// leaseless: something is due and only the lease is missing.
	leaseless bool
	// ahead counts what waits for its time.
	ahead int
	// unclaimed lists the attempts that this agent has yet to claim.
	unclaimed []unclaimedAttempt
}

func (rc *reconciliation) wakeAt(t model.Time) {
	if rc.next == 0 || t < rc.next {
		rc.next = t
	}
}

// reconcile looks at every attempt that the log binds to this node, and at every one
// that it no longer does. Only the list of held attempts is watched: whatever
// concerns an attempt changes it. Everything is decided by one later snapshot: a lease
// may count for that one and not yet for the view that is watched.
func (e *Engine) reconcile(ctx context.Context, v nodestate.View) reconciliation {
	for range v.Held() {
		break // to read the first is to watch them all
	}
	v.Settings() // and the clock
	snapshot := e.cfg.State.Read()
	rc := reconciliation{correction: correctionIn(snapshot)}
	rc.now = e.now(&rc)
	e.round++
	for s := range snapshot.Held() {
		e.noteUnclaimed(snapshot, s, &rc)
		if e.stillAhead(s, &rc) {
			continue // most of what a node holds
		}
		e.mu.Lock()
		a := e.attempts[s.Ref()]
		if a != nil {
			a.heldRound = e.round
		}
		// A call may return to a node that has stopped following it.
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
		clear(e.ahead) // of objects that the log has replaced
	}
	e.forget(ctx, e.release(ctx, snapshot, v, &rc), &rc)
	return rc
}

// correctionIn returns what a view adds to the clock.
func correctionIn(v nodestate.View) model.Duration { return v.Settings().ClockOrZero().Correction }

// now returns cluster time by the correction of the snapshot that decides.
func (e *Engine) now(rc *reconciliation) model.Time { return e.cfg.Clock.Now().Add(rc.correction) }

// reconcileNew decides about an attempt of which this node knows nothing yet.
func (e *Engine) reconcileNew(ctx context.Context, snapshot, watch nodestate.View, s *model.Shard, rc *reconciliation) {
	ref := s.Ref()
	run := snapshot.Run(s.RunID)
	switch {
	case run == nil:
		return // impossible: it is kept for as long as it is active
	case e.toForget(ref):
		return // the process manager would take it for the one that has ended
	case e.waits(run, s, rc):
		return
	case snapshot.Definition(s) == nil:
		return // impossible: as above
	case s.Current.Incarnation < e.cfg.Incarnation && !e.cfg.Lease.CaughtUp(snapshot.Index()):
		rc.leaseless = true // a log that is being replayed shows what was, not what is
	case s.Current.Call.WasSent():
		e.adoptCall(ctx, snapshot, s, nil, rc)
	case s.State == model.ShardRunning:
		e.queueReport(ref, ended, fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportKilled, EndedAt: e.cfg.Clock.Now(), Error: "its process is gone from its node"})
	case e.beforeBoot(snapshot, run, s, rc):
		e.queueReport(ref, ended, fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportKilled, EndedAt: e.cfg.Clock.Now(), Error: "its machine was restarted; it may have started before"})
	case s.State == model.ShardRetracting, s.Current.Incarnation < e.cfg.Incarnation, e.cfg.Lease.Dropped():
		e.tombstone(ctx, fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportNever}, rc)
	case s.Current.Incarnation > e.cfg.Incarnation:
		return // armed for a life of this agent that has not begun: impossible here
	case e.owesResult(s):
		return // the log retracts this replacement once it has the result (rule 33)
	case s.Current.Unclaimed:
		return // another start could rest on any decision, so none is made while the leader may move the attempt (rule 40)
	case !run.Opened:
		e.reconcileGate(ctx, snapshot, watch, run, s, rc)
	case !e.conditionMet(snapshot, run):
		// It was opened on what its first node knew. That node may have been lost
		// with the end of an earlier run, which is then run again (rule 20).
		watch.WatchCondition(run)
	default:
		e.tryStart(ctx, snapshot, run, s, rc)
	}
}

// bootTolerance is how far the time of this machine's start may be off.
const bootTolerance = model.Duration(time.Second)

// beforeBoot reports whether an attempt could have started before this machine did.
// Start records survive the death of processes, not that of the machine: without
// one, such an attempt may have started all the same, unless it was never claimed.
func (e *Engine) beforeBoot(v nodestate.View, run *model.Run, s *model.Shard, rc *reconciliation) bool {
	if s.Current.Incarnation >= e.cfg.Incarnation || s.Current.Unclaimed {
		return false
	}
	if s.Current.PredatesClock(v.Settings()) {
		return true
	}
	uptime := e.cfg.Clock.Mono() // first, so that a delay here makes the boot seem later, which is the safe side
	boot := e.now(rc) - model.Time(uptime)
	due := max(s.Current.ArmedAt, run.StartFrom(s))
	return s.Current.ArmedAt < boot && due < boot.Add(bootTolerance)
}

// reconcileGate decides about the shard by which its run happens or not (rule 8).
func (e *Engine) reconcileGate(ctx context.Context, snapshot, watch nodestate.View, run *model.Run, s *model.Shard, rc *reconciliation) {
	switch {
	case run.StartDeadline != 0 && e.cfg.Clock.Latest().Add(rc.correction) > run.StartDeadline && !s.Maybe:
		noRoom := !e.hasRoom(s) && snapshot.Settings().Supports(model.FeatureNoRoomReports)
		e.tombstone(ctx, fsm.AttemptReport{AttemptRef: s.Ref(), Kind: fsm.ReportMissed, NoRoom: noRoom}, rc)
	case e.conditionMet(snapshot, run):
		e.tryStart(ctx, snapshot, run, s, rc)
	case run.OverlapPolicy().Skips && !s.Maybe:
		e.tombstone(ctx, fsm.AttemptReport{AttemptRef: s.Ref(), Kind: fsm.ReportSkipped}, rc)
	default:
		watch.WatchCondition(run)
		if run.StartDeadline != 0 && !s.Maybe {
			rc.wakeAt(run.StartDeadline + 1)
		}
	}
}

// conditionMet reports whether every run that this one must not overlap with has
// ended, as far as this node can know (rule 23). Not knowing counts as running.
func (e *Engine) conditionMet(v nodestate.View, run *model.Run) bool {
	for other := range v.Blockers(run) {
		if !e.endedHere(v, other) {
			return false
		}
	}
	return true
}

// endedHere: the run is one shard, its attempt is this node's, and it ended in
// a way after which no other can follow. One that failed may be tried again
// elsewhere, so it does not count.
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

// tryStart starts an attempt if the lease and this node's room allow it.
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
		return // an end wakes the reconciler
	}
	expiry := end
	if bounded {
		mono := e.cfg.Clock.Mono() // first: what comes between can only shorten it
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

// tombstone decides not to start an attempt, and has the process manager record that
// before the leader hears of it.
func (e *Engine) tombstone(ctx context.Context, report fsm.AttemptReport, rc *reconciliation) {
	ref, kind := report.AttemptRef, report.Kind
	err := e.cfg.Processes.Tombstone(ctx, ref.String(), []byte(kind))
	if errors.Is(err, proc.ErrRepeated) { // it knows better how it ended
		err = e.adopt(ctx)
		if err == nil {
			return
		}
	}
	if errors.Is(err, proc.ErrJournal) && e.giveBack(ref, err) {
		return // nothing is decided here, and so nothing rests on it (rule 24)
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

// queueReport notes what the leader must hear of an attempt.
func (e *Engine) queueReport(ref model.AttemptRef, state attemptState, r fsm.AttemptReport) {
	e.mu.Lock()
	if old := e.attempts[ref]; old != nil && (old.state == starting || old.state == live) {
		e.busy -= old.weight
	}
	e.attempts[ref] = &attempt{state: state, report: &r}
	e.mu.Unlock()
	tick.Wake(e.send)
}

// reconcileKnown keeps a known attempt in step with the log.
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
	if a.state == live && a.weight == 0 { // adopted: it takes room here as well
		a.weight = s.Weight
		e.busy += s.Weight
	}
	if a.state == live && s.State == model.ShardRunning && a.report != nil && (a.report.Kind != fsm.ReportIdle || s.Current.WasIdle) {
		a.report = nil // the log shows it
	}
	e.mu.Unlock()
	if kill {
		e.kill(ctx, s.Ref(), reason, rc)
	}
}

// reasonDrained is why an attempt is ended whose node is to be empty.
const reasonDrained = "drained"

// toKill reports whether the log wants an attempt ended, and why. A call of the http
// driver is not cut off for a drain: it may have had its effect, and is over soon. The
// leader evicts the call of a handler only if it cannot hand it over.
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
		a.killed = false // the next reconcile tries again
	}
	e.mu.Unlock()
}

// release deals with attempts that the log no longer binds to this node: what
// has ended it returns, to be forgotten; what lives is killed (rule 28). A store that
// is still catching up has not seen its own attempts yet. The result of an attempt that was marked as lost is kept,
// and reported, until the log has it (rule 33).
func (e *Engine) release(ctx context.Context, v, watch nodestate.View, rc *reconciliation) (forget []string) {
	if !e.cfg.Lease.CaughtUp(v.Index()) {
		rc.leaseless = true // nothing else may wake the reconciler once it has caught up
		return nil
	}
	var kill []model.AttemptRef
	e.mu.Lock()
	for ref, a := range e.attempts {
		if a.heldRound == e.round || e.holds(v, ref) { // one that is ahead or new has an older round
			continue
		}
		switch a.state {
		case ended, tombstoned:
			if a.hasResult() && v.Shard(ref.RunID, ref.Task, ref.Shard).AwaitsResult(ref.Attempt, e.cfg.NodeID) {
				watch.Shard(ref.RunID, ref.Task, ref.Shard)
				continue
			}
			forget = append(forget, ref.String())
			delete(e.attempts, ref)
			if a.workDir != "" || a.adopted {
				tick.Wake(e.workDirsChanged)
			}
		case live:
			if !a.killed || a.call != nil { // a cancelled call is followed until its callback arrives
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

// maxStaleAhead is how many entries of ahead may be of no use any more.
const maxStaleAhead = 256

// stillAhead reports whether an earlier reconcile has found that this very object waits for
// a time that has not come. An object of the store never changes: to retract an attempt or
// to arm it again makes another one.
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

// waits reports whether an attempt that this life of the agent may start, and that
// is not to be retracted, is armed ahead of its time: a fire, or a retry.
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

// holds reports whether the log binds an attempt to this node.
func (e *Engine) holds(v nodestate.View, ref model.AttemptRef) bool {
	s := v.Shard(ref.RunID, ref.Task, ref.Shard)
	return s != nil && s.State.Held() && s.Current.Node == e.cfg.NodeID && s.Ref() == ref
}
