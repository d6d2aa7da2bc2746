package agent

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/rota-scheduler/rota/cmd/rota/agent/autobackup"
	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/load"
	"github.com/rota-scheduler/rota/cmd/rota/agent/replicas"
	"github.com/rota-scheduler/rota/cmd/rota/agent/security"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/leadercall"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
	"github.com/rota-scheduler/rota/membership/peers"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/membership/roster"
	"github.com/rota-scheduler/rota/membership/worker/relay"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
	"github.com/rota-scheduler/rota/scheduling/executor"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/scheduling/leader/registrar"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// Seams are what a test or a simulation may replace; a zero field means the
// real thing.
type Seams struct {
	// Build is the version of this program.
	Build api.Version
	// Limits names the limits that the process manager can keep.
	Limits string
	// Isolation names what the process manager can isolate attempts in.
	Isolation string
	// Podman: the process manager can run containers.
	Podman bool
	// ItemsDir is where scripts and the items of shards are written for their processes; /dev/shm if empty.
	ItemsDir string
	// Format is the log format that the node announces; model.Format if zero.
	Format int
	Logger *slog.Logger // required
	// Wall and Mono are the machine's clocks; Mono counts nanoseconds.
	Wall func() time.Time
	Mono func() int64
	// Synchronised reports whether the wall clock is; nil: a bootstrap does not wait for that. Machine
	// names the machine whose clock it is.
	Synchronised func() bool
	Machine      string
	// Boot returns the ID of the machine's boot, and how long ago that was.
	Boot func() (id string, uptime time.Duration, err error)
	// Timing holds the protocol's durations; every node must have the same.
	Timing *leader.Timing
	// Listen and Dial replace TCP, Gossip replaces its TCP and UDP.
	Listen       func(addr string) (net.Listener, error)
	Dial         transport.DialFunc
	Gossip       memberlist.Transport
	GossipTiming membership.Timing
	// Pace multiplies what no Timing says: the peers' watch and autopilot's looks.
	Pace time.Duration
	// CompareEvery is how often the leader has the replicas compared.
	CompareEvery time.Duration
	// Stores replaces Raft's files, and TuneRaft changes its timings and thresholds.
	Stores   *raftnode.Stores
	TuneRaft func(*raftnode.Config)
	// Keys are those of the key file; nil: there is none. Certificate is what browsers are shown
	// beside; nil: the cluster's own.
	Keys        *clusterkey.Ring
	Certificate *tls.Certificate
	// DevKeys encrypt the secrets of a cluster that "rota dev" has started; nil on any other node.
	DevKeys *clusterkey.Ring
	// Processes replaces the process manager.
	Processes func(onEnd func(proc.Result)) (Processes, error)
	// Alarm makes starts more punctual. It is nil where time is simulated.
	Alarm executor.Alarm
	// KeepProcesses: Stop leaves the processes to the next agent.
	KeepProcesses bool
	// Hardware identifies the machine of a worker across reboots; empty means that nothing does.
	Hardware string
	// NoDiskWatch keeps a simulated worker from measuring the disk.
	NoDiskWatch bool
	// NoteBulkWork is called for each step of work that streams much data. It may be nil.
	NoteBulkWork func()
	// ArchiveRoom replaces the check that the disk has room for the archive.
	ArchiveRoom func() error
	// Load replaces measuring the load of the machine.
	Load func(mono int64) model.NodeLoad
	// AuditOutput gets the rows of the audit if Config.AuditLog is set.
	AuditOutput io.Writer
	// ReloadError returns why the latest reload was refused, if it was. It is nil without a supervisor.
	ReloadError func() error
}

// complete fills in the real things.
func (s *Seams) complete() {
	if s.Wall == nil {
		s.Wall = time.Now
	}
	if s.Mono == nil {
		s.Mono = proc.Mono
	}
	if s.Boot == nil {
		s.Boot = machineBoot
	}
	if s.Timing == nil {
		timing := leader.DefaultTiming()
		s.Timing = &timing
	}
	if s.Load == nil {
		s.Load = new(load.Meter).Read
	}
	s.Pace = max(s.Pace, 1)
	s.Format = cmp.Or(s.Format, model.Format)
	s.CompareEvery = cmp.Or(s.CompareEvery, replicas.DefaultInterval)
	if s.Listen == nil {
		s.Listen = func(addr string) (net.Listener, error) { return net.Listen("tcp", addr) }
	}
}

// Processes is the process manager with the end that its owner gives it.
type Processes interface {
	proc.Processes
	// Close ends every process and waits for their results to be handed over.
	Close(ctx context.Context) error
}

