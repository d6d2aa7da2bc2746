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
	ready, unused := 0, ""
	for i := range h.Nodes {
		if n := &h.Nodes[i]; n.Status == model.NodeReady {
			ready++
		} else if n.Status.Drains() || n.Status == model.NodeFaulty {
			unused += fmt.Sprintf("; %s: %s", n.Name, n.Status)
		}
	}
	if awaited := h.awaitedNodes(); len(awaited) > 0 {
		return h.withAwaited(awaited)
	}
	f := wording{
		ok: fmt.Sprintf("%d ready%s", ready, unused), many: "nodes are unhealthy",
		advice: "run rota doctor on its machine; if that is gone for good: rota node remove NAME",
	}.ofNodes(h.Nodes, h.nodeProblem)
	if f.Count == 0 && ready == 0 {
		return wording{advice: "rota nodes shows who took them out of use"}.finding([]api.Problem{{Text: "no node is ready for work" + unused}}, 1)
	}
	return f
}

func (h *Health) nodeProblem(n *api.Node) string {
	contact := ""
	if n.LastContact != 0 {
		contact = fmt.Sprintf(", last heartbeat %s ago", h.age(n.LastContact))
	}
	switch {
	case n.Status == model.NodeDown:
		return "node " + n.Name + " is down" + contact
	case n.Status == model.NodeSuspect:
		return "node " + n.Name + " is out of reach" + contact
	case len(n.Namesakes) > 0:
		return "the name of node " + n.Name + " is also used at " + strings.Join(n.Namesakes, ", ")
	}
	return ""
}

// checkStarts finds the nodes in use whose probes fail, also those that may not be marked as faulty.
func (h *Health) checkStarts() api.Finding {
	ok := "no node is known to fail them"
	if tasks := sumOf(h.Nodes, func(n *api.Node) int { return n.Quarantined }); tasks > 0 {
		ok += fmt.Sprintf("; quarantines of tasks: %d, see rota nodes", tasks)
	}
	return wording{
		ok: ok, many: "nodes cannot start work", advice: "rota nodes NAME shows the proof; mend its machine, and a probe brings it back",
	}.ofNodes(h.Nodes, func(n *api.Node) string {
		switch {
		case !n.StartsFail():
			return ""
		case n.SetStatus == model.NodeFaulty:
			return "node " + n.Name + " is faulty: " + n.Fault.Reason
		}
		return "starts fail on node " + n.Name + ", which stays in use for what no other node may take: " + n.Fault.Reason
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
		ok: "no replica is known to differ", many: "nodes report a difference", advice: "the log of that node says what to do",
	}.ofNodes(h.measured(), func(n *api.Node) string {
		if !n.Measured.StateDiffers {
			return ""
		}
		return "the state of node " + n.Name + " differs from that of other nodes"
	})
}

// checkClocks compares each wall clock with most others, as the leader does, and those with cluster time.
func (h *Health) checkClocks() api.Finding {
	nodes := h.measured()
	offsets := make([]model.Duration, len(nodes))
	for i := range nodes {
		offsets[i] = nodes[i].Measured.ClockOffset
	}
	reference, agreed := model.MostClocks(offsets, len(offsets))
	name := "the others"
	if !agreed {
		reference, name = 0, "cluster time"
	}
	if max(reference, -reference) > model.ClockWrong {
		text := "cluster time, by which jobs start, is " + aheadOrBehind(-reference) + " the clocks of most nodes"
		return wording{advice: "see rota clock, and put it right with rota clock set"}.finding([]api.Problem{{Text: text}}, 1)
	}
	spread := time.Duration(slices.Max(offsets) - slices.Min(offsets))
	return wording{
		ok: fmt.Sprintf("within %dms of each other", spread.Milliseconds()+1), many: "clocks are off", advice: "see to the time synchronisation of its machine",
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
		ok: "none is nearly full", many: "disks are nearly full", advice: "make room in the file system of its data dir: the node stops when that is full",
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
			text += ", output of jobs is not stored"
		}
		return text
	})
}

func (h *Health) checkBackups() api.Finding {
	f := wording{many: "nodes write no backups", advice: "see to the folder of its backup block; the node tries again by itself"}.
		ofNodes(h.measured(), func(n *api.Node) string {
			if n.Measured.BackupError == "" {
				return ""
			}
			return "the backup of node " + n.Name + " fails: " + n.Measured.BackupError
		})
	if f.Count > 0 {
		return f
	}
	f.Status, f.Text = api.HealthInfo, "none is configured on the nodes that report it"
	var newest model.Time
	for _, p := range h.Peers {
		switch b := p.Backups; {
		case b == nil || !b.Configured:
		case b.Last > newest:
			newest, f.Status, f.Text = b.Last, api.HealthOK, fmt.Sprintf("the newest is %s old, on node %s", h.age(b.Last), p.Name)
		case newest == 0:
			f.Text = "node " + p.Name + " is writing its first"
		}
	}
	return f
}
