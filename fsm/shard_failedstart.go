package fsm

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxFailedStarts bounds the starts of one try that fail by a node and do not count: as many as a cluster has nodes.
const maxFailedStarts = 50

// failedStartPause is how long a shard waits that has no other node to go to. All its starts take about 3 minutes.
var failedStartPause = model.Retry{Backoff: model.Duration(250 * time.Millisecond), MaxBackoff: model.Duration(4 * time.Second)}

// noteFault records what the end of an attempt shows about its node, and returns why it failed there.
func noteFault(c *change, s *model.Shard, r *AttemptReport, at model.Time) string {
	if r.Fault == "" {
		if r.Outcome == model.AttemptSucceeded || r.Outcome == model.AttemptFailed { // it could start
			liftQuarantine(c, c.Quarantine(s.JobKey(), s.Version, s.Task), s.Current.Node, at)
		}
		return ""
	}
	reason := c.clip(r.Error, model.MaxErrorText)
	if r.Outcome != model.AttemptStartFailed {
		reason = "the shell found no such program (exit code 127)"
		if r.ExitCode == model.ExitNotExecutable && c.supports(model.FeatureNotExecutableFaults) {
			reason = "the shell could not execute a program (exit code 126); check its permissions"
		}
	}
	if r.Fault == model.FaultOfNode {
		noteNodeFault(c, s, reason, at)
	} else if !s.IsBound() {
		quarantine(c, s, reason, r.Elsewhere, at)
	}
	return reason
}

// startAgain returns a shard to pending whose start has failed by its node, and reports whether it did. Nothing of it
// has run, so this uses up no try, and a gate leaves its run as it was: deadline, pause and overlap still decide.
func startAgain(c *change, old *model.Shard, r *AttemptReport, reason string, at model.Time) bool {
	moves := r.Fault == model.FaultOfNode || r.Fault == model.FaultOfTask && r.Elsewhere && !old.IsBound()
	spent := old.FailedStarts >= maxFailedStarts && old.State != model.ShardRetracting // that one was not to start anyway
	if !moves || spent || r.Outcome != model.AttemptStartFailed || old.Why == model.WhyCancel && old.State == model.ShardRunning {
		return false
	}
	s := *old
	s.FailedStarts++
	if !r.Elsewhere {
		s.NotBefore = at.Add(retryDelay(failedStartPause, s.FailedStarts, 0))
	}
	keepEnd(c, &s.Current, r)
	cause := &model.Cause{Kind: model.CauseQuarantined, Node: c.NodeName(s.Current.Node), Task: s.Task}
	if cause.Text = "it could not be started on node " + cause.Node + ": " + reason; r.Fault == model.FaultOfNode {
		cause.Kind = model.CauseNodeFaulty
	}
	noteWait(c, s.RunID, cause)
	unstarted(c, &s, c.clip(cause.Text, model.MaxErrorText), at)
	return true
}
