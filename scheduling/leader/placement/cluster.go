package placement

import (
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Cluster is a snapshot of the nodes that can take work, with what they hold.
// Placing adds to it, so that one snapshot serves a batch of decisions. It is
// not safe for concurrent use.
type Cluster struct {
	view    *fsm.View
	nodes   []*candidate // in the order of their IDs
	byID    map[string]*candidate
	spare   []candidate // allocated together, for add to use
	now     model.Time
	latency Latency
	facts   Facts
	// What was found out for this snapshot.
	eligible map[*Rules]*eligible
	tasks    map[taskKey]*taskLoad
	pools    map[string]*poolRoom
	uses     map[ruleKey]model.Use
	last     lookedUp
	regions  map[string]bool
	rankings map[requestClass]*classRankings
	// lastTask caches the most recently used entry of tasks, to avoid a map lookup for each node.
	lastTask *taskLoad
	// quarantined caches quarantinedNodes.
	quarantined map[*model.Quarantine]map[string]bool
	// newWorkspaces has, by run ID, the nodes that placements in this snapshot have chosen for workspaces.
	newWorkspaces map[string]string
	// draining has a snapshot for each draining node that still takes work; see serving.
	draining map[string]*Cluster
	// taken lists a node each time that work is placed on it or its room is reserved.
	taken []*candidate
	// selective is true if a node may refuse some jobs: a worker, or a server that runs none.
	selective bool
	// reservations is true once the room of any node is reserved.
	reservations bool
	// quarantines: some task has one. faults: some candidate has one, and so takes only what no other may.
	quarantines, faults bool
}

// candidate is a node that may be given work.
type candidate struct {
	node        *model.Node
	place       int // in the snapshot's list
	incarnation uint64
	// busy is the weight that runs, or is due and will start at once.
	busy int
	// booked is the weight that is armed for an instant to come. It takes
	// capacity at that instant, not before.
	booked map[model.Time]int
	total  int
	// utilisation is how hard its machine works, by its own word; see [model.NodeLoad].
	utilisation int
	// load is what it has measured; inUse adds what does not show there yet, once some work has asked for that.
	load  model.NodeLoad
	inUse *model.Use
	// suspect: its heartbeats are missing, though its lease has not lapsed.
	suspect bool
	// reserved: its room is for work that has waited for long, and for what stands
	// before that in the queue.
	reserved *model.Time
}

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
	// NodeLoads, if not nil, spares reading all that the nodes hold for each snapshot.
	NodeLoads *NodeLoads
}

// NewCluster gathers the nodes that are ready and in touch, and their load.
func NewCluster(v *fsm.View, facts Facts, now model.Time) *Cluster {
	c := readyNodes(v, facts.Ready, now)
	c.readLoads(facts)
	return c
}

// readLoads adds to each node the shards that it holds, and the other facts that placement needs.
func (c *Cluster) readLoads(facts Facts) {
	v, now := c.view, c.now
	c.latency, c.facts = facts.Latency, facts
	for _, n := range c.nodes {
		if facts.Load != nil {
			n.load, _ = facts.Load(n.node.ID)
			n.utilisation = n.load.Utilisation()
		}
		n.suspect = facts.Suspect != nil && facts.Suspect(n.node.ID)
		if facts.NodeLoads != nil {
			facts.NodeLoads.of(n.node.ID).loadOn(n, v, now)
		} else {
			readNodeLoad(v, v, n.node.ID, loads{}).loadOn(n, v, now)
		}
	}
}

// readyNodes returns a snapshot of the nodes that are ready and in touch, without what they hold.
func readyNodes(v *fsm.View, ready Readiness, now model.Time) *Cluster {
	c, most := emptyCluster(v, now), v.CountNodes(model.NodeReady)
	c.nodes, c.byID, c.spare = make([]*candidate, 0, most), make(map[string]*candidate, most), make([]candidate, most)
	for n := range v.Nodes() {
		if n.Status != model.NodeReady {
			continue
		}
		if inc, ok := ready(n.ID); ok && inc == n.Incarnation {
			c.add(n)
			c.faults = c.faults || n.Fault != nil
		}
	}
	for range v.Quarantines() {
		c.quarantines = true
		break
	}
	return c
}

func emptyCluster(v *fsm.View, now model.Time) *Cluster {
	return &Cluster{
		view: v, now: now, byID: map[string]*candidate{}, eligible: map[*Rules]*eligible{},
		tasks: map[taskKey]*taskLoad{}, pools: map[string]*poolRoom{}, uses: map[ruleKey]model.Use{},
		quarantined: map[*model.Quarantine]map[string]bool{},
	}
}

func (c *Cluster) add(n *model.Node) {
	if len(c.spare) == 0 {
		c.spare = make([]candidate, 1)
	}
	cand := &c.spare[0]
	*cand, c.spare = candidate{node: n, place: len(c.nodes), incarnation: n.Incarnation}, c.spare[1:]
	c.nodes = append(c.nodes, cand)
	c.byID[n.ID] = cand
	c.selective = c.selective || n.Worker || n.NoJobs
}

func (c *candidate) take(at model.Time, weight int, now model.Time) {
	c.total += weight
	if at <= now {
		c.busy += weight
		return
	}
	if c.booked == nil {
		c.booked = map[model.Time]int{}
	}
	c.booked[at] += weight
}

// free returns the capacity left at an instant.
func (c *candidate) free(at model.Time) int { return c.node.Capacity - c.busy - c.booked[at] }
