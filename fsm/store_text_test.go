package fsm

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestStoredTextKeepsItsWordingInOlderFormats(t *testing.T) {
	for format, want := range map[int]string{
		model.FeaturePlainCauses.Format() - 1: "run R took its place before it had started",
		model.FeaturePlainCauses.Format():     "replaced by run R before it started",
	} {
		if got := (&View{format: format}).text(textReplaced, "R"); got != want {
			t.Errorf("format %d: got %q, want %q", format, got, want)
		}
	}
}
