package health

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestClocksAreComparedWithThoseOfServers(t *testing.T) {
	h := Health{Nodes: []api.Node{{Node: model.Node{Name: "server"}, Measured: &api.NodeLoad{}}}}
	for _, name := range []string{"w1", "w2"} {
		h.Nodes = append(h.Nodes, api.Node{Node: model.Node{Name: name, Worker: true}, Measured: &api.NodeLoad{ClockOffset: model.Day}})
	}
	if f := h.checkClocks(); f.Count != 2 || strings.Contains(f.Text, "cluster time") {
		t.Errorf("want a problem for each worker, got %+v", f)
	}
}
