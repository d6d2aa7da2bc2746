package query

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// measured returns the nodes that have reported to the leader lately.
func (h *Health) measured() []api.Node {
	return slices.DeleteFunc(slices.Clone(h.Nodes), func(n api.Node) bool { return n.Measured == nil })
}

// measuredServers is measured without the workers, for the checks of replicas, Raft and backups.
func (h *Health) measuredServers() (servers []api.Node) {
	for i := range h.Nodes {
		if n := &h.Nodes[i]; n.Measured != nil && !n.Worker {
			servers = append(servers, *n)
		}
	}
	return servers
}

// ofNodes returns the result of a check of each node. problem returns "" if there is none.
func (w wording) ofNodes(nodes []api.Node, problem func(*api.Node) string) api.Finding {
	var found []api.Problem
	for i := range nodes {
		if text := problem(&nodes[i]); text != "" {
			found = append(found, api.Problem{Node: nodes[i].Name, Text: text})
		}
	}
	return w.finding(found, len(found))
}

// checkNodes leaves out nodes that were taken out of use: they may be switched off.
func (h *Health) checkNodes() api.Finding {
	var all, workers api.NodeTotals
	unused, runsJobs := "", false
	for i := range h.Nodes {
		n := &h.Nodes[i]
		countNode(&all, n)
		runsJobs = runsJobs || n.Status == model.NodeReady && !n.NoJobs
		if n.Worker {
			countNode(&workers, n)
		} else if n.Status.Drains() || n.Status == model.NodeFaulty {
			unused += fmt.Sprintf("; %s: %s", n.Name, n.Status)
		}
	}
	if workers.Nodes > 0 {
		unused += "; workers: " + workers.Statuses()
	}
	if awaited := h.awaitedNodes(); len(awaited) > 0 {
		return h.withAwaited(awaited)
	}
	w := wording{
		ok: fmt.Sprintf("%d ready%s", all.Ready, unused), many: "nodes are unhealthy",
		advice: "run rota doctor on the node's machine; if the machine is permanently gone, run rota node remove NAME",
	}
	if workers.Unreachable > 0 {
		w.advice = "list them with rota nodes --attention; " + w.advice
	}
	f := w.finding(h.nodeProblems(nil))
	if f.Count == 0 && !runsJobs {
		return wording{advice: "run rota nodes to see the status of each node and who set it"}.finding([]api.Problem{{Text: "no node is ready for work" + unused}}, 1)
	}
	return f
}

func (h *Health) nodeProblem(n *api.Node) string {
	contact := ""
	if n.LastContact != 0 {
		contact = fmt.Sprintf(", last heartbeat %s ago", h.age(n.LastContact))
	}
	return describeNodeProblem(n, contact)
}

// describeNodeProblem returns the problem of a node, or "". contact describes its last heartbeat.
func describeNodeProblem(n *api.Node, contact string) string {
	switch {
	case n.Status == model.NodeDown:
		return "node " + n.Name + " is down" + contact
	case n.Status == model.NodeSuspect:
		return "node " + n.Name + " is unreachable" + contact
	case len(n.Namesakes) > 0:
		return "the name of node " + n.Name + " is also used at " + strings.Join(n.Namesakes, ", ")
	}
	return ""
}

// checkStarts finds the nodes in use whose probes fail, also those that may not be marked as faulty.
func (h *Health) checkStarts() api.Finding {
	ok := "no node is known to have trouble starting processes"
	if tasks := sumOf(h.Nodes, func(n *api.Node) int { return n.Quarantined }); tasks > 0 {
		ok += fmt.Sprintf("; quarantined tasks: %d (see rota nodes)", tasks)
	}
	return wording{
		ok: ok, many: "nodes cannot start work", advice: "see rota nodes NAME for the error and fix the machine; the node returns to service after a successful probe",
	}.ofNodes(h.Nodes, func(n *api.Node) string {
		switch {
		case !n.StartsFail():
			return ""
		case n.SetStatus == model.NodeFaulty:
			return "node " + n.Name + " is faulty: " + n.Fault.Reason
		}
		return "processes fail to start on node " + n.Name + ", which now gets only work that no other node can run: " + n.Fault.Reason
	})
}

