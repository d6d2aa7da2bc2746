package supervision

import (
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/config"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
	"github.com/rota-scheduler/rota/scheduling/leader"
)

// TestWarnOfHost: an older supervisor lacks something.
func TestWarnOfHost(t *testing.T) {
	for version, warns := range map[int]bool{supervisor.ReserveVersion - 1: true, supervisor.Version - 1: true, supervisor.Version: false} {
		var log strings.Builder
		WarnOfHost(supervisor.Host{Version: version}, slog.New(slog.NewTextHandler(&log, nil)))
		if warned := log.Len() > 0; warned != warns {
			t.Errorf("protocol %d: %q", version, log.String())
		}
	}
}

// TestCheckHost: a supervisor that ends processes later than the cluster counts
// on, or that holds another node's, is refused.
func TestCheckHost(t *testing.T) {
	stopAfter := leader.DefaultTiming().StopAfter
	cfg := &config.Config{DataDir: "/var/lib/rota"}
	for name, c := range map[string]struct {
		host supervisor.Host
		want error
	}{
		"the same":    {supervisor.Host{DataDir: cfg.DataDir, StopAfter: stopAfter}, nil},
		"sooner":      {supervisor.Host{DataDir: cfg.DataDir, StopAfter: stopAfter - time.Second}, nil},
		"later":       {supervisor.Host{DataDir: cfg.DataDir, StopAfter: stopAfter + 1}, ErrOtherSupervisor},
		"another dir": {supervisor.Host{DataDir: "/elsewhere", StopAfter: stopAfter}, ErrOtherSupervisor},
	} {
		if err := CheckHost(c.host, cfg); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
	}
}
