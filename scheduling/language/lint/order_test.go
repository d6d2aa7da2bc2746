package lint

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestOrderHint(t *testing.T) {
	backup, prune := model.Task{Name: "backup"}, model.Task{Name: "prune"}
	both := []string{"backup", "prune"}
	for name, c := range map[string]struct {
		tasks []model.Task
		want  bool
	}{
		"one task":          {[]model.Task{backup}, false},
		"no order":          {[]model.Task{backup, prune}, true},
		"a failure handler": {[]model.Task{backup, prune, {Name: "alert", DependsOn: both, RunIf: model.RunIfAnyFailed}}, true},
		"a join":            {[]model.Task{backup, prune, {Name: "report", DependsOn: both}}, false},
	} {
		if got := OrderHint(&model.JobSpec{Tasks: c.tasks}); (got != "") != c.want {
			t.Errorf("%s: %q", name, got)
		}
	}
}
