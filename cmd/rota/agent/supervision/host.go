package supervision

import (
	"errors"
	"fmt"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
	"github.com/rota-scheduler/rota/scheduling/leader"
)

// ErrOtherSupervisor means that the supervisor was started with different settings.
var ErrOtherSupervisor = errors.New("the supervisor was started with other settings: restart it")

// ErrTooOld means that the running supervisor or agent is too old for this program to take over from it.
var ErrTooOld = errors.New("this upgrade is not supported")

// TooOld returns an error that wraps [ErrTooOld], for a "supervisor" or an "agent" from before [model.MinVersion].
// number is its supervisor protocol or its newest log format, and own is the version of this program.
func TooOld(process string, number int, own string) error {
	return fmt.Errorf("%w: the running %s is version %s, but rota %s needs %s or later: "+
		"put the previous program back, upgrade to %[5]s and restart the service; or stop every node that is this old, and start it with the new program",
		ErrTooOld, process, releaseOf(number), own, model.MinVersion)
}

// releaseOf returns the release up to 0.5.0 that has the given supervisor protocol or newest log format. From 0.2.0 on,
// these releases have the same number for both. Their programs do not know their version if they were built without a tag.
func releaseOf(number int) string {
	return [...]string{"0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0"}[min(max(number, 6), 10)-6]
}

// CheckHost refuses a supervisor under which this agent could not keep its guarantees. own is the version of this program.
func CheckHost(h supervisor.Host, cfg *config.Config, own string) error {
	if h.Version < supervisor.MinVersion {
		return TooOld("supervisor", h.Version, own)
	}
	if h.DataDir != cfg.DataDir {
		return fmt.Errorf("%w: its data directory is %s, but this agent's is %s", ErrOtherSupervisor, h.DataDir, cfg.DataDir)
	}
	if want := leader.DefaultTiming().StopAfter; h.StopAfter > want {
		return fmt.Errorf("%w: it stops processes %s after the last contact, but the cluster expects %s", ErrOtherSupervisor, h.StopAfter, want)
	}
	return nil
}
