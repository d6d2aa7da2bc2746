package identity

import (
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/google/uuid"
	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/peers"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/transport"
)

// Identity is who this node is to the others, and whom it takes for whom: an address may
// belong to another machine by now, and a data dir may be a copy. Its methods may be called
// concurrently.
type Identity struct {
	node         string
	incarnation  uint64
	process      string
	raftAddr     string
	dataDir      string
	fail         func(error)
	store        *fsm.Store
	incarnations *peers.Incarnations

	joining sync.Mutex
	mu      sync.Mutex
	cluster string             // UUID; empty as long as none is known
	raft    *raftnode.Node     // nil until it is open
	gossip  *membership.Gossip // as raft
	opened  chan struct{}      // closed with raft
	// Since when, and when last, others have called this node's data dir a copy.
	copiedSince, copiedLast time.Time
}

// Config holds the stored identity of a node and the dependencies of an Identity.
type Config struct {
	NodeID      string
	Incarnation uint64
	// ClusterID is empty if the node has not joined a cluster yet.
	ClusterID    string
	RaftAddr     string
	DataDir      string
	Store        *fsm.Store
	Incarnations *peers.Incarnations
	// Fail stops the node with a fatal error.
	Fail func(error)
}

// New returns the Identity of this process. It admits no callers until Open is called.
func New(cfg Config) *Identity {
	return &Identity{
		node: cfg.NodeID, incarnation: cfg.Incarnation, process: rand.Text(), raftAddr: cfg.RaftAddr, cluster: cfg.ClusterID, dataDir: cfg.DataDir,
		fail: cfg.Fail, store: cfg.Store, incarnations: cfg.Incarnations, opened: make(chan struct{}),
	}
}

// The ways in which a node is not who was meant.
var (
	errLaterStart = errors.New("others know a later start of this node")
	errNotStarted = errors.New("this node is just starting")
	// ErrOldCopy means that the data dir lacks state that the node has already announced to others.
	ErrOldCopy = errors.New("the data dir is an older copy of itself")
)

// startWait is how long a caller waits for a node that is just starting.
const startWait = time.Second

// ClusterID returns the UUID of this node's cluster, or "" while it is unknown.
func (i *Identity) ClusterID() string {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.cluster
}

