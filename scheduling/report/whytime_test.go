package report

import (
	"fmt"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestWhyCoversAllAdjacentSkips(t *testing.T) {
	at := func(hours model.Time) string { return (midnight + hours*hour).Seconds() }
	end := func(hours model.Time) model.Time { return midnight + hours*hour + hour/3600 }
	w := newWorld(t, hourly("a"))
	w.skip("a", model.ReasonBlackout, 1)
	for _, times := range []int{1, 1, 2} {
		w.skip("a", model.ReasonMissed, times)
	}
	all := fmt.Sprintf("All 4 scheduled times from %[1]s to %[2]s were skipped.*can still be run: rota heal a --reason missed --from %[1]s --to %[3]s --dry-run",
		at(2), at(5), end(5).Seconds())
	w.why("a", "", all)
	for hours := model.Time(2); hours <= 4; hours++ {
		w.why("a", at(hours), fmt.Sprintf("%s.*To run only this time now: rota heal a --reason missed --from %s --to %s", all, at(hours), end(hours).Seconds()))
	}
	w.why("a", at(1), fmt.Sprintf("To run it now: rota heal a --reason blackout --from %s --to %s", at(1), end(1).Seconds()))

	jobs, err := w.toHeal(model.Range{From: midnight + 2*hour, To: end(5)}, []string{model.ReasonMissed})
	if err != nil || len(jobs) != 1 || len(jobs[0].Times) != 4 {
		t.Errorf("the suggested command queues %+v, %v; want 4 times", jobs, err)
	}
}

func TestTimesThatARestoreSkippedMayHaveRun(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.skip("a", model.ReasonRestored, 2)
	for _, at := range []string{"", (midnight + hour).Seconds()} {
		w.why("a", at, "may have run for .*so it may have run before the restore.*needs your decision.*rota heal a --(undone|reason restored) .* --keep")
	}
	for again, want := range map[bool][]int{false: {0, 2}, true: {2, 0}} {
		plan, err := w.state().ToHeal(MakeUpRequest{Again: again}, []string{model.ReasonRestored})
		if err != nil {
			t.Fatal(err)
		}
		same(t, "the times that are taken and left out", []int{len(plan.Jobs[0].Times), plan.Undecided}, want)
	}
}
