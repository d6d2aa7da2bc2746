package doctor

import (
	"context"
	"errors"
	"io/fs"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// peer is another machine of the cluster.
type peer struct {
	name string // of its node, or its address
	host string
	// Where it listens. What nobody says is taken to be as here.
	http, raft, gossip string
}

// maxPeers bounds the machines that are looked at.
const maxPeers = 20

// findPeers looks up the machines of the setting join, this one left out.
func (m *machine) findPeers(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, lookupLimit)
	defer cancel()
	for _, seed := range membership.LookUp(ctx, m.cfg.Join, m.cfg.GossipPort) {
		if len(seed.Addrs) == 0 {
			m.unresolved = append(m.unresolved, seed)
		}
		for _, gossip := range seed.Addrs {
			host, _, err := net.SplitHostPort(gossip)
			known := slices.ContainsFunc(m.peers, func(p peer) bool { return p.gossip == gossip })
			if err != nil || known || len(m.peers) == maxPeers || m.isHere(host, gossip) {
				continue
			}
			name := host
			if seed.Name != gossip && len(seed.Addrs) == 1 {
				name = seed.Name
			}
			m.peers = append(m.peers, peer{name: name, host: host, gossip: gossip, http: joinPort(host, m.cfg.HTTPPort), raft: joinPort(host, m.cfg.RPCPort)})
		}
	}
}

// lookupLimit bounds the questions to DNS servers.
const lookupLimit = 2 * time.Second

// isHere reports whether gossip at an address is this machine's own. Many machines have their own name at
// a loopback address.
func (m *machine) isHere(host, gossip string) bool {
	return gossip == joinPort(m.cfg.Advertise, m.cfg.GossipPort) || gossip == joinPort(m.cfg.Bind, m.cfg.GossipPort) ||
		net.ParseIP(host).IsLoopback() && !m.loopback()
}

// cluster is what running nodes say of it.
type cluster struct {
	// err is why nothing is known.
	err error
	// nodes are the servers, and any worker that has this machine's name. No check needs the other workers.
	nodes []api.Node
	// health holds the findings of the cluster's health, or nil.
	health []api.Finding
	// id is its UUID, by the word of another node; empty if none has said it.
	id string
	// ahead is how far this machine's clock is ahead of those of most nodes, give or take within;
	// nil if nobody can tell.
	ahead  *time.Duration
	within time.Duration

	// What this machine's own agent says, if it runs: why it knows nothing of the cluster, since when it
	// has known no leader.
	agentErr error
	noLeader time.Time
	version  api.Version
}

// isAdmitted reports whether the cluster talks to this machine: its key is the right one then.
func (m *machine) isAdmitted() bool { return len(m.cluster.nodes) > 0 && m.cluster.noLeader.IsZero() }

// askCluster asks this machine's own agent if it runs, and where it knows nothing, the first that answers.
func (m *machine) askCluster(ctx context.Context) {
	c := &m.cluster
	if m.running {
		if c.agentErr = m.ask(ctx, m.own(m.cfg.HTTPPort), true); c.agentErr == nil {
			m.learnPeers()
			return
		}
	}
	var addrs []string
	for _, p := range m.peers[:min(len(m.peers), maxAsked)] {
		addrs = append(addrs, p.http)
	}
	if c.err = errNobody; len(addrs) > 0 {
		c.err = m.ask(ctx, strings.Join(addrs, ","), false)
	}
}

// ask fills in what the first agent says that answers.
func (m *machine) ask(ctx context.Context, addrs string, own bool) error {
	c := &m.cluster
	client, err := api.NewClientOver(addrs, m.dial)
	if err != nil {
		return err
	}
	defer client.Close()
	client.IgnoreProxy()
	if err := client.SetCredential(api.Credential{Keys: m.keys}); err != nil {
		return err
	}
	if own {
		client.OnNoLeader(func(since time.Time) { c.noLeader = since })
		c.version, _ = client.Version(ctx) // without it nothing is known of the supervisor
	}
	nodes, err := client.FindAllNodes(ctx, api.NodeFilter{Role: api.NodeRoleServer})
	if err != nil {
		return err
	}
	c.nodes = nodes
	if namesake, err := client.NodeDetails(ctx, m.cfg.Name); err == nil && namesake.Node.Worker {
		c.nodes = append(c.nodes, namesake.Node)
	}
	if settings, err := client.Settings(ctx, api.Read{}); err == nil && !own {
		c.id = settings.Cluster
	}
	m.compareClocks(ctx, client)
	if health, err := client.ClusterHealth(ctx, api.HealthQuery{Skip: notAboutRaft()}); err == nil {
		c.health = health.Findings
	}
	return nil
}

