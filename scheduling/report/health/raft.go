package health

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/transport/api"
)

// checkLogWrite finds the nodes whose writes to the log are slow enough to delay jobs.
func (h *Health) checkLogWrite() api.Finding {
	nodes, ok := h.measuredServers(), h.text("no disk is known to be slow")
	if slowest := slowestWrite(nodes); slowest > 0 {
		ok = h.text("writes to the log take at most %s", translation.Brief(slowest))
	}
	advice := h.text("move the node's data_dir to a local SSD, or stop other programs that write to that disk")
	return wording{kind: model.ProblemSlowDisk, ok: ok, many: h.format("%d disks are slow; %s"), advice: advice}.ofNodes(nodes, func(n *api.Node) string {
		if n.Measured.LogWrite < model.SlowLogWrite {
			return ""
		}
		return h.text("the disk of node %s is slow: a write to the log takes %s, so jobs may start late", n.Name, translation.Brief(n.Measured.LogWrite))
	})
}

func slowestWrite(nodes []api.Node) (slowest model.Duration) {
	for i := range nodes {
		slowest = max(slowest, nodes[i].Measured.LogWrite)
	}
	return slowest
}

// checkElections counts the recent elections that followed the loss of a leader.
func (h *Health) checkElections() api.Finding {
	recent := h.View.Settings().ElectionsBetween(h.Now.Add(-model.ElectionWindow), h.Now.Add(model.ElectionWindow))
	if len(recent) == 0 {
		return api.Finding{Status: api.HealthOK, Text: h.text("no leader was lost in the last 10 minutes")}
	}
	latest := h.age(recent[len(recent)-1].At)
	if len(recent) < model.RepeatedElections {
		return api.Finding{Status: api.HealthOK, Text: h.text("leaders lost in the last 10 minutes: %d, most recently %s ago", len(recent), latest)}
	}
	text := h.text("repeated elections: the leader was lost %d times in the last 10 minutes, most recently %s ago", len(recent), latest)
	advice := h.text("look for restarts, overloaded machines and packet loss between the voters; to tolerate longer pauses: rota settings raft-timeout 2s")
	return wording{kind: model.ProblemElections, advice: advice}.finding([]api.Problem{{Text: text, Since: recent[0].At}}, 1)
}

// checkTimings reports Raft's timings, and the current measurements of the voters.
func (h *Health) checkTimings() api.Finding {
	s := h.View.Settings()
	voters := slices.DeleteFunc(h.measuredServers(), func(n api.Node) bool { return !n.Voter })
	var roundTrip model.Duration
	for i := range voters {
		roundTrip = max(roundTrip, voters[i].Measured.VoterRoundTrip)
	}
	f := api.Finding{Status: api.HealthOK, Text: translation.DescribeTimings(h.locale(), s)}
	if roundTrip > 0 {
		f.Text += h.text("; round trips between voters take up to %s", translation.Brief(roundTrip))
	}
	if write := slowestWrite(voters); write > model.FastLogWrite {
		f.Text += h.text("; their writes to the log take up to %s", translation.Brief(write))
	}
	if need := s.AutomaticRaftTimings(); !s.RaftTimings().Covers(need) {
		f.Status, f.Advice = api.HealthInfo, h.text("to follow the measurements again: rota settings raft-timeout auto")
		f.Text += h.text("; the measurements call for %s", need.Election)
	}
	return f
}
