package jobspec

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// mistakes has the bodies of jobs that are refused. Each is accepted if the text of fix replaces that of wrong.
var mistakes = map[string]struct{ body, wrong, fix, message string }{
	"a step after an optional step": {
		`task "a" { command = "a" }; task "b" {; depends_on = ["a"]; when = run.id == "x"; command = "b"; }; task "c" {; depends_on = ["b"]; command = "c"; }`,
		`command = "c"`, `command = "c"; run_if = "all_success"`, "success_or_skipped",
	},
	"a step after a skip code": {
		`task "a" { command = "a" }; task "b" {; depends_on = ["a"]; exit_codes { skip = [3] }; command = "b"; }; task "c" {; depends_on = ["b"]; command = "c"; }`,
		`depends_on = ["a"]`, "", "success_or_skipped",
	},
	"all_done": {
		`task "a" { command = "a" }; task "b" {; depends_on = ["a"]; run_if = "all_done"; command = "b"; }`,
		`command = "b"`, `command = "b"; run_if_stopped = false`, "run_if_stopped = true",
	},
	"a monthly job on working days": {
		`schedule {; cron = "0 9 25 * *"; only_on = "office.workdays"; }; task "a" { command = "a" }`,
		`only_on`, `otherwise = "skip"; only_on`, "set otherwise",
	},
	"a schedule behind another": {
		`param "p" { default = "" }; schedule {; cron = "0 9 * * *"; params = { p = "a" }; }; schedule {; cron = "0 9 * * MON"; params = { p = "b" }; }; task "a" { command = "a" }`,
		`"0 9 * * *"`, `"0 9 1 * *"`, "would never be used",
	},
	"max_failures alone": {
		`task "a" {; command = "a"; shards {; per_node = true; max_failures = 0; }; }`, `max_failures`, `max_parallel = 1; max_failures`, "set max_parallel",
	},
	"a pattern in args":  {`task "a" {; command = "rm"; args = ["*.log"]; }`, `"*.log"`, `literal("*.log")`, "is not expanded"},
	"a variable in env":  {`task "a" {; command = "a"; env = { PATH = "/opt:$PATH" }; }`, `"/opt:$PATH"`, `literal("/opt:$PATH")`, "is not expanded"},
	"a macro of Airflow": {`task "a" {; command = "a"; args = ["{{ ds }}"]; }`, `"{{ ds }}"`, `literal("{{ ds }}")`, "Airflow"},
	"a command line":     {`task "a" {; command = "ls -l"; }`, `command`, `driver = "shell"; command`, "is a command line"},
	"a run every second": {`schedule { cron = "* 5 * * * *" }; task "a" { command = "a" }`, `"* 5`, `"0-59 5`, "60 times"},
}

func TestMistakesAreRefusedInHCLAndJSON(t *testing.T) {
	hcl := func(body string) []Source {
		return []Source{NewSource("j.hcl", []byte("job \"j\" {\n"+strings.ReplaceAll(body, ";", "\n")+"\n}\n"))}
	}
	asJSON := func(jobs []model.JobSpec) []Source {
		text, _ := json.Marshal(map[string]any{"jobs": jobs})
		return []Source{NewSource("j.json", text)}
	}
	for name, c := range mistakes {
		t.Run(name, func(t *testing.T) {
			stored, diags := Decode(hcl(c.body), Options{IsStored: AssumeStored})
			if diags.HasErrors() {
				t.Fatalf("a stored job is refused: %v", diags)
			}
			for _, sources := range [][]Source{hcl(c.body), asJSON(stored.Jobs)} {
				if _, diags := Decode(sources, Options{}); len(diags) != 1 || !strings.Contains(diags.Error(), c.message) {
					t.Errorf("%s: got %v, want an error with %q", sources[0].Name, diags, c.message)
				}
			}
			fixed, diags := Decode(hcl(strings.Replace(c.body, c.wrong, c.fix, 1)), Options{})
			if diags.HasErrors() {
				t.Fatalf("the fix is refused: %v", diags)
			}
			if _, diags := Decode(asJSON(fixed.Jobs), Options{}); diags.HasErrors() {
				t.Errorf("the fix is refused in JSON: %v", diags)
			}
		})
	}
}

func TestValuesOfOtherToolsGetAdvice(t *testing.T) {
	for body, want := range map[string]string{
		`trigger "webhook" {}; task "a" { command = "a" }`: `A webhook is trigger "call"`,
		`task "a" {; command = "a"; run_if = "always"; }`:  `run_if = "all_done", run_if_stopped = true and a timeout`,
	} {
		_, diags := Decode([]Source{NewSource("j.hcl", []byte("job \"j\" {\n"+strings.ReplaceAll(body, ";", "\n")+"\n}\n"))}, Options{})
		if !strings.Contains(diags.Error(), want) {
			t.Errorf("%s: %v, want %s", body, diags, want)
		}
	}
}
