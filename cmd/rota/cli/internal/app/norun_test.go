package app

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/transport/api"
)

func TestOnlyAGapInTheArchiveIsMentionedForAMissingRun(t *testing.T) {
	const id = "01JA2B3C4D"
	cause := &api.StatusError{Code: api.CodeNotFound, Message: "not found; any advice"}
	if text := new(App).NoSuchRun(id, cause).Error(); !strings.HasSuffix(text, "no longer be kept") {
		t.Errorf("without a gap: %s", text)
	}
	cause.Reason, cause.Subject = api.ReasonArchiveGap, "2027-01-01T00:00:00Z"
	if text := new(App).NoSuchRun(id, cause).Error(); !strings.Contains(text, "incomplete before "+cause.Subject) {
		t.Errorf("with a gap: %s", text)
	}
}
