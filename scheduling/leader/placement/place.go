package placement

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Request asks for a place.
type Request struct {
	Ref model.AttemptRef
	Job model.JobKey
	// Version is that of the job.
	Version uint64
	// Rules is what the task asks of its nodes.
	Rules  *Rules
	Weight int
	// Pools are what the attempt takes of the cluster's pools.
	Pools []model.PoolUse
	// Line is the place in the queue of what waits.
	Line model.Time
	// Start is the instant from which the capacity is needed; now or earlier
	// for work that starts at once.
	Start model.Time
	// With is a node to prefer before all others, if the work fits there: the
	// one that decides what this work waits for.
	With string
	// Avoid is a node to take only if no other fits: where it failed before.
	Avoid string
	// Only is the one node that may take the work; empty means any.
	Only string
	// Among are those that may take it; none means any.
	Among []string
	// inWorkspace is true if the work uses the workspace of its run, and atWorkspace if Only is the node of that
	// workspace. finishes is true if the workspace has files, so that a draining node takes the work.
	inWorkspace, atWorkspace, finishes bool
	// failedOn is a node on which it has just failed, which the log does not show yet.
	failedOn string
	// among is Among as a set. It is made when a long list is first searched.
	among map[string]bool
}

func (r *Request) task() ruleKey { return ruleKey{versionKey{r.Job, r.Version}, r.Ref.Task} }

// allows reports whether Only and Among permit a node.
func (r *Request) allows(node string) bool {
	const longList = 16
	switch {
	case r.Only != "" && r.Only != node:
		return false
	case len(r.Among) < longList:
		return len(r.Among) == 0 || slices.Contains(r.Among, node)
	case r.among == nil:
		r.among = make(map[string]bool, len(r.Among))
		for _, id := range r.Among {
			r.among[id] = true
		}
	}
	return r.among[node]
}

// choice is a node that passed every filter.
type choice struct {
	node *candidate
	// fixed is its score by the node scorers, score the sum of all.
	fixed, score int
	// distance is how far it is from the region of the work.
	distance time.Duration
}

// Place finds the node for a request; nil means that there is none now, for a
// reason that [Cluster.WhyNot] gives. It is a pure function of the snapshot and
// what was placed with it before: of the nodes that pass every filter the one with
// the highest score.
func (c *Cluster) Place(r *Request) *fsm.Placement {
	if !c.poolsFit(r) {
		return nil
	}
	c = c.serving(r)
	if r.Rules.goesByLoad() {
		c.pollAll()
	}
	best, fits := c.choose(r)
	for fits > 0 && c.poll(best.node) { // it was chosen by facts that are out of date
		best, fits = c.choose(r)
	}
	if fits == 0 {
		return nil
	}
	p := &fsm.Placement{
		AttemptRef: r.Ref, Node: best.node.node.ID, Incarnation: best.node.incarnation, Reason: c.whyHere(&best, fits, r),
	}
	if r.Rules.forServers() {
		p.Reason = "the server that calls the executor: " + p.Reason
	}
	c.take(best.node, r)
	return p
}

// choose returns the best node for a request, and how many nodes pass the filters.
func (c *Cluster) choose(r *Request) (best choice, fits int) {
	may := c.eligibleFor(r.Rules)
	if r.Only != "" {
		return c.bestOf(may.only(c.byID[r.Only]), r)
	}
	if groups := c.rankingsFor(may, r); groups != nil {
		return c.bestRanked(groups, r)
	}
	return c.bestOf(may, r)
}

// bestOf rates each of the nodes.
func (c *Cluster) bestOf(may *eligible, r *Request) (best choice, fits int) {
	for i := range may.nodes {
		one := c.rate(may, i, r)
		if one.node == nil {
			continue
		}
		fits++
		if best.node == nil || compare(&one, &best, r) > 0 {
			best = one
		}
	}
	return best, fits
}

// rate scores one of the eligible nodes. It returns the zero choice if a filter refuses the node.
func (c *Cluster) rate(may *eligible, i int, r *Request) choice {
	n := may.nodes[i]
	if !c.passes(n, r) {
		return choice{}
	}
	return choice{n, may.points[i], may.points[i] + sum(workScorers, c, n, r), may.distance[i]}
}

// passes reports whether an eligible node can take a request now.
func (c *Cluster) passes(n *candidate, r *Request) bool {
	filters := usualFilters
	if c.faults || c.quarantines {
		filters = workFilters
	}
	return !n.absent && firstRefusal(filters, c, n, r) == nil
}

