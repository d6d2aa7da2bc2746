package agent

import (
	"errors"
	"fmt"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/replicas"
	"github.com/rota-scheduler/rota/cmd/rota/agent/supervision"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
)

// TestExitStatus: what another try would meet again is marked, the rest is not.
func TestExitStatus(t *testing.T) {
	for name, c := range map[string]struct {
		err    error
		status int
	}{
		"in use":          {fmt.Errorf("opening: %w", datadir.ErrInUse), supervisor.StatusRefused},
		"lost identity":   {membership.ErrIdentityLost, supervisor.StatusRefused},
		"corrupt store":   {fmt.Errorf("%w: raft.db", raftnode.ErrCorrupt), supervisor.StatusRefused},
		"wrong state":     {fmt.Errorf("%w, at log index 7", replicas.ErrStateDiffers), supervisor.StatusRefused},
		"old supervisor":  {supervision.ErrTooOld, supervisor.StatusRefused},
		"passing on":      {&supervisor.AgentError{Status: 7}, 7},
		"disk full":       {raftnode.ErrNoSpace, 0},
		"bad settings":    {config.ErrBadConfig, 0}, // the command line knows it
		"nothing":         {nil, 0},
		"something other": {errors.New("other"), 0},
	} {
		err := withStatus(c.err)
		status := 0
		var own interface{ ExitStatus() int }
		if errors.As(err, &own) {
			status = own.ExitStatus()
		}
		if status != c.status || !errors.Is(err, c.err) {
			t.Errorf("%s: %v has status %d, want %d", name, err, status, c.status)
		}
	}
}
