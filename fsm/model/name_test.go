package model

import (
	"regexp"
	"testing"
)

// TestIsIDAgreesWithItsReleasedPattern matters because Apply uses isID, and must accept the same IDs in every version.
func TestIsIDAgreesWithItsReleasedPattern(t *testing.T) {
	released := regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]*$`)
	ids := []string{"", "01MB2GH1M0ETWJHMM0VASMSQ5F", "é", "aé"}
	for c := range 256 {
		s := string([]byte{byte(c)})
		ids = append(ids, s, "a"+s, s+"a")
	}
	for _, id := range ids {
		if got, want := isID(id), released.MatchString(id); got != want {
			t.Errorf("isID(%q) = %t, want %t", id, got, want)
		}
	}
}