// take adds what was placed to the snapshot.
func (c *Cluster) take(n *candidate, r *Request) {
	c.book(n, r.Start, r.Weight)
	c.alter(n)
	c.usePools(r)
	c.noteWorkspace(r, n.node.ID)
	if r.Rules.goesByLoad() {
		c.nodeUse[n] = plus(c.inUse(n), c.expectedOf(r))
	}
	if r.Rules.counts() {
		c.taskLoad(r).add(n)
	}
}

// compare orders choices, the better one last: first what is not suspect, then what
// is nearest to the region of the work, then what is preferred whatever it scores,
// then the score, then what is free at the instant, then how hard the
// machines work, then the ID.
func compare(a, b *choice, r *Request) int {
	x, y := a.node, b.node
	switch {
	case x.suspect && !y.suspect:
		return -1
	case y.suspect && !x.suspect:
		return 1
	}
	if d := cmp.Or(cmp.Compare(b.distance, a.distance), preferred(x, r)-preferred(y, r), a.score-b.score); d != 0 {
		return d
	}
	// Shares of the capacity are compared without dividing.
	return cmp.Or(
		cmp.Compare(x.free(r.Start)*y.node.Capacity, y.free(r.Start)*x.node.Capacity),
		cmp.Compare(y.utilisation, x.utilisation),
		strings.Compare(y.node.ID, x.node.ID),
	)
}

func preferred(c *candidate, r *Request) int {
	switch {
	case c.node.ID == r.With:
		return 1
	case c.node.ID == r.Avoid:
		return -1
	}
	return 0
}

// whyHere says why a node was chosen. It is reserved with the attempt, so that it
// still says what was true when the decision was made.
func (c *Cluster) whyHere(best *choice, fits int, r *Request) string {
	free, capacity := best.node.free(r.Start), best.node.node.Capacity
	if fits > 1 && r.Rules.isPlain() && r.Only == "" && r.With == "" && r.Avoid == "" { // no rule or preference had a say
		return fmt.Sprintf("chosen from %d nodes: most free capacity (%d/%d)%s", fits, free, capacity, c.whyNotOthers(r))
	}
	room := c.whyRegion(best.node, r) + fmt.Sprintf("free capacity %d/%d", free, capacity) + c.whyNotOthers(r)
	switch {
	case r.atWorkspace:
		return "the node of the run's workspace; " + room
	case best.node.node.ID == r.Only:
		return "the node that the shard is bound to; " + room
	case best.node.node.ID == r.With:
		return "the same node as the previous run; " + room
	case fits == 1:
		return "the only eligible node; " + room
	}
	return fmt.Sprintf("chosen from %d nodes: %s%s", fits, room, c.parts(best, r))
}

// parts lists the scores that made a decision where there is more than one.
func (c *Cluster) parts(best *choice, r *Request) string {
	if r.Rules.isPlain() {
		return ""
	}
	var b strings.Builder
	for _, s := range slices.Concat(nodeScorers, workScorers) {
		if score := s.score(c, best.node, r); score != 0 {
			fmt.Fprintf(&b, "; %s %+.1f", s.name, float64(score)/point)
		}
	}
	return b.String() + c.whyLoad(best.node, r)
}

// requestFor returns the request of a pending shard.
func (c *Cluster) requestFor(v *fsm.View, run *model.Run, s *model.Shard, rules *Rules, start model.Time) *Request {
	r := &Request{
		Ref: s.Ref(), Job: s.JobKey(), Version: s.Version, Rules: rules, Weight: s.Weight, Line: s.Line,
		Pools: PoolsWithQuota(v, s.Namespace, s.Weight, s.Pools), Start: start, Only: s.NodeID, Among: c.gateNodes(s, rules),
	}
	if n := len(s.Past); n > 0 && s.Past[n-1].Outcome != model.AttemptNever && s.Past[n-1].Outcome != model.AttemptNotYet {
		r.Avoid = s.Past[n-1].Node
	}
	if s.InWorkspace {
		c.bindToWorkspace(v, run, r)
	}
	if !run.Opened {
		for other := range v.Blockers(run) {
			if gate := v.Shard(other.ID, other.Gate, 0); gate != nil && gate.State.Held() {
				r.With = gate.Current.Node
			}
		}
	}
	return r
}
