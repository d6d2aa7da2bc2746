package agent

import (
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/config"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/worker/uplink"
)

// WorkerIdentityFile is the name of the file in a worker's data directory that holds its private key.
const WorkerIdentityFile = datadir.WorkerFile

// WorkerRefusalFile is the name of the file in a worker's data directory that says why the cluster refuses the worker.
const WorkerRefusalFile = datadir.RefusalFile

// WorkerIdentity is what the data directory of a worker says about it. It contains no secret.
type WorkerIdentity struct {
	// ID is the node ID. It is empty if no worker has started on the directory.
	ID string
	// Pin identifies the key of the cluster's servers, and Servers are their advertised addresses. Both are empty until
	// the worker has enrolled.
	Pin     string
	Servers []string
}

// ReadWorkerIdentity reads the identity in a data directory without changing it. It returns an error if a worker would
// not start on that directory.
func ReadWorkerIdentity(dataDir string) (WorkerIdentity, error) {
	if err := datadir.CheckRole(dataDir, true); err != nil {
		return WorkerIdentity{}, err
	}
	identity, err := uplink.ReadIdentity(dataDir)
	if identity == nil {
		return WorkerIdentity{}, err
	}
	known := identity.Membership()
	return WorkerIdentity{ID: identity.Key.ID(), Pin: known.Pin, Servers: known.Servers}, nil
}

// ReadWorkerRefusal returns the reason why the cluster last refused a worker, or "" if the worker has connected since.
func ReadWorkerRefusal(dataDir string) string { return uplink.ReadRefusal(dataDir) }

// JoinToken reads a worker's token file. If the worker has enrolled and there is no file, it returns the zero value.
func (c *Config) JoinToken(enrolled bool) (model.TokenText, error) {
	return (*config.Config)(c).JoinToken(enrolled)
}

// Servers returns the servers that a worker connects to first.
func (c *Config) Servers() (membership.ServerList, error) { return (*config.Config)(c).Servers() }

// IsWorker reports whether a configuration file is that of a worker. It returns false if the file is unusable.
func IsWorker(file string) bool { return config.IsWorker(file) }
