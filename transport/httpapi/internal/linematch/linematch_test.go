package linematch

import (
	"bytes"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// compare checks a matcher against package regexp applied to each line.
func compare(t *testing.T, pattern string, ignoreCase bool, text []byte) {
	t.Helper()
	m, err := Compile(pattern, ignoreCase)
	if err != nil {
		return
	}
	if ignoreCase {
		pattern = "(?i)" + pattern
	}
	re := regexp.MustCompile(pattern)
	var want []Line
	at := 0
	for line := range bytes.Lines(text) {
		if re.Match(trimBreak(line)) {
			want = append(want, Line{at, at + len(line)})
		}
		at += len(line)
	}
	for range 2 { // the second pass reuses the filter
		if got := slices.Collect(m.Lines(text)); !slices.Equal(got, want) {
			t.Fatalf("pattern %q in %q: got %v, want %v", pattern, text, got, want)
		}
	}
}

func TestAgreesWithRegexp(t *testing.T) {
	words := []string{"error", "ERROR", "err", "disk", "DIS\u212a", "di\u017fk", "错误", "É", "é", "12", "7", " ", "\n", "\n", "\r\n", "\xff", "a", "."}
	parts := []string{"error", "disk", "错误", "é", "a", `\d`, `\d{2}`, ".", ".*", "|", "^", "$", `\b`, `\B`, "(err|dis)", "(?i:err)", "[^a]", "?", "+", `\x{fffd}`, `\s`, "(?m:^)", `\n`}
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(from []string, n int) string {
		var b strings.Builder
		for range n {
			b.WriteString(from[random.IntN(len(from))])
		}
		return b.String()
	}
	for range 10_000 {
		compare(t, pick(parts, random.IntN(5)), random.IntN(2) == 0, []byte(pick(words, random.IntN(60))))
	}
}

func TestFilterChoice(t *testing.T) {
	for pattern, literal := range map[string]bool{"timeout": true, "error|fatal": true, `user=\d+`: true, "错": true, `\d{5}`: false, "ab|error": false} {
		m, err := Compile(pattern, true)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(m.filter.needles) > 0; got != literal {
			t.Errorf("%s has the needles %v", pattern, m.filter.needles)
		}
	}
}

func TestRefusedPatterns(t *testing.T) {
	for pattern, want := range map[string]string{
		"main(": "missing closing )", "a\nb": "line break", "(a{900}){900}": "repeat count", "a{999}b{999}c{999}": "too complex", strings.Repeat("a", 1025): "at most 1024",
	} {
		if _, err := Compile(pattern, false); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.20q: got %v, want %q", pattern, err, want)
		}
	}
}

func FuzzLines(f *testing.F) {
	f.Add("err(or)?|^\\d+$", true, []byte("12\r\nan ERROR\n\xff"))
	f.Fuzz(compare)
}
