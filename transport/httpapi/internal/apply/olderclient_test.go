package apply

import (
	"errors"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAClientRemovesOnlyTheAttributesThatItKnows(t *testing.T) {
	plain := fsmtest.Spec("a")
	plain.Tasks = []model.Task{{Name: "main", Driver: model.DriverExec, Command: "/bin/true"}}
	sensitive := plain
	sensitive.Tasks = []model.Task{plain.Tasks[0]}
	sensitive.Tasks[0].Sensitive = true
	state := fsmtest.New(t)
	state.Put(1, sensitive)
	check := func(format int, sent model.JobSpec) error {
		command := &prepared{PutJobs: &model.PutJobs{Jobs: []model.PutJob{{Spec: sent}}}}
		return checkNothingDropped(state.Store.Read(), &model.Settings{Format: format}, command)
	}

	knows := model.FeatureSensitiveTasks.Format()
	if err := check(knows-1, plain); !errors.Is(err, model.ErrConflict) || !strings.Contains(err.Error(), "remove sensitive from job a") {
		t.Errorf("a client that does not know the attribute: %v", err)
	}
	if err := errors.Join(check(knows, plain), check(knows-1, sensitive)); err != nil {
		t.Error(err)
	}
}
