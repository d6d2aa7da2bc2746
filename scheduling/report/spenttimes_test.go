package report

import (
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestSpentTimesAreShownUntilTheyAreReleased(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.skip("a", model.ReasonMissed, 4)
	w.run("a", model.AttemptSucceeded, 1)
	w.now = midnight + hour + hour/2
	problems := func() int {
		h := health.Health{View: w.Store.Read(), Now: w.now, Nodes: []api.Node{{Measured: &api.NodeLoad{}}}}
		findings := h.Check().Findings
		return findings[slices.IndexFunc(findings, func(f api.Finding) bool { return f.Check == api.CheckClocks })].Count
	}
	same(t, "the problems in health", problems(), 1)
	spec := hourly("a")
	next, _ := w.state().NextRun(w.Store.Read().Job(fsmtest.Key("a")), w.Store.Read().LatestVersion(spec.Key()))
	same(t, "the next time", next, midnight+6*hour)
	w.whySays("a", "rota clock release", "06:00")

	jobs, summary := w.state().PlanRelease()
	same(t, "the spent times, and those that ran", [2]int{summary.DueTimes, summary.Ran}, [2]int{4, 1})
	w.Do(model.OpReleaseTimes, fsm.ReleaseTimes{At: w.now, Jobs: jobs, Last: true})
	same(t, "the problems after the release", problems(), 0)
}
