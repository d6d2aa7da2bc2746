package placement

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Demand finds which of the work that waits one more machine could take. It is for one
// count, and not safe for concurrent use.
type Demand struct {
	view  *fsm.View
	now   model.Time
	rules *RuleBook
	// pools are what is left of them, less what was counted before.
	pools *Cluster
	// nodes are what a new machine is taken to be like.
	nodes []*model.Node
	fits  map[fitKey]bool
	// Wanted are the IDs of those nodes that may take some of the work that waits for room.
	Wanted map[string]bool
}

type fitKey struct {
	nodes  nodeClass
	weight int
}

// NewDemand returns the demand for machines such as the given nodes.
func NewDemand(v *fsm.View, rules *RuleBook, nodes []*model.Node, now model.Time) *Demand {
	return &Demand{view: v, now: now, rules: rules, pools: emptyCluster(v, now), nodes: nodes, fits: map[fitKey]bool{}, Wanted: map[string]bool{}}
}

// Helps reports whether a pending shard would start if there were more machines. What
// waits for its time, another run, a pool or a node of its own would not, and neither
// would what asks for more than any machine has.
func (d *Demand) Helps(s *model.Shard) bool {
	run := d.view.Run(s.RunID)
	start, waits := readiness(d.view, run, s, d.now)
	switch {
	case waits != noObstacle || start > d.now || s.NodeID != "" || s.Uncut || len(s.Among) > 0:
		return false
	case s.InWorkspace && (run.Workspace.InUse() || d.view.WorkspaceNode(run) != ""):
		return false
	case !run.Opened && !d.view.ConditionMet(run): // it would wait on the machine
		return false
	}
	rules := d.rules.OfShard(d.view, run, s)
	key := fitKey{rules.class(), s.Weight}
	fits, known := d.fits[key]
	if !known {
		for _, n := range d.nodes {
			if mayEverTake(n, rules, s.Weight) {
				fits, d.Wanted[n.ID] = true, true
			}
		}
		d.fits[key] = fits
	}
	use := &Request{Pools: PoolsWithQuota(d.view, s.Namespace, s.Weight, s.Pools), Line: s.Line}
	if !fits || !d.pools.poolsFit(use) {
		return false
	}
	d.pools.usePools(use)
	return true
}
