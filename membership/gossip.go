package membership

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

// leaveTimeout limits each of the two broadcasts in Leave: the metadata update, and memberlist's own leave message.
const leaveTimeout = 2500 * time.Millisecond

// Gossip maintains this node's membership and its view of the other members. It is safe for concurrent use.
type Gossip struct {
	cfg   Config
	log   *slog.Logger
	table *table
	local *delegate
	// coordinates estimates the round-trip times between nodes.
	coordinates *coordinates
	list        *memberlist.Memberlist
	keyring     *memberlist.Keyring
	explained   map[string]string      // the last logged error for each join address; used only by joinLoop
	refusal     atomic.Pointer[string] // why this node cannot join; nil or empty if no reason is known
	sent        sentGossip
	seeds       []string // the ip:port entries of the join list, except this node's
	names       names    // the DNS names in the join list
	addr        string   // gossip ip:port that this node advertises

	// outside is the reason why this node is not in a cluster yet. It is nil unless RunBootstrap is running.
	outside atomic.Pointer[string]

	ctx    context.Context // cancelled by Shutdown
	cancel context.CancelFunc
	loops  sync.WaitGroup

	// life serializes UpdateMeta, Leave and Shutdown, because memberlist panics if it is used after its shutdown.
	life sync.Mutex
	down bool

	joinMu   sync.Mutex
	answered bool // a join round has run after DNS responded for every name
	tried    bool // every join address has been tried once
	joined   bool // the last join round found another member
}

// Start binds the gossip port and begins to join in the background, without waiting for any peer. It fails with
// [ErrInvalidConfig] or [ErrMetaTooLarge], or if the address cannot be bound.
func Start(cfg Config) (*Gossip, error) {
	g, err := start(cfg)
	if err != nil && cfg.Transport != nil {
		err = errors.Join(err, cfg.Transport.Shutdown())
	}
	return g, err
}

func start(cfg Config) (*Gossip, error) {
	if err := cfg.validate(); err != nil {
		return nil, err
	}
	cfg.Timing = cfg.Timing.withDefaults()
	ctx, cancel := context.WithCancel(context.Background())
	g := &Gossip{cfg: cfg, log: cfg.Logger, ctx: ctx, cancel: cancel, explained: map[string]string{}}
	g.table = newTable(cfg.Timing.ForgetAfter)
	g.table.lastHeard = cfg.LastHeard
	if err := g.open(); err != nil {
		cancel()
		return nil, err
	}
	g.loops.Go(g.joinLoop)
	g.loops.Go(g.watchConflicts)
	return g, nil
}

// open creates the transport and the memberlist.
func (g *Gossip) open() error {
	cfg := &g.cfg
	said := meta{Name: cfg.Name, Incarnation: cfg.Incarnation, Started: time.Now().Unix(), Attributes: cfg.Attributes}
	local, err := newDelegate(g.table, g.log, cfg.NodeID, said)
	if err != nil {
		return err
	}
	g.local, local.runs = local, cfg.Runs
	remembered := func(id string) bool { _, ok := g.table.get(id); return ok }
	if g.coordinates, err = newCoordinates(cfg.NodeID, remembered, g.log); err != nil {
		return err
	}
	local.joined, local.gone = g.coordinates.back, g.coordinates.gone
	if err := CheckJoin(cfg.Join); err != nil {
		return fmt.Errorf("%w: join address %w", ErrInvalidConfig, err)
	}
	mc, err := cfg.memberlist()
	if err != nil {
		return err
	}
	mc.Delegate, mc.Events, mc.Conflict, mc.Alive, mc.Merge = local, local, local, local, local
	mc.Ping = g.coordinates
	g.keyring = mc.Keyring
	if mc.Transport == nil {
		t, err := newNetTransport(g.ctx, cfg.BindAddr, cfg.BindPort, &g.sent, cfg.Prober, mc.Logger)
		if err != nil {
			return fmt.Errorf("listen for gossip on %s port %d: %w", cfg.BindAddr, cfg.BindPort, err)
		}
		mc.Transport = t
		cfg.BindPort = t.GetAutoBindPort()
		mc.BindPort = cfg.BindPort
	}
	if mc.AdvertisePort = cfg.AdvertisePort; mc.AdvertisePort == 0 {
		mc.AdvertisePort = cfg.BindPort
	}
	list, err := memberlist.Create(mc)
	if err != nil {
		return errors.Join(fmt.Errorf("start gossip: %w", err), mc.Transport.Shutdown())
	}
	g.list = list
	return g.resolveSeeds()
}

// resolveSeeds parses the join list. It must run after the port has been bound, because that port is the default.
func (g *Gossip) resolveSeeds() error {
	g.addr = g.Self().Addr
	seeds, named, err := parseJoin(g.cfg.Join, g.cfg.BindPort)
	if err != nil {
		return errors.Join(err, g.list.Shutdown())
	}
	bound := net.JoinHostPort(g.cfg.BindAddr, strconv.Itoa(g.cfg.BindPort))
	g.seeds = slices.DeleteFunc(seeds, func(seed string) bool { return seed == g.addr || seed == bound })
	g.names = newNames(named, g.cfg.Resolver, g.log)
	return nil
}

