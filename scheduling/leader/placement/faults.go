package placement

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// sound: a node whose starts fail gets only work that no other node may take.
var sound = filter{
	kind: model.CauseNodeFaulty,
	pass: func(c *Cluster, n *candidate, r *Request) bool { return n.node.Fault == nil || !c.hasAlternative(r) },
	why: func(_ *Cluster, n *candidate, r *Request) string {
		return "processes fail to start on " + n.node.Name + ": " + n.node.Fault.ReasonFor(model.Scope{r.Job.Namespace})
	},
}

// unquarantined: so does a node on which the task could not start.
var unquarantined = filter{
	kind: model.CauseQuarantined,
	pass: func(c *Cluster, n *candidate, r *Request) bool {
		return !c.quarantinedNodes(r)[n.node.ID] || !c.hasAlternative(r)
	},
	why: func(c *Cluster, n *candidate, r *Request) string {
		return "the task is quarantined there: " + c.quarantineOf(r).On(n.node.ID, c.now).Reason
	},
}

// lookedUp is what a snapshot has found out about one request.
type lookedUp struct {
	request    *Request
	quarantine *model.Quarantine
	// alternative is the answer of hasAlternative, once it is known.
	alternative, known bool
}

// quarantineOf returns the quarantine of a request's task, or nil.
func (c *Cluster) quarantineOf(r *Request) *model.Quarantine {
	if c.last.request != r {
		c.last = lookedUp{request: r}
		if c.quarantines {
			c.last.quarantine = c.view.Quarantine(r.Job, r.Version, r.Ref.Task)
		}
	}
	return c.last.quarantine
}

// quarantinedNodes returns the IDs of the nodes on which a request's task is quarantined now.
func (c *Cluster) quarantinedNodes(r *Request) map[string]bool {
	q := c.quarantineOf(r)
	if q == nil {
		return nil
	}
	ids := c.quarantined[q]
	if ids == nil {
		ids = map[string]bool{}
		for _, n := range q.Nodes {
			if c.now < n.Until {
				ids[n.Node] = true
			}
		}
		c.quarantined[q] = ids
	}
	return ids
}

// hasAlternative reports whether a node may take the work, once it has room, on which it is not known to fail.
func (c *Cluster) hasAlternative(r *Request) bool {
	quarantined := c.quarantinedNodes(r)
	if !c.last.known {
		c.last.known = true
		c.last.alternative = slices.ContainsFunc(c.nodesFor(r), func(n *candidate) bool {
			return n.node.ID != r.failedOn && n.node.Fault == nil && !quarantined[n.node.ID] &&
				r.Weight <= n.node.Capacity && bound.pass(c, n, r)
		})
	}
	return c.last.alternative
}

// whyNotOthers returns, for the reason of a placement, on how many nodes the task is quarantined; "" if on none.
func (c *Cluster) whyNotOthers(r *Request) string {
	count := len(c.quarantinedNodes(r))
	if count == 0 {
		return ""
	}
	return "; quarantined on " + nodes(count)
}

// FindAlternatives sets Elsewhere in the reports of a batch that have a fault. The leader calls it before it proposes
// the batch: Apply cannot test constraints, and does not know which nodes are in touch.
func FindAlternatives(v *fsm.View, ready Readiness, batch *fsm.ReportAttempts) {
	var c *Cluster
	var rules *RuleBook
	for i := range batch.Reports {
		report := &batch.Reports[i]
		if report.Fault == "" {
			continue
		}
		s := v.Shard(report.RunID, report.Task, report.Shard)
		if s == nil || v.Run(s.RunID) == nil { // the shards of an old run may be removed after the run
			continue
		}
		if c == nil {
			c, rules = emptyCluster(v, batch.At), NewRuleBook()
			c.facts.Ready = ready
			c.readNodes()
		}
		run := v.Run(s.RunID)
		r := c.requestFor(v, run, s, rules.OfShard(v, run, s), batch.At)
		if r.atWorkspace && mayLeaveWorkspace(v, run, batch.Node, report) {
			r.Only = s.NodeID
		}
		r.failedOn = batch.Node
		hopeless := report.Fault == model.FaultOfTask && c.quarantineOf(r).FailsEverywhere(batch.At)
		report.Elsewhere = !hopeless && c.hasAlternative(r)
	}
}
