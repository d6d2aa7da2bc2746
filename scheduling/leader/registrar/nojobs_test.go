package registrar

import (
	"log/slog"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestIgnoredNoJobsIsLoggedOnce(t *testing.T) {
	for _, tt := range []struct {
		noJobs       bool
		format, want int
	}{{true, model.BaseFormat, 1}, {true, model.Format, 0}, {false, model.BaseFormat, 0}} {
		var log strings.Builder
		var warning NoJobsWarning
		for range 3 * noJobsGrace {
			warning.Check(slog.New(slog.NewTextHandler(&log, nil)), &model.Node{NoJobs: tt.noJobs}, &model.Settings{Format: tt.format})
		}
		if got := strings.Count(log.String(), "no_jobs"); got != tt.want {
			t.Errorf("%+v: %d warnings", tt, got)
		}
	}
}
