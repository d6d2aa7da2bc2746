package leader

import (
	"context"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// TestPruneGoesOnToTheEnd: more rows than one command drops, and one whose number only the leader knows.
func TestPruneGoesOnToTheEnd(t *testing.T) {
	const rows, undecided, step = 6000, 10, model.Time(time.Second)
	state, spec := fsmtest.New(t), fsmtest.Spec("a", model.Schedule{Every: model.Duration(step)})
	state.Put(step, spec)
	var decide fsm.DecideFires
	for i := range model.Time(rows) {
		decide.Decisions = append(decide.Decisions, fsm.FireDecision{Job: spec.Key(), Version: 1, Instant: (i + 2) * step, Next: (i + 3) * step, Skip: model.ReasonBlackout})
	}
	for some := range slices.Chunk(decide.Decisions, maxDecisions) {
		state.Do(model.OpDecideFires, fsm.DecideFires{Decisions: some})
	}
	state.Put((1+rows+undecided)*step, fsmtest.Spec("a"), fsmtest.Spec("b"))
	bubble(t, func(w *world) {
		l := NewLeader(Config{Store: state.Store, Proposer: directly{state}, Clock: w.clock, Logger: slog.New(slog.DiscardHandler)})
		l.countRows(t.Context())
		before := state.Store.Index()
		l.pruneJobs(t.Context(), l.overdue(&quietJobs{}), false)
		sum := 0
		state.Store.Read().Stats(spec.Key()).Sums.Count(0, w.now(), func(_ model.Class, n int) { sum += n })
		if commands := state.Store.Index() - before; sum != rows+undecided || commands != 2 {
			t.Errorf("%d times are summed, by %d commands", sum, commands)
		}
		for i, name := range []string{"b", "a"} {
			state.Do(model.OpDeleteJob, fsm.DeleteJob{At: w.now() + model.Time(i), Job: fsmtest.Key(name)})
		}
		l.forgetDeleted(t.Context(), 1)
		if left := slices.Collect(state.Store.Read().DeletedJobs()); len(left) != 1 || left[0].Name != "a" {
			t.Errorf("of the deleted jobs %+v are left", left)
		}
	})
}

type directly struct{ *fsmtest.State }

func (d directly) Propose(_ context.Context, op model.Opcode, command any) (any, uint64, error) {
	result, index := d.Entry(op, command)
	return result.Value, index, result.Err
}

func TestLeftWorkersAreForgottenNearTheLimit(t *testing.T) {
	state := fsmtest.New(t)
	state.Put(1, fsmtest.Spec("a"))
	for _, id := range []string{"live", "named", "removed", "stopped"} {
		state.Enroll(1, id, model.Format, "*")
	}
	ref := model.AttemptRef{RunID: "run", Task: "main"}
	state.Do(model.OpStartRun, fsm.StartRun{At: 2, ID: ref.RunID, Job: fsmtest.Key("a")})
	state.Do(model.OpArmShards, fsm.ArmShards{At: 2, Placements: []fsm.Placement{{AttemptRef: ref, Node: "named", Incarnation: 1}}})
	ref.Attempt = 1
	recently := model.At(time.Now())
	state.Do(model.OpReportAttempts, fsm.ReportAttempts{Node: "named", Incarnation: 1, Reports: []fsm.AttemptReport{{AttemptRef: ref, Kind: fsm.ReportEnded, StartedAt: 2, EndedAt: recently}}})
	state.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: 4, ID: "named", Status: model.NodeLeft})
	state.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: 5, ID: "stopped", Status: model.NodeLeft, By: model.ByAutoscaler})
	state.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: 6, ID: "removed", Status: model.NodeLeft})
	bubble(t, func(w *world) {
		l := NewLeader(Config{Store: state.Store, Proposer: directly{state}, Clock: w.clock, Logger: slog.New(slog.DiscardHandler)})
		for _, step := range []struct {
			keep int
			want []string
		}{{4, []string{"live", "named", "removed", "stopped"}}, {3, []string{"live", "named", "stopped"}}, {0, []string{"live", "named"}}} {
			l.forgetLeftWorkers(t.Context(), step.keep)
			var got []string
			for n := range state.Store.Read().Nodes() {
				got = append(got, n.ID)
			}
			if !slices.Equal(got, step.want) {
				t.Errorf("%+v: got %q", step, got)
			}
		}
		if !l.forgetLeftWorkers(t.Context(), 0) {
			t.Error("a search that frees nothing would be repeated every minute")
		}
	})
}
