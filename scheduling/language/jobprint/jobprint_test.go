package jobprint

import (
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/unicode/norm"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/joblang"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

func decode(name, text string) (File, error) {
	c, diags := jobspec.Decode([]jobspec.Source{{Name: name, Bytes: []byte(text)}}, jobspec.Options{Include: jobspec.ReadBelow})
	if diags.HasErrors() {
		return File{}, diags
	}
	return File{Defaults: c.Defaults, Pools: c.Pools, Calendars: c.Calendars, Receivers: c.Receivers, Apps: c.Apps, Jobs: c.Jobs}, nil
}

func checkRoundTrip(t *testing.T, f File) {
	t.Helper()
	text := f.HCL()
	read, err := decode("printed.hcl", text)
	if err != nil {
		t.Fatalf("%v in:\n%s", err, text)
	}
	if diff := cmp.Diff(f.JSON(), read.JSON()); diff != "" || !Reproduces(text, f) {
		t.Fatalf("the printed file differs (-want +got):\n%s\n%s", diff, text)
	}
	if formatted, _ := jobspec.Format(jobspec.Source{Bytes: []byte(text)}); string(formatted) != text {
		t.Errorf("rota fmt changes the file (-printed +formatted):\n%s", cmp.Diff(text, string(formatted)))
	}
}

// corpus returns the valid job files of the parser's tests, of the importers' results and of the manual. It also has a
// job for the example of each task attribute that is valid without further attributes.
func corpus(t *testing.T) map[string]File {
	t.Helper()
	files, example := map[string]File{}, regexp.MustCompile("(?s)```hcl\n(.*?)```")
	for _, root := range []string{"testdata", "../jobspec/testdata/good", "../../importer", "../../../docs"} {
		err := filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
			if ext := filepath.Ext(path); err != nil || ext != ".hcl" && ext != ".md" {
				return err
			}
			content, err := os.ReadFile(path)
			texts := []string{string(content)}
			for _, match := range example.FindAllStringSubmatch(texts[0], -1) {
				texts = append(texts, match[1])
			}
			for i, text := range texts {
				if f, err := decode(path, text); err == nil {
					files[path+strings.Repeat("+", i)] = f
				} else if root == "testdata" {
					return err
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, e := range joblang.Find("job.task").Children {
		text := "job \"j\" {\ntask \"t\" {\ndriver = \"shell\"\ncommand = \"true\"\n" + e.Example + "\n}\n}\n"
		if f, err := decode("example.hcl", text); err == nil && e.Example != e.Name+" = "+e.Default {
			files["example of "+e.Name] = f
		}
	}
	return files
}

func TestRoundTrip(t *testing.T) {
	for name, f := range corpus(t) {
		t.Run(name, func(t *testing.T) { checkRoundTrip(t, f) })
	}
}

// TestCorpusSetsEveryField makes sure that a new attribute cannot be forgotten in this package.
func TestCorpusSetsEveryField(t *testing.T) {
	set := map[string]bool{
		"Schedule.Calendar": true, "Schedule.Pins": true, // the cluster adds them
		"DaySpan.Nth": true, // only iCalendar files and JSON can express it
	}
	for _, f := range corpus(t) {
		noteFields(reflect.ValueOf(f), set)
	}
	for field, isSet := range set {
		if !isSet {
			t.Errorf("no job file sets %s: print it, and add it to testdata/rare.hcl", field)
		}
	}
}

func noteFields(v reflect.Value, set map[string]bool) {
	switch v.Kind() {
	case reflect.Pointer:
		noteFields(v.Elem(), set)
	case reflect.Slice:
		for i := range v.Len() {
			noteFields(v.Index(i), set)
		}
	case reflect.Struct:
		for field, value := range v.Fields() {
			name := v.Type().Name() + "." + field.Name
			set[name] = set[name] || !value.IsZero()
			noteFields(value, set)
		}
	}
}

func TestLayout(t *testing.T) {
	const text = `job "report" {
  namespace = "default"
  timezone  = "Europe/Berlin"

  schedule {
    cron = "0 2 * * *"
  }

  task "build" {
    driver  = "shell"
    command = <<-EOT
      for f in $${FILES}; do
        echo "$f" ${run.id}

      done
    EOT
    timeout = "1h30m"
    env     = { TOKEN = secret("token") }

    retry {
      attempts = 3
    }
  }

  history {
    age = "30d"
  }
}
`
	f, err := decode("a.hcl", text)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(text, f.HCL()); diff != "" {
		t.Error(diff)
	}
}

func TestSecretsAreMasked(t *testing.T) {
	for name, f := range corpus(t) {
		if text := f.HCL() + f.JSON(); strings.Contains(text, "hunter2") {
			t.Errorf("%s shows a secret:\n%s", name, text)
		}
	}
}

func TestAppliedJobsArePrintedAsHCL(t *testing.T) {
	for name, f := range corpus(t) {
		if f = f.applied(); !Reproduces(f.HCL(), f) {
			t.Errorf("%s is not reproduced once it has its defaults", name)
		}
	}
}

func TestInexactSpecIsDetected(t *testing.T) {
	f := File{Jobs: []model.JobSpec{{Namespace: "default", Name: "a", Tasks: []model.Task{{Name: "t", Driver: model.DriverExec, Command: "e\u0301"}}}}}
	if Reproduces(f.HCL(), f) || !Reproduces(f.JSON(), f) {
		t.Error("HCL normalizes Unicode, so only JSON reproduces this job")
	}
}

// FuzzTextStaysText puts a string into attributes of each syntax, also next to references.
func FuzzTextStaysText(f *testing.F) {
	for _, s := range []string{
		`"}` + "\n" + `job "x" {`, "${run.id}", "$${x}", "%{ if x }", "%%{", "$", "%", `\`, "a\nEOT\nb\n", "a\n  EOT  \n", " a\n b\n", "a\n \nb\n", "a\r\nb\r\n",
		"a\n\tb\n\n", "a\n${x}\n%{y}\n", "a\n\u0301b\n", "a\n\u3000\n", "${secrets.x}", "\u2028\u202e\ufeff", "数据\n备份\n", "a$\nb%\n", "a\n${~ x}\n", "for",
	} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		if !utf8.ValidString(s) || !norm.NFC.IsNormalString("} "+s+s) || strings.ContainsAny(s, "\x00") {
			t.Skip("HCL cannot express this string")
		}
		job := model.JobSpec{
			Namespace: "default", Name: "a", Description: s,
			Params: []model.Param{{Name: "p", Default: &s}},
			Files:  []model.File{{Name: "f", Content: s}},
			Tasks: []model.Task{{
				Name: "t", Driver: model.DriverExec, Command: "x", Args: []string{"x" + model.EscapeText(s+" ") + "${run.id}" + model.EscapeText(s)},
				Env: map[string]string{"A": model.EscapeText(s)},
			}},
			Notify: []model.Notify{{Kind: model.NotifyExec, On: []string{"failure"}, Command: "x", Args: []string{s}, Env: map[string]string{"A": model.EscapeSecrets(s)}}},
		}
		if len(job.Validate()) == 0 {
			checkRoundTrip(t, File{Jobs: []model.JobSpec{job}})
		}
	})
}
