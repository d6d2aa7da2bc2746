package fsm

import (
	"cmp"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// DisplaceKind says what a DisplaceShards command does with its shards. The leader makes these decisions when a shard's
// node is unreachable, or when the shard has no node.
type DisplaceKind string

const (
	// DisplaceMove takes attempts that provably never started away from their node. Their shards become pending again.
	DisplaceMove DisplaceKind = "move"
	// DisplaceUnclaimed takes unclaimed attempts away from their node. Their shards become pending again. Apply refuses
	// this for an attempt whose claim has reached the log first.
	DisplaceUnclaimed DisplaceKind = "unclaimed"
	// DisplaceLose declares attempts lost. They may have started, but the leader has waited long enough that their node
	// must have killed them.
	DisplaceLose DisplaceKind = "lose"
	// DisplaceSkip and DisplaceMiss skip runs whose gate is not assigned to a node. DisplaceSkip is for a run that
	// overlaps an earlier one, and DisplaceMiss for a run whose start deadline has passed.
	DisplaceSkip DisplaceKind = "skip"
	DisplaceMiss DisplaceKind = "miss"
	// DisplaceStrand ends pending shards whose only possible node is gone for good.
	DisplaceStrand DisplaceKind = "strand"
	// DisplaceLeaveOut lets per_node tasks continue without the shards of absent nodes. Apply refuses the shards for
	// which [MayLeaveOut] is false.
	DisplaceLeaveOut DisplaceKind = "leave_out"
)

func (k DisplaceKind) takesFromNode() bool {
	return k == DisplaceMove || k == DisplaceUnclaimed || k == DisplaceLose
}

// DisplaceShards takes attempts away from an unreachable node, or ends pending shards that cannot be placed. The result
// is a []error with one element for each item, which is model.ErrStale if the shard has changed since the leader
// decided.
type DisplaceShards struct {
	At    model.Time         `codec:"at"`
	Kind  DisplaceKind       `codec:"k"`
	Items []model.AttemptRef `codec:"i"`
	// Reason explains the decision to users, for example "node n2 silent since ...".
	Reason string `codec:"r,omitempty"`
}

func applyDisplaceShards(c *change, cmd *DisplaceShards) (any, error) {
	results := make([]error, len(cmd.Items))
	for i, ref := range cmd.Items {
		if c.mustYield() {
			results[i] = ErrEntryFull
			continue
		}
		s := c.Shard(ref.RunID, ref.Task, ref.Shard)
		if s == nil || s.Current.Number != ref.Attempt || cmd.Kind == DisplaceUnclaimed && !s.Current.Unclaimed {
			results[i] = model.ErrStale
			continue
		}
		if cmd.Kind.takesFromNode() && s.State.Held() && !c.Run(s.RunID).Cause.Is(model.CauseDiskFull) {
			noteWait(c, s.RunID, &model.Cause{Kind: model.CauseNodeLost, Node: c.NodeName(s.Current.Node), Text: c.text(textUnassigned, cmd.Reason)})
		}
		switch cmd.Kind {
		case DisplaceMove, DisplaceUnclaimed:
			results[i] = releaseAttempt(c, s, cmd.At)
		case DisplaceLose:
			results[i] = loseAttempt(c, s, model.AttemptLost, cmd.Reason, cmd.At)
		case DisplaceSkip:
			results[i] = skipPending(c, s, model.ReasonOverlap, cmd.At)
		case DisplaceMiss:
			results[i] = skipPending(c, s, model.ReasonMissed, cmd.At)
		case DisplaceStrand:
			results[i] = strand(c, s, cmd.Reason, cmd.At)
		case DisplaceLeaveOut:
			results[i] = leaveOut(c, s, cmd.Reason, cmd.At)
		default:
			results[i] = fmt.Errorf("%w: displacement %q", model.ErrInvalid, cmd.Kind)
		}
	}
	return results, nil
}

// releaseAttempt ends an armed or retracting attempt that has not started and never will. The shard normally becomes
// pending again. If the attempt was retracted, for example by a pause or a new job version, the run may end instead.
func releaseAttempt(c *change, old *model.Shard, at model.Time) error {
	if old.State != model.ShardArmed && old.State != model.ShardRetracting {
		return model.ErrStale
	}
	s := *old
	s.Current.Outcome = model.AttemptNever
	unstarted(c, &s, "", at)
	return nil
}

// unstarted ends a shard's current attempt, which has run nothing, and makes the shard pending with the given reason.
// If the attempt was being retracted, unstarted also completes the action that required the retraction. For example,
// after a retraction for a pause, it skips the run.
func unstarted(c *change, held *model.Shard, reason string, at model.Time) {
	s := *held
	why := s.Why
	s.Current.EndedAt = at
	endAttempt(&s)
	s.State, s.Why, s.Reason = model.ShardPending, "", reason
	if s.Offered != nil {
		acceptOffer(c, &s, at)
		return
	}
	run := c.Run(s.RunID)
	requeue(c, &s)
	holdChanged(c, run)
	if why == model.WhyPause && c.outlastsPause(run) {
		// A pause normally skips the run (see below), but this run is of a kind that a pause must not skip.
		why = ""
	}
	if why == model.WhyManual && c.supports(model.FeatureFreedByRetraction) && waitingManual(c, run.JobKey(), run.ID) == nil {
		// The attempt was retracted to let a manual run go first, but that manual run is no longer waiting.
		why = ""
	}
	if run.Cancelling {
		freeManual(c, run.JobKey(), run.ID, at)
		finishShard(c, &s, model.ShardCancelled, "", at)
		return
	}
	if run.Opened {
		if rt := c.Task(s.RunID, s.Task); c.isHalted(run, rt) {
			endHalted(c, *rt, at)
		}
		return
	}
	switch why {
	case model.WhyPause:
		dropUnstarted(c, run, &s, model.ReasonPaused, at)
	case model.WhyVersion:
		withdrawRun(c, run, &s, at)
	case model.WhyReplace:
		dropUnstarted(c, run, &s, model.ReasonOverlap, at)
	case model.WhyManual:
		yieldToManual(c, run, at)
	default:
		if c.supports(model.FeatureDeferredFollowers) {
			startIfDue(c, run.JobKey(), "", at)
			startTriggered(c, c.Job(run.JobKey()), at)
		}
	}
}

// loseAttempt ends an attempt that may have run and is no longer running, but has no result. A loss is not the job's
// fault, so by default the shard is tried again without using up one of its retries.
func loseAttempt(c *change, old *model.Shard, outcome, reason string, at model.Time) error {
	switch {
	case !old.State.Held():
		return model.ErrStale
	case old.Current.Call.HasResult() && old.Current.Call.Result.Evicted:
		s := *old
		dropResult(&s.Current)
		old, outcome = &s, model.AttemptKilled
	// The XXL-JOB executor has already sent its result, so the attempt ends with that result and is not repeated.
	case old.Current.Call.HasResult():
		return reportEnded(c, old, c.reportOfResult(old, &old.Current, old.Current.Call.Result, at), at)
	}
	return loseAttemptFor(c, old, outcome, reason, "its node was lost", at)
}

// loseAttemptFor records that a shard's current attempt was lost, and decides whether the shard is tried again. The
// attempt must be assigned to a node. The parameter reason is stored as the attempt's error. The parameter gone is
// stored as the shard's reason if the loss makes the shard fail or be skipped.
func loseAttemptFor(c *change, old *model.Shard, outcome, reason, gone string, at model.Time) error {
	s := *old
	why := s.Why
	if s.State == model.ShardRetracting {
		refuseManual(c, s.JobKey(), s.RunID, at)
	}
	s.Current.Outcome, s.Current.EndedAt, s.Current.Error = outcome, at, c.clip(reason, model.MaxErrorText)
	// The result of a lost attempt may still arrive, and is then accepted. The exception is an XXL-JOB call that was
	// stopped to drain its node, because a stopped handler may report success without having finished.
	s.Current.Awaited = outcome == model.AttemptLost && c.supports(model.FeatureLateResults) && !s.Opener && !isEvictedCall(old)
	s.Maybe = true
	retireJobID(c, &s)
	rejectOffer(c, &s, "may have started", at)
	drained := s.State == model.ShardRunning && why == model.WhyDrain
	if drained {
		gone = "its node was drained"
	} else {
		s.Losses++
	}
	run := c.Run(s.RunID)
	job := c.Job(s.JobKey())
	requested := run.Cancelling || drained && outcome == model.AttemptKilled
	if !requested && (!s.Opener || !c.supports(model.FeatureConditionsFirst)) {
		notifyAttempt(c, model.EventLost, &s, &s.Current, reason, at)
	}
	paused := job != nil && job.Paused && !(c.supports(model.FeaturePauseSparesManualRuns) && run.ByHand())
	paused = (paused || why == model.WhyPause) && !c.outlastsPause(run)
	stop := job == nil || paused || why == model.WhyVersion || why == model.WhyReplace
	task := c.taskOf(run, s.Task)
	skips := task.OnNodeLoss == model.OnLossSkip && !s.Opener
	// If a node's boot triggered this run, do not restart the shards on that node: its next boot triggers a new run.
	// Shards on other nodes are restarted as usual.
	restarts := (task.RestartOnLoss() || skips || s.Opener) && (run.Trigger != model.TriggerBoot || s.NodeID != run.Origin)
	switch {
	case run.Cancelling:
		c.putShard(&s)
		finishShard(c, &s, model.ShardCancelled, "", at)
	case s.Losses > maxLosses && run.Opened:
		c.putShard(&s)
		finishShard(c, &s, model.ShardFailed, fmt.Sprintf("lost its process %d times", s.Losses), at)
	case run.Opened && skips:
		c.putShard(&s)
		finishShard(c, &s, model.ShardSkipped, gone, at)
	case run.Opened && !restarts:
		c.putShard(&s)
		finishShard(c, &s, model.ShardFailed, gone, at)
	case !run.Opened && (stop || s.Losses > maxLosses || !restarts):
		c.putShard(&s)
		dropUnstarted(c, run, &s, "", at)
	default:
		endAttempt(&s)
		s.State, s.Why, s.Reason = model.ShardPending, "", ""
		requeue(c, &s)
	}
	holdChanged(c, run)
	return nil
}

// skipPending skips a run whose gate is pending. It returns model.ErrStale if the run may have started (rule 20), or if
// the gate is assigned to a node, in which case only that node may skip the run (rule 25).
func skipPending(c *change, s *model.Shard, reason string, at model.Time) error {
	run := c.Run(s.RunID)
	if s.State != model.ShardPending || run.Opened || s.Maybe || s.Task != run.Gate || s.Index != 0 {
		return model.ErrStale
	}
	skipRun(c, run, reason, at)
	return nil
}

// strand ends a pending shard whose only possible node is gone for good. A shard has only one possible node if it is
// bound to that node, or if it needs the run's workspace on that node.
func strand(c *change, s *model.Shard, reason string, at model.Time) error {
	if s.State != model.ShardPending || s.Deferred || s.Wait != nil {
		return model.ErrStale
	}
	run := c.Run(s.RunID)
	if cmp.Or(s.NodeID, AwaitedNode(&c.View, run, s)) == "" && !(s.InWorkspace && run.Workspace.InUse()) {
		return model.ErrStale
	}
	if run.State == model.RunPending && !s.Maybe && !c.isReady(run.Origin) {
		// Nothing has run yet, so let the run's trigger fire again if the node comes back after all.
		triggerAgain(c, run, "")
	}
	reason = c.clip(reason, model.MaxErrorText)
	switch t := c.taskOf(run, s.Task); {
	case (run.Origin != "" || s.InWorkspace) && !run.Opened:
		failGate(c, run, s, reason, at)
	case t.Shards.ForEachNode() && c.supports(model.FeatureAbsentNodes):
		leaveNode(c, s, t, reason, at)
	default:
		finishShard(c, s, model.ShardFailed, reason, at)
	}
	return nil
}

// ConfirmDead records proof that a node's machine is off. The proof comes from a person who has checked, or from a
// configured command that cuts the power. The leader can then replace the node's attempts without waiting (rule 31).
type ConfirmDead struct {
	// At is a cluster time at which the machine was certainly off. It is rounded up by the possible error of the clock.
	At model.Time `codec:"at"`
	ID string     `codec:"id"`
	// Life is the node's latest incarnation before the machine went off. The proof does not cover later incarnations,
	// because the machine may have been started again.
	Life uint64 `codec:"li"`
	By   string `codec:"by"`
}

func applyConfirmDead(c *change, cmd *ConfirmDead) (any, error) {
	old := c.Node(cmd.ID)
	if old == nil {
		return nil, fmt.Errorf("node %s: %w", cmd.ID, model.ErrNotFound)
	}
	if cmd.Life <= old.DeadLife {
		// An earlier proof already covers this incarnation.
		return nil, nil
	}
	n := *old
	n.DeadLife, n.DeadAt, n.DeadBy = cmd.Life, cmd.At, model.Clip(cmd.By, model.MaxStatusBy)
	c.putNode(&n)
	return nil, nil
}
