package lint_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
)

func TestLastSuccess(t *testing.T) {
	const (
		check   = "task \"check\" {\ncommand = \"test\"\nexit_codes { skip = [1] }\n}\n"
		between = "task \"between\" {\ncommand = \"true\"\ndepends_on = [\"check\"]\n}\n"
		after   = "task \"after\" {\ncommand = \"true\"\ndepends_on = [\"load\"]\n}\n"
		items   = "task \"each\" {\ncommand = \"true\"\ndepends_on = [\"load\"]\nshards { items_from = \"load\" }\n}\n"
		output  = "task \"use\" {\ncommand = \"true\"\ndepends_on = [\"load\"]\nargs = [tasks.load.output]\n}\n"
		listing = "shards { items_command = \"list ${run.task_last_success}\" }\n"
		mode    = "param \"mode\" {\ndefault = \"a\"\none_of = [\"a\", \"b\"]\n}\n"
		twice   = "schedule { cron = \"0 1 * * *\" }\nschedule {\ncron = \"0 2 * * *\"\nparams = { mode = \"b\" }\n}\n"
		last    = "args = [run.last_success]\n"
		ofTask  = "args = [run.task_last_success]\n"
	)
	for name, c := range map[string]struct{ job, load, want string }{
		"plain":                   {`param "batch" { default = "10" }`, `args = [params.batch, run.last_success]`, ""},
		"a check skips":           {check, last + `depends_on = ["check"]`, `together with task "check"`},
		"an earlier check skips":  {check + between, last + `depends_on = ["between"]`, `together with task "check"`},
		"it runs despite a skip":  {check, last + "depends_on = [\"check\"]\nrun_if = \"success_or_skipped\"", ""},
		"it needs one success":    {check, last + "depends_on = [\"check\"]\nrun_if = \"none_failed\"", `together with task "check"`},
		"a check, new value":      {check, ofTask + `depends_on = ["check"]`, ""},
		"its condition":           {mode, last + `when = params.mode == "a"`, "the condition skips"},
		"not the first load":      {"", last + `when = run.last_success != ""`, ""},
		"already reported":        {"", last + `exit_codes { skip = [1] }`, ""},
		"another start":           {`param "from" { default = "" }`, `args = [coalesce(params.from, run.last_success, "all")]`, `param "from"`},
		"another end":             {`param "to" { default = "" }`, `args = [run.last_success, coalesce(params.to, run.time)]`, `param "to"`},
		"a start for a script":    {`param "since" { default = "" }`, last, `param "since"`},
		"a range, new value":      {`param "since" { default = "" }`, `args = [coalesce(params.since, run.task_last_success, "all")]`, ""},
		"schedules with params":   {mode + twice, last, `param "mode"`},
		"a full load":             {mode + twice, `args = [params.mode == "b" ? "" : run.last_success]`, ""},
		"files for a later task":  {"workspace = true\n" + after, ofTask, `task "after" then fails`},
		"items for a later task":  {items, ofTask, `task "each" then fails`},
		"output for a later task": {output, ofTask, `task "use" then fails`},
		"output after a failure":  {strings.Replace(output, "args", "run_if = \"any_failed\"\nargs", 1), ofTask, ""},
		"items, the job's value":  {items, last, ""},
		"items and a check":       {items + check, last + `depends_on = ["check"]`, `move this task and task "each" to another job`},
		"its own list":            {"", listing, ""},
		"its own list and files":  {"workspace = true\n" + after, listing, `task "after" then fails`},
		"each node":               {"", ofTask + "shards { per_node = true }", "all nodes share run.task_last_success"},
		"each node, old value":    {"", last + "shards { per_node = true }", "all nodes share run.last_success"},
		"a list over the nodes":   {"", ofTask + "shards {\nper_node = true\nitems = [\"a\"]\n}", ""},
		"a later task":            {after, ofTask, ""},
	} {
		source := "job \"j\" {\n" + c.job + "\ntask \"load\" {\ncommand = \"load\"\n" + c.load + "\n}\n}\n"
		content, diags := jobspec.Decode([]jobspec.Source{{Name: "j.hcl", Bytes: []byte(source)}}, jobspec.Options{})
		if diags.HasErrors() {
			t.Fatalf("%s: %v", name, diags)
		}
		found := slices.DeleteFunc(lint.Check(&content.Jobs[0]), func(f lint.Finding) bool { return !strings.Contains(f.Text, "last_success") })
		if len(found) != min(len(c.want), 1) || c.want != "" && !strings.Contains(found[0].Text, c.want) {
			t.Errorf("%s: got %v, want %q", name, found, c.want)
		}
	}
}
