package expr

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAMissingValueIsAnErrorUnlessItIsHandled(t *testing.T) {
	const fails = "(fails)"
	scope := Scope{
		Run: &model.Run{}, Zone: time.UTC,
		Value: func(string) (string, error) { return "", nil },
	}
	check := func(task *model.Task, text, source, want string) {
		got, err := NewEvaluator(task, scope).Text("dir", text)
		if err != nil && strings.Contains(err.Error(), "coalesce") && strings.Contains(err.Error(), ". To ") {
			got = fails
		} else if err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%s is %q, want %q", source, got, want)
		}
	}
	for name, want := range map[string]string{
		"node.labels.x": fails, "node.zone": fails, "run.scheduled_at": fails, "run.upstream_id": fails, "run.upstream_day": fails,
		"tasks.skipped.output": fails, "tasks.skipped.body": fails, "run.last_success": "",
	} {
		check(&model.Task{}, "${"+name+"}", name, want)
	}
	for source, want := range map[string]string{
		`"cache/${lower(node.labels.x)}"`:              fails,
		`true ? "cache/${tasks.skipped.output}" : "a"`: fails,
		`false ? node.labels.x : "a"`:                  "a",
		`coalesce(lower(node.labels.x), "a")`:          "a",
		`coalesce(tasks.skipped.output, "")`:           "",
		`coalesce(node.labels.x, run.last_success)`:    fails,
		`coalesce(node.labels.x, node.zone)`:           fails,
		`node.labels.x == "" ? "" : node.labels.x`:     "",
		`lookup({ b = "c" }, node.labels.x, "a")`:      "a",
	} {
		compiled, err := Compile(source)
		if err != nil {
			t.Fatal(err)
		}
		check(&model.Task{Exprs: []model.Expr{compiled}}, "${expr.0}", source, want)
	}
}
