package input

import (
	"strings"
	"testing"
	"time"
)

var threeAM = time.Date(2026, 3, 2, 3, 0, 0, 0, time.FixedZone("", 3600))

func TestTime(t *testing.T) {
	for _, c := range []struct {
		text string
		dir  Direction
		want string
	}{
		{"02:30", Past, "2026-03-02T01:30:00Z"},
		{"2:30", Future, "2026-03-03T01:30:00Z"},
		{"23:00:10", Past, "2026-03-01T22:00:10Z"},
		{"2026-01-05", Past, "2026-01-04T23:00:00Z"},
		{" 2026-01-05 12:00\r", Future, "2026-01-05T11:00:00Z"},
		{"2026-01-05t12:00z", Past, "2026-01-05T12:00:00Z"},
		{"2026-01-05T12:00:00.5+08:00", Past, "2026-01-05T04:00:00.5Z"},
		{"Now", Past, "2026-03-02T02:00:00Z"},
		{"1d", Past, "2026-03-01T02:00:00Z"},
		{"+1h", Past, "2026-03-02T03:00:00Z"},
		{"-1h", Future, "2026-03-02T01:00:00Z"},
		{"", Past, "is not a time"},
		{"25:00", Past, "is not a time"},
		{"9999-01-01", Past, "from 1970 to 2199"},
		{"10000w", Past, "from 1970 to 2199"},
	} {
		at, err := Time(c.text, threeAM, c.dir)
		got := at.UTC().Format(time.RFC3339Nano)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%q: %s, want %s", c.text, got, c.want)
		}
	}
}

func FuzzTime(f *testing.F) {
	for _, s := range []string{"02:30", "-2d", "2026-01-05 12:00+01:00"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		at, err := Time(s, threeAM, Past)
		if err != nil {
			return
		}
		if again, err := Time(at.UTC().Format(time.RFC3339Nano), threeAM, Future); err != nil || !again.Equal(at) || at.UnixNano() < 0 {
			t.Errorf("%q is %s, which is %s, %v", s, at, again, err)
		}
	})
}
