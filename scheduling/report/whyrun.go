package report

import (
	"cmp"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/errorline"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// maxShards bounds the shards of a run that are asked what they wait for, maxPlaces those whose node is explained.
	maxShards = 100
	maxPlaces = 3
	// A run is slow if it takes more than slowFactor times its job's average duration, plus a second.
	slowFactor = 2
)

// WhyRun explains a run that is kept.
func (s *State) WhyRun(r *model.Run, asker *time.Location) api.Why {
	e := s.explanationOf(s.Catalog().Job(r.JobKey()), asker)
	if !r.State.Ended() {
		e.leaderless()
	}
	e.explainRun(r)
	if r.State == model.RunCancelled {
		e.cancelledTime(r.FireTime())
	}
	e.receivers(r.CreatedAt)
	return e.finish()
}

func (e *explanation) explainRun(r *model.Run) {
	if e.answer.State == "" {
		e.answer.RunID, e.answer.ScheduledAt = r.ID, r.FireTime()
	}
	state, name := string(r.State), e.nameRun(r)
	switch {
	case r.State == model.RunPending && r.DueAt() > e.state.Now:
		e.verdict(state, "starts in %s: %s", translation.Lasted(e.state.Now, r.DueAt()), name)
		if r.Delayed() {
			e.because(fsm.DelayCause(r))
			e.suggest("To cancel it: rota cancel %s", r.ID)
		}
	case r.State == model.RunPending:
		e.verdict(state, "has been waiting for %s: %s", translation.Lasted(r.DueAt(), e.state.Now), name)
		cause := e.causeOfWait(r)
		e.because(cause)
		e.blocker(cause)
		if cause == nil {
			e.waits(r) // the condition of its first task
		}
		if blamesCluster(cause) {
			e.addTroubles(e.troubles(r.DueAt(), e.state.Now, nil), nil)
		}
	case r.State == model.RunRunning:
		e.verdict(state, "has been running for %s: %s", translation.Lasted(r.ActiveFrom(), e.state.Now), name)
		e.progressOfRun(r)
	case r.MarksDone() && r.State == model.RunSucceeded:
		e.verdict(state, "was marked as done: %s", name)
		e.failure(r)
	case r.StartedAt == 0:
		e.verdict(state, "%s before any start was reported: %s", e.pastOf(state), name)
		e.failure(r)
		e.causeLine(e.text("Before that, it was waiting"), r.Cause)
	default:
		e.verdict(state, "%s after %s: %s", e.pastOf(state), translation.Lasted(r.ActiveFrom(), r.EndedAt), name)
		e.failure(r)
	}
	if r.LateResult != nil {
		e.line("Late result: %s", r.LateResult.Text)
	}
	e.omittedNodes(r)
	e.skippedTasks(r)
	e.markedTasks(r)
	e.causeLine(e.text("Slow"), e.slow(r))
	e.lateStart(r.DueAt(), r.StartedAt, r.Cause, r.Nodes)
	e.places(r)
	if r.StartedAt != 0 && r.StartedAt < r.EndedBefore && r.Retries > 0 {
		e.detail("The run was retried, and its duration excludes the time before each retry.")
	}
}

// progressOfRun describes the work of a running run, and what holds it up.
func (e *explanation) progressOfRun(r *model.Run) {
	if r.Cleanup == model.CleanupRunning && !r.Cancelling {
		e.line("It was stopped (%s%s), and is running its cleanup tasks", r.Reason, e.by(r.CancelledBy))
		e.suggest("To stop the cleanup: rota cancel --force %s", r.ID)
	}
	e.causeLine(e.text("Blocked"), e.heldUp(r))
	e.failedShard(r)
	e.waits(r)
	e.shardBudget(r)
	e.running(r)
	e.heldTasks(r)
}

func (e *explanation) pastOf(state string) string {
	if state == string(model.RunCancelled) {
		return e.text("was cancelled")
	}
	return e.word(state)
}

