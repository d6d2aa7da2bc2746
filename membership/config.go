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

// Config says how a node takes part in gossip.
type Config struct {
	NodeID      string // UUID, from LoadIdentity
	Name        string // unique in the cluster, for people
	Incarnation uint64 // from LoadIdentity
	BindAddr    string // an IP; an unspecified one (0.0.0.0, ::) needs AdvertiseAddr
	BindPort    int    // 0: any free port
	// AdvertiseAddr and AdvertisePort are what peers use; default: where it listens.
	AdvertiseAddr string
	AdvertisePort int
	Attributes    Attributes // HTTPAddr and RaftAddr are required
	Join          []string   // what CheckJoin takes (default port: BindPort); itself may be among them
	// Servers returns the gossip addresses of the cluster's other servers, by their IDs. Those that gossip has not seen are
	// contacted in addition to Join. It may be nil.
	Servers func() map[string]string
	// Resolver looks up the names in Join; nil: this machine's.
	Resolver dnsname.Resolver
	// MustJoin explains why BootstrapExpect is 0 although the node's settings have another value. It is usually empty.
	MustJoin string
	// Alone: the node is a cluster by itself.
	Alone bool
	// OnMisplaced hears [ErrOtherCluster] if the members to join through belong to another
	// cluster than this node. It must not block, nor call back.
	OnMisplaced func(error)
	// Runs reports whether a node surely runs where it was last; it must not block. nil: that is
	// not known, and a node that moves is followed more slowly.
	Runs func(id string) bool
	// LastHeard returns the last time at which a node was known to be running, or the zero time; it must not block or
	// call back. It distinguishes a newcomer that ran beside the owner of its name from a replacement, which gossip
	// alone cannot do within the time that it takes to notice a failure. It may be nil.
	LastHeard func(id string) time.Time
	// Keys encrypt gossip, each of 32 bytes: the first is used, all are accepted. nil: it is open.
	Keys [][]byte
	// Prober explains why a member cannot be joined; nil: nothing does.
	Prober Prober
	// Transport replaces the real network; Start takes it over and Shutdown
	// stops it, also when Start fails. BindAddr and BindPort are then what it
	// answers to.
	Transport memberlist.Transport
	Timing    Timing
	Logger    *slog.Logger
	// Library takes what memberlist itself logs; nil: nothing does.
	Library hclog.Logger
}

// Timing holds the timeouts; zero fields take the values for a local network.
type Timing struct {
	ProbeInterval    time.Duration // one peer is probed each interval; default 1 s
	ProbeTimeout     time.Duration // default 500 ms
	SuspicionMult    int           // failed after about this many probe intervals; default 4
	GossipInterval   time.Duration // default 200 ms
	PushPullInterval time.Duration // full exchange with a random peer; default 10 s
	TCPTimeout       time.Duration // default 3 s
	JoinRetryMin     time.Duration // first wait after a failed join; default 500 ms
	JoinRetryMax     time.Duration // longest wait; default 15 s
	RejoinInterval   time.Duration // looks for lost members this often; default 5 s
	NamesInterval    time.Duration // looks the names of Join up about this often while it sees others; default 1 min
	ReclaimAfter     time.Duration // a failed node's ID may move to a new address; default 5 s
	ForgetAfter      time.Duration // a gone member is listed this long; default 24 h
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

// memberlist returns memberlist's configuration. Its node name is the UUID: two
// machines may then claim one name without memberlist dropping either, and the
// rules about names stay ours.
func (c Config) memberlist() (*memberlist.Config, error) {
	t := c.Timing
	mc := memberlist.DefaultLANConfig()
	// A packet holds a few hundred bytes: to compress each took more processor time than all else of it.
	mc.EnableCompression = false
	mc.Name = c.NodeID
	mc.Label = "rota" // a stray packet of another memberlist cluster is refused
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
