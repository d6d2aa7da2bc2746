package jobspec

import (
	"bytes"
	"fmt"
	"reflect"
	"runtime"
	"strings"
	"testing"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// decodeInSections decodes a source in sections of about size tokens, without a limit on the size of a block.
func decodeInSections(src Source, size int) (Content, hcl.Diagnostics) {
	d := newDecoder(Options{Limits: Limits{HeldTokens: maxTokens}}, testWork)
	d.sectionTokens = size
	return d.run([]Source{src}, nil)
}

// FuzzSections checks that a file has the same meaning whether it is parsed whole or in sections.
func FuzzSections(f *testing.F) {
	const a, b = "job \"a\" {\n  task \"t\" { command = \"x\" }\n}\n", "job \"b\" {\n  task \"t\" { command = local.c }\n}\n"
	seeds := []string{
		"/*\n" + a + "*/\n" + a,
		"\uFEFF# about a\n" + a + "# no line end\r",
		a + "\uFEFF" + strings.ReplaceAll(a, `"a"`, `"b"`),
		b + "locals {\n  c = <<EOT\n}\n" + a + "${3.10}\nEOT\n}\n",
		strings.ReplaceAll("job \"a\" {\n  task \"t\" {\n    command = <<EOT\nx\nEOT\n args = [3.10]\n  }\n}\n", "\n", "\r\n"),
		a + "defaults { user = \"u\" }\n",
		a + "job \"e\u0301\" {\n  task \"t\" { command = \"x\" }\n}\n",
		"dynamic \"job\" {\n for_each = [\"x\", \"y\"]\n labels = [job.value]\n content {\n task \"t\" { command = job.value }\n }\n}\n" + a,
	}
	for _, pattern := range []string{"testdata/good/*.hcl", "testdata/bad/*.hcl"} {
		for _, path := range glob(f, pattern) {
			seeds = append(seeds, string(readSource(f, path).Bytes))
		}
	}
	for _, seed := range seeds {
		f.Add([]byte(seed), uint8(0))
		if !testing.Short() {
			f.Add([]byte(seed), uint8(24))
		}
	}
	f.Fuzz(func(t *testing.T, text []byte, size uint8) {
		src := Source{Name: "fuzz.hcl", Bytes: text}
		want, wantDiags := decode([]Source{src}, Options{}, testWork)
		got, diags := decodeInSections(src, int(size)+1)
		if diags.HasErrors() != wantDiags.HasErrors() || !reflect.DeepEqual(got, want) {
			t.Fatalf("in sections: %+v, %v\nwhole: %+v, %v", got, diags, want, wantDiags)
		}
		// The parser recovers from a syntax error differently if the text ends sooner.
		if _, syntax := Parse(src); !syntax.HasErrors() && !reflect.DeepEqual(Problems(diags), Problems(wantDiags)) {
			t.Fatalf("in sections: %+v\nwhole: %+v", Problems(diags), Problems(wantDiags))
		}
	})
}

func manyJobs(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "job \"j%d\" {\n  task \"t\" { command = \"x\" }\n}\n", i)
	}
	return b.String()
}

func TestSyntaxErrorsInLaterSectionsKeepTheirPlace(t *testing.T) {
	for _, fault := range []string{"job \"x\" { a = }\n", "job “x” {}\n", "job \"\xff\" {}\n", "a = 1e99\n"} {
		src := Source{Name: "f", Bytes: []byte(manyJobs(20) + fault + "\n")}
		_, want := Decode([]Source{src}, Options{})
		_, got := decodeInSections(src, 30)
		if len(got) != 1 || *got[0].Subject != *want[0].Subject || got[0].Detail != want[0].Detail || got[0].Subject.Start.Line != 61 {
			t.Errorf("%q: got %v, want %v", fault, got, want)
		}
	}
}

