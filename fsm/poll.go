package fsm

import (
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// pollAgain makes a shard whose attempt has said "not yet" wait for its next poll. The last poll is due at the deadline.
// If the deadline has passed, pollAgain changes nothing and returns the reason with which the shard fails.
func pollAgain(c *change, old *model.Shard, poll *model.Poll, at model.Time) (failure string) {
	if old.PollUntil != 0 && at >= old.PollUntil {
		return fmt.Sprintf("the poll timed out after %s (%s)", poll.Timeout, old.Current.Failure())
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
	c.putShard(&s)
}
