package leader

import (
	"context"
	"fmt"
	"log/slog"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
)

// commitTime is how long slowLog takes for any number of concurrent proposals.
const commitTime = 10 * time.Millisecond

// slowLog delays each proposal by commitTime.
type slowLog struct{ *world }

func (s slowLog) Propose(ctx context.Context, op model.Opcode, command any) (any, uint64, error) {
	<-time.After(commitTime)
	return s.world.Propose(ctx, op, command)
}

// addWorkers registers workers that each run one attempt, and returns their IDs.
func (w *world) addWorkers(count int) (ids []string) {
	spec := specOf("process")
	spec.Tasks[0].Driver, spec.Tasks[0].Command = model.DriverExec, "true"
	w.put(spec)
	for i := range count {
		id := fmt.Sprintf("w%04d", i)
		ids = append(ids, id)
		w.apply(model.OpRegisterNode, fsm.RegisterNode{At: w.now(), Node: model.Node{ID: id, Name: id, Incarnation: 1, Capacity: 100, Worker: true, Format: model.Format}})
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: id, Job: spec.Key()})
		w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: []fsm.Placement{{AttemptRef: w.gate(id).Ref(), Node: id, Incarnation: 1}}})
		w.report(id, fsm.AttemptReport{AttemptRef: w.gate(id).Ref(), Kind: fsm.ReportStarted, StartedAt: w.now()})
	}
	return ids
}

func TestDecisionsAboutLostNodesShareCommits(t *testing.T) {
	bubble(t, func(w *world) {
		const nodes = 4 * maxNodeProposals
		w.open(w.addWorkers(nodes)...)
		l := w.leader()
		l.Proposer = slowLog{w}
		defer w.lead(l.reassignWork)()
		w.after(loss + looks + 4*commitTime)
		if got := w.proposed(model.OpDisplaceShards); got != nodes {
			t.Errorf("work was taken from %d of %d nodes", got, nodes)
		}
		w.after(w.timing.goneAfter() - loss)
		if got := w.store.Read().CountNodes(model.NodeDown); got != nodes {
			t.Errorf("%d of %d nodes are down", got, nodes)
		}
	})
}

func TestWorkersAreNeitherFencedNorCounted(t *testing.T) {
	bubble(t, func(w *world) {
		newEnsemble(w)
		w.register("n3", 1, 1000)
		w.open(append(w.addWorkers(5), "n1", "n2", "n3")...)
		l := w.leader()
		var fenced atomic.Int32
		l.Heard = func(context.Context, string) string { return "" }
		l.Fence = func(_ context.Context, n *model.Node) error {
			if fenced.Add(1); n.ID != "n1" {
				t.Errorf("%s was fenced", n.ID)
			}
			return nil
		}
		defer w.lead(l.fenceLostNodes, w.beating("n2"), w.beating("n3"))()
		w.after(2 * quiet)
		if fenced.Load() != 1 {
			t.Errorf("%d nodes were fenced, want the lost server", fenced.Load())
		}
	})
}

func TestFaultsOfManyNodes(t *testing.T) {
	bubble(t, func(w *world) {
		const nodes, failing = 3 * maxProofSearches, 2 * maxProofSearches
		ids := w.addWorkers(nodes)
		for _, id := range ids[:failing] {
			w.heavy(1, "f"+id)
			w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: []fsm.Placement{{AttemptRef: w.gate("f" + id).Ref(), Node: id, Incarnation: 1}}})
			w.report(id, fsm.AttemptReport{
				AttemptRef: w.gate("f" + id).Ref(), Kind: fsm.ReportEnded, Fault: model.FaultOfNode,
				ExitResult: model.ExitResult{Outcome: model.AttemptStartFailed},
			})
		}
		l := w.leader()
		l.Proposer = slowLog{w}
		l.Load = func(id string) (model.NodeLoad, bool) {
			return model.NodeLoad{Probe: &model.Probe{Fault: w.store.Read().Node(id).Fault.Index, Error: "no processes left"}}, true
		}
		defer w.lead(l.updateNodeFaults)()
		wantFaulty := func(want int) {
			t.Helper()
			w.after(3 * w.timing.Heartbeat)
			if got := w.store.Read().CountNodes(model.NodeFaulty); got != want {
				t.Errorf("%d nodes are faulty, want %d", got, want)
			}
		}
		wantFaulty(nodes / 2)
		for _, id := range ids[nodes-10:] {
			w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now(), ID: id, Status: model.NodeDown})
		}
		wantFaulty((nodes - 10) / 2)
		if marked, cleared := w.proposed(model.OpMarkFaulty), w.proposed(model.OpClearFault); marked != nodes/2 || cleared != 5 {
			t.Errorf("%d proposals to mark and %d to clear, want %d and 5", marked, cleared, nodes/2)
		}
	})
}

func TestNoPlanWithoutPendingShards(t *testing.T) {
	bubble(t, func(w *world) {
		w.open(w.addWorkers(1)...)
		l := w.leader()
		l.Load = func(string) (model.NodeLoad, bool) {
			t.Error("a node was looked at")
			return model.NodeLoad{}, false
		}
		l.planner.Plan()
	})
}

