package lint

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestCheckDependencies(t *testing.T) {
	const stop, migrate, verify, start = 0, 1, 2, 3
	for _, c := range []struct {
		name   string
		change func(tasks []model.Task)
		want   string
	}{
		{"start is skipped", func([]model.Task) {}, `task "start-db": if the condition of task "migrate" is false, this task is skipped too ` +
			`although "stop-db" has run, and the run succeeds: set run_if = "success_or_skipped"`},
		{"start passes over skipped tasks", func(ts []model.Task) { ts[start].RunIf = model.RunIfSuccessOrSkipped }, ""},
		{"an earlier task passes over them", func(ts []model.Task) { ts[verify].RunIf = model.RunIfSuccessOrSkipped }, ""},
		{"start always runs", func(ts []model.Task) { ts[start].RunIf = model.RunIfAllDone }, ""},
		{"a join", func(ts []model.Task) {
			ts[start].RunIf, ts[start].DependsOn = model.RunIfNoneFailed, []string{"stop-db", "verify"}
		}, ""},
		{"no condition", func(ts []model.Task) { ts[migrate].When = "" }, ""},
		{"stop is skipped too", func(ts []model.Task) { ts[stop].When = ts[migrate].When }, ""},
		{"stop has another condition", func(ts []model.Task) { ts[stop].When = "other" }, `list "stop-db" in depends_on`},
		{"start has its own condition", func(ts []model.Task) { ts[start].When = "other" }, ""},
		{"stop is not before the optional task", func(ts []model.Task) { ts[migrate].DependsOn = nil }, ""},
		{"other names", func(ts []model.Task) { ts[start].Name = "start-web" }, ""},
		{"none_failed with one dependency", func(ts []model.Task) { ts[start].Name, ts[start].RunIf = "report", model.RunIfNoneFailed },
			`to run this task even if "verify" is skipped, use run_if = "success_or_skipped"`},
	} {
		t.Run(c.name, func(t *testing.T) {
			spec := &model.JobSpec{Namespace: "default", Name: "upgrade", Tasks: []model.Task{
				{Name: "stop-db"},
				{Name: "migrate", DependsOn: []string{"stop-db"}, When: "params.migrate"},
				{Name: "verify", DependsOn: []string{"migrate"}},
				{Name: "start-db", DependsOn: []string{"verify"}},
			}}
			c.change(spec.Tasks)
			var got []string
			for _, finding := range Check(spec) {
				got = append(got, finding.String())
			}
			if len(got) != min(len(c.want), 1) || !strings.Contains(strings.Join(got, ""), c.want) {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}
