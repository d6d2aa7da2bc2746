package health

import (
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestHealthOfWhatNodesReport(t *testing.T) {
	state := fsmtest.New(t)
	state.Do(model.OpNoteOutage, fsm.NoteOutage{Outage: model.Outage{From: 10e9, Until: 40e9}})
	for _, tt := range []struct {
		load         api.NodeLoad
		status, text string
	}{
		{api.NodeLoad{}, api.HealthOK, "1m0s ago: the cluster had no leader"},
		{api.NodeLoad{}, api.HealthOK, "the newest backup is 10s old, on node n2"},
		{api.NodeLoad{StateDiffers: true}, api.HealthDegraded, "the state of node n2 differs"},
		{api.NodeLoad{FormatHold: model.Format}, api.HealthOK, "the hold on n2 has no effect on this version"},
		{api.NodeLoad{FormatHold: 99}, api.HealthOK, "the hold on n2 has no effect on this version"},
		{api.NodeLoad{FormatHold: 1}, api.HealthOK, "the hold on n2 is below the cluster's log format"},
		{api.NodeLoad{UpgradeError: "disk full"}, api.HealthDegraded, "node n2 cannot write a backup: disk full"},
		{api.NodeLoad{ClockOffset: 2e9}, api.HealthDegraded, "n2 is 2s ahead of cluster time"}, // two clocks have no majority
		{api.NodeLoad{DiskNearlyFull: true, DiskTotal: 9, DiskAvailable: 8, InodesTotal: 90, InodesAvailable: 4}, api.HealthDegraded, "4 of 90 inodes free"},
	} {
		h := Health{View: state.Store.Read(), Now: 100e9, Leader: "n1", Nodes: []api.Node{
			{Node: model.Node{Name: "n1", Status: model.NodeReady}, Measured: &api.NodeLoad{}}, {Node: model.Node{Name: "n2"}, Measured: &tt.load},
		}, Peers: []Peer{{Name: "n2", Backups: &PeerBackups{true, 90e9}}, {Name: "n1", Backups: &PeerBackups{true, 50e9}}}}
		if got := h.Check(); got.Status != tt.status || !slices.ContainsFunc(got.Findings, func(f api.Finding) bool { return strings.Contains(f.Text, tt.text) }) {
			t.Errorf("want %s with %q, got %+v", tt.status, tt.text, got)
		}
	}
}
