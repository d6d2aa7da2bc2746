package bench

import (
	"fmt"
	"io"
	"testing"
	"text/tabwriter"
)

// goal is a figure that rota is held to. The bar is what it must reach, the aim what it should.
type goal struct {
	what     string
	format   string // of a figure, for fmt
	bar, aim float64
	more     bool // a higher figure is better
}

var (
	goalIdle          = &goal{what: "idle, three nodes, share of a core", format: "%.1f%%", bar: 3, aim: 1}
	goalTrueLeader    = &goal{what: "triggered /bin/true at the leader, share of the fork rate", format: "%.0f%%", bar: 75, aim: 90, more: true}
	goalTrueFollower  = &goal{what: "the same at a follower", format: "%.0f%%", bar: 75, aim: 90, more: true}
	goalStaticLeader  = &goal{what: "triggered static program at the leader", format: "%.0f%%", bar: 35, aim: 60, more: true}
	goalStaticFollow  = &goal{what: "the same at a follower", format: "%.0f%%", bar: 35, aim: 60, more: true}
	goalBurst         = &goal{what: "100 jobs due in one second, p50 late against the machine's own", format: "%.2f ×", bar: 1.3, aim: 1.1}
	goalApply         = &goal{what: "applying jobs, one a request", format: "%.0f/s", bar: 6000, aim: 10_000, more: true}
	goalIdleJobs      = &goal{what: "100,000 idle jobs, memory of a node", format: "%.0f MiB", bar: 220, aim: 120}
	goalGraph         = &goal{what: "a graph of 2,000 tasks against the floor", format: "%.2f ×", bar: 1.3, aim: 1.2}
	goalNewLeader     = &goal{what: "new leader after a kill", format: "%.2f s", bar: 0.5, aim: 0.3}
	goalGrowth        = &goal{what: "leader's processor time for each follower, 50 nodes against 3", format: "%.2f ×", bar: 1, aim: 1}
	goalLedgerMemory  = &goal{what: "a year of 10,000 nightly jobs in the ledger, memory of a node", format: "%.0f MiB", bar: 400, aim: 400}
	goalLedgerRestart = &goal{what: "the same, restart", format: "%.1f s", bar: 10, aim: 10}
)

// goals are the closing lines of a run at full size, in this order.
var goals = []*goal{
	goalIdle, goalTrueLeader, goalTrueFollower, goalStaticLeader, goalStaticFollow, goalBurst, goalApply,
	goalIdleJobs, goalGraph, goalNewLeader, goalGrowth, goalLedgerMemory, goalLedgerRestart,
}

// reading is what a test has measured for a goal, and what it was measured beside.
type reading struct {
	value  float64
	beside string
}

// reached notes the figure of a goal. beside names what it was made of: the floor of the same run, if there is one.
// Of a goal that is measured more than once the worst figure stays.
func reached(t *testing.T, g *goal, value float64, beside string) {
	t.Helper()
	t.Logf("%s: "+g.format+" (%s)", g.what, value, beside)
	results.mu.Lock()
	defer results.mu.Unlock()
	if results.readings == nil {
		results.readings = map[*goal]reading{}
	}
	if before, ok := results.readings[g]; !ok || g.meets(before.value, value) {
		results.readings[g] = reading{value, beside}
	}
}

// meets reports whether a figure is as good as a limit, or better.
func (g *goal) meets(value, limit float64) bool { return value == limit || value > limit == g.more }

func (g *goal) verdict(value float64) string {
	switch {
	case g.meets(value, g.aim):
		return "aim"
	case g.meets(value, g.bar):
		return "bar"
	}
	return "MISSED"
}

// printGoals writes a line for each goal that was measured.
func printGoals(out io.Writer, readings map[*goal]reading) error {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "GOAL\tMEASURED\tBAR\tAIM\tREACHED\tBESIDE")
	for _, g := range goals {
		if r, ok := readings[g]; ok {
			fmt.Fprintf(w, "%s\t"+g.format+"\t"+g.format+"\t"+g.format+"\t%s\t%s\n", g.what, r.value, g.bar, g.aim, g.verdict(r.value), r.beside)
		}
	}
	return w.Flush()
}

func TestVerdictOfAGoal(t *testing.T) {
	for _, c := range []struct {
		goal  *goal
		value float64
		want  string
	}{
		{goalIdle, 3.1, "MISSED"}, {goalIdle, 3, "bar"}, {goalIdle, 0.9, "aim"},
		{goalApply, 5999, "MISSED"}, {goalApply, 6000, "bar"}, {goalApply, 10_001, "aim"},
	} {
		if got := c.goal.verdict(c.value); got != c.want {
			t.Errorf("%s at %v: %s, want %s", c.goal.what, c.value, got, c.want)
		}
	}
}
