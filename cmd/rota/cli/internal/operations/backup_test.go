package operations

import (
	"net/http/httptest"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestNodeWithoutBackup: who looks at the nodes sees that one of them cannot write backups.
func TestNodeWithoutBackup(t *testing.T) {
	var n api.Node
	n.Status = model.NodeReady
	n.Measured = &api.NodeLoad{BackupError: "no space left"}
	if got := nodeStatus(&n, present); got != "ready, NO BACKUP" {
		t.Errorf("status %q", got)
	}
}

func TestMadeByCluster(t *testing.T) {
	server := httptest.NewServer(answer(200, model.Settings{Cluster: "this"}))
	defer server.Close()
	client, err := api.NewClient(server.URL)
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	for cluster, want := range map[string]bool{"this": true, "another": false, "": false} {
		if got := madeByCluster(t.Context(), client, &fsm.BackupInfo{Settings: model.Settings{Cluster: cluster}}); got != want {
			t.Errorf("a backup of cluster %q: got %t, want %t", cluster, got, want)
		}
	}
}
