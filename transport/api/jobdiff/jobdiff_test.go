package jobdiff

import (
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestCompare(t *testing.T) {
	job := func() *model.JobSpec {
		return &model.JobSpec{Tasks: []model.Task{{Name: "a"}, {Name: "b"}}, Notify: []model.Notify{{Secret: "hunter2"}}}
	}
	for want, change := range map[string]func(*model.JobSpec){
		"no change": func(*model.JobSpec) {},
		`notify[0] secret: "(redacted)" -> "(redacted)"`: func(s *model.JobSpec) { s.Notify[0].Secret = "hunter3" },
		`notify[0] secret: "(redacted)" -> (none)`:       func(s *model.JobSpec) { s.Notify[0].Secret = "" },
		`order of tasks: ["a","b"] -> ["b","a"]`:         func(s *model.JobSpec) { slices.Reverse(s.Tasks) },
		`task "b" command: (none) -> "a > b"`:            func(s *model.JobSpec) { s.Tasks[1].Command = "a > b" },
		`description, region, task "a" dir and 1 more`:   func(s *model.JobSpec) { s.Description, s.Region, s.Tasks[0].Dir, s.Tasks[1].Dir = "x", "x", "x", "x" },
	} {
		after := job()
		change(after)
		if changes, err := Compare(job(), after); err != nil || Summary(changes) != want {
			t.Errorf("got %s, %v; want %s", Summary(changes), err, want)
		}
	}
}
