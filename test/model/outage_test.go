package model

import (
	"strings"
	"testing"
)

// goalReached ends a search that has found the step that it was looking for.
const goalReached Broken = "the goal is reached"

// goal is a scene whose search ends at the first step that satisfies a condition.
type goal struct {
	*Model
	reached func(p, s *State) bool
}

func (g goal) Check(p, s *State) Broken {
	if b := g.Model.Check(p, s); b != "" || !g.reached(p, s) {
		return b
	}
	return goalReached
}

// mustReach fails the test unless some step of the scene, from p to s, satisfies the condition.
func mustReach(t *testing.T, c Config, reached func(p, s *State) bool) {
	t.Helper()
	r := searchAll[State](goal{&Model{Config: c}, reached}, Limits{})
	trace := strings.Join(r.Trace, "\n")
	if r.Broken != goalReached {
		t.Fatalf("%s does not reach the goal in %d states; violated invariant: %q\n%s", c.Name, r.States, r.Broken, trace)
	}
	t.Logf("%d states:\n%s", r.States, trace)
}

// The invariant KilledEarly would also hold in scenes without a long silence, so this test shows that they have one.
func TestOldAttemptOutlastsLowerBound(t *testing.T) {
	for name, fault := range map[string]func(s *State) bool{
		"s:grace":  func(s *State) bool { return s.Left.Partition == 0 },
		"s:revoke": func(s *State) bool { return s.Left.Partition == 0 && s.Leader == nodeB },
		"s:reboot": func(s *State) bool { return s.Log.Shards[0].BeforeRestart == 1 },
	} {
		t.Run(name, func(t *testing.T) {
			needStates(t, 60_000)
			c := configNamed(t, name)
			mustReach(t, c, func(p, s *State) bool {
				before, after := &p.Exec[nodeA], &s.Exec[nodeA]
				renewed := after.Contact == s.Now && s.Now >= before.Contact+c.StopAfter
				return renewed && fault(s) && after.Local[0].State == live && s.Log.Shards[0].Attempt == 0
			})
		})
	}
}

func TestYoungAttemptIsReplacedAfterLowerBound(t *testing.T) {
	c := configNamed(t, "s:grace")
	mustReach(t, c, func(_, s *State) bool {
		return s.Proposal.Entry == leaderLoses && s.Now == s.Answered[nodeA]+c.StopAfter+c.Grace+1
	})
}

// Rules 27 and 32 are still needed when each attempt has its own limit.
func TestGrowingLimitNeeds(t *testing.T) {
	for _, tt := range []struct {
		rule   Rule
		config string
		states int
	}{
		{Latch, "s:freeze", 2648},
		{ClearFirst, "s:revoke", 126035},
	} {
		t.Run(tt.rule.String(), func(t *testing.T) {
			needStates(t, tt.states)
			c := configNamed(t, tt.config)
			c.Off = c.Off.Add(tt.rule)
			m := Model{Config: c}
			if r := m.Search(Limits{}); r.Broken != TwoAttempts {
				t.Errorf("without %s in %s: %q is broken, want %q", tt.rule, tt.config, r.Broken, TwoAttempts)
			}
		})
	}
}
