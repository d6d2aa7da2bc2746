package agent

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/cmd/rota/agent/autobackup"
	"github.com/rota-scheduler/rota/cmd/rota/agent/bootstrapclock"
	"github.com/rota-scheduler/rota/cmd/rota/agent/clockfile"
	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/logformat"
	"github.com/rota-scheduler/rota/cmd/rota/agent/ports"
	"github.com/rota-scheduler/rota/cmd/rota/agent/replicas"
	"github.com/rota-scheduler/rota/cmd/rota/agent/restore"
	"github.com/rota-scheduler/rota/cmd/rota/agent/security"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/peers"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/membership/raftnode/handover"
	"github.com/rota-scheduler/rota/membership/raftnode/identity"
	"github.com/rota-scheduler/rota/membership/raftnode/proposer"
	"github.com/rota-scheduler/rota/membership/roster"
	"github.com/rota-scheduler/rota/scheduling/executor"
	"github.com/rota-scheduler/rota/scheduling/executor/failpoint"
	"github.com/rota-scheduler/rota/scheduling/executor/heartbeat"
	"github.com/rota-scheduler/rota/scheduling/leader/noderequests"
	"github.com/rota-scheduler/rota/scheduling/leader/registrar"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

// open opens the parts in order. What it opened before it failed is closed by
// Stop.
func (a *Agent) open(ctx context.Context) error {
	if err := a.lockDataDir(ctx); err != nil {
		return err
	}
	kept, err := a.loadIdentity()
	if err != nil {
		return err
	}
	clock := clockfile.NewKeeper(a.clock, a.cfg.DataDir, a.logger)
	clock.Restore()
	a.self = a.cfg.Node(kept.ID, kept.Incarnation, a.seams.Build.Version)
	a.self.Limits, a.self.Isolation, a.self.Format = a.seams.Limits, a.seams.Isolation, a.seams.Format
	a.self.Podman, a.self.StopAfterGrows, a.self.JobUser = a.seams.Podman, true, a.cfg.DefaultUser()
	if a.hold, err = logformat.OpenHold(a.cfg.DataDir, a.seams.Format, a.store, a.logger); err != nil {
		return fmt.Errorf("%w: %w", config.ErrBadConfig, err)
	}
	if err := a.openSecurity(); err != nil {
		return err
	}
	a.incarnations = peers.NewIncarnations(a.pace)
	a.identity = identity.New(identity.Config{
		NodeID: kept.ID, Incarnation: kept.Incarnation, ClusterID: kept.Cluster, RaftAddr: a.cfg.RaftAddr(), DataDir: a.cfg.DataDir,
		Store: a.store, Incarnations: a.incarnations, Fail: a.fail,
	})
	a.caller = transport.NewCaller(transport.CallerConfig{Link: a.security.Link(), Dial: a.seams.Dial, Cluster: a.identity.ClusterID})
	http, err := a.listen("--http-port", a.cfg.Address(a.cfg.Bind, a.cfg.HTTPPort))
	if err != nil {
		return err
	}
	if err := a.openParts(ctx, clock); err != nil {
		return errors.Join(err, http.Close())
	}
	a.monitor = &health.Monitor{Store: a.store, Cluster: a.cluster, Clock: a.clock.Now, NodeName: a.self.Name, Waiting: a.waiting, Blocked: a.floorProblem}
	a.monitor.SignInGroups = a.cfg.OIDC.GroupNames()
	a.openWeb(http)
	return nil
}

// openParts opens everything that must exist before this node serves HTTP.
func (a *Agent) openParts(ctx context.Context, clock *clockfile.Keeper) (err error) {
	if a.cfg.XXLJobListen != "" {
		a.executorSocket, err = a.listen("--xxl-job-listen", a.cfg.XXLJobListen)
		if err != nil {
			return err
		}
	}
	if err := a.openCopies(); err != nil {
		return err
	}
	a.openArchive()
	if err := a.openRaft(); err != nil {
		return err
	}
	a.makeParts()
	a.state = nodestate.Full{Store: a.store, NodeID: a.self.ID, OpenSecret: a.security.OpenSecret}
	handlers := &executor.Handlers{Store: a.store, Token: a.security.AppToken}
	cfg := executor.Config{
		Clock: a.clock.Uncorrected(), Lease: a.lease, Report: a.nodes.sendReports, Claim: a.nodes.sendClaims, Handlers: handlers, KeptRuns: a.keptRuns,
	}
	if err := a.openExecutor(ctx, &a.self, cfg); err != nil {
		return err
	}
	a.heartbeats = &heartbeats{
		measure: a.seams.Load, reportCopies: a.reportCopies, findings: a.findings, crashed: datadir.Crashed(a.cfg.DataDir),
		cluster: a.cluster, nodes: a.nodes, comparer: a.comparer, backups: a.autoBackup, disk: a.disk, kept: clock,
		executor: a.executor, keeper: heartbeat.Keeper{Lease: a.lease, Processes: a.processes, Logger: a.logger},
	}
	return a.openGossip()
}

