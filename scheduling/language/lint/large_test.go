package lint

import (
	"strconv"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// chainOfPairs returns a chain in which n tasks stop something, an optional task follows, and n tasks start it again.
func chainOfPairs(n int) *model.JobSpec {
	spec := &model.JobSpec{Name: "j", Params: []model.Param{{Name: "mode", OneOf: []string{"a"}}}, Schedules: make([]model.Schedule, 2)}
	add := func(name, when string) {
		t := model.Task{Name: name, Command: "true", When: when}
		if len(spec.Tasks) > 0 {
			t.DependsOn = []string{spec.Tasks[len(spec.Tasks)-1].Name}
		}
		spec.Tasks = append(spec.Tasks, t)
	}
	for i := range n {
		add("stop-"+strconv.Itoa(i), "")
	}
	add("migrate", "${params.mode}")
	for i := range n {
		add("start-"+strconv.Itoa(i), "")
	}
	return spec
}

func TestTheLargestJobIsChecked(t *testing.T) {
	const pairs = model.MaxTasks/2 - 1
	// Each task after the optional one has a finding.
	if got := len(Check(chainOfPairs(pairs))); got != pairs {
		t.Errorf("got %d findings, want %d", got, pairs)
	}
}

func TestNoCheckBuildsAGraphForEachTask(t *testing.T) {
	allocations := func(pairs int) float64 {
		spec := chainOfPairs(pairs)
		return testing.AllocsPerRun(1, func() { Check(spec) })
	}
	if small, large := allocations(100), allocations(200); large > 2.5*small {
		t.Errorf("%.0f allocations, and %.0f at twice the size", small, large)
	}
}
