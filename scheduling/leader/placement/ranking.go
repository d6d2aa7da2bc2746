package placement

import (
	"encoding/binary"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// minRanked is the number of eligible nodes from which a ranking is cheaper than rating them all for each request.
	minRanked = 32
	// minGroupSize is the least average number of nodes in the rankings of one class.
	minGroupSize = 8
	// maxRankings bounds the classes that a Cluster remembers.
	maxRankings = 64
)

// requestClass holds everything of a request that filters and scorers read, except what concerns only a few nodes: With,
// Avoid, Start and Line. All requests of one class rate the other nodes alike.
type requestClass struct {
	nodes      nodeClass
	weight     int
	quarantine *model.Quarantine
	// task and rules are set if the rules depend on the task's other attempts or on its expected use.
	task  ruleKey
	rules *Rules
}

func (c *Cluster) classOf(r *Request) requestClass {
	class := requestClass{nodes: r.Rules.class(), weight: r.Weight, quarantine: c.quarantineOf(r)}
	if r.Rules.counts() || r.Rules.goesByLoad() {
		class.task, class.rules = r.task(), r.Rules
	}
	return class
}

// lasts reports whether the rating of a node changes only when the node does, so that a ranking can serve later rounds.
func (class *requestClass) lasts() bool { return class.quarantine == nil && class.rules == nil }

// classRankings holds the rankings of one class of requests. Without spreads there is one. With spreads there is one
// for each combination of attribute values, because a placement changes the spread score of all those nodes alike.
type classRankings struct {
	may *eligible
	// requests counts the requests of the class so far.
	requests int
	groups   []*ranking
}

// ranking is a tournament among nodes that have the same spread score, which its ratings leave out. Placing work
// changes the rating of one node, so the next best node is found in logarithmic time.
type ranking struct {
	may *eligible
	// tree has the rating of node i at len(may.nodes)+i. Position p holds the better of 2p and 2p+1, so the best is at 1.
	tree []choice
	fits int
	// seen is the position in Cluster.changes that the tree reflects.
	seen int
	// preferred, start and line are the With and Avoid, the Start and the Line of the previous request.
	preferred   [2]*candidate
	start, line model.Time
}

// rankingsFor returns the rankings for a request, or nil if each node has to be rated. The first request of a class
// gets none, because it is often the only one.
func (c *Cluster) rankingsFor(may *eligible, r *Request) []*ranking {
	if len(may.nodes) < minRanked || len(r.Among) > 0 {
		return nil
	}
	class, rankings := c.classOf(r), c.rankings
	if !class.lasts() {
		rankings = c.roundRankings
	}
	k := rankings[class]
	if k == nil || k.may != may {
		k = &classRankings{may: may}
		evictOne(rankings, maxRankings)
		rankings[class] = k
	}
	k.requests++
	if k.requests == 2 {
		k.groups = c.groupBySpreads(may, r)
	}
	return k.groups
}

// groupBySpreads divides the nodes by the values of the attributes that a request is spread over. It returns nil if
// the groups are too small to save any work, as for a spread over the names of nodes.
func (c *Cluster) groupBySpreads(may *eligible, r *Request) (groups []*ranking) {
	if r.Rules == nil || len(r.Rules.spreads) == 0 {
		return []*ranking{{may: may}}
	}
	byValues, spreads := map[string]*eligible{}, c.spreadLoads(r)
	for i, n := range may.nodes {
		var values []byte
		for s := range spreads {
			values = binary.AppendVarint(values, int64(spreads[s].values[n.place]))
		}
		group := byValues[string(values)]
		if group == nil {
			if len(groups) == len(may.nodes)/minGroupSize {
				return nil
			}
			group = &eligible{}
			byValues[string(values)], groups = group, append(groups, &ranking{may: group})
		}
		group.nodes, group.points, group.distance = append(group.nodes, n), append(group.points, may.points[i]), append(group.distance, may.distance[i])
	}
	return groups
}

// bestRanked returns what bestOf would return for all nodes of the rankings.
func (c *Cluster) bestRanked(groups []*ranking, r *Request) (best choice, fits int) {
	for _, k := range groups {
		one, passed := k.best(c, r)
		if passed == 0 {
			continue
		}
		fits += passed
		if one.score += spread.score(c, one.node, r); best.node == nil || compare(&one, &best, r) > 0 {
			best = one
		}
	}
	return best, fits
}

// best brings the ranking up to date for a request, and returns its best node and how many nodes pass the filters.
func (k *ranking) best(c *Cluster, r *Request) (best choice, fits int) {
	preferred := [2]*candidate{c.byID[r.With], c.byID[r.Avoid]}
	if affected, known := k.affected(c, r); !known || k.tree == nil || len(affected) > len(k.may.nodes)/8 {
		k.build(c, r)
	} else {
		for _, nodes := range [][]*candidate{affected, k.preferred[:], preferred[:]} {
			for _, n := range nodes {
				k.update(c, n, r)
			}
		}
	}
	k.seen, k.preferred, k.start, k.line = c.changes.end(), preferred, r.Start, r.Line
	return k.tree[1], k.fits
}

// affected returns the nodes that have changed since the previous request, and those that treat r differently from it.
func (k *ranking) affected(c *Cluster, r *Request) (nodes []*candidate, known bool) {
	nodes, known = c.changes.since(k.seen)
	if r.Start != k.start {
		nodes = slices.AppendSeq(nodes, maps.Keys(c.bookedAt[k.start]))
		nodes = slices.AppendSeq(nodes, maps.Keys(c.bookedAt[r.Start]))
	}
	if r.Line != k.line {
		nodes = append(nodes, c.reserved...)
	}
	return nodes, known
}

func (k *ranking) build(c *Cluster, r *Request) {
	size := len(k.may.nodes)
	if k.tree == nil {
		k.tree = make([]choice, 2*size)
	}
	for i := range size {
		k.rate(c, i, r)
	}
	for p := size - 1; p > 0; p-- {
		k.play(p, r)
	}
}

// update rates a node again, and replays the matches on its way to the root. n may be nil.
func (k *ranking) update(c *Cluster, n *candidate, r *Request) {
	i, found := k.may.indexOf(n)
	if !found {
		return
	}
	k.rate(c, i, r)
	for p := (len(k.may.nodes) + i) / 2; p > 0; p /= 2 {
		k.play(p, r)
	}
}

func (k *ranking) rate(c *Cluster, i int, r *Request) {
	leaf := &k.tree[len(k.may.nodes)+i]
	if leaf.node != nil {
		k.fits--
	}
	if *leaf = c.rate(k.may, i, r); leaf.node != nil {
		leaf.score -= spread.score(c, leaf.node, r)
		k.fits++
	}
}

func (k *ranking) play(p int, r *Request) {
	a, b := &k.tree[2*p], &k.tree[2*p+1]
	if a.node == nil || b.node != nil && compare(b, a, r) > 0 {
		a = b
	}
	k.tree[p] = *a
}
