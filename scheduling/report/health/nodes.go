package health

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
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

// checkNodes reports the nodes that are lost, that fail every job, or that stay out of service.
func (h *Health) checkNodes() api.Finding {
	f := h.checkContact()
	if f.Count > 0 && f.Problems[0].Kind == model.ProblemNoReadyNode { // it covers the nodes that are out of service
		return f
	}
	use := h.atMostEvery(often, model.ProblemNodeOutOfService, func() api.Finding {
		c := h.collector()
		h.addFailingNodes(c)
		h.addNodesOutOfService(c, f.Problems)
		return c.finding("")
	})
	switch {
	case len(use.Problems) == 0:
		return f
	case f.Count == 0 && use.Count == 0: // information adds to the totals instead of replacing them
		use.Text = f.Text + h.text("; ") + use.Text
		return use
	}
	w := wording{many: h.format("%d nodes are unhealthy; %s")}
	merged := w.finding(slices.Concat(f.Problems, use.Problems), f.Count+use.Count)
	merged.Omitted = use.Omitted
	return merged
}

// checkContact leaves out nodes that were taken out of use: they may be switched off.
func (h *Health) checkContact() api.Finding {
	var all, workers api.NodeTotals
	unused, runsJobs, lastChange := "", false, model.Time(0)
	for i := range h.Nodes {
		n := &h.Nodes[i]
		scan.CountNode(&all, n)
		lastChange = max(lastChange, n.StatusSetAt, n.JoinedAt)
		runsJobs = runsJobs || n.Status == model.NodeReady && !n.NoJobs
		if n.Worker {
			scan.CountNode(&workers, n)
		} else if n.Status.Drains() || n.Status == model.NodeFaulty {
			unused += h.text("; %s: %s", n.Name, h.statusName(n.Status))
		}
	}
	if workers.Nodes > 0 {
		unused += h.text("; workers: %s", h.describeTotals(&workers))
	}
	unused += h.describeUnreportedLossWait()
	w := wording{
		kind: model.EventNodeLost,
		ok:   h.text("%d ready%s", all.Ready, unused), many: h.format("%d nodes are unhealthy; %s"),
		advice: h.text("run rota doctor on the node's machine; if the machine is permanently gone, run rota node remove NAME"),
	}
	if workers.Unreachable > 0 {
		w.advice = h.text("list them with rota nodes --attention; ") + w.advice
	}
	awaited := h.awaitedNodes()
	if len(awaited) > 0 {
		w.advice = h.text("bring the node back; if its machine is off, run: rota node confirm-dead %s", awaited[0].Node)
	}
	f := w.finding(h.nodeProblems(awaited))
	if f.Count == 0 && !runsJobs && len(h.Nodes) > 0 {
		p := api.Problem{Kind: model.ProblemNoReadyNode, Text: h.text("no node is ready for work") + unused, Since: lastChange, OverdueAt: lastChange.Add(intendedFor)}
		return wording{advice: h.text("run rota nodes to see the status of each node and who set it")}.finding([]api.Problem{p}, 1)
	}
	return f
}

// statusName translates the status of a node that is out of use.
func (h *Health) statusName(status model.NodeStatus) string {
	return cmp.Or(map[model.NodeStatus]string{
		model.NodeDraining: h.text("draining"), model.NodeMaintenance: h.text("maintenance"),
		model.NodeStandby: h.text("standby"), model.NodeFaulty: h.text("faulty"),
	}[status], string(status))
}

// describeTotals counts nodes by status, as NodeTotals.Statuses does in English.
func (h *Health) describeTotals(t *api.NodeTotals) string {
	text := h.text("%d ready", t.Ready)
	add := func(count int, part string) {
		if count > 0 {
			text += h.text(", ") + part
		}
	}
	add(t.Unreachable, h.text("%d unreachable", t.Unreachable))
	add(t.Faulty, h.text("%d faulty", t.Faulty))
	add(t.OutOfUse, h.text("%d out of use", t.OutOfUse))
	add(t.Left, h.text("%d left", t.Left))
	return text
}

// nodeProblem returns the problem of a node, if it has one.
func (h *Health) nodeProblem(n *api.Node) (api.Problem, bool) {
	p := api.Problem{Node: n.Name, Since: n.LastContact}
	switch {
	case n.Status == model.NodeDown:
		p.Text = h.text("node %s is down", n.Name) + h.describeContact(n) + h.describeLossWait(n.Name)
	case n.Status == model.NodeSuspect:
		p.Text = h.text("node %s is unreachable", n.Name) + h.describeContact(n) + h.describeLossWait(n.Name)
	case len(n.Namesakes) > 0:
		p.Kind, p.Since, p.Text = model.ProblemNameConflict, 0, h.text("the name of node %s is also used at %s", n.Name, strings.Join(n.Namesakes, ", "))
	}
	return p, p.Text != ""
}

func (h *Health) describeContact(n *api.Node) string {
	switch {
	case n.LastContact == 0:
		return ""
	case h.forAlerts:
		return alertOfContact(n)
	}
	return h.text(", last heartbeat %s ago", h.age(n.LastContact))
}