func (e *explanation) nameRun(r *model.Run) string {
	switch {
	case r.RetryOf != "":
		return e.text("run %s, a retry of run %s for %s", r.ID, r.RetryOf, e.when(r.Recency()))
	case r.ScheduledAt != 0:
		return e.text("run %s, due at %s", r.ID, e.when(r.ScheduledAt))
	case r.Trigger == model.TriggerRepeat:
		return e.text("run %s, due at %s", r.ID, e.when(r.DueAt()))
	case r.For != 0 && r.Trigger != model.TriggerHeal && r.Trigger != model.TriggerBackfill:
		return e.text("run %s, requested for %s", r.ID, e.when(r.For))
	case r.For != 0:
		return e.text("run %s, a %s for %s", r.ID, e.word(r.Trigger), e.when(r.For))
	case r.Origin != "" && r.Caller == nil:
		return e.text("run %s, for the %s trigger on %s at %s", r.ID, e.word(r.Trigger), e.state.NodeName(r.Origin), e.when(r.CreatedAt))
	case r.Caller != nil:
		return e.text("run %s, called by task %s of run %s at %s", r.ID, r.Caller.Task, r.UpstreamRunID, e.when(r.CreatedAt))
	case r.UpstreamRunID != "":
		return e.text("run %s, after run %s at %s", r.ID, r.UpstreamRunID, e.when(r.CreatedAt))
	}
	return e.text("run %s, requested at %s", r.ID, e.when(r.CreatedAt))
}

// causeOfWait returns why a run that is due has not started. The leader's note has the kind; who is in the way may
// have changed since.
func (e *explanation) causeOfWait(r *model.Run) *model.Cause {
	if r.Cancelling {
		return e.heldUp(r)
	}
	if r.Delayed() {
		return fsm.DelayCause(r)
	}
	if cause := e.causeOnLostNode(r); cause != nil {
		return cause
	}
	if cause := query.BindingPauseCause(e.state.View, r); cause != nil {
		e.suggestUnbinding(r.Held)
		return cause
	}
	if r.Held {
		e.suggest("To start it: rota resume %s", e.argument())
		return e.state.PauseCause(e.state.Job(r.JobKey())) // the pause that is stored in the run may have ended
	}
	if r.NotBefore > e.state.Now {
		return e.causef(causeWaiting, "it is catching up on a missed time and will not start before %s; %s", r.NotBefore.Seconds(), r.Cause)
	}
	if other := fsm.First(e.state.Blockers(r)); other != nil {
		return e.state.InTheWay(other)
	}
	if noted := r.Cause; noted == nil || slices.ContainsFunc(noted.Runs, func(id string) bool { return !e.state.RunActive(id) }) {
		return cmp.Or(e.heldUp(r), noted)
	}
	return r.Cause
}

// causeOnLostNode returns the cause for a run that is assigned to an unreachable node, or nil. Unlike the leader's note,
// it says how long the run waits for the node.
func (e *explanation) causeOnLostNode(r *model.Run) *model.Cause {
	if e.state.Waiting == nil {
		return nil
	}
	for s := range e.state.Shards(r.ID) {
		if !s.State.Held() {
			continue
		}
		wait := e.state.Waiting(s)
		if wait == "" {
			continue
		}
		node := e.state.NodeName(s.Current.Node)
		if noted := r.Cause; noted != nil && noted.Node == node && !noted.Is(model.CauseNodeLost) {
			cause := *noted // the leader knows more about the node, for example that its disk is full
			cause.Text += "; " + wait
			return &cause
		}
		return &model.Cause{Kind: model.CauseNodeLost, Task: s.Task, Node: node, Text: s.Name() + ": " + wait}
	}
	return nil
}

// heldUp returns what the first shard of a run that does not get on waits for, or nil.
func (e *explanation) heldUp(r *model.Run) *model.Cause {
	if r.Cancelling {
		cause := e.causef(model.CauseCancelled, "it is being stopped: %s%s", r.Reason, e.by(r.CancelledBy))
		if blocked := e.blockedShard(r); blocked != nil {
			cause.Text += "; " + blocked.Text
		}
		return cause
	}
	return e.blockedShard(r)
}

// blockedShard explains the first shard of a run that makes no progress, or returns nil.
func (e *explanation) blockedShard(r *model.Run) *model.Cause {
	asked := 0
	for s := range e.state.Shards(r.ID) {
		if s.State.Ended() || s.Wait != nil { // see waits
			continue
		}
		if s.NotBefore > e.state.Now && len(s.Past) > 0 {
			return e.causef(causeRetry, "%s failed (%s) and will be retried at %s", e.shardName(s), e.whyEnded(&s.Past[len(s.Past)-1]), s.NotBefore.Seconds())
		}
		if asked++; asked > maxShards || e.state.Waiting == nil {
			break
		}
		if why := e.state.Waiting(s); why != "" {
			return &model.Cause{Kind: causeWaiting, Text: s.Name() + ": " + why}
		}
	}
	return nil
}

