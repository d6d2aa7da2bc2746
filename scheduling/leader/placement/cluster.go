package placement

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Cluster is a snapshot of the nodes that can take work, with what they hold. Placing adds to it, so that one snapshot
// serves a round of decisions. A [Planner] keeps its Cluster, and updates it for each round. It is not safe for concurrent
// use.
type Cluster struct {
	view  *fsm.View
	now   model.Time
	facts Facts
	held  *holdings
	// rounds counts the calls of nextRound.
	rounds int
	// bookedAt has the nodes on which weight is booked for each future time.
	bookedAt map[model.Time]map[*candidate]struct{}
	// changes lists a node each time that it joins the cluster, or that anything changes which a filter or a scorer reads.
	changes changeLog
	members
	round
}

// members holds the nodes that can take work, and what depends only on their rows. It lasts until one of them changes.
type members struct {
	nodes []*candidate // in the order of their IDs
	byID  map[string]*candidate
	// doubtful lists the nodes whose status is ready, but which are suspect or cannot be given work.
	doubtful []*model.Node
	// outdated is true once the nodes must be read again.
	outdated bool
	// selective is true if a node may refuse some jobs: a worker, or a server that runs none.
	selective bool
	// faults is true if a node has a fault, and so takes only what no other may.
	faults bool

	eligible map[nodeClass]*eligible
	regions  map[string]bool
	rankings map[requestClass]*classRankings
}

func newMembers(size int) members {
	return members{byID: make(map[string]*candidate, size), eligible: map[nodeClass]*eligible{}, rankings: map[requestClass]*classRankings{}}
}

// round holds the decisions of one round, and the caches that last no longer.
type round struct {
	// altered lists a node each time that work is placed on it or its room is reserved. reserved lists only the latter.
	altered, reserved []*candidate
	reservations      map[demandClass]*reservation
	// newWorkspaces has, by run ID, the nodes that placements in this round have chosen for workspaces.
	newWorkspaces map[string]string
	// draining has a snapshot for each draining node that still takes work; see serving.
	draining map[string]*Cluster
	// quarantines is true if any task has one.
	quarantines bool
	// polledAll is true after a call of pollAll.
	polledAll bool

	tasks map[taskKey]*taskLoad
	// lastTask caches the most recently used entry of tasks, to avoid a map lookup for each node.
	lastTask *taskLoad
	pools    map[string]*poolRoom
	uses     map[ruleKey]model.Use
	nodeUse  map[*candidate]model.Use
	last     lookedUp
	// quarantined caches quarantinedNodes.
	quarantined   map[*model.Quarantine]map[string]bool
	roundRankings map[requestClass]*classRankings
}

func newRound(v *fsm.View) round {
	return round{
		quarantines:  v != nil && fsm.First(v.Quarantines()) != nil,
		reservations: map[demandClass]*reservation{}, tasks: map[taskKey]*taskLoad{}, pools: map[string]*poolRoom{},
		uses: map[ruleKey]model.Use{}, nodeUse: map[*candidate]model.Use{},
		quarantined: map[*model.Quarantine]map[string]bool{}, roundRankings: map[requestClass]*classRankings{},
	}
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
	// reserved: its room is for work that has waited for long, and for what stands
	// before that in the queue.
	reserved *model.Time
	// polled is the round in which condition was read.
	polled int
	condition
}

// NewCluster gathers the nodes that are ready and in touch, and their load.
func NewCluster(v *fsm.View, facts Facts, now model.Time) *Cluster {
	c := emptyCluster(v, now)
	c.facts = facts
	for s := range v.Held() {
		c.held.count(loadOf(v, v.Run(s.RunID), s, now), 1)
	}
	c.readNodes()
	return c
}

func emptyCluster(v *fsm.View, now model.Time) *Cluster {
	return &Cluster{view: v, now: now, held: newHoldings(), bookedAt: map[model.Time]map[*candidate]struct{}{}, members: newMembers(0), round: newRound(v)}
}

