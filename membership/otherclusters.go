package membership

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

// strangers are the nodes of other clusters that gossip has met. Each is kept out: two
// clusters that took each other's nodes would fight over them, and the log of one would be
// lost. Safe for concurrent use.
type strangers struct {
	mu sync.Mutex
	at map[string]Member // by gossip address
}

// maxStrangers bounds what is remembered; past it, it is emptied.
const maxStrangers = 128

// note remembers a node of another cluster.
func (s *strangers) note(m Member) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.at == nil || len(s.at) >= maxStrangers {
		s.at = make(map[string]Member)
	}
	s.at[m.Addr] = m
}

// forget drops what was noted of an address at which a node of this cluster is now.
func (s *strangers) forget(addr string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.at, addr)
}

// among returns the strangers at the given addresses.
func (s *strangers) among(addrs []string) []Member {
	s.mu.Lock()
	defer s.mu.Unlock()
	var found []Member
	for _, addr := range slices.Sorted(maps.Keys(s.at)) {
		if slices.Contains(addrs, addr) {
			found = append(found, s.at[addr])
		}
	}
	return found
}

// areStrangers reports whether two nodes belong to different clusters. One that is in none may join any.
func areStrangers(a, b string) bool { return a != "" && b != "" && a != b }

// refuseStranger returns ErrOtherCluster for a node of another cluster than this node's, and
// says so in the log now and then.
func (d *delegate) refuseStranger(n *memberlist.Node) error {
	said, err := decodeMeta(n.Meta)
	if err != nil {
		return nil // NotifyAlive refuses it for that
	}
	d.mu.Lock()
	own := d.said
	d.mu.Unlock()
	if !areStrangers(own.Cluster, said.Cluster) {
		return nil
	}
	if m, ok := d.table.get(n.Name); ok && m.Status == StatusAlive { // from before it belonged there
		d.table.gone(n.Name, time.Now())
	}
	m := Member{ID: n.Name, Name: said.Name, Addr: n.Address(), Attributes: said.Attributes}
	d.strangers.note(m)
	if d.shouldLogClash(said.Cluster, time.Now()) {
		d.log.Warn("ignoring a node of another cluster; if this is unexpected, correct --join on that node, or on the nodes that list its address",
			"name", m.Name, "address", m.Addr, "its_cluster", m.Cluster, "cluster", own.Cluster)
	}
	return otherCluster(own.Cluster, m)
}

// otherCluster names both clusters, and what to do.
func otherCluster(own string, m Member) error {
	return fmt.Errorf("%w: this node belongs to cluster %s, but node %s at %s belongs to cluster %s: remove its address from --join; "+
		"to move this node into the other cluster, stop it, empty its data directory and start it again", ErrOtherCluster, own, m.Name, m.Addr, m.Cluster)
}

// NotifyMerge is part of memberlist.MergeDelegate: it comes before the members of another node
// are taken, and an error keeps all of them out.
func (d *delegate) NotifyMerge(peers []*memberlist.Node) error {
	var refusal error
	for _, n := range peers {
		if n.State == memberlist.StateAlive {
			refusal = cmp.Or(refusal, d.refuseStranger(n)) // each is noted
		}
	}
	return refusal
}

// misplaced returns ErrOtherCluster if this node was started to join another cluster than its
// own: the members that it is to join through belong to that one. It is asked once all that DNS
// knows have been tried, and again if DNS names the rest later. A node whose cluster has others
// goes on: they may be down with it, and the addresses have been given to other machines.
func (g *Gossip) misplaced(seeds []string) error {
	foreign := g.local.strangers.among(seeds)
	if len(foreign) == 0 || !g.cfg.Alone {
		return nil
	}
	own := g.Self()
	company := slices.ContainsFunc(g.Members(), func(m Member) bool { return m.ID != own.ID && m.Status == StatusAlive })
	if company {
		return nil
	}
	return otherCluster(own.Cluster, foreign[0])
}
