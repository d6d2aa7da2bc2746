package placement

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// reserveStep is how long one node is reserved for work that waits in front of all that is
// new; then it is two, then four, until it is all.
const reserveStep = time.Minute

// reserve has room stay free for work that found none although it has waited so long
// that nothing new comes before it. Without that, work that needs much room would
// wait for ever while less finds its way past it. What comes after it in the queue
// is not placed where it may go.
//
// At first it is the node that lacks least. That node only gains room while it
// is reserved, so that another is reserved instead only when it has more. Because what
// runs there may never end, more nodes are reserved as time goes by.
//
// The result is false if nothing would be reserved for requests of the same class that come later in the queue.
func (c *Cluster) reserve(r *Request) (more bool) {
	if !c.isOverdue(r) {
		return false
	}
	class := c.demandOf(r)
	made := c.reservations[class]
	switch c = c.serving(r); {
	case made != nil && (len(made.full) == 0 || made.line == r.Line):
		return len(made.full) > 0
	case !c.poolsFit(r):
		if c.couldRun(r) {
			c.reservePools(r)
		}
		c.reservations[class] = &reservation{}
		return false
	case made == nil:
		made = &reservation{full: c.fullNodes(r)}
		c.reservations[class] = made
	}
	made.line = r.Line
	for left := 1 << min(model.Aged(c.now).Sub(r.Line)/reserveStep, 16); left > 0 && len(made.full) > 0; made.full = made.full[1:] {
		if n := made.full[0]; unreserved.pass(c, n, r) {
			n.reserved, c.reserved = &r.Line, append(c.reserved, n)
			c.alter(n)
			left--
		}
	}
	return len(made.full) > 0
}

// reservation records how far the requests of one demandClass have reserved room in a round.
type reservation struct {
	// line is that of the latest request. Requests with the same line, such as the shards of a task, share their nodes.
	line model.Time
	// full lists the nodes that later requests can still reserve.
	full []*candidate
}

// isOverdue reports whether a request has waited so long that no new work comes before it.
func (c *Cluster) isOverdue(r *Request) bool { return r.Line <= model.Aged(c.now) }

// fullNodes returns the nodes that lack only free capacity for a request, beginning with those that lack least.
func (c *Cluster) fullNodes(r *Request) (full []*candidate) {
	for _, n := range c.nodesFor(r) {
		if n.node.Capacity >= r.Weight && firstRefusal(workFilters, c, n, r) == &workFilters[len(workFilters)-1] {
			full = append(full, n)
		}
	}
	// The nodes are in the order of their IDs, which decides ties.
	slices.SortStableFunc(full, func(a, b *candidate) int { return cmp.Compare(b.free(r.Start), a.free(r.Start)) })
	return full
}

// couldRun reports whether what a request lacks of its pools may be all that it lacks.
// Work that no node can take, or that takes more of a pool than there is, would keep
// its pools from everybody for nothing.
func (c *Cluster) couldRun(r *Request) bool {
	for _, use := range r.Pools {
		if p := c.pool(use.Name); !p.gone && use.Weight > p.limit {
			return false
		}
	}
	return slices.ContainsFunc(c.nodesFor(r), func(n *candidate) bool { return n.node.Capacity >= r.Weight })
}

// reservePools reserves the pools of a request. Work that exceeds the quota of its namespace reserves only that quota,
// because it must not keep other namespaces from a pool that it could not use anyway.
func (c *Cluster) reservePools(r *Request) {
	uses := r.Pools
	if last := uses[len(uses)-1]; strings.HasPrefix(last.Name, quotaPrefix) && !c.pool(last.Name).fits(last, r.Line) {
		uses = uses[len(uses)-1:]
	}
	for _, use := range uses {
		if p := c.pool(use.Name); p.reserved == nil {
			p.reserved = &r.Line
		}
	}
}
