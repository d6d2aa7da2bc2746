package agent

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
)

func TestANodeReportsProgressOnlyForItsOwnAttempts(t *testing.T) {
	const now = model.Time(time.Hour)
	state := fsmtest.New(t)
	state.Register(now, "n1", 1, 100)
	state.Put(now, fsmtest.Spec("j"))
	state.Do(model.OpStartRun, fsm.StartRun{At: now, ID: "r", Job: fsmtest.Key("j")})
	shard := func() model.AttemptRef { return state.Store.Read().Shard("r", "main", 0).Ref() }
	state.Do(model.OpArmShards, fsm.ArmShards{At: now, Placements: []fsm.Placement{{AttemptRef: shard(), Node: "n1", Incarnation: 1}}})
	c := &cluster{clock: clustertime.NewClock(time.Now, func() int64 { return 1 })}
	for _, node := range []string{"n2", "n1"} {
		c.noteProgress(state.Store.Read(), node, []model.AttemptProgress{{Attempt: shard()}})
		if c.progress.InUse(1) != (node == "n1") {
			t.Errorf("after the heartbeat of %s, progress is known: %t", node, c.progress.InUse(1))
		}
	}
}
