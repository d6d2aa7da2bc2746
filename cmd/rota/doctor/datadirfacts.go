package doctor

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/cmd/rota/agent/keyrecord"
	"github.com/rota-scheduler/rota/cmd/rota/agent/startcheck"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/worker/uplink"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// These functions read the data directory of an agent, whether it runs or not, and change nothing.

// linkOf returns how an agent on this data dir would connect to others with these keys; nil: in plain.
// The error wraps datadir.ErrNoKey if it would not start without any.
func linkOf(dataDir string, keys *clusterkey.Ring) (*transport.Link, error) {
	secured, err := datadir.WasSecured(dataDir, keys)
	if err != nil || keys == nil {
		return nil, err
	}
	link := transport.NewLink(keys, nil)
	_, err = os.Stat(filepath.Join(dataDir, "raft", "raft.db"))
	if isNew := errors.Is(err, fs.ErrNotExist); isNew || secured {
		link.Secure()
	}
	return link, nil
}

// missingKeysOf returns the IDs of the keys that the data in a directory needed when its agent last ran, and that an agent
// with the given key file would lack.
func missingKeysOf(dataDir string, keys *clusterkey.Ring) ([]string, error) {
	record, err := keyrecord.Read(dataDir)
	return record.Missing(keys), err
}

// agentRuns reports whether an agent holds the data dir. The error wraps fs.ErrPermission if this user may
// not know.
func agentRuns(dataDir string) (bool, error) {
	f, err := os.Open(filepath.Join(dataDir, datadir.LockName))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("check whether an agent is running: %w", err)
	}
	defer f.Close()
	// An agent that starts at this very moment asks for its lock again.
	err = unix.Flock(int(f.Fd()), unix.LOCK_SH|unix.LOCK_NB)
	if errors.Is(err, unix.EWOULDBLOCK) {
		return true, nil
	}
	return false, err
}

// workerIdentity is what the data directory of a worker says about it. It contains no secret.
type workerIdentity struct {
	// ID is the node ID. It is empty if no worker has started on the directory.
	ID string
	// Pin identifies the key of the cluster's servers, and Servers are their advertised addresses. Both are empty until
	// the worker has enrolled.
	Pin     string
	Servers []string
}

// readWorkerIdentity reads the identity in a data directory without changing it. It returns an error if a worker would
// not start on that directory.
func readWorkerIdentity(dataDir string) (workerIdentity, error) {
	if err := datadir.CheckRole(dataDir, true); err != nil {
		return workerIdentity{}, err
	}
	identity, err := uplink.ReadIdentity(dataDir)
	if identity == nil {
		return workerIdentity{}, err
	}
	known := identity.Membership()
	return workerIdentity{ID: identity.Key.ID(), Pin: known.Pin, Servers: known.Servers}, nil
}

// askToStart asks the agent that runs on a data directory to start a trial process, as it would start a task. It returns
// the reason why that failed, or "" if it succeeded. An error means that the agent could not be asked.
func askToStart(ctx context.Context, dataDir string) (problem string, err error) {
	result, err := startcheck.Ask(ctx, dataDir)
	return result.Error, err
}
