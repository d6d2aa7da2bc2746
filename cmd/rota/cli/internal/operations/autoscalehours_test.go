package operations

import (
	"strings"
	"testing"
)

func TestParseHours(t *testing.T) {
	for text, want := range map[string]string{
		"22:00-6:00 1-3":              "22:00-6:00 1-3",
		"Fri-Mon,wed 08:00-19:00 6-6": "fri,sat,sun,mon,wed 08:00-19:00 6-6",
		"weekdays 08:00-19:00 6-20":   `"weekdays" is not a day`,
		"6-20 08:00-19:00":            "expected a time range, then",
		"08:00-19:00":                 "expected optional days",
	} {
		h, err := parseHours(text)
		if err == nil && h.String() != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %q, %v", text, h, err)
		}
	}
}

func FuzzParseHours(f *testing.F) {
	f.Add("mon-fri,sun 08:00-19:00 6-20")
	f.Fuzz(func(t *testing.T, text string) {
		h, err := parseHours(text)
		if again, errAgain := parseHours(h.String()); err == nil && (errAgain != nil || again.String() != h.String()) {
			t.Errorf("%q is read as %q, and that as %q, %v", text, h, again, errAgain)
		}
	})
}

func TestSharesInPercent(t *testing.T) {
	for text, want := range map[string]shareFlag{"0.8": 0.8, "80%": 0.8, "80": 0, "NaN": 0, "%": 0} {
		var got shareFlag
		if err := got.Set(text); got != want || (err == nil) != (want != 0) {
			t.Errorf("%q: %v, %v", text, got, err)
		}
	}
}
