package agent

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestOutOfReachNamesTheWayOut: a task with a long stop_after need not wait for it.
func TestOutOfReachNamesTheWayOut(t *testing.T) {
	until := model.At(time.Date(2030, 1, 2, 3, 4, 5, 0, time.UTC))
	for at, want := range map[model.Time]string{0: "once they must have stopped", until: "until 2030-01-02T03:04:05Z"} {
		if got := outOfReach("n2", at, false); !strings.Contains(got, want) || !strings.Contains(got, "rota node confirm-dead n2") {
			t.Error(got)
		}
	}
	if got := outOfReach("n2", until, true); strings.Contains(got, "replaced") || !strings.Contains(got, "until 2030-01-02T03:04:05Z") {
		t.Errorf("for a cancelled run: %s", got)
	}
}
