package agent

import (
	"crypto/tls"
	"net"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/bootstrapclock"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/disk"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/ports"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/recovery"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/replicas"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// This file exposes the parts of the internal packages that callers of this package use.

// Config describes a node; [config.Config] documents its fields. It is a separate type rather than an alias so
// that the methods that only the agent needs stay internal.
type Config config.Config

// ErrBadConfig means that the flags or the configuration file are invalid.
var ErrBadConfig = config.ErrBadConfig

// ErrNoKey means that the node belongs to a secured cluster but has no key file.
var ErrNoKey = datadir.ErrNoKey

// NearlyFull is the used fraction of a disk at which the agent starts to warn.
const NearlyFull = disk.NearlyFull

// StartFiles and StartBytes are the number of files and bytes that must fit in the data dir before an agent starts.
const (
	StartFiles = disk.StartFiles
	StartBytes = disk.StartBytes
)

// Process identifies a process that listens on a port.
type Process = ports.Process

// ErrStateDiffers means that most nodes have a different state than this one at the same log entry.
var ErrStateDiffers = replicas.ErrStateDiffers

// Keys loads the cluster's key file and the certificate for browsers. Each is nil if it is not configured.
func (c *Config) Keys() (*clusterkey.Ring, *tls.Certificate, error) {
	return (*config.Config)(c).Keys()
}

// Workspaces returns the directory for the workspaces of runs.
func (c *Config) Workspaces() string { return (*config.Config)(c).Workspaces() }

// LoadConfig returns the configuration of an agent that is started with only this file, or the error with which
// that agent would exit.
func LoadConfig(path string) (Config, error) {
	c, err := config.Load(path)
	return Config(c), err
}

// Local returns the local API address and the key file of the agent that uses this configuration file. Both are
// empty if the file is unusable.
func Local(file string) (addr, keyFile string) { return config.Local(file) }

// LocalDataDir returns the data directory of the agent that uses this configuration file, or "" if the file is unusable.
func LocalDataDir(file string) string { return config.LocalDataDir(file) }

// RecoverCommand returns `rota recover`, which works on the data directory of a stopped agent.
func RecoverCommand() *cobra.Command { return recovery.Command() }

// PortHolder returns the process, other than this one, that listens on a "tcp" or "udp" port. It returns the zero
// value if there is none or this user may not see it. ip may be unspecified.
func PortHolder(network string, ip net.IP, port int) Process { return ports.Holder(network, ip, port) }

// KernelSynchronised reports whether the kernel considers this machine's clock synchronised.
func KernelSynchronised() bool { return bootstrapclock.KernelSynchronised() }
