package jobspec

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestNumbersAsWritten: where a number becomes a text, it is the one in the file.
func TestNumbersAsWritten(t *testing.T) {
	for expr, want := range map[string]string{
		`3.10`: "3.10", `01234`: "01234", `1e3`: "1000", `1.0`: "1.0", `0.50`: "0.50", `-3.10`: "-3.10", `(3.10)`: "3.10", `00`: "00",
		`12345678901234567890123`: "12345678901234567890123", `0.1`: "0.1", `0`: "0", `-5`: "-5",
		`true ? 3.10 : 1`: "3.10", `"${3.10}"`: "3.10", `"v${3.10}-${-1.0}"`: "v3.10--1.0", `"%{for v in [3.10, 2.0]}${v},%{endfor}"`: "3.10,2.0,",
		`local.v`: "3.10", `"v${local.v}"`: "v3.10", `local.all.inner[1]`: "01", `[for v in local.all.inner : v][0]`: "2.50",
		`var.plain`: "7.10", `var.typed`: "8.10", `var.text`: "9.10", `var.texts[0]`: "1.10", `var.object.text`: "2.10", `var.given`: "4.10", `var.file`: "5.10", `var.number`: "6.10",
		`tostring(3.10)`: "3.10", `join(",", [3.10, 2])`: "3.10,2", `format("v%s", local.v)`: "v3.10", `format("%#v", local.v)`: "3.1", `format("%05.1f", local.v)`: "003.1",
		`format(local.form, local.v)`: "v3.10", `format("%s-%s", local.all.inner...)`: "2.50-01", `format("%d", 007)`: "7",
		// Keys of maps are found in every form.
		`keys({ 01 = 2 })[0]`: "1", `keys({ (3.10) = 2 })[0]`: "3.1", `keys({ for x in [3.10] : x => x })[0]`: "3.1", `keys({ 1e3 = 2 })[0]`: "1000",
		`{ 01 = "x" }[01]`: "x", `{ 01 = "x" }[local.all.inner[1]]`: "x", `local.keyed[3.10]`: "x", `local.all.inner[01]`: "01", `["a", "b"][1.0]`: "b",
		`{ "1" = "x" }[01]`: "x", `{ for i in [01, 02] : i => "x" }[1]`: "x", `[for i in range(1, 2) : { 01 = "x" }[i]][0]`: "x",
		`max(3.10, 1)`: "3.10", `min(3.10, 4)`: "3.10",
		// What is computed is written as ever.
		`3.10 + 0`: "3.1", `1e3 * 1`: "1000", `local.v * 2`: "6.2", `007 + 0`: "7", `1.0 == 1 ? 2 : 3`: "2", `jsonencode(3.10)`: "3.1",
		`7.0 % 5`: "2", `-local.v`: "-3.1", `floor(2.50)`: "2", `floor([2.50]...)`: "2", `ceil(1.50)`: "2", `abs(2.0)`: "2", `range(02, 4)[0]`: "2", `7.10 % 5 == 2.1`: "true",
	} {
		file := fmt.Sprintf(`
variable "plain" { default = 7.10 }
variable "typed" {
  type    = number
  default = 8.10
}
variable "text" {
  type    = string
  default = 9.10
}
variable "texts" {
  type    = list(string)
  default = [1.10]
}
variable "object" {
  type    = object({ text = string, number = number })
  default = { text = 2.10, number = 2.10 }
}
variable "given" {}
variable "file" {}
variable "number" { type = number }
locals {
  v     = 3.10
  all   = { inner = [2.50, 01] }
  form  = "v%%s"
  keyed = { 3.10 = "x" }
  forms = [2.0, 02] // of what some expressions compute
}
job "a" {
  param "p" { default = %[1]s }
  labels = { l = %[1]s }
  task "t" {
    command = "/bin/x"
    args    = [%[1]s]
    env     = { V = %[1]s }
    cpu     = 1.50
    weight  = 02
  }
}`, expr)
		content, diags := Decode([]Source{{Name: "j", Bytes: []byte(file)}}, Options{Inputs: []Input{
			{Source: Source{Name: "--var given", Bytes: []byte("4.10")}, Variable: "given"},
			{Source: Source{Name: "--var number", Bytes: []byte("6.10")}, Variable: "number"},
			{Source: Source{Name: "vars", Bytes: []byte("file = 5.10")}},
		}})
		if diags.HasErrors() {
			t.Errorf("%s: %v", expr, diags)
			continue
		}
		job, task := &content.Jobs[0], &content.Jobs[0].Tasks[0]
		got := []string{*job.Params[0].Default, job.Labels["l"], task.Args[0], task.Env["V"]}
		if diff := cmp.Diff([]string{want, want, want, want}, got); diff != "" {
			t.Errorf("%s:\n%s", expr, diff)
		}
		if task.CPU != 1.5 || task.Weight != 2 {
			t.Errorf("%s: cpu %v, weight %d", expr, task.CPU, task.Weight)
		}
	}
}

// TestNumbersInManyForms: a file may write a number in more ways than there is room for.
func TestNumbersInManyForms(t *testing.T) {
	src := wrap(`"x"`)
	src.Bytes = []byte(strings.Replace(string(src.Bytes), `"x"`, `join(" ", [1.0, 1.00, 01, 001, 0001, 01.0, 1.0, 01.00])`, 1))
	content, diags := Decode([]Source{src}, Options{})
	if len(diags) != 1 || diags.HasErrors() || !strings.Contains(diags[0].Detail, "The number 01.0 is written in more than 5 different ways, so it becomes 1 when") {
		t.Fatalf("got %v", diags)
	}
	if got, want := content.Jobs[0].Tasks[0].Args[0], "1.0 1.00 01 001 0001 1 1.0 1"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
