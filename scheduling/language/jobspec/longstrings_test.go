package jobspec

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

func randomTemplate(r *rand.Rand, depth int) string {
	atoms := []string{
		"\n", "\n  ", "\n  ", "\n    ", "\r\n  ", " ", "\t", "\u3000", "a", "some words", "é", "E", "$", "%", "$${", "%%{", "{", "}", "~", `\n`, `\"`, `\`,
		"${1}", "${~1}", "${1~}", "${~ true ~}", `${"$x"}`, "${<<F\n$inner\n text\nF\n}",
	}
	var b strings.Builder
	for range r.IntN(10) {
		if depth > 0 && r.IntN(12) == 0 {
			forms := []string{"%{if true}X%{endif}", "%{~if false~}X%{else}Y%{endif~}", "%{if false}X%{else}%{endif}", "%{for i in [1, 2]~}X%{~endfor}", "%{if true}%{endif}"}
			b.WriteString(strings.NewReplacer("X", randomTemplate(r, depth-1), "Y", randomTemplate(r, depth-1)).Replace(forms[r.IntN(len(forms))]))
		}
		b.WriteString(atoms[r.IntN(len(atoms))])
	}
	return b.String()
}

// TestLongStringsMeanTheSame treats every string as long, and compares its value and its end with those of HCL's parser.
func TestLongStringsMeanTheSame(t *testing.T) {
	describe := func(file *hcl.File, diags hcl.Diagnostics) string {
		if diags.HasErrors() {
			return "invalid"
		}
		a := file.Body.(*hclsyntax.Body).Attributes["a"]
		v, _ := a.Expr.Value(nil)
		return fmt.Sprintf("%#v up to %v", v, a.SrcRange.End)
	}
	r := rand.New(rand.NewPCG(1, 2))
	texts := 10_000
	if testing.Short() {
		texts = 1000
	}
	for i := range texts {
		text := fmt.Appendf(nil, []string{"a = \"%s\"\n", "a = <<E\n%s\nE\n", "a = <<-E\n  %s\n  E\n"}[i%3], randomTemplate(r, 2))
		want := describe(hclsyntax.ParseConfig(text, "", hcl.InitialPos))
		if got := describe(wholeOf(Source{Bytes: text}).parseSyntax(1)); got != want {
			t.Fatalf("%q is %s, want %s", text, got, want)
		}
	}
}

// checkLinear decodes and formats a file at two sizes, with the limits of a server. It compares the allocated memory,
// which unlike the time does not depend on the machine's load.
func checkLinear(t *testing.T, size int, file func(n int) string) {
	t.Helper()
	allocated := func(n int) uint64 {
		src := Source{Name: "f", Bytes: []byte(file(n))}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, diags := Decode([]Source{src}, Options{Limits: Limits{HeldTokens: maxTokens}})
		_, more := Format(src)
		runtime.ReadMemStats(&after)
		diags = append(diags, more...)
		if len(diags) > 0 {
			t.Fatal(diags)
		}
		return after.TotalAlloc - before.TotalAlloc
	}
	if small, large := allocated(size/10), allocated(size); large > 30*small {
		t.Errorf("ten times the input allocates %d times the memory: %.200s", large/small, file(1))
	}
}

func jobWithScript(script string) string {
	return "job \"a\" {\ntask \"t\" {\ndriver = \"shell\"\ncommand = " + script + "\n}\n}\n"
}

func TestLongStringsTakeLinearTime(t *testing.T) {
	checkLinear(t, 8400, func(n int) string { return jobWithScript(`"` + strings.Repeat("%E4%B8%AD", n) + `"`) })
	checkLinear(t, 5000, func(n int) string {
		return jobWithScript("<<-EOT\n  cd ${run.id}\n" + strings.Repeat("  cp \"$SRC/a\" \"$DST/b\"\n", n) + "EOT")
	})
}

func TestLongStringIsNoLabelOrKey(t *testing.T) {
	long := `"` + strings.Repeat("$a", longStringPieces) + `"`
	for _, text := range []string{"job " + long + " {}", "a = b[" + long + "]"} {
		if _, diags := Parse(Source{Bytes: []byte(text)}); len(diags) != 1 || diags[0].Summary != stringTooLong {
			t.Errorf("%.20s: got %v", text, diags)
		}
	}
}
