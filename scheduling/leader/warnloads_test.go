package leader

import (
	"strings"
	"testing"
)

func TestWarningOfACalledLoadThatCanBeSkipped(t *testing.T) {
	const (
		params = `param "since" { default = "" };param "mode" { default = "" };`
		passes = `params = { since = run.task_last_success }`
		check  = `task "check" {; command = "test"; exit_codes { skip = [99] };};`
		reads  = `args = [params.since];`
	)
	task := func(name, more string) string { return `task "` + name + `" {; command = "true";` + more + `;};` }
	for name, c := range map[string]struct{ call, called, want string }{
		"no skip":              {passes, task("load", reads), ""},
		"a check":              {passes, check + task("load", reads+`depends_on = ["check"]`), `task "load" is skipped together with task "check"`},
		"the job's value":      {`params = { since = run.last_success }`, check + task("load", reads+`depends_on = ["check"]`), `task "load" is skipped`},
		"another value":        {`params = { since = run.time }`, check + task("load", reads+`depends_on = ["check"]`), ""},
		"the environment":      {passes, check + task("store", `depends_on = ["check"]`), `task "check" is skipped`},
		"an unrelated check":   {passes, check + task("load", reads), ""},
		"a skipped consumer":   {passes, task("load", reads) + task("store", `depends_on = ["load"]; when = tasks.load.output == "ready"`), `task "store" is skipped`},
		"not the first load":   {passes, task("load", `when = params.since != ""`), ""},
		"a constant condition": {passes, task("load", reads+`when = params.mode == ""`), ""},
		"a varying condition":  {`params = { since = run.task_last_success, mode = run.trigger }`, task("load", reads+`when = params.mode == "manual"`), "is skipped"},
		"a nested call":        {passes, `task "t" {; driver = "job"; job = "deep"; params = { since = params.since };};`, "job deep loads nothing"},
		"an unrelated call":    {passes, `task "t" {; driver = "job"; job = "deep";};`, ""},
	} {
		t.Run(name, func(t *testing.T) {
			caller, called := jobText("b", callText("c", c.call)), jobText("a", params, c.called)
			other := jobText("other", workText)
			stored := jobText("deep", params, check) + called + caller + other
			for edited, want := range map[string]string{caller: c.want, called: c.want, other: ""} {
				if got := reviewOf(t, stored, edited); !strings.Contains(got, want) || want == "" && got != "" {
					t.Errorf("applying %s: got %q, want %q", edited, got, want)
				}
			}
		})
	}
}
