package runs

import "testing"

func TestTextStaysTextInASpreadsheet(t *testing.T) {
	for text, want := range map[string]string{
		"exit code 3":         "exit code 3",
		"=1+1":                "'=1+1",
		"  @SUM(A1)":          "'  @SUM(A1)",
		"-2":                  "'-2",
		"＝1+1":                "'＝1+1",
		`{"a":"x;=1+1;\"+2"}`: `{"a":"x;'=1+1;\"+2"}`,
		`a;"=1"`:              `a;'"=1"`,
	} {
		if got := textCell(text); got != want {
			t.Errorf("%q becomes %q, want %q", text, got, want)
		}
	}
	for _, text := range []string{"\t=1+1", "\r=1+1", "\n=1+1"} {
		if got := textCell(text); got[0] < ' ' || got[0] == '=' {
			t.Errorf("%q becomes %q", text, got)
		}
	}
}