// directLog applies each proposal as an entry of its own.
type directLog struct{ *fsmtest.State }

func (d directLog) Propose(_ context.Context, op model.Opcode, command any) (any, uint64, error) {
	result, index := d.Entry(op, command)
	return result.Value, index, result.Err
}

// leaderOfWorkers returns a leader whose workers are all ready, and stay so because its clock does not advance.
func leaderOfWorkers(tb testing.TB, nodes int) (*fsmtest.State, *Leader) {
	state, mono := fsmtest.New(tb), func() int64 { return int64(time.Hour) }
	l := NewLeader(Config{
		Store: state.Store, Proposer: directLog{state}, Clock: clustertime.NewClock(time.Now, mono), Leases: NewLeases(mono, DefaultTiming()),
		Timing: DefaultTiming(), Logger: slog.New(slog.DiscardHandler),
	})
	l.Leases.Open(1, nil)
	l.Leases.Verified(mono())
	now := l.Clock.Now()
	for i := range nodes {
		state.Register(now, fmt.Sprint("w", i), 1, 100)
		workerBeat(l.Leases, fmt.Sprint("w", i), 0)
	}
	return state, l
}

// BenchmarkPerNodeRun is the leader's work for one run of a per_node task: its plans, and applying them and the
// reports that each node sends of its start and its end. The time should be proportional to the nodes.
func BenchmarkPerNodeRun(b *testing.B) {
	for _, nodes := range []int{200, 2000} {
		b.Run(fmt.Sprint("nodes=", nodes), func(b *testing.B) {
			state, l := leaderOfWorkers(b, nodes)
			now := l.Clock.Now()
			spec := specOf("each")
			spec.Tasks[0].Shards = &model.Shards{PerNode: true}
			state.Put(now, spec)
			report := func(r fsm.AttemptReport) {
				for s := range state.Store.Read().Held() {
					r.AttemptRef, r.StartedAt = s.Ref(), now
					state.Do(model.OpReportAttempts, fsm.ReportAttempts{At: now, Node: s.Current.Node, Incarnation: 1, Reports: []fsm.AttemptReport{r}})
				}
			}
			for run := 0; b.Loop(); run++ {
				state.Do(model.OpStartRun, fsm.StartRun{At: now, ID: fmt.Sprint("R", run), Job: spec.Key()})
				for range 2 { // the gate, and then the other shards
					for p := l.planner.Plan(); !p.Empty(); p = l.planner.Plan() {
						l.commitPlan(b.Context(), p)
						for hasBacklog(state.Store.Read()) {
							state.Do(model.OpContinueBacklog, fsm.ContinueBacklog{At: now})
						}
					}
					report(fsm.AttemptReport{Kind: fsm.ReportStarted})
				}
				report(fsm.AttemptReport{Kind: fsm.ReportEnded, EndedAt: now, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}})
				if r := state.Store.Read().Run(fmt.Sprint("R", run)); r.State != model.RunSucceeded {
					b.Fatalf("the run is %s", r.State)
				}
			}
		})
	}
}

// BenchmarkPlanOneRun is what one wake-up of the placement loop costs. It should not depend on the nodes.
func BenchmarkPlanOneRun(b *testing.B) {
	for _, nodes := range []int{200, 2000} {
		b.Run(fmt.Sprint("nodes=", nodes), func(b *testing.B) {
			state, l := leaderOfWorkers(b, nodes)
			state.Put(l.Clock.Now(), specOf("one"))
			for run := 0; b.Loop(); run++ {
				state.Do(model.OpStartRun, fsm.StartRun{At: l.Clock.Now(), ID: fmt.Sprint("R", run), Job: key("one")})
				l.commitPlan(b.Context(), l.planner.Plan())
			}
		})
	}
}

func TestAPlanDoesNotAllocateForEachNode(t *testing.T) {
	const nodes = 500
	state, l := leaderOfWorkers(t, nodes)
	state.Put(l.Clock.Now(), specOf("one"))
	state.Do(model.OpStartRun, fsm.StartRun{At: l.Clock.Now(), ID: "R", Job: key("one")})
	if allocs := testing.AllocsPerRun(3, func() { l.planner.Plan() }); allocs > nodes/2 {
		t.Errorf("%.0f allocations for %d nodes", allocs, nodes)
	}
}

func TestOnlyAWorkerThatExitsIsDownAtOnce(t *testing.T) {
	bubble(t, func(w *world) {
		w.open("exited", "reloaded")
		for _, id := range []string{"exited", "reloaded"} {
			w.leases.ObserveWorker(id)
			w.leases.Retire(id, 1)
		}
		w.leases.ObserveExit("exited", 1)
		w.after(2 * w.timing.Lease)
		if l := w.leader(); l.Health("exited") != model.HealthDown || l.Health("reloaded") == model.HealthDown {
			t.Errorf("exited is %s and reloaded is %s, want only the first down", l.Health("exited"), l.Health("reloaded"))
		}
	})
}
