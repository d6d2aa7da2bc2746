package placement

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
)

// Explainer finds out what pending shards wait for, by a snapshot and what the caller
// knows of the nodes. It decides nothing: any node may ask. It is for one answer,
// and not safe for concurrent use.
type Explainer struct {
	view    *fsm.View
	facts   Facts
	now     model.Time
	rules   *RuleBook
	cluster *Cluster // made for the first that needs it
	usages  map[string]*usage
	causes  map[causeKey]*model.Cause
}

// NewExplainer returns an explainer of the state that v shows.
func NewExplainer(v *fsm.View, facts Facts, now model.Time) *Explainer {
	return &Explainer{view: v, facts: facts, now: now, rules: NewRuleBook(), usages: map[string]*usage{}, causes: map[causeKey]*model.Cause{}}
}

// WhyPending returns what a pending shard waits for; "" if it does not wait.
func (e *Explainer) WhyPending(s *model.Shard) string {
	run := e.view.Run(s.RunID)
	start, waits := readiness(e.view, run, s, e.now)
	switch {
	case s.State != model.ShardPending || waits == runEnds:
		return ""
	case s.Wait != nil:
		return e.view.WaitCause(s).String()
	case waits == jobPaused:
		return query.ResumeAwaited(e.view, run)
	case e.view.AwaitsUpdate(run):
		return model.WaitsForLeader
	case s.Deferred:
		return "waiting because max_parallel is reached"
	case waits == firesRetract:
		return fmt.Sprintf("waiting for %d scheduled runs to be withdrawn from their nodes", len(run.WaitsFor))
	case s.NotBefore > e.now:
		return fmt.Sprintf("%s, not before %s", s.Reason, start.Time().Format(time.RFC3339))
	case start > e.now:
		return "not due before " + start.Time().Format(time.RFC3339)
	case waits == runsBefore:
		return "waiting for an earlier run of the same job to end; it uses no pool slots until then"
	case waits == noExecutor:
		return query.NoExecutorCause(e.view, model.JobKey{Namespace: s.Namespace, Name: s.App}).String()
	}
	return cmp.Or(e.causeNoPlace(run, s).String(), model.WaitsForLeader)
}

// maxReserving bounds the work that has waited for long and is looked at.
const maxReserving = 1000

// reserveRoom reserves what the leader reserves for work that has waited for long.
func (e *Explainer) reserveRoom() {
	seen := 0
	for s := range e.view.Pending() {
		if seen++; s.Line > model.Aged(e.now) || seen > maxReserving {
			return
		}
		run := e.view.Run(s.RunID)
		start, waits := readiness(e.view, run, s, e.now)
		if waits != noObstacle || start > e.now || s.Uncut || outcomeUnplaced(e.view, run, s, e.now) != "" {
			continue
		}
		if r := e.request(run, s, start); e.cluster.Place(r) == nil {
			e.cluster.reserve(r)
		}
	}
}

func (e *Explainer) request(run *model.Run, s *model.Shard, start model.Time) *Request {
	s, rules := e.cluster.withAwaitedNode(run, s, e.rules.OfShard(e.view, run, s))
	return e.cluster.requestFor(e.view, run, s, rules, start)
}

// WhyNot explains why Place found no node; it is "" if there is one.
func (c *Cluster) WhyNot(r *Request) string {
	cause := c.whyNoPool(r)
	if cause == nil {
		cause, _ = c.whyNoNode(r)
	}
	return cause.String()
}

// whyNoNode returns why the nodes refuse a request, or nil, and a node that could take the work if it held no other.
func (c *Cluster) whyNoNode(r *Request) (*model.Cause, *candidate) {
	switch {
	case len(c.nodes) == 0:
		return &model.Cause{Kind: model.CauseNoNode, Text: "no node is ready for work"}, nil
	case !r.Rules.forServers() && !slices.ContainsFunc(c.nodes, func(n *candidate) bool { return !n.node.NoJobs }):
		return &model.Cause{Kind: model.CauseNoNode, Text: "no worker is ready for work, and the servers run no jobs (--no-jobs)"}, nil
	case r.Only != "" && c.byID[r.Only] == nil:
		return &model.Cause{Kind: model.CauseNoNode, Text: "the shard is bound to a node that is not ready"}, nil
	}
	return c.refusalOfNodes(r)
}

func (c *Cluster) refusalOfNodes(r *Request) (cause *model.Cause, busy *candidate) {
	cause = &model.Cause{Kind: model.CauseConstraint}
	var others, noRoom nodeGroups
	var full []*candidate // those that lack nothing but room
	for _, n := range c.nodes {
		f := firstRefusal(workFilters, c, n, r)
		if r.Rules != nil {
			f = cmp.Or(firstRefusal(nodeFilters, c, n, r), f)
		}
		switch f {
		case nil:
			return nil, nil
		case &workFilters[len(workFilters)-1]:
			full = append(full, n)
			noRoom.add(f.kind, f.why(c, n, r), n.node)
		default:
			others.add(f.kind, f.why(c, n, r), n.node)
		}
		if f.kind == model.CauseCapacity {
			if cause.Kind = f.kind; r.Weight <= n.node.Capacity {
				busy = cmp.Or(busy, n)
			}
		}
	}
	var reasons []string
	for _, g := range others {
		reasons = append(reasons, nodes(g.Count)+" excluded: "+g.Reason)
	}
	if len(others) == 1 && len(full) == 0 && r.Rules.failsOnlyConstraints(c, c.nodes[0], r) {
		reasons[0] = r.Rules.whyNoneMeets(c.nodes)
	}
	if len(full) > 0 {
		reasons = append(reasons, whyNoRoom(full, r))
	}
	cause.Text, cause.Nodes = strings.Join(reasons, "; "), slices.Concat(others, noRoom)
	return cause, busy
}

// failsOnlyConstraints reports whether constraints is the first node filter that a node fails. r may be nil.
func (r *Rules) failsOnlyConstraints(c *Cluster, n *candidate, request *Request) bool {
	return r != nil && admitted.pass(c, n, request) && inRegion.pass(c, n, request) && !constraints.pass(c, n, request)
}

func whyNoRoom(full []*candidate, r *Request) string {
	roomiest, largest := 0, 0
	for _, n := range full {
		roomiest, largest = max(roomiest, n.free(r.Start)), max(largest, n.node.Capacity)
	}
	if r.Weight > largest {
		return fmt.Sprintf("needs weight %d, but the largest eligible node has a capacity of %d, so it will never fit", r.Weight, largest)
	}
	return fmt.Sprintf("needs weight %d, but no eligible node has more than %d free (%s checked)", r.Weight, roomiest, nodes(len(full)))
}

func nodes(n int) string {
	if n == 1 {
		return "1 node"
	}
	return fmt.Sprintf("%d nodes", n)
}
