package bench

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestFailoverOnALAN measures how soon a frozen or killed leader is replaced. Raft's timeouts are random, which moves
// the median of 25 elections by about a tenth.
func TestFailoverOnALAN(t *testing.T) {
	onlyAtFullSize(t)
	inTurns(t, 1, func(t *testing.T, b build) {
		c := b.start(t, cluster.Options{})
		for _, fault := range []struct {
			name       string
			begin, end func(*cluster.Node)
		}{
			{"frozen", (*cluster.Node).PauseAgent, (*cluster.Node).ContinueAgent},
			{"killed", (*cluster.Node).Kill, (*cluster.Node).Start},
		} {
			took := make([]time.Duration, 25)
			for i := range took {
				old, began := c.Leader(), time.Now()
				fault.begin(old)
				took[i] = cluster.NextLeader(t, c, old.Name, began).After
				fault.end(old)
				c.WaitReady()
			}
			b.recordTime(t, "new leader after the leader is "+fault.name+", median", median(took))
		}
	})
}
