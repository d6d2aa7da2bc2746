package jobspec

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/unicode/norm"
)

const wideNames = `
variable "größe" {}
locals { dünn = "${var.größe}!" }
pool "Müller" { limit = 1 }
job "Müller" {
  namespace = "Büro"
  param "größe" { default = "1" }
  task "prüfen" { driver = "noop" }
  task "löschen" {
    command    = "echo"
    args       = [local.dünn, "${params.größe}", "${tasks.prüfen.output}", "${node.labels.größe}"]
    depends_on = ["prüfen"]
    pools      = { Müller = 1 }
  }
  dynamic "task" {
    for_each = [for ä in ["ö"] : ä]
    labels   = [task.value]
    content  { driver = "noop" }
  }
}
`

// TestNamesInEitherForm: an editor may write ü as u and its dots, in one place or in all.
func TestNamesInEitherForm(t *testing.T) {
	decode := func(text string) Content {
		value := Input{Source: Source{Name: "--var", Bytes: []byte("5")}, Variable: norm.NFD.String("größe"), Optional: true}
		content, diags := Decode([]Source{{Name: "a.hcl", Bytes: []byte(text)}}, Options{Inputs: []Input{value}})
		if diags.HasErrors() {
			t.Fatal(diags)
		}
		return content
	}
	want := decode(wideNames)
	if job := want.Jobs[0]; job.Name != "Müller" || job.Params[0].Name != "größe" || job.Tasks[1].Args[0] != "5!" || job.Tasks[2].Name != "ö" {
		t.Errorf("got %+v", job)
	}
	if diff := cmp.Diff(want.Jobs, decode(norm.NFD.String(wideNames)).Jobs); diff != "" {
		t.Errorf("decomposed (-want +got):\n%s", diff)
	}
	json := `{"pools": [{"name": "Müller", "limit": 1}], "jobs": [{"name": "Müller", "tasks": [{"name": "ö", "driver": "noop", "pools": [{"name": "Müller", "weight": 1}]}]}]}`
	if diff := cmp.Diff(decode(json).Jobs, decode(norm.NFD.String(json)).Jobs); diff != "" {
		t.Errorf("decomposed JSON (-want +got):\n%s", diff)
	}
}

// TestOneNameInTwoForms: none of the two may win in silence.
func TestOneNameInTwoForms(t *testing.T) {
	file := "locals {\n  " + norm.NFC.String("größe") + " = 1\n  " + norm.NFD.String("größe") + " = 2\n}\n"
	_, diags := Parse(Source{Name: "a.hcl", Bytes: []byte(file)})
	if len(diags) != 1 || diags[0].Subject.Start.Line != 3 || !strings.Contains(diags[0].Detail, "größe was already set at a.hcl:2,3") {
		t.Errorf("got %v", diags)
	}
}
