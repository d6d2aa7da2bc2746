package placement

import (
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Readiness returns which incarnation of a node work may be armed for.
type Readiness func(node string) (incarnation uint64, ok bool)

// Latency is the round trip between two regions, as far as it is known.
type Latency func(from, to string) (rtt time.Duration, known bool)

// Facts are what a snapshot shows beside the store: what only the node that
// decides knows. Fields that are nil know nothing; Ready must be set.
type Facts struct {
	Ready   Readiness
	Latency Latency
	// Load is what a node said of its machine lately.
	Load func(node string) (model.NodeLoad, bool)
	// Suspect reports that a node is to get work only where no other can take it.
	Suspect func(node string) bool
	// Fault returns what is wrong with a node that is not Ready, if more is known than that.
	Fault func(node string) *model.Cause
	// LastContact returns how long ago a node was heard of.
	LastContact func(node string) time.Duration
}

// condition holds the facts about one node that decide whether it is chosen.
type condition struct {
	health
	// load is what the node has measured, and utilisation summarizes it; see [model.NodeLoad].
	load        model.NodeLoad
	utilisation int
}

type health struct {
	// absent is true if no work may be armed on the node.
	absent bool
	// suspect is true if its heartbeats are missing, although its lease has not expired.
	suspect bool
}

func (f *Facts) isReady(n *model.Node) bool {
	incarnation, ok := f.Ready(n.ID)
	return ok && incarnation == n.Incarnation
}

func (f *Facts) healthOf(n *model.Node) health {
	if !f.isReady(n) {
		return health{absent: true}
	}
	return health{suspect: f.Suspect != nil && f.Suspect(n.ID)}
}

func (f *Facts) conditionOf(n *model.Node) condition {
	c := condition{health: f.healthOf(n)}
	if f.Load != nil && !c.absent {
		c.load, _ = f.Load(n.ID)
		c.utilisation = c.load.Utilisation()
	}
	return c
}

// Facts change without an entry in the log, and reading those of all nodes would be most of the cost of a round. A round
// therefore reads them only for these nodes:
//
//   - every node that is about to be chosen, or on which a decision about a bound shard depends;
//   - every doubtful node, so that a node that has recovered gets work at once;
//   - pollsPerRound others in turn, which in a small cluster are all.
//
// In a large cluster, the number of eligible nodes in a placement's reason and the utilisation that decides ties can
// therefore be out of date.
const pollsPerRound = 32

// pollSome reads the facts that every round needs.
func (c *Cluster) pollSome() {
	for i := range min(pollsPerRound, len(c.nodes)) {
		c.poll(c.nodes[(c.rounds*pollsPerRound+i)%len(c.nodes)])
	}
	c.outdated = c.outdated || slices.ContainsFunc(c.doubtful, func(row *model.Node) bool {
		was := health{absent: true}
		if n := c.byID[row.ID]; n != nil {
			was = n.health
		}
		return c.facts.healthOf(row) != was
	})
}

// pollAll reads the facts of all nodes, for work that is placed by their measured load.
func (c *Cluster) pollAll() {
	for i := 0; !c.polledAll && i < len(c.nodes); i++ {
		c.poll(c.nodes[i])
	}
	c.polledAll = true
}

// poll reads the facts of a node, at most once in a round. It reports whether the node's rating may have changed.
func (c *Cluster) poll(n *candidate) (changed bool) {
	if n.polled == c.rounds {
		return false
	}
	current := c.facts.conditionOf(n.node)
	c.outdated = c.outdated || current.health != n.health
	return c.setCondition(n, current)
}

func (c *Cluster) setCondition(n *candidate, current condition) (changed bool) {
	changed = current.health != n.health || current.utilisation != n.utilisation
	if changed {
		c.changes.add(n)
	}
	n.condition, n.polled = current, c.rounds
	return changed
}

// has reports whether work may be armed on a node.
func (c *Cluster) has(node string) bool {
	n := c.byID[node]
	if n == nil {
		return false
	}
	c.poll(n)
	return !n.absent
}
