package bench

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// fixedTimingsRelease is the last release whose Raft timings were fixed for a LAN.
const fixedTimingsRelease cluster.Release = "f4a0ae80889e15c0fabda215c8654e617f56c3c0"

// TestFailoverOnALAN compares how soon a leader is replaced with the release whose timings suited only a LAN. The two
// clusters take turns, so that both meet the same load on the machine.
func TestFailoverOnALAN(t *testing.T) {
	// The timeouts are random, which moves a median by about a tenth. A kill takes so little that noise dominates.
	const worstRatio, noise = 1.3, 10 * time.Millisecond
	rounds := size(25, 0)
	if rounds == 0 {
		t.Skip("only measured at full size; make bench runs it")
	}
	clusters := []*cluster.Cluster{cluster.Start(t, cluster.Options{Program: fixedTimingsRelease.Program(t)}), cluster.Start(t, cluster.Options{})}
	for _, fault := range []struct {
		name       string
		begin, end func(*cluster.Node)
	}{
		{"frozen", (*cluster.Node).PauseAgent, (*cluster.Node).ContinueAgent},
		{"killed", (*cluster.Node).Kill, (*cluster.Node).Start},
	} {
		var took [2][]time.Duration
		for range rounds {
			for i, c := range clusters {
				old, began := c.Leader(), time.Now()
				fault.begin(old)
				took[i] = append(took[i], cluster.NextLeader(t, c, old.Name, began).After)
				fault.end(old)
				c.WaitReady()
			}
		}
		slices.Sort(took[0])
		slices.Sort(took[1])
		before, now := took[0][rounds/2], took[1][rounds/2]
		result(t, row{
			what: fmt.Sprintf("new leader after one is %s, median of %d", fault.name, rounds), bar: "as in " + fixedTimingsRelease.String(),
			measured: fmt.Sprintf("%s against %s, ratio %.2f", now.Round(time.Millisecond), before.Round(time.Millisecond), float64(now)/float64(before)),
		})
		if float64(now-noise) > worstRatio*float64(before) {
			t.Errorf("a %s leader is replaced after %s, in %s after %s", fault.name, now, fixedTimingsRelease, before)
		}
	}
}
