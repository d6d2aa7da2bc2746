package logs

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

func TestNoOutputDistinguishesLostAttempts(t *testing.T) {
	lost := &model.Attempt{EndedAt: 1, ExitResult: model.ExitResult{Outcome: model.AttemptLost}}
	for want, err := range map[string]error{
		"has not been copied, so only node n1":               noOutput(&model.Attempt{}, "n1", pipeline.ErrNodeGone),
		"lost before its output was copied, so only node n1": noOutput(lost, "n1", pipeline.ErrNodeGone),
		"node n1 no longer has the output":                   noOutput(lost, "n1", model.ErrNotFound),
	} {
		if !strings.Contains(err.Error(), want) {
			t.Errorf("got %q, want %q", err, want)
		}
	}
}
