package forecast

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// TestFromFirstToLast: the jobs between two have the rows and the bins that they have among all, in a small
// cluster and in one whose other jobs are not read.
func TestFromFirstToLast(t *testing.T) {
	for _, others := range []int{0, maxRivals} {
		l := newLab(t)
		l.fill(others, func(i int) model.JobSpec { return fsmtest.Spec(fmt.Sprint("z", i), model.Schedule{Cron: "@yearly"}) })
		for _, name := range strings.Fields("a b c d e") {
			l.put([]model.JobSpec{fsmtest.Spec(name, model.Schedule{Every: 10 * minute, Overlap: "forbid"})})
		}
		l.run("a b c e", noon, 15*minute, 0)
		l.decide("d", fsm.FireDecision{Instant: noon, Skip: model.ReasonMissed})
		l.decide("a b e", fsm.FireDecision{Instant: noon.Add(10 * minute), Skip: model.ReasonOverlap})
		l.run("c", noon.Add(10*minute), minute, 1)
		l.query.Now, l.query.Range = noon.Add(19*minute), model.Range{From: noon, To: noon.Add(2 * hour)}
		l.query.Step, l.query.Group = 30*minute, "job"
		all := l.forecast()
		l.query.Jobs.First, l.query.Jobs.Last = fsmtest.Key("b"), fsmtest.Key("d")
		some := l.forecast()

		outside := func(j model.DueJob) bool { return j.Job.Name < "b" || j.Job.Name > "d" }
		want := []any{slices.DeleteFunc(all.Past.Items, outside), slices.DeleteFunc(all.Future.Items, outside), all.Bins.Groups[1:4], 3, 3}
		if diff := cmp.Diff(want, []any{some.Past.Items, some.Future.Items, some.Bins.Groups, some.Past.Jobs, some.Future.Jobs}); diff != "" {
			t.Errorf("with %d others (-want +got):\n%s", others, diff)
		}
		wantRows(t, some.Future, "b skipped .*take 15m", "c skipped .*take 15m", "d runs")
		if noted := len(some.Notes) > 0; noted != (others > 0) {
			t.Errorf("with %d others: notes %q", others, some.Notes)
		}
	}
}

// TestBoundedWorkDoesNotGrow counts allocations, of which a pass over all jobs has some for each schedule.
func TestBoundedWorkDoesNotGrow(t *testing.T) {
	v := fsmtest.Large(t, fsmtest.Size{Jobs: 2 * maxRivals, Days: 2, Runs: 1}, noon).Read()
	q := model.ForecastQuery{
		Jobs:  model.Selector{First: fsmtest.Key("job-0001000"), Last: fsmtest.Key("job-0001004")},
		Range: model.Range{From: noon.Add(-model.Day), To: noon.Add(model.Day)}, Now: noon, Limit: 5,
	}
	allocations := testing.AllocsPerRun(1, func() {
		if f, err := Make(v, q); err != nil || f.Future.Jobs != 5 || f.Past.Jobs != 5 {
			t.Errorf("%+v, %v", f, err)
		}
	})
	if allocations > 1000 {
		t.Errorf("%.0f allocations for five jobs", allocations)
	}
}
