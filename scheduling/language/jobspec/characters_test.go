package jobspec

import (
	"strings"
	"testing"
)

// wide writes a text in UTF-16.
func wide(text string) string {
	return "\xFF\xFE" + strings.Join(strings.Split(text, ""), "\x00") + "\x00"
}

// TestCharacters: what an editor or a copy brings into a file is named once, with its
// place.
func TestCharacters(t *testing.T) {
	const good = "job \"a\" {\n  description = \"Köln\"\n  task \"t\" { driver = \"noop\" }\n}\n"
	for name, c := range map[string]struct{ text, want string }{
		"byte-order mark":     {"\uFEFF" + good, ""},
		"Windows":             {strings.ReplaceAll(good, "\n", "\r\n"), ""},
		"Latin-1":             {strings.Replace(good, "ö", "\xF6", 1), `j:2,19-19: Invalid character encoding; The text is not UTF-8: byte 0xF6 at offset 28: save it as UTF-8, or convert it with iconv.`},
		"Latin-1, heredoc":    {"job \"a\" {\n  description = <<E\nK\xF6\nE\n}", `j:3,2-2: Invalid character encoding; The text is not UTF-8: byte 0xF6 at offset 31: save it as UTF-8, or convert it with iconv.`},
		"Latin-1 in comments": {"# K\xF6ln\n" + good + "/* \xF6 */ // \xF6", ""},
		"UTF-16":              {wide(strings.Replace(good, "ö", "o", 1)), ""},
		"no-break spaces": {strings.ReplaceAll(good, "  ", " \u00A0"),
			`j:2,2-3: Invisible character; "\u00a0" is U+00A0 no-break space, which looks like a space or is invisible: replace it with a plain space, or remove it. There are 2 such places in the file.`},
		"curly quotes": {strings.Replace(good, `"noop"`, "“noop”", 1),
			`j:3,23-24: Invalid character; "“" is U+201C, which only looks like '"': write '"'. There are 2 such places in the file.`},
		"old Mac": {strings.ReplaceAll(good, "\n", "\r"), "j:1,1-1: Invalid line endings; The lines end with CR only, so they are read as one line. Save the file with LF or CRLF line endings."},
		"colours": {"\x1B[1m" + good + "\x1B[0m",
			"j:1,1-2: Invisible character; The file contains the control character U+001B, which terminals use for colors. Remove it. There are 2 such places in the file."},
		"space behind a heredoc": {"job \"a\" {\n  description = <<-E \n  x\n  E\n}",
			"j:2,17-18: Invalid heredoc; A multi-line string begins with <<WORD at the end of a line. Remove everything after the word, including spaces."},
		"full-width signs": {strings.Replace(good, "=", "＝", 1), `j:2,15-16: Invalid character; "＝" is U+FF1D, which only looks like '=': write '='.`},
		"zero-width space": {good + "\u200B",
			`j:5,1-2: Invisible character; "\u200b" is U+200B zero-width space, which looks like a space or is invisible: replace it with a plain space, or remove it.`},
		"half a character": {strings.Replace(good, "ö", `\\\ud83d\ude00`, 1),
			`j:2,18-35: Invalid character; \ud83d is half of a surrogate pair. Write the character itself, or its full code point as in \U0001F600.`},
		"no half": {strings.Replace(good, "ö", `\\ud83d \u00f6 \U0001F600`, 1), ""},
	} {
		t.Run(name, func(t *testing.T) {
			src := NewSource("j", []byte(c.text))
			_, decoded := Decode([]Source{src}, Options{})
			_, formatted := Format(src)
			for _, diags := range [][]error{decoded.Errs(), formatted.Errs()} {
				got := ""
				for _, err := range diags {
					got += err.Error()
				}
				if got != c.want {
					t.Errorf("got  %s\nwant %s", got, c.want)
				}
			}
		})
	}
}

// TestCharactersOfVariables: a file of variables is read in the same way.
func TestCharactersOfVariables(t *testing.T) {
	src := Source{Name: "j", Bytes: []byte("variable \"city\" {}\njob \"a\" {\n  description = var.city\n  task \"t\" { driver = \"noop\" }\n}")}
	content, diags := Decode([]Source{src}, Options{Inputs: []Input{{Source: Source{Name: "v", Bytes: []byte("\uFEFFcity = \"Köln\"\r\n")}}}})
	if diags.HasErrors() || content.Jobs[0].Description != "Köln" {
		t.Errorf("got %+v, %v", content.Jobs, diags)
	}
	for text, want := range map[string]string{"city = \"K\xF6ln\"": "offset 9", "\u00A0city = 1": "U+00A0"} {
		_, diags := Decode([]Source{src}, Options{Inputs: []Input{{Source: Source{Name: "v", Bytes: []byte(text)}}}})
		if len(diags) != 1 || !strings.Contains(diags.Error(), want) {
			t.Errorf("%q: %v, want %s", text, diags, want)
		}
	}
}

// TestCharactersOfValues: a value in which only ASCII can stand names the character that
// only looks like it.
func TestCharactersOfValues(t *testing.T) {
	for attribute, want := range map[string]string{
		"cron = \"0\u00A02 * * *\"":                              `at offset 1 of the expression: "\u00a0" is U+00A0 no-break space`,
		`cron = "0 2 * * 1–5"`:                                   `at offset 9 of the expression: "–" is U+2013, which only looks like '-': write '-'.`,
		`cron = "０ 2 * * *"`:                                     `is U+FF10, which only looks like '0': write '0'.`,
		`cron = "0 2 ∗ * *"`:                                     `is U+2217, which only looks like '*': write '*'.`,
		`at = "2026–03–01T02:00:00Z"`:                            `The time "2026–03–01T02:00:00Z" contains an invalid character: "–" is U+2013`,
		"cron = \"@daily\"\n timezone = \"Europe/Berlin\u00A0\"": `The time zone "Europe/Berlin\u00a0" contains an invalid character: "\u00a0" is U+00A0 no-break space`,
		`every = "１０m"`:                                          `write "10m"`,
	} {
		src := wrap(`"x"`)
		src.Bytes = []byte(strings.Replace(string(src.Bytes), "task", "schedule {\n"+attribute+"\n}\n  task", 1))
		_, diags := Decode([]Source{src}, Options{})
		if len(diags) != 1 || !strings.Contains(strings.ToLower(diags[0].Detail), strings.ToLower(want)) {
			t.Errorf("%s:\ngot  %v\nwant %s", attribute, diags, want)
		}
	}
}

// TestLineEndsOfWindows: a script gets the line ends of programs, whatever those of the
// file are.
func TestLineEndsOfWindows(t *testing.T) {
	const text = "job \"a\" {\n  task \"t\" {\n    driver  = \"shell\"\n    command = <<-E\n      set -e\n      echo ${run.id}\n      date\n    E\n    env = { V = \"a\\r\\nb\" }\n  }\n}\n"
	for _, ends := range []string{"\n", "\r\n"} {
		content, diags := Decode([]Source{{Name: "j", Bytes: []byte(strings.ReplaceAll(text, "\n", ends))}}, Options{})
		if diags.HasErrors() {
			t.Fatal(diags)
		}
		task := &content.Jobs[0].Tasks[0]
		if task.Command != "set -e\necho ${run.id}\ndate\n" || task.Env["V"] != "a\r\nb" {
			t.Errorf("line ends %q: command %q, env %q", ends, task.Command, task.Env)
		}
	}
}
