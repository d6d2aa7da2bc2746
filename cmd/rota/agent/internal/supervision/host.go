package supervision

import (
	"errors"
	"fmt"
	"log/slog"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/config"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
	"github.com/rota-scheduler/rota/scheduling/leader"
)

// ErrOtherSupervisor means that the supervisor was started with different settings.
var ErrOtherSupervisor = errors.New("the supervisor was started with other settings: restart it")

// CheckHost refuses a supervisor that this agent's promises do not hold under.
func CheckHost(h supervisor.Host, cfg *config.Config) error {
	if h.DataDir != cfg.DataDir {
		return fmt.Errorf("%w: its data directory is %s, but this agent's is %s", ErrOtherSupervisor, h.DataDir, cfg.DataDir)
	}
	if want := leader.DefaultTiming().StopAfter; h.StopAfter > want {
		return fmt.Errorf("%w: it stops processes %s after the last contact, but the cluster expects %s", ErrOtherSupervisor, h.StopAfter, want)
	}
	return nil
}

// WarnOfHost logs what an older supervisor does not do, and this agent can do without.
func WarnOfHost(h supervisor.Host, logger *slog.Logger) {
	switch {
	case h.Version < supervisor.ReserveVersion:
		logger.Warn("the supervisor is older than this agent: output of jobs may fill the disk until the service is restarted, which ends this node's jobs", "supervisor_protocol", h.Version)
	case h.HasFixedStopAfter():
		logger.Warn("the supervisor is older than this agent: until the service is restarted, which ends this node's jobs, "+
			"its newer features are unavailable and tasks stop after 30s without contact", "supervisor_protocol", h.Version)
	case h.Version < supervisor.Version:
		logger.Warn("the supervisor is older than this agent: its newer features are unavailable until the service is restarted, which ends this node's jobs",
			"supervisor_protocol", h.Version)
	}
}
