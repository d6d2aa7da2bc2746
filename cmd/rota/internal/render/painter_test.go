package render

import (
	"bytes"
	"strings"
	"testing"
)

func TestPainter(t *testing.T) {
	var out bytes.Buffer
	p := NewPainter(&out)
	size := Screen{Width: 10, Height: 3}
	steps := []struct {
		name  string
		lines []string
		size  Screen
		want  string
	}{
		{"first", []string{"a", "b"}, size, "\x1b[1;1H\x1b[Ka\x1b[2;1H\x1b[Kb\x1b[3;1H\x1b[J"},
		{"nothing new", []string{"a", "b"}, size, ""},
		{"one line", []string{"a", "B"}, size, "\x1b[2;1H\x1b[KB"},
		{"more", []string{"a", "B", "c"}, size, "\x1b[3;1H\x1b[Kc"},
		{"fewer", []string{"a"}, size, "\x1b[2;1H\x1b[J"},
		{"another size", []string{"a", "b"}, Screen{Width: 10, Height: 2}, "\x1b[1;1H\x1b[Ka\x1b[2;1H\x1b[Kb"},
	}
	for _, s := range steps {
		out.Reset()
		if err := p.Draw(s.lines, s.size); err != nil {
			t.Fatal(err)
		}
		got := strings.TrimSuffix(strings.TrimPrefix(out.String(), beginUpdate), endUpdate)
		if got != s.want {
			t.Errorf("%s: %q, want %q", s.name, got, s.want)
		}
	}
}

// TestPainterGivesTheScreenBackOnce: the second time would be in the way of what
// the shell has written meanwhile.
func TestPainterGivesTheScreenBackOnce(t *testing.T) {
	var out bytes.Buffer
	p := NewPainter(&out)
	for _, step := range []func() error{p.Close, p.Open, p.Close, p.Close} {
		if err := step(); err != nil {
			t.Fatal(err)
		}
	}
	if out.String() != enterScreen+leaveScreen {
		t.Errorf("wrote %q", out.String())
	}
}
