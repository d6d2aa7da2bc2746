package doctor

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/transport/api"
)

func TestRaftRepeatsTheClustersFindings(t *testing.T) {
	m := &machine{cluster: cluster{health: []api.Finding{
		{Check: api.CheckLogWrite, Status: api.HealthDegraded, Text: "a slow disk", Advice: "move it"},
		{Check: api.CheckNodes, Status: api.HealthDegraded, Text: "a node is down"},
		{Check: api.CheckElections, Status: api.HealthOK, Text: "none"},
		{Check: api.CheckTimings, Status: api.HealthOK, Text: "the timings"},
	}}}
	if diff := cmp.Diff([]Finding{ok("the timings"), warn("move it", "a slow disk")}, checkRaft(t.Context(), m)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if got := checkRaft(t.Context(), &machine{}); got != nil {
		t.Errorf("without a cluster: %v", got)
	}
}