func TestLimitsOfAServer(t *testing.T) {
	list := func(name string, n int) string {
		return "locals { " + name + " = [" + strings.Repeat("1,", n) + "] }\n"
	}
	long := func(n int) string {
		return "job \"long\" {\n  task \"t\" {\n command = \"x\"\n args = [" + strings.Repeat("1,", n) + "]\n }\n}\n"
	}
	generated := func(name string, tasks int) string {
		return fmt.Sprintf("job %q {\n dynamic \"task\" {\n for_each = range(%d)\n labels = [\"t${task.key}\"]\n"+
			" content {\n command = \"x\"\n retry { attempts = 2 }\n }\n }\n}\n", name, tasks)
	}
	const jsonJobs = `{"jobs":[{"name":"%s","tasks":[{"name":"a","command":"x"},{"name":"b","command":"x"}]}]}`
	parsed := Limits{HeldTokens: 1000}
	for name, c := range map[string]struct {
		files  []string
		value  string
		limits Limits
		want   string
	}{
		"many small blocks":        {files: []string{manyJobs(100)}, limits: parsed},
		"a long comment":           {files: []string{"/*\n" + manyJobs(100) + "*/\n" + manyJobs(1)}, limits: parsed},
		"unclosed comments":        {files: []string{strings.Repeat("/* ", 100_000)}, limits: Limits{HeldTokens: 600_000}, want: "Unclosed comment"},
		"carriage returns":         {files: []string{strings.Repeat("\r", 2000)}, limits: parsed, want: "Invalid line endings"},
		"blank lines at the limit": {files: []string{list("a", 490) + strings.Repeat("\n", 2000)}, limits: parsed, want: filesTooLarge},
		"many words in a string":   {files: []string{"job \"a\" {\n task \"t\" {\n driver = \"shell\"\n command = \"" + strings.Repeat("a ", 3000) + "\"\n }\n}\n"}, limits: parsed},
		"a large block":            {files: []string{long(500) + manyJobs(2)}, limits: parsed, want: filesTooLarge},
		"a missing brace":          {files: []string{"job \"a\" {\n" + manyJobs(100)}, limits: parsed, want: filesTooLarge},
		"locals that add up":       {files: []string{list("a", 300), list("b", 300), manyJobs(1)}, limits: parsed, want: filesTooLarge},
		"a block and then locals":  {files: []string{long(300) + list("a", 300)}, limits: parsed, want: filesTooLarge},
		"headers that add up":      {files: []string{strings.Repeat("a {}\n", 1000)}, limits: parsed, want: filesTooLarge},
		"a large value":            {files: []string{manyJobs(1)}, value: strings.Repeat("1,", 600), limits: parsed, want: filesTooLarge},
		"too many tokens":          {files: []string{manyJobs(100)}, limits: Limits{Tokens: 1000}, want: filesTooLarge},
		"generated in two jobs":    {files: []string{generated("a", 25) + generated("b", 25)}, limits: parsed},
		"too many generated":       {files: []string{generated("a", 50)}, limits: parsed, want: filesTooLarge},
		"too many tasks":           {files: []string{manyJobs(150)}, limits: parsed, want: filesTooLarge},
		"too many tasks in JSON": {
			files: []string{fmt.Sprintf(jsonJobs, "a"), fmt.Sprintf(jsonJobs, "b"), fmt.Sprintf(jsonJobs, "c")}, limits: Limits{HeldTokens: 15}, want: filesTooLarge,
		},
	} {
		t.Run(name, func(t *testing.T) {
			var sources []Source
			for i, text := range c.files {
				sources = append(sources, Source{Name: fmt.Sprint(i), Bytes: []byte(text)})
			}
			opt := Options{Limits: c.limits, Inputs: []Input{{Source: Source{Bytes: []byte(c.value)}, Variable: "v", Optional: true}}}
			_, diags := Decode(sources, opt)
			if c.want == "" && len(diags) > 0 || c.want != "" && (len(diags) != 1 || diags[0].Summary != c.want) {
				t.Errorf("got %v, want %q", diags, c.want)
			}
		})
	}
}

// TestSectionsReleaseTheirSyntax measures the live heap while the last block of a large file is decoded.
func TestSectionsReleaseTheirSyntax(t *testing.T) {
	job := "job \"j@\" {\n  task \"t\" {\n command = \"x\"\n args = [" + strings.Repeat("\"argument\", ", 30) + "]\n }\n}\n"
	var text bytes.Buffer
	for i := range 500 {
		text.WriteString(strings.Replace(job, "@", fmt.Sprint(i), 1))
	}
	text.WriteString("calendar \"c\" { files = [\"days.txt\"] }\n")
	liveHeap := func() int {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int(stats.HeapAlloc)
	}
	before, during := liveHeap(), 0
	Decode([]Source{{Name: "f", Bytes: text.Bytes()}}, Options{
		Limits:   Limits{HeldTokens: 20_000},
		ReadFile: func(string, string) ([]byte, error) { during = liveHeap(); return nil, nil },
	})
	if during == 0 || during-before > 20*text.Len() {
		t.Errorf("%d bytes are live while a file of %d bytes is decoded", during-before, text.Len())
	}
}

func TestCountTokensIsAnUpperBound(t *testing.T) {
	for _, unit := range []string{"\r", "\r\n", "1a ", "1e1e ", "1.5_ ", "a1 ", "\x00", "é ", `"${a} ${a}"`} {
		src := Source{Bytes: []byte(strings.Repeat(unit, 10))}
		tokens, _ := hclsyntax.LexConfig(src.Bytes, "", hcl.InitialPos)
		if got, want := CountTokens(src), len(tokens)-1; got < want {
			t.Errorf("%q: counted %d of %d tokens", unit, got, want)
		}
	}
}
