package membership

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"maps"
	"math"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	autopilot "github.com/hashicorp/raft-autopilot"

	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// changeTimeout limits the wait for Raft to accept a change. An accepted change has no timeout: it ends when it is
	// committed or the leadership is lost.
	changeTimeout = 5 * time.Second
	// maxChanges limits the configuration changes in one reconciliation pass. The next pass makes the remaining ones.
	maxChanges = 64
)

// MemberSource supplies the member list to the reconciler. *Gossip implements it.
type MemberSource interface {
	Watch() ([]Member, <-chan struct{})
}

// StatsFetcher asks every server, including this one, for the progress of its Raft log (see [LocalStats]). It returns
// the responses that arrive before ctx ends. A server that does not respond counts as unhealthy.
type StatsFetcher func(ctx context.Context, servers map[raft.ServerID]*autopilot.Server) map[raft.ServerID]*autopilot.ServerStats

// ReconcilerConfig configures a Reconciler. Numbers and durations that are zero get their defaults.
type ReconcilerConfig struct {
	Raft    autopilot.Raft // a *raft.Raft in production
	LocalID raft.ServerID
	Members MemberSource
	Stats   StatsFetcher
	Logger  *slog.Logger
	// Library receives autopilot's own log output. If it is nil, that output is discarded.
	Library hclog.Logger
	// RemoveDeadAfter returns how long a server may be dead before it is removed;
	// nil means ten minutes.
	RemoveDeadAfter func() time.Duration
	// Gone reports whether a server was deliberately removed from the cluster, so that its removal need not wait. It may be nil.
	Gone func(id raft.ServerID) bool
	// NameOf returns the last known name of a server that gossip has not seen since this node started, or "". It may be nil.
	NameOf func(id raft.ServerID) string
	// RegionOf returns the last known region of a server that gossip has not seen since this node started. It may be nil.
	RegionOf func(id raft.ServerID) string
	// LastResponse returns when a server last responded to a Raft request from this leader, or the zero time. A server
	// that responds is not removed as dead. It may be nil.
	LastResponse func(id raft.ServerID) time.Time
	// LeaderRegion returns the preferred region of the leader, in which a voter is kept if possible. nil or an empty
	// result means that there is no preference.
	LeaderRegion func() string
	// Retiring returns the server that should give up its vote in a cluster of two servers, or "". It may be nil.
	Retiring func() raft.ServerID
	// MinFormat returns the cluster's log format. A member that does not support that format is not added. It may be nil.
	MinFormat func() int

	MaxVoters            int           // the maximum number of voters; default 5
	MinVoters            int           // dead voters are kept if fewer voters would remain; default 3
	StabilizationTime    time.Duration // time until a healthy server gains a vote or a dead one loses it; default 10 s
	LastContactThreshold time.Duration // a server without leader contact for longer is unhealthy; default 2 s
	MaxTrailingLogs      uint64        // a server that lags by more log entries is unhealthy; default 1000
	Interval             time.Duration // time between reconciliation passes; default 2 s
}

func (c ReconcilerConfig) withDefaults() ReconcilerConfig {
	setDefault(&c.MaxVoters, 5)
	setDefault(&c.MinVoters, 3)
	setDefault(&c.StabilizationTime, 10*time.Second)
	setDefault(&c.LastContactThreshold, 2*time.Second)
	setDefault(&c.MaxTrailingLogs, 1000)
	setDefault(&c.Interval, 2*time.Second)
	if c.RemoveDeadAfter == nil {
		c.RemoveDeadAfter = func() time.Duration { return 10 * time.Minute }
	}
	if c.Gone == nil {
		c.Gone = func(raft.ServerID) bool { return false }
	}
	if c.RegionOf == nil {
		c.RegionOf = func(raft.ServerID) string { return "" }
	}
	if c.LeaderRegion == nil {
		c.LeaderRegion = func() string { return "" }
	}
	if c.MinFormat == nil {
		c.MinFormat = func() int { return 0 }
	}
	return c
}

func setDefault[T comparable](field *T, value T) {
	var zero T
	if *field == zero {
		*field = value
	}
}

// Reconciler keeps the Raft configuration consistent with the member list. It must run on the leader, because Raft
// refuses changes on any other node.
type Reconciler struct {
	cfg    ReconcilerConfig
	log    *slog.Logger
	config configLock                  // serializes configuration changes with autopilot
	unseen map[raft.ServerID]time.Time // since when gossip has not known each server; used only by Run
	heldUp map[string]bool             // new members already logged as waiting for a name; used only by Run
	began  time.Time                   // when Run was called
	// state is autopilot's latest view of the servers, or nil unless Run is running.
	state atomic.Pointer[autopilot.State]
}

