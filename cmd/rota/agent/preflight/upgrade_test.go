package preflight

import (
	"context"
	"errors"
	"net"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/supervision"
	"github.com/rota-scheduler/rota/cmd/rota/internal/formathold"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// A reload is how an operator repairs an agent that does not respond, so only a hold may prevent it.
func TestUpgradeOfUnresponsiveAgent(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0") // It never accepts a connection.
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	for hold, refused := range map[int]bool{0: false, model.MinFormat - 1: true, model.MinFormat: false} {
		cfg := config.Config{DataDir: t.TempDir(), Bind: "127.0.0.1", HTTPPort: l.Addr().(*net.TCPAddr).Port, KeyFile: clusterkey.None}
		if hold != 0 {
			if err := formathold.Write(cfg.DataDir, hold); err != nil {
				t.Fatal(err)
			}
		}
		ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
		format, _ := inspectCluster(ctx, &cfg)
		err := running{supervisor: model.MinFormat, agent: model.MinFormat, cluster: format}.check("v1.0.0")
		cancel()
		if errors.Is(err, supervision.ErrTooOld) != refused {
			t.Errorf("with hold %d: got %v, want a refusal: %v", hold, err, refused)
		}
	}
}
