package jobspec

import (
	"strings"
	"testing"
)

// TestMistakesAreReportedWhereTheyStand puts each mistake between enough jobs that its consequences reach a limit.
func TestMistakesAreReportedWhereTheyStand(t *testing.T) {
	const job = "job \"a\" {\n  task \"t\" {\n    command = \"/bin/echo\"\n    args = [\"/tmp/*\", \"a.b-c\"][*]\n  }\n}\n"
	for name, c := range map[string]struct{ command, want string }{
		"missing quotation mark": {`"/bin/echo`, "Invalid multi-line string"},
		"single quotation marks": {`'rm /tmp/* x'`, "Invalid character"},
		"missing bracket":        {`["a"`, "Mismatched bracket"},
		"wrong end of a heredoc": {"<<-EOT\nx\nEOF", "Unclosed heredoc"},
		"unclosed comment":       {"/* caf\xe9", "Unclosed comment"},
	} {
		text := strings.Repeat(job, 10) + strings.Replace(job, `"/bin/echo"`, c.command, 1) + strings.Repeat(job, 300)
		for _, limits := range []Limits{{}, {HeldTokens: 4000}, {HeldTokens: 100_000}} {
			_, diags := Decode([]Source{{Name: "f", Bytes: []byte(text)}}, Options{Limits: limits})
			if len(diags) != 1 || diags[0].Summary != c.want || diags[0].Subject.Start.Line != 63 {
				t.Errorf("%s, %+v: got %v, want %q on line 63", name, limits, diags, c.want)
			}
		}
	}
}

func TestParseRefusesWhatWouldTakeQuadraticTime(t *testing.T) {
	for text, want := range map[string]string{
		"/* caf\xe9\n": "Unclosed comment",
		"a = <<EOT\n" + strings.Repeat("x\n", maxLiterals+1) + "EOT\n": "Too complex",
		`a = "` + strings.Repeat("$x", maxLiterals) + `"`:              "Too complex",
	} {
		if _, diags := Parse(Source{Name: "f", Bytes: []byte(text)}); len(diags) != 1 || diags[0].Summary != want {
			t.Errorf("%.20q: got %v, want %q", text, diags, want)
		}
	}
}
