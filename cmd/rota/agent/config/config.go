package config

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"time"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/cmd/rota/agent/meminfo"
	"github.com/rota-scheduler/rota/cmd/rota/agent/metrics"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// Default ports.
const (
	DefaultHTTPPort   = 7700
	DefaultRPCPort    = 7701
	DefaultGossipPort = 7702
)

// maxDrain bounds --drain.
const maxDrain = 24 * time.Hour

// ErrBadConfig: the flags or the configuration file cannot be used as they are.
var ErrBadConfig = errors.New("bad configuration")

// Config describes a node as its operator does.
//
// To add a setting of the agent, validate it in Complete, and add an attribute and a flag with the same name to
// file.go. Describe it in cmd/rota/setup/agent.hcl, which the packages install, and in docs/cluster/settings.md.
type Config struct {
	Name            string
	DataDir         string
	Bind            string
	Advertise       string
	HTTPPort        int
	RPCPort         int
	GossipPort      int
	Join            []string
	BootstrapExpect int
	Region, Zone    string
	Labels          map[string]string
	Capacity        int
	LogLevel        string
	// OutputAgeUnset is true if OutputMaxAge has its default because nothing has set it.
	OutputAgeUnset bool
	// OutputMaxAge and OutputMaxSize (bytes) bound the output that is kept here.
	OutputMaxAge  time.Duration
	OutputMaxSize int64
	// CopiesMaxSize limits the copies of output that a server holds, in bytes, and CopiesRate the bytes per second that it
	// accepts. Zero means the default.
	CopiesMaxSize, CopiesRate int64
	// HistoryMaxAge and HistoryMaxSize, in bytes, limit a server's archive. Zero means the default.
	HistoryMaxAge  time.Duration
	HistoryMaxSize int64
	// OutputStore is nil if copies stay on the servers.
	OutputStore *OutputStoreConfig
	// LeaveOnStop: stopping this agent takes it out of the cluster.
	LeaveOnStop bool
	// Drain is how long a node that stops lets its work run on.
	Drain time.Duration
	// WorkspaceDir holds the workspaces of runs. Empty means the default; see [Config.Workspaces].
	WorkspaceDir string
	// JobUser is the user of tasks that name none. Empty means the agent's user, if [Config.CheckAccess] allows that.
	JobUser string
	// Backup: the node writes backups of the cluster by itself.
	Backup BackupConfig
	// Fence: the node, while it leads, ends the machines of lost nodes.
	Fence FenceConfig
	// Metrics chooses the series of jobs.
	Metrics metrics.Settings
	// KeyFile is that of the cluster's key; empty: it is looked for, see clusterkey.Path.
	KeyFile string
	// DevKeyFile is the throwaway key of "rota dev". It only encrypts secrets: the cluster stays open.
	DevKeyFile string
	// HTTPCert and HTTPKey are PEM files with what browsers are shown.
	HTTPCert, HTTPKey string
	// Origins are names under which browsers reach an open cluster.
	Origins []string
	// SessionLifetime is how long a sign-in lasts. Zero means the default.
	SessionLifetime time.Duration
	// TrustedProxies are the addresses and networks of reverse proxies whose X-Forwarded-For header is believed.
	TrustedProxies []string
	// Proxy is the URL of the proxy for requests to services outside the cluster. It may contain a password.
	Proxy string
	// NoProxy lists the hosts, domains and networks that are reached without the proxy.
	NoProxy []string
	// OIDC is nil if people sign in only with tokens.
	OIDC *OIDCConfig
	// Worker is true for a node that only runs jobs. TokenFile has the token with which it enrolls.
	Worker    bool
	TokenFile string
	// NoJobs is true for a server that runs no jobs.
	NoJobs bool
	// XXLJobListen is the IP address and port on which XXL-JOB executors register. It is empty if none may.
	XXLJobListen string
	// Dev: one node that is a cluster by itself, its data in a temporary folder.
	Dev bool
	// AuditLog writes each row of the cluster's audit to the log, as a line of JSON.
	AuditLog bool
	// File is the configuration file, if there is one. FileSettings maps each flag whose value came from that file to the
	// name of its setting.
	File         string
	FileSettings map[string]string
}

// Complete fills in defaults and refuses what cannot work.
func (c *Config) Complete() error { return c.blameFile(c.complete()) }

