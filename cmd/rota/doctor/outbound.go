package doctor

import (
	"context"
	"fmt"
	"strings"
	"sync"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

// tried is what the ports of another machine have answered.
type tried struct {
	peer
	met [3]transport.Reach // HTTP, Raft, gossip
}

func (t *tried) ports() [3]string { return [3]string{t.http, t.raft, t.gossip} }

// all reports whether every port has answered so.
func (t *tried) all(r transport.Reach) bool { return t.met == [3]transport.Reach{r, r, r} }

// where lists the ports that have answered so.
func (t *tried) where(r transport.Reach) string {
	var list []string
	for i, met := range t.met {
		if met == r {
			list = append(list, t.ports()[i][strings.LastIndexByte(t.ports()[i], ':')+1:])
		}
	}
	return strings.Join(list, ", ")
}

// checkOthers looks whether this machine reaches the others. By UDP that cannot be told from here: no
// answer is as good as any. The way back has it.
func checkOthers(ctx context.Context, m *machine) []Finding {
	if m.isAlone() {
		return []Finding{ok("none: this node is a single-node cluster")}
	}
	var found []Finding
	for _, seed := range m.unresolved {
		found = append(found, fail("check join in "+m.file+", /etc/hosts and DNS", "%s does not resolve to an address: %v", seed.Name, seed.Err))
	}
	if len(m.peers) == 0 && len(found) == 0 {
		return []Finding{warn(fmt.Sprintf("set join = [%q] in %s", "ADDRESS", m.file), "the settings list no other node through which to join the cluster")}
	}
	all := make([]tried, len(m.peers))
	var tries sync.WaitGroup
	for i, p := range m.peers {
		all[i].peer = p
		for j, addr := range all[i].ports() {
			tries.Go(func() { all[i].met[j] = transport.TryPort(ctx, m.dial, addr) })
		}
	}
	tries.Wait()
	var reached []string
	for i := range all {
		switch {
		case !all[i].all(transport.ReachOpen):
			found = append(found, m.unreached(&all[i]))
		case m.back()[i].hangs(): // the kernel takes connections for a program that does nothing
			found = append(found, warn("journalctl -u rota -n 50, on "+all[i].name, "%s accepts connections but does not respond: its agent is hung, or its machine is overloaded", all[i].name))
		default:
			reached = append(reached, all[i].name)
		}
	}
	if len(reached) > 0 {
		found = append([]Finding{ok("this machine reaches %s", strings.Join(reached, ", "))}, found...)
	}
	return found
}

// nodeAt returns the node that the cluster has at an address; nil if it knows none.
func (m *machine) nodeAt(addr string) *api.Node {
	for i := range m.cluster.nodes {
		if n := &m.cluster.nodes[i]; n.HTTPAddr == addr && n.Status != model.NodeLeft {
			return n
		}
	}
	return nil
}

// unreached says what is wrong with the way to another machine.
func (m *machine) unreached(t *tried) Finding {
	open := fmt.Sprintf("allow %s/tcp and %d/udp in the firewall of %s and in any firewall on the route", t.where(transport.ReachSilent), m.cfg.GossipPort, t.host)
	n := m.nodeAt(t.http)
	isDown := n != nil && !isLive(n)
	switch {
	case n == nil && m.isAdmitted() && t.where(transport.ReachOpen) == "":
		return warn("remove it from join in "+m.file+", unless it is still going to join", "%s does not respond, and is not a member of the cluster", t.name)
	case t.all(transport.ReachRefused):
		return warn("systemctl start rota, on "+t.name, "%s is reachable, but no agent is running on it", t.name)
	case t.all(transport.ReachSilent) && isDown:
		return warn("start that machine, or remove it: rota node remove "+t.name, "%s does not respond, and the cluster reports it as down", t.name)
	case t.all(transport.ReachSilent):
		return fail(open, "%s does not respond: it is off, or a firewall drops the traffic", t.name)
	case t.all(transport.ReachNoRoute):
		return fail("check \"ip route get "+t.host+"\", and the firewalls", "there is no route to %s", t.name)
	case t.where(transport.ReachSilent) != "":
		return fail(open, "%s responds, but not on port %s: a firewall drops the traffic", t.name, t.where(transport.ReachSilent))
	case t.where(transport.ReachRefused) != "":
		return fail("compare the ports in its settings with this machine's, and check its firewall",
			"%s refuses connections to port %s, but accepts them on other ports", t.name, t.where(transport.ReachRefused))
	}
	return fail("", "connections to %s: HTTP %s, Raft %s, gossip %s", t.name, t.met[0], t.met[1], t.met[2])
}