// untold says why the cluster has told nothing.
func (m *machine) untold() string {
	_, otherKey := errors.AsType[*clusterkey.OtherKeyError](m.cluster.err)
	switch code := api.ErrorCode(m.cluster.err); {
	case errors.Is(m.keysErr, fs.ErrPermission):
		return "this user cannot read the key"
	case m.keysErr != nil, otherKey, code == api.CodeUnauthorized, code == api.CodeForbidden, code == api.CodeTLSRequired:
		return "the other nodes require the correct key"
	case errors.Is(m.cluster.err, errNobody) && len(m.unresolved) == 0:
		return errNobody.Error()
	}
	return "no other node responds"
}

// maxAsked is how many machines are asked, one after the other.
const maxAsked = 8

// learnPeers adds what the cluster knows of the other nodes to what the settings say.
func (m *machine) learnPeers() {
	for i := range m.cluster.nodes {
		n := &m.cluster.nodes[i]
		host, _, err := net.SplitHostPort(n.HTTPAddr)
		if err != nil || n.Worker || n.Status == model.NodeLeft || m.isSelf(n) || m.isHTTP(n.HTTPAddr) {
			continue
		}
		found := peer{name: n.Name, host: host, http: n.HTTPAddr, raft: n.RaftAddr, gossip: joinPort(host, m.cfg.GossipPort)}
		at := slices.IndexFunc(m.peers, func(p peer) bool { return p.host == host })
		switch {
		case at >= 0:
			found.gossip = m.peers[at].gossip
			m.peers[at] = found
		case len(m.peers) < maxPeers:
			m.peers = append(m.peers, found)
		}
	}
}

// isSelf reports whether a node is this machine's.
func (m *machine) isSelf(n *api.Node) bool {
	if m.id != "" {
		return n.ID == m.id
	}
	return m.running && m.isHTTP(n.HTTPAddr)
}

// isHTTP reports whether others reach this machine's agent at that address.
func (m *machine) isHTTP(addr string) bool { return addr == joinPort(m.cfg.Advertise, m.cfg.HTTPPort) }

// self returns this machine's node as the cluster knows it; nil if it does not.
func (m *machine) self() *api.Node {
	for i := range m.cluster.nodes {
		if m.isSelf(&m.cluster.nodes[i]) {
			return &m.cluster.nodes[i]
		}
	}
	return nil
}

// clockSamples is how often the time is asked for: the quickest answer says most.
const clockSamples = 3

func (m *machine) compareClocks(ctx context.Context, client *api.Client) {
	for range clockSamples {
		sent := m.now()
		clock, err := client.Clock(ctx)
		received := m.now()
		if err != nil || !m.cluster.noLeader.IsZero() {
			return
		}
		took := received.Sub(sent)
		if m.cluster.ahead != nil && took/2 >= m.cluster.within {
			continue
		}
		ahead := sent.Add(took / 2).Sub(clock.Time.Time())
		if clock.Offset != nil {
			ahead -= time.Duration(*clock.Offset)
		}
		m.cluster.ahead, m.cluster.within = &ahead, took/2
	}
}

// answersHealth reports whether an agent serves there.
func answersHealth(ctx context.Context, addr string) bool {
	ctx, cancel := context.WithTimeout(ctx, dialLimit)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+addr+"/healthz", http.NoBody)
	if err != nil {
		return false
	}
	resp, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(req) // without a proxy
	if err != nil {
		return false
	}
	defer resp.Body.Close()
	return resp.StatusCode == http.StatusOK
}