func (c *Config) complete() error {
	if c.Name == "" {
		host, err := os.Hostname()
		if err != nil {
			return badFlag("--name", "is not set, and the host name cannot be read: %w", err)
		}
		c.Name = host
	}
	if err := c.normaliseNames(); err != nil {
		return err
	}
	if err := model.CheckName(c.Name); err != nil {
		return badFlag("--name", ": %w", err)
	}
	if c.DataDir == "" {
		return badFlag("--data-dir", "is missing: give the directory for this node's state, or --dev for a temporary node")
	}
	dir, err := filepath.Abs(c.DataDir)
	if err != nil {
		return badFlag("--data-dir", ": %w", err)
	}
	c.DataDir = dir
	if info, err := os.Stat(dir); err == nil && !info.IsDir() {
		return badFlag("--data-dir", "%s is a file, but must be a directory", dir)
	}
	if err := c.checkWorkspaceDir(); err != nil {
		return err
	}
	if err := c.completeRole(); err != nil {
		return err
	}
	if c.BootstrapExpect < 0 || c.BootstrapExpect > 5 {
		return badFlag("--bootstrap-expect", "%d is invalid: use the number of nodes that form the new cluster, 1 to 5, or 0 to join an existing cluster", c.BootstrapExpect)
	}
	if c.Drain < 0 || c.Drain > maxDrain {
		return badFlag("--drain", "%s is out of range: use a duration from 0 to %s", c.Drain, maxDrain)
	}
	if err := c.completeOutput(); err != nil {
		return err
	}
	if err := cmp.Or(c.completeMetrics(), c.checkSignIn(), c.checkProxy(), c.checkXXLJobListen()); err != nil {
		return err
	}
	switch c.Capacity {
	case 0:
		c.Capacity = fsm.DefaultCapacity
	case AutoCapacity:
		total, _ := meminfo.Read()
		c.Capacity = autoCapacity(runtime.NumCPU(), total)
	}
	if c.Capacity < 1 || c.Capacity > model.MaxWeight {
		return badFlag("--capacity", "%d is out of range: use 1 to %d", c.Capacity, model.MaxWeight)
	}
	return c.checkWords()
}

func (c *Config) checkXXLJobListen() error {
	if address, err := netip.ParseAddrPort(c.XXLJobListen); c.XXLJobListen != "" && (err != nil || address.Port() == 0) {
		return badFlag("--xxl-job-listen", "%q is invalid: use an IP address and a port, such as 10.0.0.1:7780, or 0.0.0.0:7780 for all interfaces", c.XXLJobListen)
	}
	return nil
}

func (c *Config) completeMetrics() error {
	m := &c.Metrics
	if m.MaxJobs < 0 || m.MaxJobs > metrics.MostJobs {
		return badFlag("--metrics-max-jobs", "%d is out of range: use 0 to %d", m.MaxJobs, metrics.MostJobs)
	}
	return normalise("--metrics-group-label", &m.GroupLabel)
}

// normaliseNames gives the names that jobs and people refer to the form in which names are
// compared.
func (c *Config) normaliseNames() error {
	err := errors.Join(normalise("--name", &c.Name), normalise("--region", &c.Region), normalise("--zone", &c.Zone))
	if err != nil || c.Labels == nil {
		return err
	}
	labels := make(map[string]string, len(c.Labels))
	for _, key := range slices.Sorted(maps.Keys(c.Labels)) {
		value := c.Labels[key]
		if err := errors.Join(normalise("--label", &key), normalise("--label "+key, &value)); err != nil {
			return err
		}
		if _, twice := labels[key]; twice {
			return badFlag("--label", "%s is given twice, in two forms of Unicode that look the same: give it once", key)
		}
		labels[key] = value
	}
	c.Labels = labels
	return nil
}

func normalise(flag string, text *string) error {
	if !utf8.ValidString(*text) {
		return badFlag(flag, ": %q is not UTF-8: write the name in UTF-8, or in ASCII letters", *text)
	}
	*text = input.Name(*text)
	return nil
}

// CheckFenceCommand returns an error if the fence block names a command that cannot be run.
func (c *Config) CheckFenceCommand() error {
	if len(c.Fence.Command) == 0 {
		return nil
	}
	_, err := exec.LookPath(c.Fence.Command[0])
	return err
}

// DefaultUser returns the user of the tasks that name none, or "" if it is unknown or too long for the node's record.
func (c *Config) DefaultUser() string {
	name := c.JobUser
	if self, err := user.Current(); name == "" && err == nil {
		name = self.Username
	}
	if len(name) > model.MaxNameLength {
		return ""
	}
	return name
}

// CheckJobUser returns an error if job_user is set and tasks cannot run as that user.
func (c *Config) CheckJobUser() error {
	if c.JobUser == "" {
		return nil
	}
	return proc.CheckUser(c.JobUser)
}

// Warn logs what of the settings is allowed and hardly meant.
func (c *Config) Warn(logger *slog.Logger) {
	if err := c.CheckFenceCommand(); err != nil {
		logger.Warn("the command of the fence block cannot be run: no lost node will be fenced while this node leads", "error", err)
	}
	if err := c.CheckJobUser(); err != nil {
		logger.Warn("tasks without a user cannot start on this node; fix the job_user setting", "error", err)
	}
	if c.Region == "" {
		return
	}
	if err := model.CheckName(c.Region); err != nil {
		logger.Warn("this node's region is not a valid name, so jobs can select it only with a constraint; restart the region's nodes with a valid --region",
			"region", c.Region, "error", err)
	}
}

