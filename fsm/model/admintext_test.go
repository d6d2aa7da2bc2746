package model

import (
	"errors"
	"strings"
	"testing"
)

func TestAdminDetailIsHiddenWhateverTheWording(t *testing.T) {
	reworded := NodeError{Kind: NodeErrorFence, Text: "node n1: no fence"}.WithCause(errors.New("ipmi -P hunter2"))
	public := NodeError{Kind: NodeErrorStorage, Text: "no output"}.WithCause(errors.New("read-only"))
	load := NodeLoad{Findings: &NodeFindings{Errors: []NodeError{reworded, public}}}
	shown := load.WithoutAdminText()
	for i, want := range []string{"node n1: no fence: " + hiddenAdminText, "no output: read-only"} {
		if got := shown.Errors()[i].Message(); got != want {
			t.Errorf("others get %q, want %q", got, want)
		}
	}
	if got := load.Errors()[0].Message(); !strings.HasSuffix(got, "hunter2") {
		t.Errorf("an admin gets %q", got)
	}
}
