package supervision

import (
	"errors"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
	"github.com/rota-scheduler/rota/scheduling/leader"
)

// TestCheckHost: a supervisor that ends processes later than the cluster counts
// on, or that holds another node's, is refused.
func TestCheckHost(t *testing.T) {
	stopAfter := leader.DefaultTiming().StopAfter
	cfg := &config.Config{DataDir: "/var/lib/rota"}
	for name, c := range map[string]struct {
		host supervisor.Host
		want error
	}{
		"the same":    {supervisor.Host{Version: supervisor.MinVersion, DataDir: cfg.DataDir, StopAfter: stopAfter}, nil},
		"sooner":      {supervisor.Host{Version: supervisor.MinVersion, DataDir: cfg.DataDir, StopAfter: stopAfter - time.Second}, nil},
		"later":       {supervisor.Host{Version: supervisor.MinVersion, DataDir: cfg.DataDir, StopAfter: stopAfter + 1}, ErrOtherSupervisor},
		"too old":     {supervisor.Host{Version: supervisor.MinVersion - 1, DataDir: cfg.DataDir, StopAfter: stopAfter}, ErrTooOld},
		"another dir": {supervisor.Host{Version: supervisor.MinVersion, DataDir: "/elsewhere", StopAfter: stopAfter}, ErrOtherSupervisor},
	} {
		if err := CheckHost(c.host, cfg, "v1.0.0"); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
	}
}
