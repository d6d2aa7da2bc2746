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

func TestParseExplainsUnclosedTexts(t *testing.T) {
	for text, want := range map[string]string{
		"/* caf\xe9\n":           "f:1,1-3: Unclosed comment",
		"a = <<EOT\n${f(\n1)}\n": "f:1,5-7: Unclosed heredoc",
		"a = <<EOT\n${f(\n1)}\necho ${f ##*/}\nEOT\n":  "f:4,6-8: Unclosed template sequence",
		"a = <<EOT\nx\nEOT":                            "followed by a line break",
		"b {\n a = <<EOT\nx\necho ${f ##*/}\nEOT\n}\n": "f:4,6-8: Unclosed template sequence",
		"a = <<EOT\n${a}\necho ${HOME\nEOT\n":          "f:3,6-8: Unclosed template sequence",
	} {
		if _, diags := Parse(Source{Name: "f", Bytes: []byte(text)}); len(diags) != 1 || !strings.Contains(diags.Error(), want) {
			t.Errorf("%q: got %v, want %q", text, diags, want)
		}
	}
}

func TestServerRefusesAStringOfVeryManyEmptyLines(t *testing.T) {
	src := Source{Name: "f", Bytes: []byte("a = <<EOT\n" + strings.Repeat("\n", maxEmptyLines+1) + "EOT\n")}
	if _, diags := Decode([]Source{src}, Options{Limits: Limits{HeldTokens: 600_000}}); len(diags) != 1 || diags[0].Summary != stringTooLong {
		t.Errorf("got %v", diags)
	}
	if problem := checkShape(src); problem != nil {
		t.Errorf("it is refused without a server's limits: %v", problem)
	}
}

func TestEndOfAWindowIsNoMistake(t *testing.T) {
	for shift := range 24 {
		text := "locals {\n x = [" + strings.Repeat("-", shift) + "1," + strings.Repeat(`"a\"b\n",`, 2000) + "]\n}\n"
		_, diags := Decode([]Source{{Name: "f", Bytes: []byte(text)}}, Options{Limits: Limits{HeldTokens: 4000}})
		if len(diags) != 1 || diags[0].Summary != filesTooLarge {
			t.Errorf("shift %d: got %v", shift, diags)
		}
	}
}

func TestOnlyParsedValuesHaveALimitOnStrings(t *testing.T) {
	value := Input{Variable: "v", Source: Source{Bytes: []byte("[<<EOT\n" + strings.Repeat("\n", maxEmptyLines+1) + "EOT\n]")}}
	for kind, refused := range map[string]bool{"string": false, "list(string)": true} {
		src := Source{Name: "f", Bytes: []byte("variable \"v\" { type = " + kind + " }\n" + manyJobs(1))}
		_, diags := Decode([]Source{src}, Options{Inputs: []Input{value}, Limits: Limits{HeldTokens: 600_000}})
		if diags.HasErrors() != refused || refused && diags[0].Summary != "String too long" {
			t.Errorf("%s: got %v", kind, diags)
		}
	}
}
