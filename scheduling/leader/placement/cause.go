package placement

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
)

// maxHolders is how many of the runs that take a pool or a node's room are named.
const maxHolders = 3

// Cause returns what keeps a shard from starting that is due and pending or armed; nil if nothing is seen to.
func (e *Explainer) Cause(run *model.Run, s *model.Shard) *model.Cause {
	if cause := query.BindingPauseCause(e.view, run); cause != nil {
		return cause
	}
	if n := e.view.Node(s.Current.Node); n != nil && !e.inTouch(n) {
		cause := e.absence(n, s.Namespace)
		cause.Text = "the run was assigned to node " + n.Name + ", which is " + cause.Text
		return &cause
	}
	for blocker := range e.view.Blockers(run) {
		return e.view.InTheWay(blocker)
	}
	if s.State.Held() {
		return e.causeOnNode(s)
	}
	switch start, waits := readiness(e.view, run, s, e.now); {
	case waits == noExecutor && start <= e.now:
		return query.NoExecutorCause(e.view, model.JobKey{Namespace: s.Namespace, Name: s.App})
	case waits != noObstacle || start > e.now:
		return nil
	}
	return e.causeNoPlace(run, s)
}

func (e *Explainer) inTouch(n *model.Node) bool {
	_, ok := e.facts.Ready(n.ID)
	return ok && (e.facts.Suspect == nil || !e.facts.Suspect(n.ID))
}

// causeNoPlace is WhyNot with who takes the room, and with the nodes that would do if they were in use.
func (e *Explainer) causeNoPlace(run *model.Run, s *model.Shard) *model.Cause {
	if e.cluster == nil {
		e.cluster = NewCluster(e.view, e.facts, e.now)
		e.reserveRoom()
	}
	r := e.request(run, s, e.now)
	switch cause := e.cluster.whyNoPool(r); {
	case cause == nil && r.atWorkspace:
		return e.causeAtWorkspace(r)
	case cause == nil:
		return e.causeNoNode(r)
	case cause.Kind == model.CausePool:
		return e.usageOf("pool "+cause.Pool, e.view.Held(), func(s *model.Shard) bool {
			return slices.ContainsFunc(s.Pools, func(use model.PoolUse) bool { return use.Name == cause.Pool })
		}).addTo(cause)
	default:
		return e.usageOf("quota "+s.Namespace, e.view.Held(), func(other *model.Shard) bool { return other.Namespace == s.Namespace }).addTo(cause)
	}
}

// causeKey identifies the requests that the nodes refuse for the same reasons.
type causeKey struct {
	class     requestClass
	namespace string
	only      string
	// line is set if the room of any node is reserved.
	line model.Time
}

// causeNoNode returns why no node takes a request, or nil. It examines the nodes once for each class of requests, because
// hundreds of runs may wait for the same reason.
func (e *Explainer) causeNoNode(r *Request) *model.Cause {
	key := causeKey{class: e.cluster.classOf(r), namespace: r.Job.Namespace, only: r.Only}
	if len(e.cluster.reserved) > 0 {
		key.line = r.Line
	}
	cause, known := e.causes[key]
	if !known || len(r.Among) > 0 {
		var full *candidate
		if cause, full = e.cluster.whyNoNode(r); full != nil {
			e.usageOfNode(full.node.ID).addTo(cause)
		}
		if cause != nil {
			e.addAbsent(cause, r, full == nil)
		}
		if len(r.Among) == 0 {
			e.causes[key] = cause
		}
	}
	if cause == nil {
		return nil
	}
	return new(*cause) // the caller may change its text
}

// addAbsent adds the nodes that may take the work and are not in use. If no other may, they are the cause.
func (e *Explainer) addAbsent(cause *model.Cause, r *Request, first bool) {
	var groups nodeGroups
	for n := range e.view.Nodes() {
		if e.cluster.byID[n.ID] != nil || n.Status == model.NodeLeft || !mayEverTake(n, r.Rules, r.Weight) || !bound.pass(nil, &candidate{node: n}, r) {
			continue
		}
		why := e.absence(n, r.Job.Namespace)
		if first && len(groups) == 0 {
			cause.Kind, cause.Node, cause.By, cause.Offset = why.Kind, why.Node, why.By, why.Offset
		}
		groups.add(why.Kind, why.Text, n)
	}
	var texts []string
	for _, g := range groups {
		texts = append(texts, absentText(&g))
	}
	if first {
		texts, cause.Nodes = append(texts, cause.Text), append(groups, cause.Nodes...)
	} else {
		texts, cause.Nodes = append([]string{cause.Text}, texts...), append(cause.Nodes, groups...)
	}
	cause.Text = strings.Join(texts, "; ")
}

