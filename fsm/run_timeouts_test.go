package fsm

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestEndedInTimeReportedLate: a change of leader holds reports up, and the new leader
// times a run out before it hears that it had ended. The end counts, not the report.
func TestEndedInTimeReportedLate(t *testing.T) {
	for _, c := range []struct {
		name      string
		spec      model.JobSpec
		outcome   string
		after     model.Time // the end, seen from the deadline
		state     model.RunState
		reason    string
		followers int
	}{
		{"succeeded", spec("up", 0), model.AttemptSucceeded, -3 * second, model.RunSucceeded, "", 1},
		{"at the last instant", spec("up", 0), model.AttemptSucceeded, 0, model.RunSucceeded, "", 1},
		{"failed", spec("up", 0), model.AttemptFailed, -3 * second, model.RunFailed, "", 0},
		{"succeeded too late", spec("up", 0), model.AttemptSucceeded, 1, model.RunFailed, ReasonTimedOut, 0},
		{"killed for it", spec("up", 0), model.AttemptCancelled, 1, model.RunFailed, ReasonTimedOut, 0},
		{"with more to do", spec("up", 0, task("main"), task("then", "main")), model.AttemptSucceeded, -3 * second, model.RunFailed, ReasonTimedOut, 0},
		{"with more shards to do", spec("up", 0, sharded("main", model.Shards{Count: 10, MaxParallel: 1})), model.AttemptSucceeded, -3 * second, model.RunFailed, ReasonTimedOut, 0},
		{"with a task for a failure", spec("up", 0, task("main"), conditional("z", model.RunIfAnyFailed, "main")), model.AttemptSucceeded, -3 * second, model.RunSucceeded, "", 1},
		{"failed before a task that needs it", spec("up", 0, task("main"), task("then", "main")), model.AttemptFailed, -3 * second, model.RunFailed, "", 0},
		{"failed before a task that does not mind", spec("up", 0, task("main"), conditional("z", model.RunIfAllDone, "main")), model.AttemptFailed, -3 * second, model.RunFailed, ReasonTimedOut, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := newLab(t)
			l.node("n1", 1)
			c.spec.Timeout = model.Duration(60 * second)
			c.spec.Tasks[0].Retry.Attempts = 3
			l.put(c.spec)
			l.put(follower("down", "up"))
			l.took(l.start("up", "r1"))
			l.took(l.arm(l.view().Shard("r1", "main", 0), "n1"))
			l.took(l.report(l.view().Shard("r1", "main", 0), ReportStarted, ""))
			deadline := l.view().Run("r1").Deadline
			l.now = deadline + 2*second
			l.took(l.one(model.OpTimeoutRuns, TimeoutRuns{At: l.now, IDs: []string{"r1"}}))
			s := l.view().Shard("r1", "main", 0)
			l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now + second, Node: "n1", Incarnation: 1, Reports: []AttemptReport{{
				AttemptRef: s.Ref(), Kind: ReportEnded, ExitResult: model.ExitResult{Outcome: c.outcome, ExitCode: 3}, StartedAt: s.Current.StartedAt, EndedAt: deadline + c.after,
			}}}))
			r, end := l.view().Run("r1"), deadline+c.after
			if c.reason != "" {
				end = max(end, deadline) // it cannot have timed out earlier
			}
			if r.State != c.state || r.Reason != c.reason || r.TimedOut != (c.reason != "") || r.EndedAt != end {
				t.Errorf("the run %s (%s) at %s, timed out: %t", r.State, r.Reason, r.EndedAt, r.TimedOut)
			}
			if n := len(l.runsOf("down")); n != c.followers {
				t.Errorf("%d runs of the job after it, want %d", n, c.followers)
			}
			checkInvariants(t, l.view())
		})
	}
}

// TestOneOfTwoEndedInTime: the last report is not the last end.
func TestOneOfTwoEndedInTime(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	s := spec("up", 0, sharded("main", model.Shards{Count: 2}))
	s.Timeout = model.Duration(60 * second)
	l.put(s)
	l.took(l.start("up", "r1"))
	for i := range 2 {
		l.took(l.arm(l.view().Shard("r1", "main", i), "n1"))
		l.took(l.report(l.view().Shard("r1", "main", i), ReportStarted, ""))
	}
	deadline := l.view().Run("r1").Deadline
	l.now = deadline + 5*second
	l.took(l.one(model.OpTimeoutRuns, TimeoutRuns{At: l.now, IDs: []string{"r1"}}))
	for i, end := range []model.Time{deadline + second, deadline - second} {
		l.now = end
		l.took(l.report(l.view().Shard("r1", "main", i), ReportEnded, model.AttemptSucceeded))
	}
	if r := l.view().Run("r1"); r.State != model.RunFailed || r.Reason != ReasonTimedOut {
		t.Errorf("the run %s (%s)", r.State, r.Reason)
	}
}
