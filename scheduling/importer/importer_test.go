package importer

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/unicode"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

var update = flag.Bool("update", false, "write the golden files")

func optionsFor(format string) draft.Options {
	opt := draft.Options{Timezone: "Europe/Berlin"}
	if OfMachine(format) {
		opt.Node = "web1"
	}
	if format == Crontab {
		opt.User = "alice"
	}
	return opt
}

func convert(format, name, text string, opt draft.Options) (*model.Imported, error) {
	return Convert(opt, Input{format, []draft.File{{Name: name, Text: text}}})
}

// decoded holds a result against the promise: it is formatted, and has its jobs.
func decoded(t testing.TB, result *model.Imported) []model.JobSpec {
	t.Helper()
	var sources []jobspec.Source
	for i, part := range result.Parts {
		src := jobspec.Source{Name: fmt.Sprint(i), Bytes: []byte(part)}
		if formatted, diags := jobspec.Format(src); diags.HasErrors() || string(formatted) != part || len(part) > jobspec.MaxFileBytes {
			t.Fatalf("not a formatted file: %v\n%s", diags, cmp.Diff(string(formatted), part))
		}
		sources = append(sources, src)
	}
	if result.Jobs == 0 {
		return nil
	}
	content, diags := jobspec.Decode(sources, jobspec.Options{})
	if diags.HasErrors() || len(content.Jobs) != result.Jobs {
		t.Fatalf("%d of %d jobs: %v\n%.5000s", len(content.Jobs), result.Jobs, diags, result.Parts[0])
	}
	return content.Jobs
}

func imported(t testing.TB, format, name, text string, opt draft.Options) (*model.Imported, []model.JobSpec) {
	t.Helper()
	result, err := convert(format, name, text, opt)
	if err != nil {
		t.Fatal(err)
	}
	return result, decoded(t, result)
}

type sample struct{ format, path, text string }

func samples(t testing.TB) (all []sample) {
	paths, _ := filepath.Glob("testdata/*/*") // the pattern is right
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if filepath.Ext(path) != ".golden" {
			all = append(all, sample{filepath.Base(filepath.Dir(path)), path, string(text)})
		}
	}
	return all
}

