package jobspec

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// deferredJob has the attributes of its second task as its argument.
const deferredJob = `
variable "unit" { default = "day" }
locals {
  check = jsondecode(tasks.first.output)
  names = ["a", "b"]
  env   = { DAY = formatdate("YYYY-MM-DD", params.day != "" ? params.day : run.time) }
}
job "j" {
  timezone = "Asia/Tokyo"
  env      = { SHARED = "${params.n + 1}", DAY = "replaced" }
  param "day" { default = "" }
  param "text" { default = "" }
  param "n" {
    type    = number
    default = 2
  }
  task "first" { command = "/bin/true" }
  task "second" {
    depends_on = ["first"]
    %s
  }
}`

// expanded compiles deferredJob, and expands its second task as a node would.
func expanded(t *testing.T, attributes, text string, byAdmin bool) (*model.Task, error) {
	t.Helper()
	src := Source{Name: "j.hcl", Bytes: fmt.Appendf(nil, deferredJob, attributes)}
	content, diags := Decode([]Source{src}, Options{})
	if len(diags) > 0 {
		t.Fatal(printed(t, diags, src))
	}
	spec := &content.Jobs[0]
	if problems := expr.CheckJob(spec); len(problems) > 0 {
		t.Fatalf("a server would refuse the job: %v", problems[0])
	}
	run := &model.Run{CreatedAt: model.At(time.Date(2026, 2, 28, 16, 0, 0, 0, time.UTC)), Params: map[string]string{"day": "", "n": "2", "text": text}}
	run.ParamsTrusted = byAdmin
	zone, _ := expr.Zone(spec.Timezone)
	task := spec.Task("second")
	e := expr.NewEvaluator(task, expr.Scope{Run: run, Zone: zone, Params: spec.Params, Value: func(name string) (string, error) {
		if secret, ok := model.SecretReference(name); ok {
			return "value of " + secret, nil
		}
		return `{"digest": "ab12", "sizes": [1, 2.5]}`, nil
	}})
	out, err := e.Expand()
	if err == nil {
		err = task.CheckComputed(out, &model.Inputs{Run: run, Params: spec.Params, LessTrusted: func(string) bool { return false }}, e.Pieces)
	}
	return out, err
}

