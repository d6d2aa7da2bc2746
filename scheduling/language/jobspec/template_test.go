package jobspec

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// A task that uses a template equals the task that is written out, wherever the template is declared.
func TestTemplateEqualsWrittenTask(t *testing.T) {
	const zone, rack = `spread { attribute = "zone" };`, `spread { attribute = "label.rack" };`
	for name, c := range map[string]struct{ template, own, written string }{
		"attributes": {`dir = "/a"; args = ["a"]`, `args = ["b"]`, `dir = "/a"; args = ["b"]`},
		"null":       {`url = "http://a"; env = { A = 1 }`, `url = null; env = null`, ``},
		"env":        {`env = { A = local.p, B = 1 }`, `env = { B = 2, C = 3 }`, `env = { A = upper(params.p), B = 2, C = 3 }`},
		"pools":      {`pool = "a"`, `pools = { b = 2 }`, `pools = { b = 2 }`},
		"single":     {`retry {; attempts = 2; backoff = "1m"; }; shards { count = 2 }`, `retry { attempts = 3 }`, `retry { attempts = 3 }; shards { count = 2 }`},
		"files":      {`file "a" { content = "1" }; file "b" { content = "1" }`, `file "b" { content = "2" }`, `file "a" { content = "1" }; file "b" { content = "2" }`},
		"repeated":   {`dynamic "spread" {; for_each = ["zone"]; content { attribute = spread.value }; }`, rack, zone + rack},
	} {
		t.Run(name, func(t *testing.T) {
			lines := strings.NewReplacer(";", "\n").Replace
			job := func(inner, task string) string {
				return lines(`job "j" {; param "p" { default = "" }; locals { p = upper(params.p) }; task "t" {; command = "c";` + task + ";};" + inner + "};")
			}
			template, use := lines(`task_template "x" {;`+c.template+";};"), `use = "x";`+c.own
			_, want := decodeSource(t, job("", c.written))
			for _, files := range [][2]string{{job("", use), template}, {job(template, use), `task_template "unused" {}`}} {
				sources := []Source{{Name: "a", Bytes: []byte(files[0])}, {Name: "b", Bytes: []byte(files[1])}}
				content, diags := Decode(sources, Options{Limits: Limits{HeldTokens: 1000}}) // in sections
				if diags.HasErrors() {
					t.Fatal(diags)
				}
				if diff := cmp.Diff(want, &content.Jobs[0]); diff != "" {
					t.Error(diff)
				}
				text := content.Sources[0].Text
				if !VerifySource(text, want) || strings.Contains(text, "unused") {
					t.Errorf("the stored source is not the job with the templates that it uses:\n%s", text)
				}
			}
		})
	}
}

func TestReuseKeepsSecretsOutOfSources(t *testing.T) {
	const hook = "notify \"webhook\" {\non = [\"failure\"]\nurl = \"http://127.0.0.1/\"\nsecret = %s\n}\n"
	for _, file := range []string{
		jobAround("locals { part = \"hunt\" }\n" + fmt.Sprintf(hook, `"${local.part}er2"`)),
		"task_template \"x\" {\ncommand = \"c\"\n" + fmt.Sprintf(hook, `"${task.value}er2"`) + "}\n" +
			jobAround("dynamic \"task\" {\nfor_each = [\"hunt\"]\nlabels = [\"u\"]\ncontent { use = \"x\" }\n}\n"),
	} {
		if text := MaskSource(decodeSource(t, file)); strings.Contains(text, "hunt") {
			t.Errorf("a part of the secret is shown:\n%s", text)
		}
	}
}

func TestEachUseOfATemplateIsMetered(t *testing.T) {
	file := `task_template "x" { command = "` + strings.Repeat("c", testWork/50) + "\" }\n"
	for i := range 100 {
		file += fmt.Sprintf("job \"j%d\" {\ntask \"t\" { use = \"x\" }\n}\n", i)
	}
	if _, diags := decode([]Source{{Name: "a", Bytes: []byte(file)}}, Options{}, testWork); len(diags) != 1 {
		t.Errorf("got %v, want one error", diags)
	}
}

func TestMapsOfATemplateAreMerged(t *testing.T) {
	const template = `task_template "api" {
  driver  = "http"
  url     = "http://127.0.0.1/"
  headers = { Accept = "a" }
  query   = { dry_run = "1", day = "mon" }
}
`
	for own, want := range map[string]string{
		`query = { day = "tue" }`:                "map[Accept:a] map[day:tue dry_run:1]",
		`query = { dry_run = null }`:             "map[Accept:a] map[day:mon]",
		`query = { day = null, dry_run = null }`: "map[Accept:a] map[]",
		"query = null\nheaders = { X = \"b\" }":  "map[Accept:a X:b] map[]",
		`headers = { accept = "b" }`:             "map[accept:b] map[day:mon dry_run:1]",
	} {
		text := template + "job \"j\" {\ntask \"t\" {\nuse = \"api\"\n" + own + "\n}\n}\n"
		content, diags := Decode([]Source{{Name: "j.hcl", Bytes: []byte(text)}}, Options{})
		if diags.HasErrors() {
			t.Fatal(own, diags)
		}
		if request := content.Jobs[0].Tasks[0].HTTP; fmt.Sprint(request.Headers, request.Query) != want {
			t.Errorf("%s: got %v %v, want %s", own, request.Headers, request.Query, want)
		}
	}
}
