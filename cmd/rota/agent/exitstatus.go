package agent

import (
	"errors"

	"github.com/rota-scheduler/rota/cmd/rota/agent/keyrecord"
	"github.com/rota-scheduler/rota/cmd/rota/agent/replicas"
	"github.com/rota-scheduler/rota/cmd/rota/agent/supervision"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/membership/raftnode/identity"
	"github.com/rota-scheduler/rota/membership/worker/uplink"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
	"github.com/rota-scheduler/rota/transport"
)

// statusError is an error with the exit status that it asks for.
type statusError struct {
	error
	status int
}

// ExitStatus is what the process should end with.
func (e *statusError) ExitStatus() int { return e.status }
func (e *statusError) Unwrap() error   { return e.error }

// withStatus marks errors that another try would meet again, so that nothing
// tries in a loop.
func withStatus(err error) error {
	for _, lasting := range []error{
		datadir.ErrInUse, supervision.ErrOtherSupervisor, supervision.ErrTooOld, proc.ErrLocked, proc.ErrUnsupported,
		membership.ErrIdentityLost, membership.ErrIdentityCorrupt, membership.ErrOtherCluster, transport.ErrCopied, identity.ErrOldCopy, datadir.ErrNoKey,
		raftnode.ErrCorrupt, raftnode.ErrLocked, model.ErrUnknownOpcode, model.ErrNewerFormat, replicas.ErrStateDiffers,
		datadir.ErrOtherRole, keyrecord.ErrDropped, uplink.ErrRefused, uplink.ErrIdentityCorrupt,
	} {
		if errors.Is(err, lasting) {
			return &statusError{err, supervisor.StatusRefused}
		}
	}
	return err
}

// withUsageStatus gives an error the exit status of invalid settings. It returns nil for nil.
func withUsageStatus(err error) error {
	if err == nil {
		return nil
	}
	return &statusError{err, supervisor.StatusUsage}
}
