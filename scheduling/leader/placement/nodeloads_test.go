package placement

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// TestTheLedgerIsUpToDate: whatever happens to attempts, a snapshot with the NodeLoads
// shows what one without it does.
func TestTheLedgerIsUpToDate(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		state := fsmtest.New(t)
		state.Register(noon, "n1", 1, 1000)
		state.Register(noon, "n2", 1, 1000)
		queued := fsmtest.Spec("queued", model.Schedule{Every: model.Duration(1e9), Overlap: model.OverlapQueue})
		queued.Tasks[0].Weight = 7
		state.Put(noon, queued)
		s := fsmtest.Spec("a")
		s.Tasks[0].Shards, s.Tasks[0].Retry = &model.Shards{Count: 6}, model.Retry{Attempts: 9, Backoff: 3e9}
		state.Put(noon, s)
		state.Do(model.OpStartRun, fsm.StartRun{At: noon, ID: "r", Job: s.Key()})
		loads, at := NewNodeLoads(state.Store), noon
		for range 40 {
			v := state.Store.Read()
			shards := append(slices.Collect(v.Pending()), slices.Collect(v.Held())...)
			if len(shards) == 0 {
				return
			}
			sh := shards[rapid.IntRange(0, len(shards)-1).Draw(rt, "shard")]
			node := rapid.SampledFrom([]string{"n1", "n2"}).Draw(rt, "node")
			report := func(kind fsm.ReportKind, outcome string) {
				r := fsm.AttemptReport{AttemptRef: sh.Ref(), Kind: kind, ExitResult: model.ExitResult{Outcome: outcome}, StartedAt: at, EndedAt: at}
				state.Entry(model.OpReportAttempts, fsm.ReportAttempts{At: at, Node: sh.Current.Node, Incarnation: 1, Reports: []fsm.AttemptReport{r}})
			}
			switch rapid.IntRange(0, 8).Draw(rt, "event") {
			case 0:
				report(fsm.ReportStarted, "")
			case 1:
				report(fsm.ReportEnded, model.AttemptSucceeded)
			case 2:
				report(fsm.ReportEnded, model.AttemptFailed)
			case 3:
				report(fsm.ReportNever, "")
			case 4:
				at += 1e9
			case 5:
				at++ // what it runs behind, or asks back, is fixed later than by the armings
				state.Entry(model.OpStartRun, fsm.StartRun{At: at, ID: fmt.Sprint("manual", at), Job: queued.Key()})
			case 6:
				cur := slices.Collect(v.Cursors(queued.Key()))[0]
				state.Entry(model.OpDecideFires, fsm.DecideFires{At: at, Decisions: []fsm.FireDecision{{
					Job: queued.Key(), Version: cur.Version, Instant: cur.Next, Next: cur.Next + 1e9, Arm: &fsm.Placement{Node: node, Incarnation: 1},
				}}})
			default:
				state.Entry(model.OpArmShards, fsm.ArmShards{At: at, Placements: []fsm.Placement{{AttemptRef: sh.Ref(), Node: node, Incarnation: 1}}})
			}
			shows := func(l *NodeLoads) string {
				c := NewCluster(state.Store.Read(), Facts{Ready: allReady, NodeLoads: l}, at)
				text := ""
				for _, n := range c.nodes {
					text += fmt.Sprint(n.node.ID, n.busy, n.total, n.booked, " ")
				}
				return text
			}
			if got, want := shows(loads), shows(nil); got != want {
				rt.Fatalf("with the node loads %s, without %s", got, want)
			}
		}
	})
}
