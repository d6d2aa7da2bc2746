package health

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestHealthReportsDifferingZones(t *testing.T) {
	cluster := newClinic(t)
	h := Health{Now: cluster.now, View: cluster.Store.Read()}
	for _, c := range []struct{ node, release, status, text string }{
		{"a", "2026b", api.HealthOK, "of each other"},
		{"older", "", api.HealthOK, "of each other"},
		{"b", "2026b", api.HealthOK, "of each other"},
		{"c", "built in", api.HealthInfo, "time zone rules differ (a, b: 2026b; c: built in)"},
	} {
		h.Nodes = append(h.Nodes, api.Node{Node: model.Node{Name: c.node}, Measured: &api.NodeLoad{TimeZones: c.release}})
		if f := h.checkClocksAndZones(); f.Status != c.status || !strings.HasSuffix(f.Text, c.text) {
			t.Errorf("with node %s: got %+v, want %s and %q", c.node, f, c.status, c.text)
		}
	}
}