// Encrypt enables the encryption of gossip. The first key encrypts, and all keys decrypt. All members must call it
// within a second of each other, or they will consider each other failed.
func (g *Gossip) Encrypt(keys [][]byte) error {
	for _, key := range keys {
		if err := g.keyring.AddKey(key); err != nil {
			return fmt.Errorf("encrypt gossip: %w", err)
		}
	}
	return nil
}

// Self returns this node as it announces itself.
func (g *Gossip) Self() Member {
	m, _ := g.table.get(g.cfg.NodeID)
	return m
}

// Members returns all known members, including this node, sorted by name and then by ID. Members that have failed or
// left stay listed for Timing.ForgetAfter.
func (g *Gossip) Members() []Member {
	members, _ := g.table.snapshot()
	return members
}

// Member returns one member by its ID, and false if it is not known.
func (g *Gossip) Member(id string) (Member, bool) { return g.table.get(id) }

// Watch returns the members and a channel that is closed at the next change. A slow caller may miss intermediate
// states, but never the latest.
func (g *Gossip) Watch() ([]Member, <-chan struct{}) {
	return g.table.snapshot()
}

// Sent returns the number of packets that this node has sent and the number of streams that it has opened, which are
// mostly full state exchanges. Traffic through Config.Transport is not counted.
func (g *Gossip) Sent() (packets, streams uint64) {
	return g.sent.packets.Load(), g.sent.streams.Load()
}

// Conflicts returns the names that several live nodes claim, sorted.
func (g *Gossip) Conflicts() []Conflict {
	return conflicts(g.Members())
}

// UpdateMeta calls change with a copy of this node's attributes and announces the result. If the result is too large,
// it returns [ErrMetaTooLarge] and changes nothing. It does not wait for the announcement to be delivered.
func (g *Gossip) UpdateMeta(ctx context.Context, change func(*Attributes)) error {
	if err := ctx.Err(); err != nil {
		return fmt.Errorf("update node metadata: %w", err)
	}
	g.life.Lock()
	defer g.life.Unlock()
	if g.down {
		return ErrShutdown
	}
	return g.announce(func(said *meta) { change(&said.Attributes) }, time.Nanosecond)
}

// announce changes this node's metadata, and waits up to the given duration for the broadcast. A timeout is not an
// error, because the broadcast stays queued, and the periodic full state exchange also carries the metadata.
func (g *Gossip) announce(change func(*meta), wait time.Duration) error {
	if err := g.local.update(change); err != nil {
		return err
	}
	if err := g.list.UpdateNode(wait); err != nil {
		g.log.Debug("the other servers have not received this server's latest gossip announcement yet; it will be sent again", "reason", err)
	}
	return nil
}

// Leave tells the other members that this node is leaving, and then shuts down. It takes at most five seconds, or
// until ctx ends. Members that miss the announcement detect the node as failed instead.
func (g *Gossip) Leave(ctx context.Context) error {
	err := g.sayGoodbye(ctx)
	return errors.Join(err, g.Shutdown())
}

func (g *Gossip) sayGoodbye(ctx context.Context) error {
	g.life.Lock()
	defer g.life.Unlock()
	if g.down {
		return nil
	}
	if err := g.announce(func(said *meta) { said.Leaving = true }, remaining(ctx)); err != nil {
		return err
	}
	if err := g.list.Leave(remaining(ctx)); err != nil {
		return fmt.Errorf("leave gossip: %w", err)
	}
	return nil
}

// remaining returns the timeout for one step of Leave. It is at least 1 ms, because memberlist treats 0 as no timeout.
func remaining(ctx context.Context) time.Duration {
	left := leaveTimeout
	if deadline, ok := ctx.Deadline(); ok {
		left = min(left, time.Until(deadline))
	}
	if ctx.Err() != nil {
		left = 0
	}
	return max(left, time.Millisecond)
}

// Shutdown stops gossip without notifying the other members. It is idempotent. When it returns, all goroutines of this
// package have ended. A probe of memberlist may continue harmlessly for up to eight probe intervals.
func (g *Gossip) Shutdown() error {
	g.cancel()
	g.loops.Wait()
	g.life.Lock()
	defer g.life.Unlock()
	if g.down {
		return nil
	}
	g.down = true
	if err := g.list.Shutdown(); err != nil {
		return fmt.Errorf("stop gossip: %w", err)
	}
	return nil
}

// watchConflicts logs each name conflict once. It runs on every node.
func (g *Gossip) watchConflicts() {
	reported := make(map[string]bool)
	for {
		members, changed := g.Watch()
		current := make(map[string]bool)
		for _, c := range conflicts(members) {
			key := c.Name
			for _, m := range c.Members {
				key += " " + m.ID
			}
			current[key] = true
			if !reported[key] {
				g.logConflict(c)
			}
		}
		reported = current
		select {
		case <-changed:
		case <-g.ctx.Done():
			return
		}
	}
}

func (g *Gossip) logConflict(c Conflict) {
	var who []string
	for _, m := range c.Members {
		who = append(who, m.ID+"@"+m.Addr)
	}
	g.log.Error("several live nodes have the same name: give each its own --name and restart it; until then, the newer node cannot join the cluster",
		"name", c.Name, "nodes", who)
}
