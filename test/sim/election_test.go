package sim

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// TestAKilledLeaderIsReplacedAtOnce: the voters do not wait for Raft's timeout, which takes 180 ms
// at the very least, when they have proof that the leader's agent is gone.
func TestAKilledLeaderIsReplacedAtOnce(t *testing.T) {
	for _, nodes := range []int{3, 5} {
		synctest.Test(t, func(t *testing.T) {
			c := NewCluster(t, Options{Nodes: nodes})
			var took []time.Duration
			for range 3 {
				c.Run(5 * time.Second)
				old, killed := c.Leader(), time.Now()
				old.Crash()
				for c.Leader() == nil && time.Since(killed) < time.Minute {
					c.Run(5 * time.Millisecond)
				}
				took = append(took, time.Since(killed))
				old.Start()
			}
			if slices.Max(took) > 100*time.Millisecond {
				t.Errorf("%d nodes: new leaders after %v", nodes, took)
			}
		})
	}
}
