package operations

import (
	"strings"
	"testing"
)

func TestDroppingAJoinTokenPrintsAWarning(t *testing.T) {
	var out strings.Builder
	if noteDroppedTokens(&out, []string{"old", "kept"}, []string{"kept", "new"}); !strings.Contains(out.String(), "remaining workers of old no longer count") {
		t.Errorf("got %q", out.String())
	}
}
