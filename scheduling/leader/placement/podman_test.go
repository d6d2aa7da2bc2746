package placement

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestContainersGoToNodesWithPodman(t *testing.T) {
	s := fsmtest.Spec("a")
	s.Tasks[0].Driver = model.DriverPodman
	request := func() *Request { return &Request{Rules: compileRules(&s, &s.Tasks[0]), Weight: 1, Start: noon} }
	c := regionFarm("", "", "")
	if p, why := c.Place(request()), c.WhyNot(request()); p != nil || !strings.Contains(why, "no available node can run podman") || !asks(&s.Tasks[0]) {
		t.Errorf("placed %+v: %s", p, why)
	}
	c = regionFarm("", "", "")
	c.nodes[1].node.Podman = true
	for range 3 {
		if p := c.Place(request()); p == nil || p.Node != c.nodes[1].node.ID {
			t.Errorf("placed %+v", p)
		}
	}
}