// nextRound takes back the decisions of the previous round, and updates the nodes whose load has changed. The caller has
// brought c.held up to date, and then calls readNodes if c.outdated is set.
func (c *Cluster) nextRound(v *fsm.View, facts Facts, now model.Time) {
	altered := c.altered
	c.view, c.facts, c.now, c.round = v, facts, now, newRound(v)
	c.rounds++
	c.changes.trim(len(c.nodes))
	for _, n := range altered {
		c.held.changed[n.node.ID] = struct{}{}
	}
	for id := range c.held.changed {
		if n := c.byID[id]; n != nil {
			c.load(n)
		}
	}
	c.held.changed = map[string]struct{}{}
	c.pollSome()
}

// readNodes finds the nodes that can take work. It keeps the candidates that have not changed, and returns the IDs of the
// other nodes that are candidates now or were before.
func (c *Cluster) readNodes() (changed []string) {
	old := c.byID
	c.members = newMembers(c.view.CountNodes(model.NodeReady))
	for row := range c.view.Nodes() {
		if row.Status != model.NodeReady {
			continue
		}
		current := c.facts.conditionOf(row)
		if current.absent || current.suspect {
			c.doubtful = append(c.doubtful, row)
		}
		if current.absent {
			continue
		}
		n := old[row.ID]
		if n == nil || n.node != row || n.absent {
			n = &candidate{node: row, incarnation: row.Incarnation}
			c.load(n)
			changed = append(changed, row.ID)
		}
		c.include(n)
		c.setCondition(n, current)
	}
	for id, n := range old {
		if c.byID[id] != n {
			n.absent = true
			c.unbook(n)
			changed = append(changed, id)
		}
	}
	return changed
}

// add appends a node that holds nothing.
func (c *Cluster) add(row *model.Node) *candidate {
	n := &candidate{node: row, incarnation: row.Incarnation}
	c.include(n)
	return n
}

func (c *Cluster) include(n *candidate) {
	n.place, c.nodes = len(c.nodes), append(c.nodes, n)
	c.byID[n.node.ID] = n
	c.selective = c.selective || n.node.Worker || n.node.NoJobs
	c.faults = c.faults || n.node.Fault != nil
}

// load resets a node to the weight that it holds according to the log.
func (c *Cluster) load(n *candidate) {
	c.unbook(n)
	for at, weight := range c.held.onNode[n.node.ID] {
		c.book(n, at, weight)
	}
	c.changes.add(n)
}

// book adds weight that needs room from the given time on.
func (c *Cluster) book(n *candidate, at model.Time, weight int) {
	n.total += weight
	if at <= c.now {
		n.busy += weight
		return
	}
	if n.booked == nil {
		n.booked = map[model.Time]int{}
	}
	n.booked[at] += weight
	if c.bookedAt[at] == nil {
		c.bookedAt[at] = map[*candidate]struct{}{}
	}
	c.bookedAt[at][n] = struct{}{}
}

// unbook removes all weight and any reservation from a node.
func (c *Cluster) unbook(n *candidate) {
	for at := range n.booked {
		delete(c.bookedAt[at], n)
		if len(c.bookedAt[at]) == 0 {
			delete(c.bookedAt, at)
		}
	}
	n.busy, n.total, n.booked, n.reserved = 0, 0, nil, nil
}

// alter records that a decision of this round has changed a node.
func (c *Cluster) alter(n *candidate) {
	c.altered = append(c.altered, n)
	c.changes.add(n)
}

// free returns the capacity left at an instant.
func (c *candidate) free(at model.Time) int { return c.node.Capacity - c.busy - c.booked[at] }

// changeLog lists the nodes that have changed recently. A reader remembers its position, and later examines only the
// nodes after it.
type changeLog struct {
	// dropped is the position of nodes[0].
	dropped int
	nodes   []*candidate
}

// noPosition is a position that a changeLog never has.
const noPosition = -1

func (l *changeLog) add(n *candidate) { l.nodes = append(l.nodes, n) }

func (l *changeLog) end() int { return l.dropped + len(l.nodes) }

// since returns the nodes after a position. known is false if some of them have been dropped.
func (l *changeLog) since(position int) (nodes []*candidate, known bool) {
	if position < l.dropped {
		return nil, false
	}
	return slices.Clip(l.nodes[position-l.dropped:]), true
}

// trim drops old entries, and keeps at least the given number.
func (l *changeLog) trim(keep int) {
	if excess := len(l.nodes) - keep; excess > keep {
		l.dropped, l.nodes = l.dropped+excess, slices.Clone(l.nodes[excess:])
	}
}
