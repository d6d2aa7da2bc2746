package health

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/transport/api"
)

func TestANodeWithoutALeaderAssertsNothing(t *testing.T) {
	c := newClinic(t)
	c.job("paused", nil)
	c.pause("paused", true)
	h := c.health()
	h.Leader, h.Nodes[0].Measured = "", nil
	for _, f := range h.Check().Findings[1:] {
		want := "unknown while this node has no leader"
		if f.Check == api.CheckSchedules {
			want = "according to the last state"
		}
		if f.Status == api.HealthOK || !strings.Contains(f.Text, want) {
			t.Errorf("%s is %s: %s", f.Check, f.Status, f.Text)
		}
	}
}