// Join keeps the cluster that this node belongs to from now on.
func (i *Identity) Join(cluster string) error {
	i.joining.Lock() // not mu: each call to another node asks for that, and the disk may take its time
	defer i.joining.Unlock()
	if i.ClusterID() == cluster {
		return nil
	}
	if err := membership.JoinCluster(i.dataDir, cluster); err != nil {
		return err
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	i.cluster = cluster
	return nil
}

// Open lets callers in. A node that is a cluster by itself, bootstrapped by a release that gave none a
// name, takes its name now: before it meets another cluster.
func (i *Identity) Open(r *raftnode.Node) error {
	// A recovery that was cut short has put the new name into the state alone.
	if name := i.store.Read().Settings().Cluster; name != "" {
		if err := i.Join(name); err != nil {
			return err
		}
	}
	servers := r.Servers()
	if len(servers) == 1 && string(servers[0].ID) == i.node && i.ClusterID() == "" {
		if err := i.Join(ClusterOf(servers)); err != nil {
			return err
		}
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	i.raft = r
	close(i.opened)
	return nil
}

// Alone reports whether this node is a cluster by itself.
func (i *Identity) Alone() bool {
	r, _ := i.parts()
	servers := r.Servers()
	return len(servers) == 1 && string(servers[0].ID) == i.node
}

// UseGossip has addresses looked up in gossip from now on.
func (i *Identity) UseGossip(g *membership.Gossip) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.gossip = g
}

// Gossip returns the value passed to UseGossip, or nil before that call.
func (i *Identity) Gossip() *membership.Gossip {
	_, gossip := i.parts()
	return gossip
}

// Process returns the random ID that distinguishes this process from others that use the same node ID.
func (i *Identity) Process() string { return i.process }

func (i *Identity) parts() (*raftnode.Node, *membership.Gossip) {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.raft, i.gossip
}

// ServerAddr says where to look for a server of the Raft configuration: at the address that it
// announces now, wherever the configuration has it. It implements raft.ServerAddressProvider.
func (i *Identity) ServerAddr(id raft.ServerID) (raft.ServerAddress, error) {
	node := string(id)
	if node == i.node {
		return raft.ServerAddress(i.raftAddr), nil // as the others are to see it
	}
	r, gossip := i.parts()
	if gossip != nil {
		if m, ok := gossip.Member(node); ok && m.RaftAddr != "" {
			return identifiedServer(node, m.RaftAddr), nil
		}
	}
	if n := i.store.Read().Node(node); n != nil && n.RaftAddr != "" {
		return identifiedServer(node, n.RaftAddr), nil
	}
	if r != nil {
		for _, s := range r.Servers() {
			if s.ID == id {
				return identifiedServer(node, string(s.Address)), nil
			}
		}
	}
	return "", fmt.Errorf("no address of node %s is known", id)
}

func identifiedServer(node, addr string) raft.ServerAddress {
	return raft.ServerAddress(transport.IdentifiedAddr(node, addr))
}

// Greet returns what to say to a node on a raft connection.
func (i *Identity) Greet(node string) transport.Greeting {
	to, _ := i.incarnations.Of(node)
	to.Node = node
	return transport.Greeting{Cluster: i.ClusterID(), From: i.life(), To: to}
}

// life is how far this node is: its log reaches what it has ever applied, or it has lost some.
func (i *Identity) life() transport.Life {
	l := transport.Life{Node: i.node, Incarnation: i.incarnation, Process: i.process}
	if r, _ := i.parts(); r != nil {
		l.Applied = r.Raft().LastIndex()
	}
	return l
}

// Admit returns why a caller on the raft port is not served.
func (i *Identity) Admit(g transport.Greeting) error {
	select {
	case <-i.opened:
	case <-time.After(startWait):
		return errNotStarted
	}
	if g.To.Node != i.node {
		return fmt.Errorf("%w: this is %s, not %s; has its address been given to another machine, or its disk been replaced?", transport.ErrMisdirected, i.node, g.To.Node)
	}
	if err := i.checkCluster(g); err != nil {
		return err
	}
	if err := i.checkSelf(g.To); err != nil {
		i.fail(err)
		return err
	}
	return i.checkCaller(g.From)
}

// checkSelf returns why this node cannot go on as the one that others know. One that was only started
// later elsewhere has lost nothing: its next start counts again.
func (i *Identity) checkSelf(known transport.Life) error {
	switch own := i.life(); {
	case own.Applied < known.Applied:
		return fmt.Errorf("%w: other nodes have seen this node at log index %d, but its log ends at %d: "+
			"empty the data directory and restart the node, so that it joins as a new node", ErrOldCopy, known.Applied, own.Applied)
	case own.Incarnation < known.Incarnation:
		return fmt.Errorf("%w: the same node was started elsewhere after this agent, from a copy of its data directory: stop that agent and empty the copy", errLaterStart)
	}
	return nil
}

// checkCaller refuses a caller whose data dir is a copy, of an earlier time or beside the
// original.
func (i *Identity) checkCaller(from transport.Life) error {
	if from.Node == i.node {
		return fmt.Errorf("%w: the caller claims to be this node, %s: empty its copy of the data directory before you start it", transport.ErrCopied, i.node)
	}
	if i.incarnations.Elsewhere(from.Node, from.Process) {
		return fmt.Errorf("%w: node %s is already running at another address than the caller: empty the caller's copy of the data directory before you start it", transport.ErrCopied, from.Node)
	}
	known, _ := i.incarnations.Of(from.Node)
	if i.incarnations.Superseded(from) {
		return transport.ErrStaleGreeting
	}
	if from.Behind(known) {
		return fmt.Errorf("%w: node %s had reached incarnation %d and log index %d, but the caller is at %d and %d: empty its data directory, so that it joins as a new node", ErrOldCopy,
			from.Node, known.Incarnation, known.Applied, from.Incarnation, from.Applied)
	}
	return nil
}

// copiedFor is for how long others must call a data dir a copy until its node gives up: after a crash
// they may take a moment to notice that it was the same one.
const copiedFor = 10 * time.Second

// Refused ends this node if the others go on to say that it runs on a copy.
func (i *Identity) Refused(err error) {
	if !errors.Is(err, transport.ErrCopied) {
		return
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	now := time.Now()
	if now.Sub(i.copiedLast) > copiedFor {
		i.copiedSince = now
	}
	if i.copiedLast = now; now.Sub(i.copiedSince) >= copiedFor {
		i.fail(err)
	}
}

// checkCluster refuses the nodes of other clusters. A node without any state joins the cluster that has
// it in its configuration, and belongs there from then on.
func (i *Identity) checkCluster(g transport.Greeting) error {
	own := i.ClusterID()
	switch {
	case own == g.Cluster && own != "":
		return nil
	case own != "" && g.Cluster != "":
		return fmt.Errorf("%w: %s, and the caller to %s", membership.ErrOtherCluster, own, g.Cluster)
	}
	r, _ := i.parts()
	servers := r.Servers()
	known := slices.ContainsFunc(servers, func(s raft.Server) bool { return string(s.ID) == g.From.Node })
	switch {
	case len(servers) == 0 && g.Cluster != "":
		return i.Join(g.Cluster)
	case len(servers) == 0, known, len(servers) > 1 && g.Cluster == "":
		return nil // as long as a cluster has no name, a node that was away may not know who leads now
	}
	return fmt.Errorf("%w: node %s was not a member before, and one side does not know the ID of its cluster: "+
		"if both belong to the same cluster, empty the data directory of the node that was away and restart it, so that it joins as a new node", membership.ErrOtherCluster, g.From.Node)
}

// ClusterOf returns the name of a cluster that these servers bootstrap: each of them finds
// the same, and no other cluster will ever have it.
func ClusterOf(servers []raft.Server) string {
	var ids []string
	for _, s := range servers {
		ids = append(ids, string(s.ID))
	}
	slices.Sort(ids)
	h := sha256.New()
	fmt.Fprintln(h, ids)
	var id uuid.UUID
	copy(id[:], h.Sum(nil))
	id[6], id[8] = id[6]&0x0f|0x80, id[8]&0x3f|0x80 // version 8, by RFC 9562: made in a way of one's own
	return id.String()
}
