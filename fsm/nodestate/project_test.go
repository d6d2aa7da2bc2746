package nodestate

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAWorkerGetsTheLastSuccessesOfItsRun(t *testing.T) {
	run := runForWorker(&model.Run{LastSuccess: 1, TaskLastSuccess: map[string]model.Time{"load": 2}}, true)
	if run.LastSuccess != 1 || run.TaskLastSuccess["load"] != 2 {
		t.Errorf("the worker gets %+v", run)
	}
}
