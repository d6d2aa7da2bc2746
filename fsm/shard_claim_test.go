package fsm

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// claimLab has two nodes that know the given log format.
func claimLab(t *testing.T, format int) *lab {
	l := newLab(t)
	for _, id := range []string{"n1", "n2"} {
		l.must(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: id, Name: id, Incarnation: 1, Capacity: 100, Format: format}})
	}
	return l
}

func (l *lab) claim(s *model.Shard) error {
	l.t.Helper()
	return l.one(model.OpClaimAttempts, ClaimAttempts{Claims: []Claim{{s.Ref(), s.Current.Node, s.Current.Incarnation}}})
}

func TestWhichAttemptsNeedAClaim(t *testing.T) {
	for name, tt := range map[string]struct {
		change func(*model.JobSpec)
		format int
		armed  model.Time
		want   bool
	}{
		"armed ahead":     {want: true},
		"an older node":   {format: 9},
		"armed when due":  {armed: 10 * second},
		"idempotent":      {change: func(s *model.JobSpec) { s.Tasks[0].Idempotent = true }},
		"pinned":          {change: func(s *model.JobSpec) { s.Constraints = []model.Constraint{{Attribute: "name", Value: "n1"}} }},
		"short deadline":  {change: func(s *model.JobSpec) { s.Schedules[0].StartDeadline = model.Duration(5 * second) }},
		"longer deadline": {change: func(s *model.JobSpec) { s.Schedules[0].StartDeadline = model.Duration(6 * second) }, want: true},
		"an http task": {want: true, change: func(s *model.JobSpec) {
			s.Tasks[0] = model.Task{Name: "main", Driver: model.DriverHTTP, HTTP: &model.HTTPCall{URL: "http://127.0.0.1/", Method: "POST"}}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			if tt.format == 0 {
				tt.format = model.Format
			}
			l, job := claimLab(t, tt.format), spec("j", 1, model.Task{Name: "main", Driver: model.DriverExec, Command: "/bin/work"})
			if tt.change != nil {
				tt.change(&job)
			}
			l.put(job)
			l.now += tt.armed
			if s := l.gate(l.fired("j", on("n1"))); s.State != model.ShardArmed || s.Current.Unclaimed != tt.want {
				t.Errorf("the shard is %s with Unclaimed = %t, want %t", s.State, s.Current.Unclaimed, tt.want)
			}
		})
	}
}

func TestTheLogOrdersAClaimAndAMove(t *testing.T) {
	l := claimLab(t, model.Format)
	l.put(spec("j", 1))
	run := l.fired("j", on("n1"))
	moved := l.gate(run)
	l.took(l.displace(moved, DisplaceUnclaimed))
	if s := l.gate(run); s.State != model.ShardPending || s.Maybe {
		t.Fatalf("after the move, the shard is %s with Maybe = %t", s.State, s.Maybe)
	}
	l.took(l.arm(l.gate(run), "n2"))
	otherNode, otherLife := *l.gate(run), *l.gate(run)
	otherNode.Current.Node, otherLife.Current.Incarnation = "n1", 2
	for name, s := range map[string]*model.Shard{"the moved attempt": moved, "another node": &otherNode, "another incarnation": &otherLife} {
		if err := l.claim(s); !errors.Is(err, model.ErrStale) || !l.gate(run).Current.Unclaimed {
			t.Errorf("a claim of %s: %v", name, err)
		}
	}
	l.took(l.claim(l.gate(run)))
	if err := l.displace(l.gate(run), DisplaceUnclaimed); !errors.Is(err, model.ErrStale) || l.gate(run).State != model.ShardArmed {
		t.Errorf("a move after the claim: %v, and the shard is %s", err, l.gate(run).State)
	}
}

func TestAPauseEndsWithTheMoveOfAnUnclaimedAttempt(t *testing.T) {
	l := claimLab(t, model.Format)
	l.put(spec("j", 1))
	run := l.fired("j", on("n1"))
	l.pause("j", true)
	l.took(l.displace(l.gate(run), DisplaceUnclaimed))
	if f := l.view().Fire(key("j"), run.ScheduledAt); f.Outcome != model.OutcomeSkipped || f.Reason != model.ReasonPaused {
		t.Errorf("the outcome is %q with the reason %q", f.Outcome, f.Reason)
	}
}

func TestARecoveredClusterTrustsNoMark(t *testing.T) {
	l := claimLab(t, model.Format)
	l.put(spec("j", 1))
	run := l.fired("j", on("n2"))
	l.store.BeginCluster("new", "n1", l.now)
	if s := l.store.Read().Shard(run.ID, run.Gate, 0); s.State != model.ShardPending || !s.Maybe {
		t.Errorf("the shard is %s with Maybe = %t, although the log may lack its claim", s.State, s.Maybe)
	}
}

func TestOnlyASmallPerNodeTaskClaimsItsShards(t *testing.T) {
	for nodes, want := range map[int]bool{maxClaimsAtOnce: true, maxClaimsAtOnce + 1: false} {
		l, ids := newLab(t), listOf(nodes, func(i int) string { return fmt.Sprint("n", i) })
		for _, id := range ids {
			l.must(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: id, Name: id, Incarnation: 1, Capacity: 100, Format: model.Format}})
		}
		l.put(spec("j", 0, sharded("main", model.Shards{PerNode: true})))
		l.took(l.start("j", "r"))
		shard := func(index int) *model.Shard { return l.view().Shard("r", "main", index) }
		l.took(l.cut(shard(0), ids...))
		l.took(l.arm(shard(1), shard(1).NodeID))
		if got := shard(1).Current.Unclaimed; got != want {
			t.Errorf("with %d nodes, Unclaimed is %t", nodes, got)
		}
	}
}

func TestASkippedTimeSaysThatItsBlockerMayHaveStarted(t *testing.T) {
	for _, claimed := range []bool{false, true} {
		l := claimLab(t, model.Format)
		l.put(spec("j", 1))
		blocker := l.fired("j", on("n1"))
		if claimed {
			l.took(l.claim(l.gate(blocker)))
		}
		l.took(l.one(model.OpRevokeLeases, RevokeLeases{At: l.now, Nodes: []SilentNode{{ID: "n1"}}}))
		next := l.fired("j", on("n2"))
		l.took(l.claim(l.gate(next)))
		skipped := AttemptReport{AttemptRef: l.gate(next).Ref(), Kind: ReportSkipped}
		l.took(l.one(model.OpReportAttempts, ReportAttempts{At: next.ScheduledAt, Node: "n2", Incarnation: 1, Reports: []AttemptReport{skipped}}))
		cause := l.view().Fire(key("j"), next.ScheduledAt).Cause
		if !cause.Is(model.CauseOverlap) || strings.Contains(cause.Text, "may have started on node n1") != claimed {
			t.Errorf("claimed = %t: the cause is %q", claimed, cause)
		}
	}
}
