package model

import (
	"encoding/json"
	"strings"
	"testing"
	"time"
)

func TestDurationFromJSON(t *testing.T) {
	for text, want := range map[string]time.Duration{
		`"60s"`: time.Minute, `"1d12h"`: 36 * time.Hour, `"2w"`: 14 * 24 * time.Hour, `"0s"`: 0, `"0"`: 0, `null`: 0,
	} {
		got := Duration(7)
		if err := json.Unmarshal([]byte(text), &got); err != nil || got != Duration(want) {
			t.Errorf("%s: %s, %v, want %s", text, got, err, want)
		}
	}
	for text, cure := range map[string]string{
		`60`: `60 has no unit: write "60s"`, `0`: `write "0s"`, `1.5`: `write "1.5s"`, `6e1`: `such as "60s"`,
		`60000000000`: `such as "60s"`, `"60"`: `write "60s"`, `"1D"`: `write "1d"`, `true`: `in quotes`, `{}`: `in quotes`,
	} {
		var got Duration
		if err := json.Unmarshal([]byte(text), &got); err == nil || !strings.Contains(err.Error(), cure) {
			t.Errorf("%s: %s, %v, want an error with %q", text, got, err, cure)
		}
	}
}

// TestDurationIsReadAsWritten: what the program prints can be sent back.
func TestDurationIsReadAsWritten(t *testing.T) {
	for _, d := range []Duration{0, 1, -5, Duration(90 * time.Second), Duration(400 * 24 * time.Hour), 1<<63 - 1, -1 << 63} {
		text, err := json.Marshal(d)
		if err != nil {
			t.Fatal(err)
		}
		var got Duration
		if err := json.Unmarshal(text, &got); err != nil || got != d {
			t.Errorf("%s: %s, %v", text, got, err)
		}
	}
}

func TestEarliestIgnoresUnsetTimes(t *testing.T) {
	for _, c := range []struct{ a, b, want Time }{{1, 2, 1}, {2, 1, 1}, {0, 2, 2}, {2, 0, 2}, {0, 0, 0}} {
		if got := Earliest(c.a, c.b); got != c.want {
			t.Errorf("Earliest(%d, %d) = %d, want %d", c.a, c.b, got, c.want)
		}
	}
}
