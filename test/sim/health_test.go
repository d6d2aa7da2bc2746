package sim

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/transport/api"
)

// TestHealthOfClocks steps the clock of one node, and then those of the others.
func TestHealthOfClocks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{})
		clients := newClients(c)
		defer clients.close()
		odd := c.Nodes()[0]
		want := func(status, summary string) {
			t.Helper()
			c.Run(3 * time.Second)
			h, err := clients.apis[odd.Name].ClusterHealth(t.Context(), api.HealthQuery{})
			if err != nil || h.Status != status || !strings.Contains(h.Summary, summary) {
				t.Errorf("%s: %s, %v; want %s: %s", h.Status, h.Summary, err, status, summary)
			}
		}
		want(api.HealthOK, "is the leader")
		odd.StepClock(time.Minute)
		want(api.HealthDegraded, "the clock of node "+odd.Name+" is 1m0s ahead of the other clocks")
		for _, n := range c.Nodes()[1:] {
			n.StepClock(time.Minute)
		}
		want(api.HealthDegraded, "cluster time, which schedules follow, is 1m0s behind")
	})
}
