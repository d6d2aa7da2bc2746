package operations

import (
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestUpgradeNamesNodesWithAFixedStopAfter(t *testing.T) {
	nodes := []api.Node{
		{Node: model.Node{Name: "current", StopAfterGrows: true}},
		{Node: model.Node{Name: "old-server"}},
		{Node: model.Node{Name: "old-worker", Worker: true}},
		{Node: model.Node{Name: "no-jobs", NoJobs: true}},
		{Node: model.Node{Name: "removed", Status: model.NodeLeft}},
	}
	for format, want := range map[int][]string{9: nil, 10: {"old-server", "old-worker"}} {
		if got := upgradeStatusOf(format, nodes).FixedStopAfter; !slices.Equal(got, want) {
			t.Errorf("format %d: got %q, want %q", format, got, want)
		}
	}
}
