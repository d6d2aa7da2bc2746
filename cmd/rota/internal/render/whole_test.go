package render

import (
	"strings"
	"testing"
)

func TestWholeColumnIsNotCut(t *testing.T) {
	table := Table{Columns: []Column{{Title: "JOB"}, {Title: "CAUSE", Whole: true}}}
	table.Add(Text("a"), Text("waits for pool db"))
	table.Add(Text("b"), Text(""))
	for width, want := range map[int]string{22: "JOB  CAUSE|a    waits for pool db|b    -", 14: "JOB|a|  waits for|  pool db|b"} {
		if got := strings.Join(table.Lines(Screen{Width: width}), "|"); got != want {
			t.Errorf("%d columns: %q, want %q", width, got, want)
		}
	}
}