// blocker follows a cause to the run that was in the way. It suggests stopping that run only if there is a sign that it hangs.
func (e *explanation) blocker(cause *model.Cause) {
	r, chain := e.followCause(cause)
	switch {
	case r == nil || r.State.Ended() || r.Cancelling || cause.Is(model.CauseReplaced):
	case chain.slow(r) != nil || chain.job.Stats != nil && chain.job.Stats.Stall.Is(model.CauseStalled):
		e.suggest("To stop that run: rota cancel %s", r.ID)
	default: // for example, that run waits for an approval or is idle
		e.suggestion = cmp.Or(e.suggestion, chain.suggestion)
	}
}

// followCause adds the indented explanation of the first run that a cause names. It returns that run with its
// explanation, or nil if it adds nothing.
func (e *explanation) followCause(cause *model.Cause) (*model.Run, *explanation) {
	if cause == nil || len(cause.Runs) == 0 || e.depth > 0 || e.state.Run(cause.Runs[0]) == nil {
		return nil, nil
	}
	r := e.state.Run(cause.Runs[0])
	chain := e.about(e.state.Catalog().Job(r.JobKey()))
	chain.explainRun(r)
	e.include(chain, "  ")
	return r, chain
}

// failure explains a run that has ended without doing the regular work.
func (e *explanation) failure(r *model.Run) {
	s := e.state.Culprit(r)
	switch {
	case r.Idle && r.MarksDone():
		e.line("A person has marked its time as done, so it has run nothing and starts no follower")
	case r.Idle:
		e.line("All its tasks were skipped, so it starts no follower and does not show that a failure is fixed")
	case r.State == model.RunSucceeded && r.Side && r.Part != nil:
		e.line("It is a side run of some tasks, so it starts no follower and does not count for the regular work")
	case r.State == model.RunSucceeded && r.Side:
		e.line("It is a side run with other params or nodes, so it starts no follower and does not count for the regular work")
	case r.State == model.RunSucceeded:
	case r.Failure != nil:
		e.because(r.Failure)
		e.otherRun(r.Failure)
	case s != nil: // from before causes were kept
		e.line("Cause: %s: %s", e.shardName(s), s.Reason)
	case r.Reason != "":
		e.line("Cause: %s", r.Reason)
	}
	successor, did := e.state.SuccessorOf(r)
	if successor != "" && r.State != model.RunSucceeded {
		e.line("It has been repeated by run %s, which %s", successor, e.word(did))
		if e.state.Run(successor) != nil {
			e.suggest("To see that run: rota status %s", successor)
		}
	}
	if r.State == model.RunCancelled && r.Failure.Is(model.CauseRestored) && successor == "" {
		e.line("It may have done more work after the backup was saved, and a retry would repeat that work")
		e.suggestRetry(r)
	}
	if r.State == model.RunFailed {
		e.failedRun(r, s, successor)
	}
}

// failedRun adds the history and the next step for a failed run. s is the shard that caused the failure, or nil.
func (e *explanation) failedRun(r *model.Run, s *model.Shard, successor string) {
	e.failingNode(r)
	stats, v := e.job.Stats, e.state.Version(r.JobKey(), r.Version)
	if stats != nil && v != nil && stats.LastSuccessAt != 0 && stats.LastSuccessAt < v.CreatedAt {
		e.causeLine(e.text("Changed"), e.applied(v, e.text(", after the last success")))
		e.suggest("To see the changes: rota diff %s", e.argument())
	}
	if s != nil {
		e.quoteErrorLine(s.LastAttempt())
	}
	if stats != nil && stats.FailedInRow > 1 && stats.FailingSince != 0 && r.EndedAt >= stats.FailingSince {
		e.detail("%d runs in a row have failed since %s.", stats.FailedInRow, stats.FailingSince.Seconds())
	}
	if successor != "" { // a retry would be refused
		e.suggest("To see its output: rota logs %s", r.ID)
		return
	}
	if r.LateResult != nil && !r.LateResult.Counted {
		e.detail("A retry repeats the work whose late result did not count.")
	}
	e.suggestRetry(r)
}

func (e *explanation) quoteErrorLine(a *model.Attempt) {
	if line := errorline.Of(a); line != "" {
		e.quoteOutput(e.text("Failed with: %s", line))
	}
}