// openSecurity decides whether this node uses TLS. It runs before Raft and gossip exist.
func (a *Agent) openSecurity() error {
	a.security = security.New(security.Config{
		Keys: a.seams.Keys, DevKeys: a.seams.DevKeys, NodeName: a.self.Name, DataDir: a.cfg.DataDir, Unreachable: a.cfg.Dev || a.cfg.Loopback(),
		Store: a.store, Now: a.clock.Now, Propose: a.propose, Replayed: a.hasReplayed, ClosePlain: a.closePlain, Pace: a.pace, Logger: a.logger,
		KnowsLeader: func() bool {
			id, _ := a.raft.Leader()
			return id != ""
		},
		EncryptGossip: func(keys [][]byte) error { return a.gossip.Encrypt(keys) },
	})
	err := a.security.OpenLink(a.startedEmpty, a.seams.Certificate)
	a.self.Key = a.security.Key()
	a.store.SetSealer(a.security.Sealer())
	return err
}

// makeParts makes what works on the cluster. None of it runs yet.
func (a *Agent) makeParts() {
	a.formats = logformat.NewTracker(logformat.Config{
		Self: a.self, Store: a.store, Servers: a.raft.Servers, Members: a.members, Changed: a.membersChanged, Propose: a.propose,
		Hold: a.hold, BackupDir: a.upgradeBackupDir(), Now: a.clock.Now, Pace: a.pace, Logger: a.logger,
	})
	a.proposer = proposer.New(a.store, a.IsLeader, a.formats.MayWrite, httpapi.ActorOf, a.apply)
	a.registrar = registrar.New(a.store, a.clock.Now, a.logger, a.proposer.Propose)
	a.bootstrapper = &bootstrapper{cluster: a.cluster, cfg: &a.cfg, fail: a.fail, initialTime: bootstrapclock.NewChooser(bootstrapclock.Config{
		NodeID: a.self.ID, Clock: a.clock, Wall: a.seams.Wall, Synchronised: a.seams.Synchronised, Machine: a.seams.Machine,
		LeaseExpiry: a.timing.Lease + a.timing.Margin,
		Loopback:    net.ParseIP(a.cfg.Advertise).IsLoopback(), HasState: a.hasState, Member: a.member, Call: a.call, Logger: a.logger,
	})}
	a.comparer = a.newComparer()
	a.handover = handover.New(handover.Config{
		NodeID: a.self.ID, Region: a.self.Region, Store: a.store, Raft: a.raft, Now: a.clock.Now, Ready: a.leases.Ready, Propose: a.propose, Pace: a.pace, Logger: a.logger,
		Successors: func() []membership.Successor { return a.reconciler.Successors() },
	})
	a.backups = &backups{cluster: a.cluster, archive: a.history.Archive, version: a.seams.Build.Version, Restorer: restore.New(restore.Config{
		NodeID: a.self.ID, Store: a.store, Now: a.clock.Now, Proposer: a.proposer, MayWrite: a.formats.MayWrite, OpensPin: a.security.OpensPin,
		Archive: a.history.Archive, IsLeader: a.raft.IsLeader, Term: a.term.Load, Logger: a.logger,
	})}
	a.autoBackup = autobackup.New(autobackup.Config{
		Settings: a.cfg.Backup, NodeName: a.self.Name, ClusterID: a.identity.ClusterID, CaughtUp: a.CaughtUp, Archive: a.history.Archive, Logger: a.logger,
		Now:   func() time.Time { return a.clock.Now().Time() },
		State: func(ctx context.Context) (*fsm.View, model.BackupHeader, error) { return a.backups.state(ctx, false) },
	})
	a.nodes = &nodeService{cluster: a.cluster, registrar: a.registrar, comparer: a.comparer, bootstrapper: a.bootstrapper, anonymous: a.anonymous, dial: a.seams.Dial}
	a.nodes.asLeader = &noderequests.Handler{
		Store: a.store, Proposer: a.proposer, Clock: a.clock, Leases: a.leases, Timing: a.timing, Registrar: a.registrar, Logger: a.logger,
		IsLeader: a.IsLeader, Term: a.term.Load, NoteLoad: a.loads.Note, NoteProgress: a.noteProgress,
		BeforeReport: func() { failpoint.Hit(failpoint.ReportSent) },
	}
	a.openRelay()
	a.nodes.hasSession, a.nodes.activity = a.relay.Connected, attemptObserver{a}.serve
	a.nodes.copies, a.nodes.history, a.nodes.executors = a.copies, a.history, a.newRegistry()
}

