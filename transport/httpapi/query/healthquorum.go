package query

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// reachable goes by the leader's contact with a node where that is known, else by this node's own.
func (h *Health) reachable(p Peer) bool {
	i := slices.IndexFunc(h.Nodes, func(n api.Node) bool { return n.ID == p.ID })
	if i < 0 || h.Nodes[i].Measured == nil {
		return p.Reachable
	}
	return h.Nodes[i].Health == string(model.HealthOK)
}

// lostVoters names those that are out of reach.
func (h *Health) lostVoters() (names []string) {
	for _, p := range h.Peers {
		if p.Voter && !h.reachable(p) {
			names = append(names, p.Name)
		}
	}
	slices.Sort(names)
	return names
}

func (h *Health) quorum() (q api.Quorum) {
	for _, p := range h.Peers {
		if p.Voter {
			q.Voters++
		}
	}
	q.Reachable, q.Needed = q.Voters-len(h.lostVoters()), q.Voters/2+1
	q.MayFail = max(q.Reachable-q.Needed, 0)
	return q
}

func describeQuorum(q api.Quorum) string {
	return fmt.Sprintf("%d of %d voters reachable, %d needed, %d more can fail", q.Reachable, q.Voters, q.Needed, q.MayFail)
}

func (h *Health) checkLeader() api.Finding {
	f := api.Finding{Status: api.HealthDegraded, Count: 1, Advice: "try again in a moment, or query another node with --addr"}
	switch {
	case h.Leader == "":
		f.Status = api.HealthDown
		f.Text, f.Advice = h.whyNoLeader()
	case h.Behind:
		f.Text = fmt.Sprintf("node %s has not caught up with leader %s since it started, so the other checks were skipped", h.Self, h.Leader)
	case len(h.measuredServers()) == 0:
		f.Text = fmt.Sprintf("node %s is not receiving node status from leader %s", h.Self, h.Leader)
	default:
		return api.Finding{Status: api.HealthOK, Text: h.Leader + " is the leader"}
	}
	return f
}

func (h *Health) whyNoLeader() (text, advice string) {
	q, lasted := h.quorum(), h.Leaderless.Round(time.Second)
	switch {
	case q.Voters == 0 || h.Outside != "":
		return strings.TrimSuffix("node "+h.Self+" has not joined a cluster yet: "+h.Outside, ": "), "run rota doctor on the node's machine"
	case q.Reachable < q.Needed:
		return fmt.Sprintf("quorum lost, no leader for at least %s: node %s reaches %d of %d voters, %d needed; unreachable: %s",
				lasted, h.Self, q.Reachable, q.Voters, q.Needed, strings.Join(h.lostVoters(), ", ")),
			"start the unreachable nodes or fix the network; if they are permanently gone, see rota recover --help"
	}
	return fmt.Sprintf("no leader for %s, although node %s reaches %d of %d voters", lasted, h.Self, q.Reachable, q.Voters),
		"an election takes a few seconds; if this persists, run rota doctor on the nodes"
}

func (h *Health) checkQuorum() api.Finding {
	q := h.quorum()
	f := api.Finding{Status: api.HealthOK, Text: describeQuorum(q)}
	if lost := h.lostVoters(); len(lost) > 0 {
		f.Status, f.Count, f.Text = api.HealthDegraded, len(lost), f.Text+"; unreachable: "+strings.Join(lost, ", ")
	} else if q.MayFail == 0 {
		f.Status = api.HealthInfo
	}
	return f
}

func (h *Health) checkOutage() api.Finding {
	outages := h.View.Settings().Outages
	if len(outages) == 0 {
		return api.Finding{Status: api.HealthOK, Text: "no outage is recorded"}
	}
	last := outages[len(outages)-1]
	return api.Finding{Status: api.HealthInfo, Text: fmt.Sprintf("%s ago: %s", h.age(last.Until), last.Cause())}
}
