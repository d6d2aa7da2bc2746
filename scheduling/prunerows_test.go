package scheduling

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
		l.pruneJobs(t.Context(), l.overdue(), false)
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