// maxLabels bounds a node's labels, as JSON: each of its heartbeats carries them.
const maxLabels = 16 << 10

// checkWords refuses more than gossip can carry about this node.
func (c *Config) checkWords() error {
	labels, err := json.Marshal(c.Labels)
	if err != nil || len(labels) > maxLabels {
		return badFlag("--label", ": the labels take %d bytes, at most %d are allowed", len(labels), maxLabels)
	}
	if err := membership.CheckRoom(c.Name, c.Attributes()); err != nil {
		return fmt.Errorf("%w: --name, --region and --zone are too long together: %w", ErrBadConfig, err)
	}
	return nil
}

// Attributes returns what of the settings goes by gossip.
func (c *Config) Attributes() membership.Attributes {
	return membership.Attributes{
		HTTPAddr: c.httpAddr(), RaftAddr: c.RaftAddr(), Region: c.Region, Zone: c.Zone, Capacity: c.Capacity, BootstrapExpect: c.BootstrapExpect,
	}
}

// ofMany reports whether packets to an address go to more than one machine.
func ofMany(ip net.IP) bool { return ip.IsMulticast() || ip.Equal(net.IPv4bcast) }

func (c *Config) completeAddresses() error {
	ip := net.ParseIP(c.Bind)
	if ip == nil {
		return badFlag("--bind", "%q is invalid: use an IP address of this machine", c.Bind)
	}
	if ofMany(ip) {
		return badFlag("--bind", "%s is a multicast or broadcast address: use an address of this machine", c.Bind)
	}
	if c.Advertise == "" {
		if ip.IsUnspecified() {
			return badFlag("--bind", "%s listens on all interfaces: set --advertise to the IP address at which other nodes reach this machine", c.Bind)
		}
		c.Advertise = c.Bind
	}
	if adv := net.ParseIP(c.Advertise); adv == nil || adv.IsUnspecified() || ofMany(adv) {
		return badFlag("--advertise", "%q is invalid: use an IP address at which other nodes reach this machine", c.Advertise)
	}
	if err := membership.CheckJoin(c.Join); err != nil {
		return badFlag("--join", "%w", err)
	}
	users := map[int]string{}
	for _, p := range []struct {
		flag string
		port int
	}{{"--http-port", c.HTTPPort}, {"--rpc-port", c.RPCPort}, {"--gossip-port", c.GossipPort}} {
		if p.port < 1 || p.port > 65535 {
			return badFlag(p.flag, "%d is out of range: use 1 to 65535", p.port)
		}
		if other := users[p.port]; other != "" {
			return badFlag(other, "and %s are both %d: give each its own port", p.flag, p.port)
		}
		users[p.port] = p.flag
	}
	return nil
}

// Loopback reports whether only this machine reaches the node.
func (c *Config) Loopback() bool {
	ip, err := netip.ParseAddr(c.Bind)
	return err == nil && ip.IsLoopback()
}

// Address joins an IP address and a port.
func (c *Config) Address(ip string, port int) string { return net.JoinHostPort(ip, strconv.Itoa(port)) }

func (c *Config) httpAddr() string { return c.Address(c.Advertise, c.HTTPPort) }

// RaftAddr returns the address at which other nodes reach Raft on this node.
func (c *Config) RaftAddr() string { return c.Address(c.Advertise, c.RPCPort) }

// Node returns what this node says of itself to the cluster.
func (c *Config) Node(id string, incarnation uint64, version string) model.Node {
	return model.Node{
		ID: id, Name: c.Name, Incarnation: incarnation, HTTPAddr: c.httpAddr(), RaftAddr: c.RaftAddr(),
		Region: c.Region, Zone: c.Zone, Labels: c.Labels, Capacity: c.Capacity,
		OS: runtime.GOOS, Arch: runtime.GOARCH,
		Version: version, Status: model.NodeReady, NoJobs: c.NoJobs,
	}
}

// RaftDir is the folder of the log and of its snapshots.
func (c *Config) RaftDir() string { return filepath.Join(c.DataDir, "raft") }

// OutputDir is the folder for the output of jobs.
func (c *Config) OutputDir() string { return filepath.Join(c.DataDir, "output") }

func (c *Config) level() (slog.Level, error) {
	var level slog.Level
	if err := level.UnmarshalText([]byte(c.LogLevel)); err != nil {
		return 0, c.blameFile(badFlag("--log-level", "%q is invalid: use debug, info, warn or error", c.LogLevel))
	}
	return level, nil
}

// Logger returns a logger that writes to w at the configured level, and makes it the default logger.
func (c *Config) Logger(w io.Writer) (*slog.Logger, error) {
	level, err := c.level()
	if err != nil {
		return nil, err
	}
	logger := slog.New(slog.NewTextHandler(w, &slog.HandlerOptions{Level: level}))
	slog.SetDefault(logger) // net/http says some things through package log
	return logger, nil
}
