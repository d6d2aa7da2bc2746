package doctor

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"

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

// workerIdentity is the identity that is stored in a worker's data directory, without its secret key.
type workerIdentity struct {
	// ID is the node ID. It is empty if no worker has started on the directory.
	ID string
	// Membership is empty until the worker has enrolled.
	uplink.Membership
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
	return workerIdentity{identity.Key.ID(), identity.Membership()}, nil
}
