package input

import (
	"strings"
	"testing"

	"golang.org/x/text/secure/precis"
	"golang.org/x/text/unicode/norm"
)

func TestCheckName(t *testing.T) {
	for _, name := range []string{
		"a", "7", "nightly-report_2.v1", "数据备份", "Müller", "отчёт", "二〇二六", "データ-ベース", "हिन्दी", "٣-تقرير", "ශ්\u200dරී-ලංකා", "می\u200cرود", "क्\u200cष",
		strings.Repeat("数", 42),
	} {
		if err := CheckName(name, 128); err != nil {
			t.Errorf("%q: %v", name, err)
		}
	}
	for name, want := range map[string]string{
		"":                         "use 1 to 128 bytes",
		"-a":                       "beginning with a letter or digit",
		".":                        "beginning with a letter or digit",
		"\u0301a":                  "beginning with a letter or digit",
		"a/b":                      "use 1 to 128 bytes",
		"数 据":                      "use 1 to 128 bytes",
		"数\u3000据":                 "use 1 to 128 bytes", // a wide space
		"数／据":                      "use 1 to 128 bytes", // a wide slash
		"a\x00":                    "use 1 to 128 bytes",
		"a\u202eb":                 "remove U+202E", // turns the direction
		"a\u200bb":                 "remove U+200B zero-width space",
		"us\u200der":               "remove U+200D zero-width joiner",
		"us\u200cer":               "remove U+200C zero-width non-joiner",
		"می\u200c":                 "remove U+200C", // at the end
		"می\u200c\u200cرود":        "remove U+200C", // doubled
		"می\u200dرود":              "remove U+200D", // they are joined without
		"می\u200cرود\u200cمی":      "remove U+200C", // they are apart without
		"\u200cمی":                 "remove U+200C",
		"می\u200cرود x":            "a letter or digit",
		"a\u3164":                  "use 1 to 128 bytes", // a letter that shows nothing
		"a\ufe0f":                  "use 1 to 128 bytes", // a mark that shows nothing
		"a\xff":                    "use 1 to 128 bytes",
		"Mu\u0308ller":             "NFC",
		strings.Repeat("数", 43):    "129 bytes long in UTF-8, and the limit is 128",
		strings.Repeat("x", 129):   "129 bytes long in UTF-8, and the limit is 128",
		"a\U0001F600":              "use 1 to 128 bytes",
		"a" + string(rune(0xFFFD)): "use 1 to 128 bytes",
	} {
		if err := CheckName(name, 128); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", name, err, want)
		}
	}
	if got := Name("Mu\u0308ller"); got != "M\u00fcller" {
		t.Errorf("Name is %+q", got)
	}
}

// TestArabicJoiners compares the letters with the tables of another package.
func TestArabicJoiners(t *testing.T) {
	for r := rune(0x0600); r < 0x0700; r++ {
		if !isLetter(r) || norm.NFKC.String(string(r)) != string(r) {
			continue
		}
		for _, name := range []string{string(r) + "\u200cب", "ب\u200c" + string(r)} {
			_, err := precis.NewIdentifier().String(name)
			if got := CheckName(name, 128); (got == nil) != (err == nil) {
				t.Errorf("%+q: %v, want %v", name, got, err)
			}
		}
	}
}
