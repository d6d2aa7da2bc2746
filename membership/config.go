package membership

import (
	"fmt"
	"log/slog"
	"net/netip"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/memberlist"

	"github.com/rota-scheduler/rota/transport/dnsname"
)

// Config configures a node's participation in gossip.
type Config struct {
	NodeID      string // the node's UUID, as returned by LoadIdentity
	Name        string // the display name, unique in the cluster
	Incarnation uint64 // increases with each start; returned by LoadIdentity
	BindAddr    string // an IP address; 0.0.0.0 and :: require AdvertiseAddr
	BindPort    int    // 0 selects any free port
	// AdvertiseAddr and AdvertisePort are the address that peers connect to. The default is the bound address.
	AdvertiseAddr string
	AdvertisePort int
	Attributes    Attributes // HTTPAddr and RaftAddr are required
	Join          []string   // addresses to join, may include this node; the default port is BindPort
	// Servers returns the gossip addresses of the cluster's other servers, by ID. Servers that gossip has not seen yet are
	// contacted in addition to the addresses in Join. Servers may be nil.
	Servers func() map[string]string
	// Resolver looks up the names in Join. If it is nil, the system's resolver is used.
	Resolver dnsname.Resolver
	// MustJoin, if not empty, explains why BootstrapExpect was forced to 0 although the node's settings have another value.
	MustJoin string
	// Alone means that this node is the only server of its cluster.
	Alone bool
	// OnMisplaced is called with [ErrOtherCluster] if the members in Join belong to a different cluster than this node.
	// It must not block or call methods of Gossip.
	OnMisplaced func(error)
	// Runs reports whether a node is known to be running at its last address. It must not block. If it is nil, a change
	// of a node's address takes longer to be accepted.
	Runs func(id string) bool
	// LastHeard returns when a node was last known to be running, or the zero time. It shows whether a new node with the
	// same name ran at the same time as that node or replaced it; gossip detects failures too slowly to tell. LastHeard
	// may be nil, and must not block or call methods of Gossip.
	LastHeard func(id string) time.Time
	// Keys are the 32-byte encryption keys for gossip. The first encrypts, and all decrypt. nil disables encryption.
	Keys [][]byte
	// Prober explains why this node cannot join through a member. It may be nil.
	Prober Prober
	// Transport, if not nil, replaces the real network, and BindAddr and BindPort must then be its address. Start takes
	// ownership of it: it is stopped by Shutdown, or by Start on failure.
	Transport memberlist.Transport
	Timing    Timing
	Logger    *slog.Logger
	// Library receives memberlist's own log output. If it is nil, that output is discarded.
	Library hclog.Logger
}

// Timing holds the intervals and timeouts of gossip. Zero fields get defaults that suit a local network.
type Timing struct {
	ProbeInterval    time.Duration // one peer is probed each interval; default 1 s
	ProbeTimeout     time.Duration // how long to wait for the response to a probe; default 500 ms
	SuspicionMult    int           // a silent member fails after about this many probe intervals; default 4
	GossipInterval   time.Duration // time between rounds of gossip messages; default 200 ms
	PushPullInterval time.Duration // time between full state exchanges with a random peer; default 10 s
	TCPTimeout       time.Duration // timeout of a TCP exchange with a peer; default 3 s
	JoinRetryMin     time.Duration // first wait after a failed join; default 500 ms
	JoinRetryMax     time.Duration // longest wait after a failed join; default 15 s
	RejoinInterval   time.Duration // time between attempts to contact lost members; default 5 s
	NamesInterval    time.Duration // approximate time between DNS lookups of Join once joined; default 1 min
	ReclaimAfter     time.Duration // time until a failed node's ID may use a new address; default 5 s
	ForgetAfter      time.Duration // how long a failed or departed member stays listed; default 24 h
}