// NewReconciler returns a reconciler, which does nothing until Run is called.
func NewReconciler(cfg ReconcilerConfig) (*Reconciler, error) {
	if cfg.Raft == nil || cfg.LocalID == "" || cfg.Members == nil || cfg.Stats == nil || cfg.Logger == nil {
		return nil, fmt.Errorf("%w: the reconciler needs Raft, LocalID, Members, Stats and Logger", ErrInvalidConfig)
	}
	cfg = cfg.withDefaults()
	if cfg.MaxVoters < 1 || cfg.MinVoters < 1 || cfg.MinVoters > cfg.MaxVoters {
		return nil, fmt.Errorf("%w: at least %d and at most %d voters", ErrInvalidConfig, cfg.MinVoters, cfg.MaxVoters)
	}
	return &Reconciler{cfg: cfg, log: cfg.Logger, config: newConfigLock()}, nil
}

// Run reconciles until ctx ends, and then returns nil. Cancel ctx when leadership is lost. Run then waits up to two
// seconds for a pending configuration change, and leaves nothing else running. Calls must not overlap, but Run may be
// called again when the node regains the leadership.
func (r *Reconciler) Run(ctx context.Context) error {
	r.unseen, r.began = make(map[raft.ServerID]time.Time), time.Now()
	pilot := r.newAutopilot(ctx)
	pilot.Start(ctx)
	defer func() {
		<-pilot.Stop()
		r.state.Store(nil)
	}()

	for {
		members, changed := r.cfg.Members.Watch()
		if err := r.pass(ctx, members); err != nil && ctx.Err() == nil {
			r.log.Warn("cannot add or remove a server, or change which servers vote; trying again", "error", err)
			changed = nil // retry at the next tick, even if the members change earlier
		}
		select {
		case <-changed:
		case <-tick.After(r.cfg.Interval):
		case <-ctx.Done():
			return nil
		}
	}
}

// pass applies changes until the Raft configuration matches the member list.
func (r *Reconciler) pass(ctx context.Context, members []Member) error {
	r.config.lock()
	defer r.config.unlock()
	for range maxChanges {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		config := r.cfg.Raft.GetConfiguration()
		if err := config.Error(); err != nil {
			return fmt.Errorf("read the raft configuration: %w", err)
		}
		servers := config.Configuration().Servers
		now := time.Now()
		r.noteUnseen(servers, members, now)
		in := planInput{
			local:           r.cfg.LocalID,
			servers:         servers,
			members:         members,
			unseen:          r.unseen,
			now:             now,
			removeDeadAfter: r.cfg.RemoveDeadAfter(),
			given:           r.cfg.Gone,
			minVoters:       r.cfg.MinVoters,
			minFormat:       r.cfg.MinFormat(),
			nameOf:          r.cfg.NameOf,
			silence:         r.silence,
		}
		next, ok := nextChange(in)
		if !ok {
			r.explain(in)
			return nil
		}
		if err := r.apply(ctx, next); err != nil {
			return err
		}
	}
	return nil
}

// silence returns how long a server has gone without responding to Raft. The result never exceeds the time since this
// node became the leader, because the server may have responded to the previous leader.
func (r *Reconciler) silence(id raft.ServerID) time.Duration {
	if r.cfg.LastResponse == nil {
		return math.MaxInt64
	}
	return min(time.Since(r.cfg.LastResponse(id)), time.Since(r.began))
}

// explain logs one warning for each new member that cannot be added because a server that is down still has its name.
func (r *Reconciler) explain(in planInput) {
	heldUp := make(map[string]bool)
	for _, m := range in.members {
		if m.Status != StatusAlive || in.configured(m.ID) || in.contested(m) || !in.nameKept(m) {
			continue
		}
		if heldUp[m.ID] = true; !r.heldUp[m.ID] {
			r.log.Warn(`a new node waits for the name of a server that is down: if it replaces that server, run "rota node remove NAME"; otherwise give it another --name`,
				"name", m.Name, "id", m.ID, "address", m.Addr, "until", "that server has been down for "+in.removeDeadAfter.String())
		}
	}
	r.heldUp = heldUp
}

// noteUnseen records since when each server has been unknown to gossip. Being unknown is not enough for a removal,
// because all servers are briefly unknown after the leader restarts.
func (r *Reconciler) noteUnseen(servers []raft.Server, members []Member, now time.Time) {
	absent := make(map[raft.ServerID]bool)
	for _, s := range servers {
		absent[s.ID] = true
	}
	for _, m := range members {
		delete(absent, raft.ServerID(m.ID))
	}
	maps.DeleteFunc(r.unseen, func(id raft.ServerID, _ time.Time) bool { return !absent[id] })
	for id := range absent {
		if _, ok := r.unseen[id]; !ok {
			r.unseen[id] = now
		}
	}
}

// apply makes one change to the Raft configuration. The caller must hold r.config from planning until apply returns.
func (r *Reconciler) apply(ctx context.Context, c change) error {
	s, leader := c.server, boundedRaft{r.cfg.Raft, ctx.Done()}
	var done raft.IndexFuture
	switch {
	case c.kind == removeServer:
		done = leader.RemoveServer(s.ID, 0, changeTimeout)
	case c.kind == changeAddress && s.Suffrage != raft.Nonvoter:
		done = leader.AddVoter(s.ID, s.Address, 0, changeTimeout)
	default:
		done = leader.AddNonvoter(s.ID, s.Address, 0, changeTimeout)
	}
	if err := done.Error(); err != nil {
		return fmt.Errorf("%s server %s (%s), because %s: %w", c.kind, s.ID, s.Address, c.reason, err)
	}
	r.log.Info("added or removed a server, or changed which servers vote", "change", string(c.kind), "server", string(s.ID),
		"address", string(s.Address), "reason", c.reason)
	return nil
}