func TestRunTimeExpressionsInArguments(t *testing.T) {
	const text = `a "${b}" %{c} \`
	for source, want := range map[string][]string{
		`[local.check.digest, local.check.sizes]`:                        {"ab12", "1", "2.5"},
		`["-x", params.day != "" ? ["--day", params.day] : [], "-y"]`:    {"-x", "-y"},
		`concat(["-n"], [params.n * 3])`:                                 {"-n", "6"},
		`[params.n > 5 ? "big" : null]`:                                  {},
		`[for n in local.names : "${n}-${upper(local.check.digest)}"]`:   {"a-AB12", "b-AB12"},
		`[dateadd(run.time, -1, var.unit)]`:                              {"2026-02-28T01:00:00+09:00"},
		`["$${home} %%{ ${trimspace(params.text)}$"]`:                    {"${home} %{ " + text + "$"},
		`[jsonencode({ text = params.text, n = params.n })]`:             {`{"n":2,"text":"a \"${b}\" %{c} \\"}`},
		`["%{if params.n == 2}two%{else}other%{endif}", "007", 3.10]`:    {"two", "007", "3.10"},
		`[lookup({ ab12 = "known" }, local.check.digest, "unknown")]`:    {"known"},
		`[params.n == 2 ? "safe" : local.check.missing, local.names[1]]`: {"safe", "b"},
	} {
		task, err := expanded(t, "command = \"/bin/echo\"\nargs = "+source, text, true)
		if err != nil {
			t.Errorf("%s: %v", source, err)
		} else if diff := cmp.Diff(want, task.Args); diff != "" {
			t.Errorf("%s (-want +got):\n%s", source, diff)
		}
	}
}

func TestTheEnvironmentOfAJobIsMergedUnderThatOfItsTask(t *testing.T) {
	task, err := expanded(t, "command = \"/bin/true\"\n"+`env = merge(local.env, { PASSWORD = params.n == 2 ? "x${secret("a")}" : secret("b") })`, "", false)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(map[string]string{"DAY": "2026-03-01", "SHARED": "3", "PASSWORD": "xvalue of a"}, task.Env); diff != "" {
		t.Error(diff)
	}
}

func TestComputedValuesOfAnOperatorStayData(t *testing.T) {
	for _, c := range []struct {
		attributes, text string
		refused          bool
	}{
		{"driver = \"shell\"\ncommand = \"echo ${lower(params.text)}\"", "x; reboot", true},
		{"driver = \"shell\"\ncommand = \"echo ${jsondecode(params.text).a}\"", `{"a": "$(reboot)"}`, true},
		{"command = trimprefix(params.text, \"x\")", "x/sbin/reboot", true},
		{"command = \"/bin/ls\"\nargs = [trimprefix(params.text, \"x\")]", "x--output=/etc/passwd", true},
		{"command = \"/bin/ls\"\nargs = split(\",\", params.text)", "a,--output=/etc/passwd", true},
		{"driver = \"shell\"\ncommand = \"echo ${params.text == \"\" ? \"true\" : \"false\"}\"", "x; reboot", false},
		{"driver = \"shell\"\ncommand = \"echo ${length(params.text)}\"", "x; reboot", false},
		{"command = \"/bin/env\"\nenv = { TEXT = lower(params.text) }", "x; reboot", false},
	} {
		if _, err := expanded(t, c.attributes, c.text, false); (err != nil) != c.refused || err != nil && !strings.Contains(err.Error(), `param "text"`) {
			t.Errorf("%s with %q: %v", c.attributes, c.text, err)
		}
	}
}

func TestIncludedFiles(t *testing.T) {
	outside := t.TempDir()
	dir := filepath.Join(outside, "jobs")
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{
		"../private": "no", "plain": "e\u0301 ${x}\n", "windows": "\xef\xbb\xbfe\u0301 ${x}\r\n", "binary": "a\x00b", "large": strings.Repeat("x", MaxIncludedBytes+1),
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Symlink("../private", filepath.Join(dir, "link")); err != nil {
		t.Fatal(err)
	}
	for path, problem := range map[string]string{
		"plain": "", "windows": "", "binary": "only text files", "large": "more than", "missing": "no such file", ".": "not a regular file",
		"../private": "must stay below", filepath.Join(outside, "private"): "must be relative", "link": "escapes",
	} {
		text := fmt.Sprintf("job \"j\" {\n file \"f\" { content = file(%q) }\n task \"t\" { command = \"cat\" }\n}", path)
		content, diags := Decode([]Source{{Name: filepath.Join(dir, "j.hcl"), Bytes: []byte(text)}}, Options{Include: ReadBelow})
		switch {
		case problem == "" && (len(diags) > 0 || content.Jobs[0].Files[0].Content != "e\u0301 ${x}\n"):
			t.Errorf("%s: %+v, %v", path, content.Jobs, diags)
		case problem != "" && (len(diags) == 0 || !strings.Contains(diags[0].Detail, problem)):
			t.Errorf("%s: got %v, want %q", path, diags, problem)
		}
	}
}

func TestAnOperatorsValueInAnOutputStaysData(t *testing.T) {
	for _, arg := range []string{`split(",", tasks.first.output)`, `split(",", lower(tasks.first.output))`, `split(",", shard.item)`} {
		src := Source{Name: "j.hcl", Bytes: fmt.Appendf(nil, deferredJob, "command = \"ls\"\nshards { items_from = \"first\" }\nargs = "+arg)}
		content, diags := Decode([]Source{src}, Options{})
		if len(diags) > 0 {
			t.Fatal(diags)
		}
		spec, run := &content.Jobs[0], &model.Run{Params: map[string]string{"n": "2", "text": "a,--Delete"}}
		task := spec.Task("second")
		e := expr.NewEvaluator(task, expr.Scope{Run: run, Zone: time.UTC, Params: spec.Params, Value: func(string) (string, error) { return run.Params["text"], nil }})
		out, err := e.Expand()
		if err != nil || task.CheckComputed(out, &model.Inputs{Run: run, Params: spec.Params, LessTrusted: func(string) bool { return false }}, e.Pieces) == nil {
			t.Errorf("%s is accepted, or fails with %v", arg, err)
		}
	}
}

func TestManyJobsCanLookUpFractions(t *testing.T) {
	text := "locals { cpu = { for i in range(200) : \"j${i}\" => 0.5 } }\n"
	for i := range 200 {
		text += fmt.Sprintf("job \"j%d\" {\n task \"t\" {\n command = \"true\"\n cpu = lookup(local.cpu, \"j%[1]d\", 1)\n }\n}\n", i)
	}
	if _, diags := Decode([]Source{{Name: "j.hcl", Bytes: []byte(text)}}, Options{}); len(diags) > 0 {
		t.Error(diags[0])
	}
}