// slow returns by what a run takes too long, or nil.
func (e *explanation) slow(r *model.Run) *model.Cause {
	if r.StartedAt == 0 || r.Retries > 0 || r.Failure.Is(model.CauseRestored) { // its duration says nothing about its work
		return nil
	}
	average, known := e.job.Stats.AverageDuration()
	switch end := cmp.Or(r.EndedAt, e.state.Now); {
	case r.SlowAt != 0 && end > r.SlowAt:
		return e.causef(causeSlow, "its expected_duration is %s%s", translation.Lasted(r.StartedAt, r.SlowAt), e.longestTask(r))
	case known && end-r.StartedAt > model.Time(slowFactor*average+model.LateAfter):
		return e.causef(causeSlow, "its long-term average is %s%s", translation.Lasted(0, model.Time(average)), e.longestTask(r))
	}
	return nil
}

func (e *explanation) longestTask(r *model.Run) (text string) {
	var longest model.Time
	for t := range e.state.Tasks(r.ID) {
		if took := cmp.Or(t.EndedAt, e.state.Now) - t.StartedAt; t.StartedAt != 0 && took > longest {
			longest, text = took, e.text("; task %s has taken %s", t.Name, translation.Lasted(0, took))
		}
	}
	return text
}

// lateStart explains a late start on the nodes with the given names.
func (e *explanation) lateStart(due, started model.Time, cause *model.Cause, nodes []string) {
	if started <= due.Add(model.LateAfter) {
		return
	}
	var troubles []*model.Cause
	if blamesCluster(cause) {
		troubles = e.troubles(due, started, nodes)
	}
	if len(troubles) > 0 && (cause == nil || cause.Is(model.CauseNodeLate)) {
		cause = troubles[0] // it says more
	}
	unknown := e.causef(model.CauseNodeLate, "no cause was recorded; its node may have been busy")
	label := e.text("Started %s late", translation.Lasted(due, started))
	// Such a cause describes the nodes as they were during the wait, so mark it as past.
	if lackedANode(cause) {
		label += e.text(", when a node became available. Until then")
	}
	e.causeLine(label, cmp.Or(cause, unknown))
	e.addTroubles(troubles, cause)
}

// lackedANode reports whether a run waited because no reachable node could take it. CauseNodeLost is also recorded
// for an ordinary failover; in that case the cause has no list of nodes.
func lackedANode(cause *model.Cause) bool {
	return cause.Is(model.CauseNoNode) || cause.Is(model.CauseConstraint) || cause.Is(model.CauseNodeLost) && len(cause.Nodes) > 0
}

// places adds why shards are on their nodes, and what happened to them there. Those that are done come last.
func (e *explanation) places(r *model.Run) {
	var open, done []*model.Shard
	for s := range e.state.Shards(r.ID) {
		plain := s.State == model.ShardSucceeded && len(s.Past) == 0 && s.Current.OutputError == ""
		switch {
		case s.LastAttempt().Node == "", s.Opener && !slices.ContainsFunc(s.Past, func(a model.Attempt) bool { return model.IsFailure(a.Outcome) }):
		case plain && len(done) < maxPlaces:
			done = append(done, s)
		case !plain && len(open) < maxPlaces:
			open = append(open, s)
		}
	}
	for _, s := range append(open, done...)[:min(len(open)+len(done), maxPlaces)] {
		a := s.LastAttempt()
		if n := len(s.Past); n > 0 && model.IsFailure(s.Past[n-1].Outcome) && s.NotBefore <= e.state.Now {
			before := &s.Past[n-1]
			e.line("Attempt %d of %s ended on %s at %s (%s): %s", before.Number, e.shardName(s), e.state.NodeName(before.Node), before.EndedAt.Seconds(), e.word(before.Outcome), e.whyEnded(before))
		}
		if a.OutputError != "" {
			e.detail("The output of %s was not stored on %s: %s.", e.shardName(s), e.state.NodeName(a.Node), a.OutputError)
		}
		if a.Call != nil && a.Note != "" { // the handler may still be running
			e.line("%s: %s", e.shardName(s), a.Note)
		}
		e.place(s)
	}
}

// place adds why the last attempt of a shard is on its node.
func (e *explanation) place(s *model.Shard) {
	a := s.LastAttempt()
	switch node := e.state.NodeName(a.Node); {
	case s.NodeID != a.Node || s.InWorkspace:
		e.placementDetails = append(e.placementDetails, len(e.details))
		e.detail("The node for %s is %s, %s.", e.shardName(s), node, a.Placed)
	case s.Count > 1 && s.Label == node: // the shard of a per_node task is named after its node
	default:
		e.detail("The only possible node for %s is %s.", e.shardName(s), node)
	}
}
