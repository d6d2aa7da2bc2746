package forecast

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestCapacityIsThatOfAcceptingNodes(t *testing.T) {
	s := fsmtest.New(t)
	s.Do(model.OpRegisterNode, fsm.RegisterNode{At: 1, Node: model.Node{ID: "server", Name: "server", Incarnation: 1, Capacity: 100, NoJobs: true}})
	s.Enroll(1, "new", model.Format, "web")
	s.Enroll(1, "old", model.BaseFormat, "web")
	r := (&forecaster{view: s.Store.Read()}).newRoom()
	demandOf := func(namespace string, priority *int) *demand {
		spec, version := fsmtest.Spec("a"), &model.JobVersion{}
		spec.Namespace, spec.Priority = namespace, priority
		version.SetSpec(&spec)
		return r.demandOf(&catalog.Job{Key: spec.Key(), Version: version})
	}
	if d := demandOf("web", nil); d.unmet != nil || d.claims[0].limit != 200 {
		t.Errorf("a job that both workers accept: %+v", d)
	}
	if d := demandOf("web", new(60)); d.unmet != nil || d.claims[0].limit != 100 {
		t.Errorf("a job that one worker understands: %+v", d)
	}
	if d := demandOf("db", nil); !d.unmet.Is(model.CauseConstraint) || !strings.Contains(d.unmet.Text, "does not allow namespace db") {
		t.Errorf("a job of another namespace: %+v", d.unmet)
	}
}