func sumOf(nodes []api.Node, count func(*api.Node) int) (sum int) {
	for i := range nodes {
		sum += count(&nodes[i])
	}
	return sum
}

func (h *Health) checkState() api.Finding {
	return wording{
		ok: "no replica is known to differ", many: "nodes report a difference", advice: "see that node's log for instructions",
	}.ofNodes(h.measuredServers(), func(n *api.Node) string {
		if !n.Measured.StateDiffers {
			return ""
		}
		return "the state of node " + n.Name + " differs from that of other nodes"
	})
}

// checkClocks compares each wall clock with those of most servers, as the leader does, and those with cluster time.
func (h *Health) checkClocks() api.Finding {
	nodes := h.measured()
	offsets := make([]model.Duration, len(nodes))
	var ofServers []model.Duration
	for i := range nodes {
		if offsets[i] = nodes[i].Measured.ClockOffset; !nodes[i].Worker {
			ofServers = append(ofServers, offsets[i])
		}
	}
	reference, agreed := model.MostClocks(ofServers, len(ofServers))
	name := "the other clocks"
	if !agreed {
		reference, name = 0, "cluster time"
	}
	if max(reference, -reference) > model.ClockWrong {
		text := "cluster time, which schedules follow, is " + aheadOrBehind(-reference) + " the clocks of most nodes"
		return wording{advice: "see rota clock, and correct the time with rota clock set"}.finding([]api.Problem{{Text: text}}, 1)
	}
	spread := time.Duration(slices.Max(offsets) - slices.Min(offsets))
	return wording{
		ok: fmt.Sprintf("within %dms of each other", spread.Milliseconds()+1), many: "clocks are out of sync", advice: "check time synchronization (NTP) on the node's machine",
	}.ofNodes(nodes, func(n *api.Node) string {
		off := n.Measured.ClockOffset - reference
		if max(off, -off) <= model.ClocksAgree {
			return ""
		}
		return fmt.Sprintf("the clock of node %s is %s %s", n.Name, aheadOrBehind(off), name)
	})
}

func aheadOrBehind(ahead model.Duration) string {
	text := time.Duration(ahead).Abs().Round(100 * time.Millisecond).String()
	if ahead > 0 {
		return text + " ahead of"
	}
	return text + " behind"
}

func (h *Health) checkDisks() api.Finding {
	return wording{
		ok: "no disk is nearly full", many: "disks are nearly full", advice: "free up space on the file system of the node's data directory; the node stops when it is full",
	}.ofNodes(h.measured(), func(n *api.Node) string {
		m := n.Measured
		if !m.DiskNearlyFull && !m.OutputCut {
			return ""
		}
		free := fmt.Sprintf("%d of %d MiB", m.DiskAvailable>>20, m.DiskTotal>>20)
		if m.InodesTotal > 0 && float64(m.InodesAvailable)/float64(m.InodesTotal) < float64(m.DiskAvailable)/float64(m.DiskTotal) {
			free = fmt.Sprintf("%d of %d inodes", m.InodesAvailable, m.InodesTotal)
		}
		text := fmt.Sprintf("the disk of node %s is nearly full: %s free", n.Name, free)
		if m.OutputCut {
			text += "; job output is not being stored"
		}
		return text
	})
}

func (h *Health) checkBackups() api.Finding {
	f := wording{many: "nodes cannot write backups", advice: "check the directory in the node's backup block; the node retries automatically"}.
		ofNodes(h.measuredServers(), func(n *api.Node) string {
			if n.Measured.BackupError == "" {
				return ""
			}
			return "the latest backup on node " + n.Name + " failed: " + n.Measured.BackupError
		})
	if f.Count > 0 {
		return f
	}
	f.Status, f.Text = api.HealthInfo, "no node reports that automatic backups are configured"
	var newest model.Time
	for _, p := range h.Peers {
		switch b := p.Backups; {
		case b == nil || !b.Configured:
		case b.Last > newest:
			newest, f.Status, f.Text = b.Last, api.HealthOK, fmt.Sprintf("the newest backup is %s old, on node %s", h.age(b.Last), p.Name)
		case newest == 0:
			f.Text = "node " + p.Name + " is writing its first backup"
		}
	}
	return f
}
