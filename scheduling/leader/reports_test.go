package leader

import (
	"context"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// chainLeader returns a leader without loops, and the batch that ends the first of a run's two tasks.
func chainLeader(w *world) (*Leader, fsm.ReportAttempts) {
	w.register("n1", 1, 1)
	w.open("n1")
	spec := specOf("chain")
	spec.Tasks = append(spec.Tasks, model.Task{Name: "next", Driver: model.DriverNoop, DependsOn: []string{"main"}})
	w.put(spec)
	w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r", Job: spec.Key()})
	l := w.leader()
	l.ProposeBefore = func(ctx context.Context, op model.Opcode, command any, nextOp model.Opcode, next any) (any, uint64, error) {
		defer w.Propose(ctx, nextOp, next) //nolint:errcheck // its result is discarded
		return w.Propose(ctx, op, command)
	}
	l.commitPlan(w.t.Context(), l.planner.Plan())
	end := fsm.AttemptReport{AttemptRef: w.store.Read().Shard("r", "main", 0).Ref(), Kind: fsm.ReportEnded, StartedAt: w.now(), EndedAt: w.now()}
	end.Outcome = model.AttemptSucceeded
	return l, fsm.ReportAttempts{At: w.now(), Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{end}}
}

func TestAResultIsCommittedWithTheNextPlacement(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(*world, *Leader)
		// next is the task that is armed together with the result.
		next string
	}{
		"the next task": {func(*world, *Leader) {}, "chain/next"},
		"work that has waited longer": {func(w *world, _ *Leader) {
			w.put(specOf("older"))
			w.apply(model.OpStartRun, fsm.StartRun{At: w.now() - 1, ID: "o", Job: key("older")})
		}, "older/main"},
		"another plan is in flight": {func(_ *world, l *Leader) { l.turn <- struct{}{} }, ""},
		"the node is held":          {func(w *world, _ *Leader) { w.leases.Hold("n1") }, ""},
		"the term has ended":        {func(_ *world, l *Leader) { l.planner.Close() }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				l, batch := chainLeader(w)
				c.prepare(w, l)
				turns := len(l.turn)
				if _, err := l.CommitReports(w.t.Context(), batch); err != nil {
					w.t.Fatal(err)
				}
				v, next := w.store.Read(), ""
				for s := range v.Held() {
					next += s.Job + "/" + s.Task
				}
				if state := v.Shard("r", "main", 0).State; state != model.ShardSucceeded || next != c.next || len(l.turn) != turns {
					w.t.Errorf("the first task is %s, %q is armed, and %d plans are in flight", state, next, len(l.turn))
				}
			})
		})
	}
}

func TestAPlacementIsNotCommittedWithoutItsResult(t *testing.T) {
	bubble(t, func(w *world) {
		l, batch := chainLeader(w)
		w.fault = func(op model.Opcode) fault { return map[model.Opcode]fault{model.OpReportAttempts: refused}[op] }
		if _, err := l.CommitReports(w.t.Context(), batch); err == nil {
			w.t.Fatal("no error")
		}
		if plan := l.planner.Plan(); !plan.Empty() || w.store.Read().Shard("r", "next", 0) != nil {
			w.t.Errorf("the second task goes on although the first has not ended: %+v", plan)
		}
	})
}

func TestAPlanIsDroppedIfAResultHasTakenItsRoom(t *testing.T) {
	bubble(t, func(w *world) {
		l, batch := chainLeader(w)
		w.register("n2", 1, 1)
		w.beat("n2")
		w.put(specOf("other"))
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "o", Job: key("other")})
		basis, plan := l.previewed.Load(), l.planner.Plan()
		gone, cancel := context.WithCancel(w.t.Context())
		cancel() // the node's request must not decide when the turn ends
		if _, err := l.CommitReports(gone, batch); err != nil {
			w.t.Fatal(err)
		}
		before := w.proposed(model.OpArmShards)
		l.commitInTurn(w.t.Context(), plan, basis)
		if plan.Empty() || w.proposed(model.OpArmShards) != before {
			w.t.Errorf("the outdated plan was committed: %+v", plan)
		}
	})
}
