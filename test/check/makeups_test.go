package check

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// wantKind fails the test unless the evidence has violations of exactly one kind, or none if kind is empty.
func wantKind(t *testing.T, e Evidence, kind string) {
	t.Helper()
	got, want := map[string]bool{}, map[string]bool{}
	if kind != "" {
		want[kind] = true
	}
	for _, v := range Check(e).Violations {
		got[v.Kind] = true
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("kinds of violations (-want +got):\n%s", diff)
	}
}

func TestMakeUps(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(e *Evidence, heal *Call, p *Process)
		kind   string
	}{
		"a skipped time runs after its deadline": {func(*Evidence, *Call, *Process) {}, ""},
		"its run was deleted":                    {func(e *Evidence, _ *Call, _ *Process) { e.Runs = e.Runs[:3] }, ""},
		"the request was refused":                {func(_ *Evidence, c *Call, _ *Process) { c.Fate = NotDone }, NotRequested},
		"the request came later":                 {func(_ *Evidence, c *Call, _ *Process) { c.Begin = when(7) }, NotRequested},
		"the time is outside the range":          {func(_ *Evidence, c *Call, _ *Process) { c.MakeUp.To, c.MakeUp.Queued = at(2), 0 }, NotRequested},
		"the time is in the future":              {func(_ *Evidence, c *Call, p *Process) { c.MakeUp.To, p.ScheduledAt = at(9), at(9) }, Early},
		"an acknowledged time is not listed":     {func(e *Evidence, _ *Call, _ *Process) { e.Backfills = nil }, Lost},
		"a success is repeated":                  {func(_ *Evidence, c *Call, p *Process) { c.MakeUp.Undone, p.ScheduledAt = true, at(2) }, MadeUpTwice},
		"a success is repeated on request":       {func(_ *Evidence, c *Call, p *Process) { c.MakeUp.Again, p.ScheduledAt = true, at(2) }, ""},
		"a failure is repeated": {func(e *Evidence, _ *Call, p *Process) {
			e.Runs[1].State, p.ScheduledAt = model.RunFailed, at(2)
		}, MadeUpTwice},
		"a failure is repeated on request": {func(e *Evidence, c *Call, p *Process) {
			e.Runs[1].State, c.MakeUp.Undone, p.ScheduledAt = model.RunFailed, true, at(2)
		}, ""},
		"a shard that has succeeded starts again": {func(e *Evidence, _ *Call, _ *Process) {
			e.Processes = append(e.Processes, process(tick, "M", at(3), 2, when(7), ms))
		}, StartedTwice},
	} {
		t.Run(name, func(t *testing.T) {
			e := good()
			e.Runs = append(e.Runs, model.Run{ID: "M", Trigger: model.TriggerHeal, State: model.RunSucceeded})
			e.Backfills = []model.Backfill{{Namespace: tick.Namespace, Job: tick.Name, Time: at(3)}}
			heal := Call{Op: Heal, Job: tick, Begin: when(4), End: when(4), MakeUp: MakeUp{From: at(0), To: at(4), Queued: 1}}
			p := process(tick, "M", at(3), 1, when(4), ms)
			tc.change(&e, &heal, &p)
			e.Calls, e.Processes = append(e.Calls, heal), append(e.Processes, p)
			wantKind(t, e, tc.kind)
		})
	}
}