func TestSamples(t *testing.T) {
	for _, s := range samples(t) {
		t.Run(s.path, func(t *testing.T) {
			result, _ := imported(t, s.format, filepath.Base(s.path), s.text, optionsFor(s.format))
			got := result.Parts[0] + "\n"
			for _, n := range result.Notes {
				got += "# > " + n.Place() + ": " + n.Level + "\n"
			}
			if *update {
				if err := os.WriteFile(s.path+".golden", []byte(got), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			want, err := os.ReadFile(s.path + ".golden")
			if diff := cmp.Diff(string(want), got); diff != "" {
				t.Error(err, diff)
			}
			if strings.Contains(got, "not-to-be-copied") || strings.Contains(fmt.Sprint(result.Notes), "hunter2") {
				t.Error("a credential is shown")
			}
		})
	}
}

func TestFilesAsPeopleSaveThem(t *testing.T) {
	for _, s := range samples(t) {
		wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(s.text) // it is UTF-8
		want, _ := convert(s.format, s.path, s.text, optionsFor(s.format))
		for how, text := range map[string]string{"BOM and CR LF": "\uFEFF" + strings.ReplaceAll(s.text, "\n", "\r\n"), "UTF-16": wide, "no last newline": strings.TrimSuffix(s.text, "\n")} {
			if got, err := convert(s.format, s.path, text, optionsFor(s.format)); !cmp.Equal(want, got) {
				t.Errorf("%s with %s: %v\n%s", s.path, how, err, cmp.Diff(want, got))
			}
		}
	}
}

func TestRefusals(t *testing.T) {
	bomb := "a0: &a0 [x, x]\n"
	for i := range 25 {
		bomb += fmt.Sprintf("a%d: &a%[1]d [*a%d, *a%[2]d]\n", i+1, i)
	}
	for _, c := range []struct{ format, text, want string }{
		{"cron", "", "use one of cronicle, crontab"},
		{"crontab", "# nothing\n", "found nothing to import"},
		{"crontab", "a\x00", "f: the file contains NUL bytes"},
		{"cronicle", `global/plugins/0 - {"items": [{"title": "` + strings.Repeat("x", 1<<20) + "\"}]}\n" +
			`global/schedule/0 - {"items": [{}` + strings.Repeat(", {}", 100) + "]}", "import the files in parts"},
		{"dkron", "[\n{\"name\": ", "f: line 2: invalid JSON: the file ends in the middle"},
		{"dkron", strings.Repeat("[", 200), "more than 100 levels"},
		{"kubernetes", bomb, "values"},
		{"kubernetes", "a: {{ .Values }}\n  b", "yaml:"},
		{"nomad", "job {", "f: line 1:"},
		{"nomad", "locals { a = local.a }\njob \"a\" { type = local.a }", "refer to themselves"},
		{"xxl-job", "INSERT INTO xxl_job_info VALUES\n(1, 2);", "line 2: a row has 2 values for 24 columns"},
		{"xxl-job", "INSERT INTO xxl_job_info VALUES ('caf\xe9 ');", "UTF-8"},
	} {
		if _, err := convert(c.format, "f", c.text, draft.Options{}); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s %.40q: %v, want %q", c.format, c.text, err, c.want)
		}
	}
	for _, opt := range []draft.Options{{Timezone: "CEST"}, {Node: "a b"}, {SMTP: "mail"}, {Kind: "root"}, {Cron: "fcron"}} {
		if _, err := convert(Crontab, "f", "@daily true", opt); err == nil {
			t.Errorf("%+v is taken", opt)
		}
	}
}

func longCrontab(lines int) string {
	var b strings.Builder
	for i := range lines {
		fmt.Fprintf(&b, "%d %d * * %d /usr/local/bin/report --customer %d >> /var/log/report-$(date +\\%%F).log 2>&1\n", i%60, i%24, i%7, i)
	}
	return b.String()
}

//rota:suite long
func TestLongCrontabs(t *testing.T) {
	if result, _ := imported(t, Crontab, "f", longCrontab(2500), optionsFor(Crontab)); len(result.Parts) != 2 || result.Jobs != 2500 || !result.Complete {
		t.Errorf("%d parts, %d jobs, %v", len(result.Parts), result.Jobs, result.Notes)
	}
	if _, err := convert(Crontab, "f", longCrontab(jobspec.MaxJobs+1), optionsFor(Crontab)); !errors.Is(err, draft.ErrTooLarge) {
		t.Error(err)
	}
}

func BenchmarkTenThousandLines(b *testing.B) {
	text := longCrontab(10_000)
	for b.Loop() {
		if _, err := convert(Crontab, "f", text, optionsFor(Crontab)); err != nil {
			b.Fatal(err)
		}
	}
}

// FuzzConvert puts a piece into a sample, which reaches further than random files do.
func FuzzConvert(f *testing.F) {
	all := samples(f)
	pieces := []string{"${", "%{", "$${", "$%{", `\"`, `\`, "\n", "'", "é", "e\u0301", "\x1b", "\xff", "-", "99999999999", "EOT", " ", "\u2028", ","}
	seeds := 400
	if testing.Short() {
		seeds = 80
	}
	for i := range seeds {
		f.Add(uint8(i), uint16(i*7919), uint8(i%3), pieces[i/len(all)%len(pieces)])
	}
	f.Fuzz(func(t *testing.T, which uint8, at uint16, cut uint8, piece string) {
		s := all[int(which)%len(all)]
		start := int(at) % len(s.text)
		text := s.text[:start] + piece + s.text[min(start+int(cut), len(s.text)):]
		if result, err := convert(s.format, s.path, text, optionsFor(s.format)); err == nil {
			decoded(t, result)
		}
	})
}
