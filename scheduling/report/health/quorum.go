package health

import (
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

func (h *Health) describeQuorum(q api.Quorum) string {
	return h.text("%d of %d voters reachable, %d needed, %d more can fail", q.Reachable, q.Voters, q.Needed, q.MayFail)
}

func (h *Health) checkLeader() api.Finding {
	p := api.Problem{Kind: model.ProblemNodeBehind, Node: h.Self, Fix: h.text("try again in a moment, or query another node with --addr")}
	switch {
	case h.Blocked != "":
		p = api.Problem{Kind: model.ProblemUpgrade, Severity: model.SeverityDown, Text: h.Blocked}
	case h.Leader == "":
		p = api.Problem{Kind: model.EventNoLeader, Severity: model.SeverityDown, Since: h.Now.Add(-model.Duration(h.Leaderless))}
		p.Text, p.Fix = h.whyNoLeader()
	case h.Behind:
		p.Text = h.text("node %s has not caught up with leader %s since it started, so the other checks were skipped", h.Self, h.Leader)
	case len(h.measuredServers()) == 0:
		p.Text = h.text("node %s is not receiving node status from leader %s", h.Self, h.Leader)
	default:
		return api.Finding{Status: api.HealthOK, Text: h.text("%s is the leader", h.Leader)}
	}
	return wording{}.finding([]api.Problem{p}, 1)
}

func (h *Health) whyNoLeader() (text, advice string) {
	q, lasted := h.quorum(), h.Leaderless.Round(time.Second)
	switch {
	case q.Voters == 0 || h.Outside != "":
		return strings.TrimSuffix(h.text("node %s has not joined a cluster yet: %s", h.Self, h.Outside), h.text(": ")), h.text("run rota doctor on the node's machine")
	case q.Reachable < q.Needed:
		return h.text("quorum lost, no leader for at least %s: node %s reaches %d of %d voters, %d needed; unreachable: %s",
				lasted, h.Self, q.Reachable, q.Voters, q.Needed, strings.Join(h.lostVoters(), ", ")),
			h.text("start the unreachable nodes or fix the network; if they are permanently gone, see rota recover --help")
	}
	return h.text("no leader for %s, although node %s reaches %d of %d voters", lasted, h.Self, q.Reachable, q.Voters),
		h.text("an election takes a few seconds; if this persists, run rota doctor on the nodes")
}

func (h *Health) checkQuorum() api.Finding {
	q := h.quorum()
	f := api.Finding{Status: api.HealthOK, Text: h.describeQuorum(q)}
	if lost := h.lostVoters(); len(lost) > 0 {
		f.Status, f.Count, f.Text = api.HealthDegraded, len(lost), f.Text+h.text("; unreachable: %s", strings.Join(lost, ", "))
		f.Problems = []api.Problem{h.quorumProblem(lost, f.Text)}
	} else if q.MayFail == 0 {
		f.Status = api.HealthInfo
	}
	return f
}

// quorumProblem describes the loss of some voters. A voter that was taken out of use causes no node_lost, so it needs
// an alert of its own if it stays off.
func (h *Health) quorumProblem(lost []string, text string) api.Problem {
	p := api.Problem{
		Kind: model.ProblemVoterLost, Severity: model.SeverityDegraded, Text: text,
		Fix: h.text("start the unreachable servers; if a server is permanently gone, run rota node remove NAME"),
	}
	for i := range h.Nodes {
		if n := &h.Nodes[i]; slices.Contains(lost, n.Name) && n.Status.Drains() {
			p.Kind, p.Node, p.OverdueAt = model.ProblemVoterOff, n.Name, n.StatusSetAt.Add(intendedFor)
		}
	}
	return p
}

func (h *Health) checkOutage() api.Finding {
	outages := h.View.Settings().Outages
	if len(outages) == 0 {
		return api.Finding{Status: api.HealthOK, Text: h.text("no outage is recorded")}
	}
	last := outages[len(outages)-1]
	lasted := h.text("%s", last.Until.Sub(last.From).Round(time.Second))
	if last.Restarted {
		lasted = h.text("at most %s; nodes were down", lasted)
	}
	text := h.text("%s ago: the cluster had no leader from %s to %s (%s)", h.age(last.Until), last.From.Seconds(), last.Until.Seconds(), lasted)
	return api.Finding{Status: api.HealthInfo, Text: text}
}
