package fsm

import (
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// pollAgain makes a shard whose attempt has said "not yet" wait for its next poll. The last poll is due at the deadline.
// If the deadline has passed, pollAgain changes nothing and returns the reason with which the shard fails.
func pollAgain(c *change, old *model.Shard, poll *model.Poll, at model.Time) (failure string) {
	if old.PollUntil != 0 && at >= old.PollUntil {
		return pollTimedOut(poll, old.Current.Failure())
	}
	s := *old
	if s.PollUntil == 0 {
		s.PollUntil = at.Add(poll.Timeout)
	}
	s.Past = slices.DeleteFunc(slices.Clone(s.Past), func(a model.Attempt) bool { return a.Outcome == model.AttemptNotYet })
	endAttempt(&s)
	// A poll that works shows that the task does not cause the loss of its nodes.
	s.State, s.Why, s.Reason, s.FailedStarts, s.Losses, s.NotBefore = model.ShardPending, "", "", 0, 0, 0
	s.Wait = &model.Wait{Kind: model.WaitPoll, Until: min(at.Add(poll.Every), s.PollUntil)}
	requeue(c, &s)
	return ""
}

// pollNow lets the leader place a shard whose next poll is due.
func pollNow(c *change, run *model.Run, old *model.Shard, at model.Time) {
	s := *old
	s.Wait, s.Line = nil, c.placeInLine(run, c.Spec(run), at)
	if c.supports(model.FeaturePollDeadlines) && s.PollUntil != 0 {
		s.PollUntil = max(s.PollUntil, at) // the last poll is also made after an outage
	}
	c.putShard(&s)
}

func pollTimedOut(poll *model.Poll, detail string) string {
	return model.PollTimedOut + poll.Timeout.String() + " (" + detail + ")"
}

// startPollClock sets the deadline in a copy of a shard whose attempt has started, if that is its first poll.
func startPollClock(c *change, s *model.Shard, at model.Time) {
	if s.PollUntil != 0 || s.Opener || !c.supports(model.FeaturePollDeadlines) {
		return
	}
	if poll := c.taskOf(c.Run(s.RunID), s.Task).Poll; poll != nil {
		s.PollUntil = at.Add(poll.Timeout)
	}
}

// pollTolerance covers the time between the start of a process, from which its node counts, and the reported start.
const pollTolerance = model.Duration(time.Second)

// whyPollIsOver returns the reason of a shard whose attempt has failed at or after the poll's deadline, and otherwise "".
func whyPollIsOver(c *change, s *model.Shard, poll *model.Poll) string {
	switch a := &s.Current; {
	case poll == nil || s.PollUntil == 0 || !c.supports(model.FeaturePollDeadlines):
	case a.Outcome == model.AttemptTimeout && a.EndedAt.Add(pollTolerance) >= s.PollUntil:
		return pollTimedOut(poll, "the last check was still running")
	case a.EndedAt >= s.PollUntil:
		return pollTimedOut(poll, a.Failure())
	}
	return ""
}

// isOverduePoll reports whether a decision gives up a poll that is still waiting for a node or a retry.
func isOverduePoll(c *change, s *model.Shard, d *WaitDecision, at model.Time) bool {
	return d.Action == WaitExpire && s.DueAt() != 0 && s.DueAt() <= at && c.supports(model.FeaturePollDeadlines)
}

// abandonPoll fails a shard whose next poll has not started in time.
func abandonPoll(c *change, run *model.Run, old *model.Shard, at model.Time) {
	s, poll := *old, c.taskOf(run, old.Task).Poll
	if poll == nil { // an update of the run has removed the block
		s.PollUntil = 0
		c.putShard(&s)
		return
	}
	if s.Deferred {
		rt := *c.Task(run.ID, s.Task)
		rt.Deferred = without(rt.Deferred, s.Index)
		c.putTask(&rt)
	}
	finishShard(c, &s, model.ShardFailed, pollTimedOut(poll, "the next check could not start in time"), at)
}
