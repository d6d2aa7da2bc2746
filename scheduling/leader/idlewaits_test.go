package leader

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
)

// addIdleWaits makes n tasks wait for their next poll, and n runs for their time. All are due after the given span.
func (w *world) addIdleWaits(n int, span model.Duration) {
	polls := specOf("polls")
	polls.RunOverlap = model.OverlapAllow
	polls.Tasks = []model.Task{{Name: "main", Command: "/bin/check", Poll: &model.Poll{Every: span, Timeout: 2 * span}}}
	w.put(polls, specOf("later"))
	for i := range n {
		ref := model.AttemptRef{RunID: fmt.Sprint("poll-", i), Task: "main"}
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: fmt.Sprint("later-", i), Job: key("later"), NotBefore: w.now().Add(span)})
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: ref.RunID, Job: key("polls")})
		w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: []fsm.Placement{{AttemptRef: ref, Node: "n1", Incarnation: 1}}})
		ref.Attempt++
		w.report("n1", fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportEnded, StartedAt: w.now(), ExitResult: model.ExitResult{Outcome: model.AttemptFailed, ExitCode: 1}})
	}
}

// Every pass of a loop reads the clock, so the number of readings shows how often the leader wakes.
func TestWaitsDoNotWakeTheLeader(t *testing.T) {
	const many, span = 200, 3 * time.Minute
	readings := map[int]int64{}
	for _, n := range []int{0, many} {
		bubble(t, func(w *world) {
			var reads atomic.Int64
			w.clock = clustertime.NewClock(w.wall, func() int64 { reads.Add(1); return w.mono() })
			w.register("n1", 1, 1000)
			w.addIdleWaits(n, model.Duration(span))
			l := w.leader()
			defer w.lead(func(ctx context.Context) error { return l.Run(ctx, w.store.Index()) }, w.beating("n1"))()
			w.after(10*time.Second + time.Millisecond)
			index, before := w.store.Index(), reads.Load()
			w.after(span - 20*time.Second)
			if readings[n] = reads.Load() - before; w.store.Index() != index {
				t.Errorf("with %d waits, the leader has committed %d entries before any was due", 2*n, w.store.Index()-index)
			}
			pending := catalog.RunQuery{States: []model.RunState{model.RunPending}}
			all := len(w.store.Read().Catalog().NewestRuns(pending, many))
			if pending.SkipDelayed = true; all != n || len(w.store.Read().Catalog().NewestRuns(pending, many)) > 0 {
				t.Errorf("the catalog lists %d pending runs, want %d that SkipDelayed leaves out", all, n)
			}
			w.after(15 * time.Second)
			if placed := len(slices.Collect(w.store.Read().Held())); placed < n {
				t.Errorf("%d shards were placed when the waits were due, want at least %d", placed, n)
			}
		})
	}
	if readings[0] == 0 || readings[many] > readings[0] {
		t.Errorf("the leader has read the clock %d times with waits, and %d times without", readings[many], readings[0])
	}
}