// Agent is a running node: it makes the parts of one, starts them and stops them. Its exported methods
// may be called concurrently.
type Agent struct {
	*cluster
	runner

	security     *security.Manager
	bootstrapper *bootstrapper
	heartbeats   *heartbeats
	nodes        *nodeService
	comparer     *replicas.Comparer
	backups      *backups
	monitor      *health.Monitor
	autoBackup   *autobackup.Writer
	reconciler   *membership.Reconciler
	registrar    *registrar.Registrar
	peers        *peers.Watcher
	roster       *roster.Roster
	relay        *relay.Relay
	relayCalls   *relayCalls
	// executorSocket is nil unless XXL-JOB executors may register with this server.
	executorSocket net.Listener
	copies         *copyService
	history        *archiveService
	stream         *transport.StreamLayer
	web            web
	// foundingTerm is the Raft term in which this agent was the first leader of its cluster. Only tuneRaft uses it.
	foundingTerm uint64
	// startedEmpty is true if the node had no Raft state when this agent started.
	startedEmpty bool
	// certificates holds the validity of the certificate files as they were at the start.
	certificates []model.Validity
}

// Start starts a node and returns when it listens; it may have no leader yet.
// ctx bounds the start only. The caller must call Stop.
func Start(ctx context.Context, cfg config.Config, seams Seams) (*Agent, error) {
	if err := cfg.Complete(); err != nil {
		return nil, err
	}
	if cfg.Worker {
		return nil, fmt.Errorf("%w: a worker is started with StartWorker", config.ErrBadConfig)
	}
	signIn, err := cfg.SignIn()
	if err != nil {
		return nil, err
	}
	signIn.Keys = seams.Keys
	a := &Agent{}
	a.init(a, cfg, seams)
	a.web.signIn, seams = signIn, a.seams
	a.cluster = &cluster{
		timing: *seams.Timing, pace: seams.Pace, logger: a.log.Slog(), started: time.Now(), store: fsm.NewStore(a.fail),
		clock: clustertime.NewClock(seams.Wall, seams.Mono), lease: executor.NewLease(seams.Timing.Lease),
		leases: leader.NewLeases(seams.Mono, *seams.Timing), leaders: leadercall.NewTracker(),
	}
	a.clock.CorrectBy(func() model.Duration { return a.store.Clock().Correction })
	a.nodeErrors, a.certificates = nodeerrors.NewBoard(a.clock.Uncorrected().Now), cfg.Certificates()
	if err := a.open(ctx); err != nil {
		return nil, errors.Join(err, a.Stop(context.WithoutCancel(ctx)))
	}
	a.markRunning()
	a.startLoops()
	a.logger.Info("agent started", "name", cfg.Name, "id", a.self.ID, "incarnation", a.self.Incarnation,
		"http", a.self.HTTPAddr, "raft", a.self.RaftAddr, "version", seams.Build.Version)
	cfg.Warn(a.logger)
	a.security.WarnOfOpen()
	return a, nil
}

// startLoops starts every goroutine that belongs to the agent itself.
func (a *Agent) startLoops() {
	run := a.beginLoops()
	run("proposer", a.proposer.Run)
	run("registrar", a.registrar.Run)
	run("leadership", a.lead)
	run("heartbeat", a.heartbeats.run)
	run("revocations", func(ctx context.Context) error { return a.leases.WatchRevocations(ctx, a.store) })
	run("peers", a.peers.Run)
	run("list of servers", func(ctx context.Context) error { return a.roster.Run(ctx, a.gossip, reconcileEvery*a.pace) })
	run("bootstrap", a.bootstrapper.run)
	run("http server", a.watchHTTP)
	if a.seams.Stores == nil || a.hold.Format() != 0 { // a simulation sets holds only before a start
		run("format hold", a.followHold)
	}
	if a.seams.Stores == nil { // a simulation has no disk
		run("disk", a.disk.Run)
		run("record of the log format", a.hold.RecordFormat)
		run("time zones", a.refreshZones)
		run("held copies of output", a.holder.Run)
		run("certificates", a.warnOfCertificates)
		a.startErrorChecks(run, a.serverErrorChecks())
	}
	a.startErrorChecks(run, []errorCheck{a.splitGossipCheck()})
	run("copies of output", a.sendCopies)
	if a.archiver != nil {
		run("output store", a.archiver.Run)
	}
	run("archive", a.history.Run)
	a.startErrorChecks(run, a.archiveChecks())
	run("backups", a.autoBackup.Run)
	run("triggers", func(ctx context.Context) error { return a.watchTriggers(ctx, a.self.ID, a.lease, a.nodes.sendTrigger) })
	run("token use", a.web.tokenUse.Run)
	if a.cfg.AuditLog && a.seams.AuditOutput != nil {
		run("audit log", a.streamAudit)
	}
	run("security", a.security.Follow)
	run("record of keys", a.security.RecordKeys)
	run("watch of the leader", func(ctx context.Context) error {
		return a.newNotifier(a.logger).WatchLeader(ctx, leadership{a.cluster})
	})
	run("relay", a.relay.Run)
	if a.executorSocket != nil {
		run("listener for XXL-JOB executors", a.serveExecutors)
	}
	a.startExecutor()
}

func (a *Agent) watchHTTP(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case err := <-a.web.server.Err():
		return err
	}
}
