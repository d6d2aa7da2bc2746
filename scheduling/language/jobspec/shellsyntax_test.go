package jobspec

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/model"
)

func decodeTaskBody(body string) (Content, hcl.Diagnostics) {
	text := "variable \"n\" { default = 2 }\njob \"j\" {\n  task \"t\" {\n" + body + "\n  }\n}\n"
	return Decode([]Source{{Name: "f", Bytes: []byte(text)}}, Options{})
}

func TestShellSyntaxIsRefusedWithItsEscapedForm(t *testing.T) {
	sequences := strings.Fields(`${1} ${0} ${10} ${1-2} ${1+2} ${1/2} ${1%2} ${1/2/3} ${1?2:3} ${1#a} ${1//a/b} ${1:-7} ${1-out.txt} ${1%.tar.gz} ${!1}
		${1-${2}} ${true} ${a[@]} ${a[*]} ${a[0]} ${a[$i]} ${a[-1]} ${a["k"]} ${1+"$@"} ${!a[@]} ${#a[@]} ${f%.gz} ${f%%.*} ${f##*/} ${f%/*} ${#x} ${#} ${x:-y} ${x-y} ${x:=y} ${x=y}
		${x+y} ${x?} ${x:1:2} ${x//a/b} ${x/a/b} ${x/*a/b} ${x^^} ${x,,} ${x@Q} ${!x} ${!x*} ${@} ${@:2} ${*} ${?} ${$} ${!} ${-} ${x:-${y}} ${var%.gz} ${tasks[@]}
		${HOME} ${var} ${node} ${params} %{http_code} %{?dist} %{header{a}}`)
	places := map[string]string{
		"heredoc":       "driver = \"shell\"\ncommand = <<-EOT\nf() {\n  echo \"a@@\"\n}\nEOT",
		"quotes":        "driver = \"shell\"\ncommand = \"echo @@\"",
		"sh -c":         "command = \"sh\"\nargs = [\"-c\", \"echo @@\"]",
		"items_command": "command = \"true\"\nshards {\nitems_command = \"echo @@\"\n}",
	}
	for place, body := range places {
		for _, sequence := range sequences {
			escaped := strings.NewReplacer("${", "$${", "%{", "%%{").Replace(sequence)
			_, diags := decodeTaskBody(strings.Replace(body, "@@", sequence, 1))
			if len(diags) != 1 || !strings.Contains(diags[0].Detail, " "+escaped+".") || !strings.Contains(diags[0].Detail, `file("PATH")`) {
				t.Errorf("%s in %s: got %v", sequence, place, diags)
			}
			if place != "heredoc" {
				escaped = strings.ReplaceAll(escaped, `"`, `\"`)
			}
			content, diags := decodeTaskBody(strings.Replace(body, "@@", escaped, 1))
			if diags.HasErrors() || !strings.Contains(string(model.Marshal(content.Jobs)), model.EscapeText(sequence)) {
				t.Errorf("%s in %s is not kept: %v", escaped, place, diags)
			}
		}
	}
}

func TestExpressionsAreNotTakenForShellSyntax(t *testing.T) {
	for text, want := range map[string]string{
		`${1 + 2} ${24*60} ${ 1 } ${3.10} ${-1}`:                           "3 1440 1 3.10 -1",
		`${1+var.n} ${8/var.n} ${var["n"]} ${1+length([1])}`:               "3 4 2 2",
		`%{for i, a in [[7]]}${i+1} ${1-i} ${a[0]} ${i==0?5:6}%{endfor}`:   "1 1 7 5",
		`%{~ for is-on in [true] }${is-on} ${!is-on}%{ endfor }`:           "true false",
		`%{ if !contains([1], 2) }${!contains([1], 1)}%{ else }b%{ endif}`: "false",
	} {
		content, diags := decodeTaskBody("command = \"true\"\nenv = { A = \"" + text + "\" }")
		if diags.HasErrors() || content.Jobs[0].Tasks[0].Env["A"] != want {
			t.Errorf("%s: got %+v, %v", text, content.Jobs, diags)
		}
	}
	const dynamic = `job "j" {
  dynamic "task" {
    for_each = { a = 1 }
    labels   = ["${task["key"]}"]
    content { command = "/bin/x${1+task.value}" }
  }
}`
	if content, diags := Decode([]Source{{Name: "f", Bytes: []byte(dynamic)}}, Options{}); diags.HasErrors() || content.Jobs[0].Tasks[0].Command != "/bin/x2" {
		t.Errorf("got %+v, %v", content.Jobs, diags)
	}
}

func TestShellSyntaxInJSONIsRefusedWithTheEscape(t *testing.T) {
	for sequence, want := range map[string]string{"${1}": "$${1}", "${1-2}": "$${1-2}", "${HOME}": "$${HOME}", "${a[@]}": "$${"} {
		job := model.JobSpec{Name: "j", Tasks: []model.Task{{Name: "t", Driver: model.DriverShell, Command: "echo " + sequence}}}
		text, _ := json.Marshal(map[string]any{"jobs": []model.JobSpec{job}})
		if _, diags := Decode([]Source{NewSource("f.json", text)}, Options{}); !diags.HasErrors() || !strings.Contains(diags.Error(), want) {
			t.Errorf("%s: got %v", sequence, diags)
		}
	}
}
