package cli

import (
	"strings"
	"testing"
)

func TestRaftTimeoutNamesItsRange(t *testing.T) {
	serve(t, nil)
	for _, value := range []string{"299ms", "0", "0s", "6s", "soon"} {
		got := execute(t.Context(), "", "settings", "raft-timeout", value)
		if got.code != exitUsage || !strings.Contains(got.stderr, "must be between 300ms and 5s, or auto.") {
			t.Errorf("%s: %v", value, got)
		}
	}
}