func (a *Agent) newComparer() *replicas.Comparer {
	cfg := replicas.Config{
		Self: a.self, Version: a.seams.Build.Version, Every: a.seams.CompareEvery, Pace: a.pace, Store: a.store, WaitApplied: a.WaitApplied,
		Voters: a.Voters, Members: a.members, Member: a.member, Call: a.call, Propose: a.propose, Fail: a.fail, Logger: a.logger,
	}
	if a.seams.Stores == nil {
		cfg.RaftDir = a.cfg.RaftDir()
	}
	return replicas.NewComparer(cfg)
}

// loadIdentity starts a new incarnation of this node. A node without Raft state gets a new identity, because the old one
// may have voted and acknowledged entries. Continuing under it could undo what a majority has agreed on.
func (a *Agent) loadIdentity() (membership.Identity, error) {
	joined, err := membership.ReadCluster(a.cfg.DataDir)
	if err := errors.Join(err, replicas.CheckQuarantine(a.cfg.RaftDir())); err != nil {
		return membership.Identity{}, err
	}
	hasState, err := raftnode.Exists(a.cfg.RaftDir(), a.seams.Stores, joined != "")
	if err != nil {
		return membership.Identity{}, err
	}
	a.startedEmpty = !hasState
	if !hasState {
		had, err := membership.ForgetIdentity(a.cfg.DataDir)
		if err != nil {
			return membership.Identity{}, err
		}
		if had {
			a.logger.Warn("the raft state of this node is gone; it joins as a new node", "dir", a.cfg.RaftDir())
		}
	}
	return membership.LoadIdentity(a.cfg.DataDir, hasState)
}

func (a *Agent) listen(flag, addr string) (net.Listener, error) {
	l, err := a.seams.Listen(addr)
	if errors.Is(err, fs.ErrPermission) {
		return nil, fmt.Errorf("%w: %w", config.ErrBadConfig, ports.ListenError(flag, addr, err))
	}
	if err != nil {
		return nil, ports.ListenError(flag, addr, err)
	}
	return l, nil
}

func (a *Agent) openRaft() error {
	l, err := a.listen("--rpc-port", a.cfg.Address(a.cfg.Bind, a.cfg.RPCPort))
	if err != nil {
		return err
	}
	advertise, err := net.ResolveTCPAddr("tcp", a.self.RaftAddr)
	if err != nil {
		return errors.Join(fmt.Errorf("%w: raft address %s: %w", config.ErrBadConfig, a.self.RaftAddr, err), l.Close())
	}
	a.stream, err = transport.NewStreamLayer(transport.StreamConfig{
		Listener: l, Advertise: advertise, Link: a.security.Link(), Dial: a.seams.Dial, Member: a.isMember, Logger: a.logger,
		Greet: a.identity.Greet, Admit: a.identity.Admit, Refused: a.identity.Refused,
	})
	if err != nil {
		return errors.Join(err, l.Close())
	}
	cfg := raftnode.Config{
		ID: a.self.ID, Joined: a.identity.ClusterID() != "", DataDir: a.cfg.RaftDir(), FSM: a.store, Logger: a.logger, Library: a.log, OnFatal: a.raftFailed,
		Stores: a.seams.Stores, AgreedTimings: a.store.RaftTimings, OnLeader: a.leaders.SetLeader,
		Transport: raftnode.NewTransport(a.stream, a.identity, a.log, 0),
	}
	if a.seams.TuneRaft != nil {
		a.seams.TuneRaft(&cfg)
	}
	if a.raft, err = raftnode.Open(cfg); err != nil {
		return err
	}
	return a.identity.Open(a.raft)
}

