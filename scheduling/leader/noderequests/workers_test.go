package noderequests

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
)

// TestSlowLeaderSetsNoWorkerAhead gives the leader a delay before every reading of its clock, as on an overloaded
// machine. Cluster time equals the monotonic time here.
func TestSlowLeaderSetsNoWorkerAhead(t *testing.T) {
	var mono int64
	wall := func() time.Time { return time.Unix(0, mono) }
	leader := clustertime.NewClock(wall, func() int64 {
		mono += int64(time.Second)
		return mono
	})
	leader.Restore(0, 0, leader.Mono())

	sent := mono
	now, began := readClocks(leader)
	took := leader.Mono() - began

	worker := clustertime.NewClock(wall, func() int64 { return mono })
	worker.Sample(now, sent, mono-took)
	if ahead := worker.Now().Sub(model.Time(mono)); ahead > 50*time.Millisecond {
		t.Errorf("the worker's clock is %s ahead of the leader's", ahead)
	}
}