// checkStarts finds the nodes in use whose probes fail, also those that may not be marked as faulty.
func (h *Health) checkStarts() api.Finding {
	ok := h.text("no node is known to have trouble starting processes")
	tasks := 0
	for i := range h.Nodes {
		tasks += h.Nodes[i].Quarantined
	}
	if tasks > 0 {
		ok += h.text("; quarantined tasks: %d (see rota nodes)", tasks)
	}
	return wording{
		kind: model.EventNodeFaulty,
		ok:   ok, many: h.format("%d nodes cannot start work; %s"), advice: h.text("see rota nodes NAME for the error and fix the machine; the node returns to service after a successful probe"),
	}.ofNodes(h.Nodes, func(n *api.Node) string {
		switch {
		case !n.StartsFail():
			return ""
		case n.SetStatus == model.NodeFaulty:
			return h.text("node %s is faulty: %s", n.Name, n.Fault.Reason)
		}
		return h.text("processes fail to start on node %s, which now gets only work that no other node can run: %s", n.Name, n.Fault.Reason)
	})
}

func (h *Health) checkState() api.Finding {
	return wording{
		kind: model.ProblemStateDiffers,
		ok:   h.text("no replica is known to differ"), many: h.format("%d nodes report a difference; %s"), advice: h.text("see that node's log for instructions"),
	}.ofNodes(h.measuredServers(), func(n *api.Node) string {
		if !n.Measured.StateDiffers {
			return ""
		}
		return h.text("the state of node %s differs from that of other nodes", n.Name)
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
	name := h.text("the other clocks")
	if !agreed {
		reference, name = 0, h.text("cluster time")
	}
	if max(reference, -reference) > model.ClockWrong {
		text := h.text("cluster time, which schedules follow, is %s the clocks of most nodes", h.aheadOrBehind(-reference))
		return wording{kind: model.EventClockOff, advice: h.text("see rota clock, and correct the time with rota clock set")}.finding([]api.Problem{{Text: text}}, 1)
	}
	spread := time.Duration(slices.Max(offsets) - slices.Min(offsets))
	return wording{
		kind: model.EventClockOff,
		ok:   h.text("within %dms of each other", spread.Milliseconds()+1), many: h.format("%d clocks are out of sync; %s"), advice: h.text("check time synchronization (NTP) on the node's machine"),
	}.ofNodes(nodes, func(n *api.Node) string {
		off := n.Measured.ClockOffset - reference
		if max(off, -off) <= model.ClocksAgree {
			return ""
		}
		return h.text("the clock of node %s is %s %s", n.Name, h.aheadOrBehind(off), name)
	})
}

func (h *Health) aheadOrBehind(ahead model.Duration) string {
	amount := time.Duration(ahead).Abs().Round(100 * time.Millisecond)
	if ahead > 0 {
		return h.text("%s ahead of", amount)
	}
	return h.text("%s behind", amount)
}

func (h *Health) checkDisks() api.Finding {
	return wording{
		kind: model.EventDiskFull,
		ok:   h.text("no disk is nearly full"), many: h.format("%d disks are nearly full; %s"),
		advice: h.text("free up space on the file system of the node's data directory; the node stops when it is full"),
	}.ofNodes(h.measured(), func(n *api.Node) string {
		m := n.Measured
		if !m.DiskNearlyFull && !m.OutputCut {
			return ""
		}
		free := h.text("%d of %d MiB", m.DiskAvailable>>20, m.DiskTotal>>20)
		if m.InodesTotal > 0 && float64(m.InodesAvailable)/float64(m.InodesTotal) < float64(m.DiskAvailable)/float64(m.DiskTotal) {
			free = h.text("%d of %d inodes", m.InodesAvailable, m.InodesTotal)
		}
		text := h.text("the disk of node %s is nearly full: %s free", n.Name, free)
		if m.OutputCut {
			text += h.text("; job output is not being stored")
		}
		return text
	})
}

func (h *Health) checkBackups() api.Finding {
	f := wording{
		kind: model.ProblemBackup, many: h.format("%d nodes cannot write backups; %s"),
		advice: h.text("check the directory in the node's backup block; the node retries automatically"),
	}.
		ofNodes(h.measuredServers(), func(n *api.Node) string {
			if n.Measured.BackupError == "" {
				return ""
			}
			return h.text("the latest backup on node %s failed: %s", n.Name, n.Measured.BackupError)
		})
	if f.Count > 0 {
		return f
	}
	f.Status, f.Text = api.HealthInfo, h.text("no node reports that automatic backups are configured")
	var newest model.Time
	for _, p := range h.Peers {
		switch b := p.Backups; {
		case b == nil || !b.Configured:
		case b.Last > newest:
			newest, f.Status, f.Text = b.Last, api.HealthOK, h.text("the newest backup is %s old, on node %s", h.age(b.Last), p.Name)
		case newest == 0:
			f.Text = h.text("node %s is writing its first backup", p.Name)
		}
	}
	return f
}
