package placement

import (
	"fmt"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// BenchmarkPlanPending is one pass over what waits, in the middle of a run of two
// thousand tasks, or of one task of as many shards: three nodes are full but for
// seven places each, which attempts have left since the last pass.
func BenchmarkPlanPending(b *testing.B) {
	side := func(s *model.JobSpec) {
		s.Tasks = nil
		for i := range 2000 {
			s.Tasks = append(s.Tasks, model.Task{Name: fmt.Sprintf("t%04d", i), Driver: model.DriverNoop, Weight: 10})
		}
	}
	shards := func(s *model.JobSpec) { s.Tasks[0].Weight = 10 }
	ruled := func(s *model.JobSpec) {
		side(s)
		s.Constraints = []model.Constraint{{Attribute: "label.disk", Operator: model.OpIn, Values: []string{"ssd", "hdd"}}}
	}
	for _, c := range []struct {
		name   string
		change func(*model.JobSpec)
	}{{"tasks", side}, {"tasks with rules", ruled}, {"shards", shards}} {
		b.Run(c.name, func(b *testing.B) {
			store := benchStore(b, 3, 2000-279, 279, c.change) // of weight 10, on nodes of capacity 1,000
			planner := NewPlanner(PlannerConfig{
				Store: store, Rules: NewRuleBook(), Horizon: 5500e6,
				Facts: func() Facts { return Facts{Ready: allReady} }, Now: func(*fsm.View) model.Time { return 2 },
			})
			b.ReportAllocs()
			defer cpuPerOp(b)()
			for b.Loop() {
				p := planner.Plan()
				if len(p.Placements) != 21 {
					b.Fatalf("%d placed", len(p.Placements))
				}
			}
		})
	}
}