func absentText(g *model.NodeGroup) string {
	if g.Count == 1 {
		return "node " + g.Names[0] + " could run it, but is " + g.Reason
	}
	return nodes(g.Count) + " could run it, but each is " + g.Reason
}

// absence returns why a node gets no work, in words that follow "the node is", for a job of that namespace.
func (e *Explainer) absence(n *model.Node, namespace string) model.Cause {
	cause := model.Cause{Kind: model.CauseNodeLost, Text: "unreachable"}
	if n.Status.Drains() {
		cause = model.Cause{Kind: model.CauseDrained, By: n.StatusSetBy, Text: "set to " + string(n.Status) + model.By(n.StatusSetBy)}
	} else if n.Status == model.NodeFaulty {
		cause = model.Cause{Kind: model.CauseNodeFaulty, Text: "faulty: " + n.Fault.ReasonFor(model.Scope{namespace})}
	} else if e.facts.Fault != nil {
		if fault := e.facts.Fault(n.ID); fault != nil {
			cause = *fault
		}
	}
	cause.Node = n.Name
	return cause
}

// causeOnNode returns that the node of an armed shard has no room for it, or nil.
func (e *Explainer) causeOnNode(s *model.Shard) *model.Cause {
	n, used := e.view.Node(s.Current.Node), e.usageOfNode(s.Current.Node)
	if n == nil || used.weight+s.Weight <= n.Capacity {
		return e.causeOnExecutor(s)
	}
	return used.addTo(&model.Cause{Kind: model.CauseCapacity, Node: n.Name,
		Text: fmt.Sprintf("needs weight %d, but its node %s has %d of %d in use", s.Weight, n.Name, used.weight, n.Capacity)})
}

// causeOnExecutor returns the cause for an armed call that may be waiting for a busy executor, or nil.
func (e *Explainer) causeOnExecutor(s *model.Shard) *model.Cause {
	if s.App == "" || s.State != model.ShardArmed {
		return nil
	}
	for other := range e.view.RivalCalls(s) {
		if other.Current.Call.Executor == "" {
			continue
		}
		return &model.Cause{
			Kind: model.CauseOverlap, Runs: []string{other.RunID}, Task: s.Task, App: s.App,
			Text: fmt.Sprintf("waiting for run %s, because executor %s runs one attempt of task %s at a time", other.RunID, other.Current.Call.Executor, s.Task),
		}
	}
	return nil
}

// usage is what takes a pool, or the room of a node.
type usage struct {
	weight int
	// first has a shard of each of the first runs.
	first []*model.Shard
	more  bool
}

func (e *Explainer) usageOfNode(id string) *usage {
	return e.usageOf("node "+id, e.view.HeldBy(id), func(s *model.Shard) bool { return s.State == model.ShardRunning })
}

// usageOf looks at the shards once for each name.
func (e *Explainer) usageOf(name string, shards iter.Seq[*model.Shard], takes func(*model.Shard) bool) *usage {
	if u := e.usages[name]; u != nil {
		return u
	}
	u := &usage{}
	for s := range shards {
		if !takes(s) {
			continue
		}
		u.weight += s.Weight
		switch {
		case slices.ContainsFunc(u.first, func(other *model.Shard) bool { return other.RunID == s.RunID }):
		case len(u.first) < maxHolders:
			u.first = append(u.first, s)
		default:
			u.more = true
		}
	}
	e.usages[name] = u
	return u
}

func (u *usage) addTo(cause *model.Cause) *model.Cause {
	var names []string
	for _, s := range u.first {
		cause.Runs = append(cause.Runs, s.RunID)
		names = append(names, model.Holder(s.JobKey(), s.RunID))
	}
	if u.more {
		names = append(names, "and others")
	}
	if len(names) > 0 {
		cause.Text += model.HeldBy + strings.Join(names, ", ")
	}
	return cause
}

// nodeGroups counts nodes by what keeps them from some work.
type nodeGroups []model.NodeGroup

func (groups *nodeGroups) add(kind, reason string, n *model.Node) {
	i := slices.IndexFunc(*groups, func(g model.NodeGroup) bool { return g.Reason == reason })
	if i < 0 {
		i, *groups = len(*groups), append(*groups, model.NodeGroup{Kind: kind, Reason: reason})
	}
	g := &(*groups)[i]
	if g.Count++; g.Count <= model.MaxCauseItems {
		g.Names = append(g.Names, n.Name)
	}
}