// newPromoter returns autopilot's promoter and the guardedRaft that checks its decisions.
func (r *Reconciler) newPromoter(ctx context.Context) (*promoter, guardedRaft) {
	p := &promoter{maxVoters: r.cfg.MaxVoters, regionOf: r.regionOf, leaderRegion: r.cfg.LeaderRegion, retiring: r.cfg.Retiring}
	return p, guardedRaft{boundedRaft{r.cfg.Raft, ctx.Done()}, r.config, func() []raft.ServerID { return p.counted }}
}

func (r *Reconciler) newAutopilot(ctx context.Context) *autopilot.Autopilot {
	decider, guarded := r.newPromoter(ctx)
	return autopilot.New(guarded, pilotDelegate{r},
		autopilot.WithLogger(cmp.Or(r.cfg.Library, hclog.NewNullLogger())),
		autopilot.WithPromoter(decider),
		autopilot.WithUpdateInterval(r.cfg.Interval),
		autopilot.WithReconcileInterval(r.cfg.Interval),
	)
}

// pilotDelegate implements autopilot.ApplicationIntegration. It disables autopilot's removal of dead servers for two
// reasons: autopilot would at once remove all servers that are unknown to gossip, as all are after a restart, and it
// counts potential voters instead of actual voters.
type pilotDelegate struct{ r *Reconciler }

func (d pilotDelegate) AutopilotConfig() *autopilot.Config {
	return &autopilot.Config{
		CleanupDeadServers:      false,
		LastContactThreshold:    d.r.cfg.LastContactThreshold,
		MaxTrailingLogs:         d.r.cfg.MaxTrailingLogs,
		MinQuorum:               uint(d.r.cfg.MinVoters),
		ServerStabilizationTime: d.r.cfg.StabilizationTime,
	}
}

// FetchServerStats reports the servers that did not respond as unhealthy. Otherwise autopilot would keep using their
// previous statistics.
func (d pilotDelegate) FetchServerStats(ctx context.Context, servers map[raft.ServerID]*autopilot.Server) map[raft.ServerID]*autopilot.ServerStats {
	stats := make(map[raft.ServerID]*autopilot.ServerStats, len(servers))
	maps.Copy(stats, d.r.cfg.Stats(ctx, servers))
	for id := range servers {
		if stats[id] == nil {
			stats[id] = &autopilot.ServerStats{LastContact: -1}
		}
	}
	return stats
}

func (d pilotDelegate) KnownServers() map[raft.ServerID]*autopilot.Server {
	members, _ := d.r.cfg.Members.Watch()
	servers := make(map[raft.ServerID]*autopilot.Server, len(members))
	for _, m := range members {
		id := raft.ServerID(m.ID)
		servers[id] = &autopilot.Server{
			ID:          id,
			Name:        m.Name,
			Address:     raft.ServerAddress(m.RaftAddr),
			NodeStatus:  nodeStatus(m.Status),
			Version:     m.Version,
			RaftVersion: int(raft.ProtocolVersionMax),
			IsLeader:    id == d.r.cfg.LocalID,
			NodeType:    autopilot.NodeVoter,
		}
	}
	return servers
}

func nodeStatus(s Status) autopilot.NodeStatus {
	switch s {
	case StatusAlive:
		return autopilot.NodeAlive
	case StatusFailed:
		return autopilot.NodeFailed
	default:
		return autopilot.NodeLeft
	}
}

// NotifyState implements autopilot.ApplicationIntegration. Autopilot never changes a state that it has published.
func (d pilotDelegate) NotifyState(s *autopilot.State) { d.r.state.Store(s) }

// RemoveFailedServer implements autopilot.ApplicationIntegration. It is never called, because CleanupDeadServers is false.
func (d pilotDelegate) RemoveFailedServer(*autopilot.Server) {}

// LocalStats returns the statistics that this node reports to the leader's [StatsFetcher].
func LocalStats(r *raft.Raft) (autopilot.ServerStats, error) {
	stats := r.Stats()
	term, err := strconv.ParseUint(stats["last_log_term"], 10, 64)
	if err != nil {
		return autopilot.ServerStats{}, fmt.Errorf("read the last log term: %w", err)
	}
	answer := autopilot.ServerStats{LastTerm: term, LastIndex: r.LastIndex()}
	if r.State() == raft.Leader {
		return answer, nil
	}
	last := r.LastContact()
	if last.IsZero() {
		return autopilot.ServerStats{}, errNoContact
	}
	answer.LastContact = time.Since(last)
	return answer, nil
}
