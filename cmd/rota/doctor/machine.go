package doctor

import (
	"context"
	"errors"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

var errHangs = errors.New("the settings or the data directory cannot be read, because a file system is not responding")

// machine is what the checks look at. They run beside each other and change nothing of it.
type machine struct {
	system
	file        string
	cfg         config.Config
	settingsErr error

	// running: an agent with these settings runs here. id is that of its node; empty if there is
	// none yet, or this user may not know.
	running bool
	id      string
	// clusterID is the cluster that the data dir belongs to; empty if none is known.
	clusterID string

	keys    *clusterkey.Ring
	keysErr error
	link    *transport.Link // as the agent's; nil: in plain
	linkErr error

	claims []*claim // of the ports; none while an agent runs
	peers  []peer
	// unresolved are names of the setting join that lead nowhere.
	unresolved []membership.Seed
	cluster    cluster
	// back returns what each of peers says that was asked to connect to this machine; the first call asks.
	back func() []backAnswer

	// worker is filled in only on a worker, which has no keys, claims or peers.
	worker worker

	unit    map[string]string // properties of the service; nil: there is none
	unitErr error
}

// prepare finds out what more than one check needs. What it does not learn by the end of ctx is left
// empty.
func prepare(ctx context.Context, file string, sys system) *machine {
	m := &machine{system: sys, file: file}
	m.unit, m.unitErr = sys.service(ctx)
	if m.cfg, m.settingsErr = config.Load(file); m.settingsErr != nil {
		return m
	}
	if m.cfg.Worker {
		m.prepareWorker(ctx)
		return m
	}
	m.id, _ = membership.ReadNodeID(m.cfg.DataDir) // none: it is new
	clusterID, _ := os.ReadFile(filepath.Join(m.cfg.DataDir, clusterFile))
	m.clusterID = strings.TrimSpace(string(clusterID))
	if m.keys, _, m.keysErr = m.cfg.Keys(); m.keysErr == nil {
		m.link, m.linkErr = linkOf(m.cfg.DataDir, m.keys)
	}
	running, err := agentRuns(m.cfg.DataDir)
	if errors.Is(err, fs.ErrPermission) {
		running = answersHealth(ctx, m.own(m.cfg.HTTPPort))
	}
	m.running = running
	if !m.running {
		m.claims = tryPorts(ctx, &m.cfg)
	}
	m.findPeers(ctx)
	m.askCluster(ctx)
	return m
}

// clusterFile is where a node keeps the UUID of its cluster, in the data dir.
const clusterFile = "cluster-id"

// own returns an address of this node as this machine reaches it.
func (m *machine) own(port int) string {
	ip := m.cfg.Bind
	if net.ParseIP(ip).IsUnspecified() {
		ip = "127.0.0.1"
	}
	return joinPort(ip, port)
}

func joinPort(host string, port int) string { return net.JoinHostPort(host, strconv.Itoa(port)) }

// dial connects from the address that the node has, so that others see that one.
func (m *machine) dial(ctx context.Context, network, addr string) (net.Conn, error) {
	d := net.Dialer{Timeout: dialLimit}
	if ip := net.ParseIP(m.cfg.Bind); !ip.IsUnspecified() {
		host, _, _ := net.SplitHostPort(addr)
		if to := net.ParseIP(host); to == nil || to.IsLoopback() == ip.IsLoopback() && (to.To4() == nil) == (ip.To4() == nil) {
			d.LocalAddr = &net.TCPAddr{IP: ip}
		}
	}
	return m.connect(&d, ctx, network, addr)
}

// dialLimit is how long a machine may take to answer at all.
const dialLimit = 2 * time.Second

// isAlone reports whether the node is a cluster by itself.
func (m *machine) isAlone() bool {
	return len(m.peers)+len(m.unresolved) == 0 && m.cfg.BootstrapExpect == 1
}

// loopback reports whether only this machine reaches the node.
func (m *machine) loopback() bool { return net.ParseIP(m.cfg.Advertise).IsLoopback() }
