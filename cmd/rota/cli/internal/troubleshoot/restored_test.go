package troubleshoot

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestTimesThatARestoreSkippedMayHaveRun(t *testing.T) {
	if got := fireResult(&model.Fire{Outcome: model.OutcomeSkipped, Reason: model.ReasonRestored}).Text; got != "may have run" {
		t.Errorf("the result of the fire is %q", got)
	}
	tally := api.Tally{Skipped: map[string]int{model.ReasonMissed: 1, model.ReasonRestored: 2}}
	if _, got := skippedOf(&tally); got != "1 missed, 2 restored (may have run)" {
		t.Errorf("the account lists %q", got)
	}
}
