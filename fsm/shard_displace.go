package fsm

import (
	"cmp"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// DisplaceKind says what the leader concluded about attempts of a node that is
// out of reach.
type DisplaceKind string

const (
	// DisplaceMove: the attempts provably never started there.
	DisplaceMove DisplaceKind = "move"
	// DisplaceUnclaimed moves attempts that their node has not claimed. Apply refuses those that it has claimed since.
	DisplaceUnclaimed DisplaceKind = "unclaimed"
	// DisplaceLose: they may have started, and by now must have been fenced.
	DisplaceLose DisplaceKind = "lose"
	// DisplaceSkip and DisplaceMiss are the leader's decisions on fires that sit
	// on no node.
	DisplaceSkip DisplaceKind = "skip"
	DisplaceMiss DisplaceKind = "miss"
	// DisplaceStrand: the shards are bound to a node that will not be back.
	DisplaceStrand DisplaceKind = "strand"
	// DisplaceLeaveOut leaves the absent nodes of the shards out of their per_node tasks. Apply refuses the shards for which
	// [MayLeaveOut] is false.
	DisplaceLeaveOut DisplaceKind = "leave_out"
)

func (k DisplaceKind) takesFromNode() bool {
	return k == DisplaceMove || k == DisplaceUnclaimed || k == DisplaceLose
}

// DisplaceShards takes attempts from a node that cannot speak for itself, or
// decides fires that no node holds.
type DisplaceShards struct {
	At    model.Time         `codec:"at"`
	Kind  DisplaceKind       `codec:"k"`
	Items []model.AttemptRef `codec:"i"`
	// Reason is for people: "node n2 silent since ...".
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

// releaseAttempt handles an attempt that has not started and never will: its
// shard returns to pending, unless what asked it back wants something else.
func releaseAttempt(c *change, old *model.Shard, at model.Time) error {
	if old.State != model.ShardArmed && old.State != model.ShardRetracting {
		return model.ErrStale
	}
	s := *old
	s.Current.Outcome = model.AttemptNever
	unstarted(c, &s, "", at)
	return nil
}

// unstarted ends the current attempt of a held shard, of which nothing has run. reason is why the shard is pending again.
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
		why = "" // the run is held, or the job has been resumed in the meantime
	}
	if why == model.WhyManual && c.supports(model.FeatureFreedByRetraction) && waitingManual(c, run.JobKey(), run.ID) == nil {
		why = "" // the run that wanted to go first has been refused or cancelled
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

// loseAttempt handles an attempt that ran or may have run and runs no more. A
// loss is not the job's fault: the shard is tried again.
func loseAttempt(c *change, old *model.Shard, outcome, reason string, at model.Time) error {
	switch {
	case !old.State.Held():
		return model.ErrStale
	case old.Current.Call.HasResult() && old.Current.Call.Result.Evicted:
		s := *old
		dropResult(&s.Current)
		old, outcome = &s, model.AttemptKilled
	case old.Current.Call.HasResult(): // work that is known to have ended is not lost
		return reportEnded(c, old, c.reportOfResult(old, &old.Current, old.Current.Call.Result, at), at)
	}
	return loseAttemptFor(c, old, outcome, reason, "its node was lost", at)
}

// loseAttemptFor is loseAttempt for a held shard. gone becomes the reason of the shard if it is not tried again.
func loseAttemptFor(c *change, old *model.Shard, outcome, reason, gone string, at model.Time) error {
	s := *old
	why := s.Why
	if s.State == model.ShardRetracting {
		refuseManual(c, s.JobKey(), s.RunID, at)
	}
	s.Current.Outcome, s.Current.EndedAt, s.Current.Error = outcome, at, c.clip(reason, model.MaxErrorText)
	// A killed handler may report a success, so the result of an evicted call is not awaited.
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
	// The next boot has a run of its own. A gate is needed for the shards of the other nodes.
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

// skipPending is the leader's decision on a gate that sits on no node.
func skipPending(c *change, s *model.Shard, reason string, at model.Time) error {
	run := c.Run(s.RunID)
	if s.State != model.ShardPending || run.Opened || s.Maybe || s.Task != run.Gate || s.Index != 0 {
		return model.ErrStale
	}
	skipRun(c, run, reason, at)
	return nil
}

// strand gives up a shard that waits for a node of its own, or for the node of its workspace, that has gone.
func strand(c *change, s *model.Shard, reason string, at model.Time) error {
	if s.State != model.ShardPending || s.Deferred || s.Wait != nil {
		return model.ErrStale
	}
	run := c.Run(s.RunID)
	if cmp.Or(s.NodeID, AwaitedNode(&c.View, run, s)) == "" && !(s.InWorkspace && run.Workspace.InUse()) {
		return model.ErrStale
	}
	if run.State == model.RunPending && !s.Maybe && !c.isReady(run.Origin) {
		triggerAgain(c, run, "") // if the node comes back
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

// ConfirmDead is the proof that a machine was ended: by a person who has looked, or by a fence that
// has cut its power (rule 31). What it held need not be waited for.
type ConfirmDead struct {
	// At is when the machine was surely off, by the latest that cluster time can have been.
	At model.Time `codec:"at"`
	ID string     `codec:"id"`
	// Life is the incarnation that the node had before: it may have been started again since.
	Life uint64 `codec:"li"`
	By   string `codec:"by"`
}

func applyConfirmDead(c *change, cmd *ConfirmDead) (any, error) {
	old := c.Node(cmd.ID)
	if old == nil {
		return nil, fmt.Errorf("node %s: %w", cmd.ID, model.ErrNotFound)
	}
	if cmd.Life <= old.DeadLife {
		return nil, nil // it is known
	}
	n := *old
	n.DeadLife, n.DeadAt, n.DeadBy = cmd.Life, cmd.At, model.Clip(cmd.By, model.MaxStatusBy)
	c.putNode(&n)
	return nil, nil
}

// LatestLife returns the latest incarnation that a node is known to have had, by its row or by what
// it holds.
func (v *View) LatestLife(n *model.Node) uint64 {
	life := n.Incarnation
	for s := range v.HeldBy(n.ID) {
		life = max(life, s.Current.Incarnation)
	}
	return life
}
