package check

import "testing"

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