func (t Timing) withDefaults() Timing {
	for _, d := range []struct {
		field *time.Duration
		value time.Duration
	}{
		{&t.ProbeInterval, time.Second},
		{&t.ProbeTimeout, 500 * time.Millisecond},
		{&t.GossipInterval, 200 * time.Millisecond},
		{&t.PushPullInterval, 10 * time.Second},
		{&t.TCPTimeout, 3 * time.Second},
		{&t.JoinRetryMin, 500 * time.Millisecond},
		{&t.JoinRetryMax, 15 * time.Second},
		{&t.RejoinInterval, 5 * time.Second},
		{&t.NamesInterval, time.Minute},
		{&t.ReclaimAfter, 5 * time.Second},
		{&t.ForgetAfter, 24 * time.Hour},
	} {
		if *d.field <= 0 {
			*d.field = d.value
		}
	}
	if t.SuspicionMult <= 0 {
		t.SuspicionMult = 4
	}
	return t
}

func (c Config) validate() error {
	invalid := func(format string, args ...any) error {
		return fmt.Errorf("%w: %s", ErrInvalidConfig, fmt.Sprintf(format, args...))
	}
	bind, err := netip.ParseAddr(c.BindAddr)
	switch {
	case !validID(c.NodeID):
		return invalid("node id %q is not a UUID", c.NodeID)
	case c.Name == "":
		return invalid("the node has no name")
	case c.Logger == nil:
		return invalid("Logger is required")
	case err != nil:
		return invalid("bind address %q is not an IP", c.BindAddr)
	case c.AdvertiseAddr == "" && bind.IsUnspecified():
		return invalid("bind address %s needs an advertise address that peers can reach", c.BindAddr)
	case c.BindPort < 0 || c.BindPort > 65535 || c.AdvertisePort < 0 || c.AdvertisePort > 65535:
		return invalid("gossip port %d or %d is not within 0..65535", c.BindPort, c.AdvertisePort)
	case c.Attributes.BootstrapExpect < 0:
		return invalid("bootstrap-expect %d is negative", c.Attributes.BootstrapExpect)
	}
	if c.AdvertiseAddr != "" {
		if _, err := netip.ParseAddr(c.AdvertiseAddr); err != nil {
			return invalid("advertise address %q is not an IP", c.AdvertiseAddr)
		}
	}
	for _, peer := range []struct{ what, addr string }{{"HTTP", c.Attributes.HTTPAddr}, {"raft", c.Attributes.RaftAddr}} {
		if _, err := netip.ParseAddrPort(peer.addr); err != nil {
			return invalid("%s address %q is not ip:port", peer.what, peer.addr)
		}
	}
	return nil
}

// memberlist returns the configuration for the memberlist library. The node's UUID serves as its name there, so that
// the library accepts two nodes with the same display name, and this package can resolve the conflict.
func (c Config) memberlist() (*memberlist.Config, error) {
	t := c.Timing
	mc := memberlist.DefaultLANConfig()
	// Packets have only a few hundred bytes, and compressing them cost more CPU time than all other processing.
	mc.EnableCompression = false
	mc.Name = c.NodeID
	mc.Label = "rota" // rejects stray packets from other programs that use memberlist
	mc.ProtocolVersion = memberlist.ProtocolVersionMax
	mc.BindAddr, mc.BindPort = c.BindAddr, c.BindPort
	mc.AdvertiseAddr, mc.AdvertisePort = c.AdvertiseAddr, c.AdvertisePort
	mc.Transport = c.Transport
	mc.ProbeInterval, mc.ProbeTimeout = t.ProbeInterval, t.ProbeTimeout
	mc.GossipInterval, mc.PushPullInterval = t.GossipInterval, t.PushPullInterval
	mc.TCPTimeout = t.TCPTimeout
	mc.SuspicionMult = t.SuspicionMult
	mc.DeadNodeReclaimTime = t.ReclaimAfter
	mc.Logger = memberlistLog(c.Library)
	var first []byte
	if len(c.Keys) > 0 {
		first = c.Keys[0]
	}
	var err error
	if mc.Keyring, err = memberlist.NewKeyring(c.Keys, first); err != nil {
		return nil, fmt.Errorf("%w: gossip keys: %w", ErrInvalidConfig, err)
	}
	return mc, nil
}
