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

// strangers records the nodes of other clusters that gossip has encountered. They are rejected, because two clusters that
// added each other's nodes would compete for them, and one cluster's log would be lost. It is safe for concurrent use.
type strangers struct {
	mu sync.Mutex
	at map[string]Member // keyed by gossip address
}

// maxStrangers limits how many nodes of other clusters are remembered. At the limit, all of them are forgotten.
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

// forget deletes the record for an address that now belongs to a node of this cluster.
func (s *strangers) forget(addr string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.at, addr)
}

// among returns the recorded nodes of other clusters that have one of the given gossip addresses.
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

// areStrangers reports whether a and b are the IDs of different clusters. A node without a cluster ID may join any.
func areStrangers(a, b string) bool { return a != "" && b != "" && a != b }

// refuseStranger returns ErrOtherCluster if n belongs to a different cluster, and logs a throttled warning.
func (d *delegate) refuseStranger(n *memberlist.Node) error {
	said, err := decodeMeta(n.Meta)
	if err != nil {
		return nil // NotifyAlive rejects invalid metadata
	}
	d.mu.Lock()
	own := d.said
	d.mu.Unlock()
	if !areStrangers(own.Cluster, said.Cluster) {
		return nil
	}
	if m, ok := d.table.get(n.Name); ok && m.Status == StatusAlive { // it has joined the other cluster since it was accepted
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

// otherCluster returns an ErrOtherCluster that names both clusters and the remedy.
func otherCluster(own string, m Member) error {
	return fmt.Errorf("%w: this node belongs to cluster %s, but node %s at %s belongs to cluster %s: remove its address from --join; "+
		"to move this node into the other cluster, stop it, empty its data directory and start it again", ErrOtherCluster, own, m.Name, m.Addr, m.Cluster)
}

// NotifyMerge implements memberlist.MergeDelegate. It is called before another node's member list is merged, and an
// error rejects the whole list.
func (d *delegate) NotifyMerge(peers []*memberlist.Node) error {
	var refusal error
	for _, n := range peers {
		if n.State == memberlist.StateAlive {
			refusal = cmp.Or(refusal, d.refuseStranger(n)) // do not stop, so that all nodes of other clusters are recorded
		}
	}
	return refusal
}

// misplaced returns ErrOtherCluster if this node is its cluster's only server and a join address belongs to another
// cluster. It is called once all known join addresses have been tried, and again if DNS later returns more. If the
// cluster has other servers, there is no error, because they may be down and their addresses reassigned.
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
