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
func (c *Cluster) reserve(r *Request) {
	overdue := model.Aged(c.now).Sub(r.Line)
	if overdue < 0 {
		return
	}
	if c = c.serving(r); !c.poolsFit(r) {
		if c.couldRun(r) {
			c.reservePools(r)
		}
		return
	}
	var full []*candidate
	for _, n := range c.nodesFor(r) {
		if n.node.Capacity >= r.Weight && firstRefusal(workFilters, c, n, r) == &workFilters[len(workFilters)-1] {
			full = append(full, n)
		}
	}
	slices.SortFunc(full, func(a, b *candidate) int {
		return cmp.Or(cmp.Compare(b.free(r.Start), a.free(r.Start)), strings.Compare(a.node.ID, b.node.ID))
	})
	many := 1 << min(overdue/reserveStep, 16)
	for _, n := range full[:min(many, len(full))] {
		n.reserved, c.reservations = &r.Line, true
		c.taken = append(c.taken, n)
	}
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
