package placement

import (
	"fmt"
	"math"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// region is where a job is to run; without a name, anywhere.
type region struct {
	name     string
	required bool
}

func regionOf(spec *model.JobSpec) region {
	return region{spec.Region, spec.RegionPolicy == model.RegionRequire}
}

// inRegion: work whose region is required goes nowhere else.
var inRegion = filter{
	kind: model.CauseConstraint,
	pass: func(_ *Cluster, n *candidate, r *Request) bool {
		return !r.Rules.region.required || n.node.Region == r.Rules.region.name
	},
	why: func(_ *Cluster, _ *candidate, r *Request) string { return "not in region " + r.Rules.region.name },
}

// unknownDistance is the distance of a region that nothing is known of: farther than
// any that is known.
const unknownDistance = time.Duration(math.MaxInt64)

// distance returns how far a node is from the region of the work, as the round trip between
// the regions; 0 within it, or if the work has none.
func (c *Cluster) distance(n *candidate, h region) time.Duration {
	if h.name == "" || n.node.Region == h.name {
		return 0
	}
	if c.facts.Latency != nil && n.node.Region != "" {
		if rtt, known := c.facts.Latency(h.name, n.node.Region); known {
			return max(rtt, 1)
		}
	}
	return unknownDistance
}

// hasRegion reports whether any node of the snapshot is in a region.
func (c *Cluster) hasRegion(name string) bool {
	if c.regions == nil {
		c.regions = map[string]bool{}
		for _, n := range c.nodes {
			c.regions[n.node.Region] = true
		}
	}
	return c.regions[name]
}

// whyRegion returns where work with a region went, and why.
func (c *Cluster) whyRegion(n *candidate, r *Request) string {
	if r.Rules == nil || r.Rules.region.name == "" {
		return ""
	}
	preferred := r.Rules.region
	if n.node.Region == preferred.name {
		return "in the job's region; "
	}
	why := "no node in region " + preferred.name + " is ready"
	if c.hasRegion(preferred.name) {
		why = "no node in region " + preferred.name + " can run it"
	}
	where := "region " + n.node.Region
	if n.node.Region == "" {
		where = "a node without a region"
	}
	distance := c.distance(n, preferred)
	if distance == unknownDistance {
		return fmt.Sprintf("%s; using %s, whose latency is unknown; ", why, where)
	}
	return fmt.Sprintf("%s; %s is nearest, %s away; ", why, where, distance.Round(100*time.Microsecond))
}
