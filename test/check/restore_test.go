package check

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestRestore(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(e *Evidence, forgotten *Process)
		kind   string
	}{
		"a time that ran after the backup is skipped": {func(*Evidence, *Process) {}, ""},
		"it starts again":                  {func(_ *Evidence, p *Process) { p.ScheduledAt = at(2) }, StartedTwice},
		"it starts again to catch up":      {func(e *Evidence, p *Process) { p.ScheduledAt, e.Restore.CatchUp = at(2), true }, ""},
		"its process outlives the restore": {func(_ *Evidence, p *Process) { p.End = when(3) }, RunsOverlap},
		"its fence is used again":          {func(_ *Evidence, p *Process) { p.Run, p.Fence = "B", 10 }, FenceBack},
		"a later job is still there": {func(e *Evidence, _ *Process) {
			e.Calls, e.Jobs = e.Calls[:3], append(e.Jobs, Job{Key: hand, Mark: "v1"})
		}, NotRestored},
	} {
		t.Run(name, func(t *testing.T) {
			e := good()
			e.Restore = &Restore{Index: 5}
			forgotten := process(tick, "F", at(3), 1, when(0), ms)
			forgotten.Fence = 5
			tc.change(&e, &forgotten)
			e.Restore.Forgotten = []Process{forgotten}
			wantKind(t, e, tc.kind)
		})
	}
}

func TestARestoreMaySkipATimeInEachSchedule(t *testing.T) {
	span := model.Fire{ScheduledAt: at(1), Until: at(4), Count: 4, Outcome: model.OutcomeSkipped, Reason: model.ReasonRestored}
	for name, tc := range map[string]struct {
		schedule  int
		outcome   string
		conflicts bool
	}{
		"another schedule":  {1, model.OutcomeSkipped, false},
		"the same schedule": {0, model.OutcomeSkipped, true},
		"a time that ran":   {1, model.OutcomeRan, true},
	} {
		row := model.Fire{ScheduledAt: at(2), Schedule: tc.schedule, Outcome: tc.outcome, Reason: model.ReasonRestored}
		if got := conflicting([]model.Fire{span, row}); got != tc.conflicts {
			t.Errorf("%s: conflicting = %t", name, got)
		}
	}
}