func (a *Agent) openGossip() error {
	said := a.cfg.Attributes()
	said.Version, said.FormatVersion, said.Bootstrapped = a.seams.Build.Version, a.hold.Announced(), a.raft.HasState()
	said.Cluster = a.identity.ClusterID()
	mustJoin, err := a.bootstrapper.mustJoin()
	if err != nil {
		return err
	}
	if mustJoin != "" {
		said.BootstrapExpect = 0
	}
	a.roster = roster.Open(roster.Config{Self: a.self.ID, GossipPort: a.cfg.GossipPort, DataDir: a.cfg.DataDir, Servers: a.raft.Servers, Logger: a.logger})
	a.gossip, err = membership.Start(membership.Config{
		NodeID: a.self.ID, Name: a.self.Name, Incarnation: a.self.Incarnation,
		BindAddr: a.cfg.Bind, BindPort: a.cfg.GossipPort,
		AdvertiseAddr: a.cfg.Advertise, AdvertisePort: a.cfg.GossipPort,
		Join: a.cfg.Join, Servers: a.roster.Addresses, Transport: a.seams.Gossip, Timing: a.seams.GossipTiming, Logger: a.logger, Library: a.log,
		Keys: a.security.GossipKeys(), Prober: transport.Prober{Link: a.security.Link(), Dial: a.seams.Dial},
		Attributes: said, MustJoin: mustJoin, Alone: a.identity.Alone(), OnMisplaced: a.bootstrapper.misplaced,
		Runs:      func(id string) bool { return id == a.self.ID || a.incarnations.Connected(id) },
		LastHeard: a.incarnations.LastHeard,
	})
	if errors.Is(err, membership.ErrInvalidConfig) || errors.Is(err, membership.ErrMetaTooLarge) {
		err = fmt.Errorf("%w: %w", config.ErrBadConfig, err) // another try would meet it again
	}
	if err != nil {
		return err
	}
	a.identity.UseGossip(a.gossip)
	a.peers = peers.NewWatcher(peers.Config{
		Watch: transport.WatchConfig{
			Hello: transport.Hello{Node: a.self.ID, Incarnation: a.self.Incarnation, Process: a.identity.Process()}, Refused: a.identity.Refused,
			Mono: a.clock.Mono, Link: a.security.Link(), Dial: a.seams.Dial, Logger: a.logger,
		},
		Pace: a.pace, Members: a.gossip, Incarnations: a.incarnations, Died: a.raft.PeerDied,
	})
	return a.openReconciler()
}

func (a *Agent) openReconciler() (err error) {
	a.reconciler, err = membership.NewReconciler(membership.ReconcilerConfig{
		Raft: a.raft.Raft(), LocalID: raft.ServerID(a.self.ID), Members: a.gossip, Stats: a.fetchStats, Logger: a.logger, Library: a.log,
		MinFormat: func() int { return a.store.Read().Settings().Format },
		Interval:  reconcileEvery * a.seams.Pace, StabilizationTime: stableAfter * a.seams.Pace,
		LastContactThreshold: contactWithin * a.seams.Pace,
		RemoveDeadAfter: func() time.Duration {
			return time.Duration(a.store.Read().Settings().DeadFor()) * a.seams.Pace
		},
		Gone: func(id raft.ServerID) bool {
			n := a.store.Read().Node(string(id))
			return n != nil && n.Status == model.NodeLeft
		},
		NameOf: a.nameOf, RegionOf: a.regionOf, LastResponse: a.raft.LastResponse,
		Retiring: func() raft.ServerID {
			if n := model.RetiringVoter(a.store.Read().Servers()); n != nil {
				return raft.ServerID(n.ID)
			}
			return ""
		},
		LeaderRegion: func() string { return a.store.Read().Settings().LeaderRegion },
	})
	return err
}

// What autopilot goes by.
const (
	reconcileEvery = 2 * time.Second
	stableAfter    = 10 * time.Second
	contactWithin  = 2 * time.Second
)
