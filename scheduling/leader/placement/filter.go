package placement

import (
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// filter is a rule that a node must pass to take the work. Filters are pure
// functions of the snapshot.
type filter struct {
	// kind is that of the cause, for work that no node passes it for.
	kind string
	pass func(c *Cluster, n *candidate, r *Request) bool
	// why says, for people and in few words, what is in the way on a node that did
	// not pass. Nodes with the same words are counted together.
	why func(c *Cluster, n *candidate, r *Request) string
}

// nodeFilters depend on the task's rules and the node alone. They are asked once
// for each node and each nodeClass: not for each shard.
var nodeFilters = []filter{admitted, inRegion, constraints}

// workFilters depend on what the nodes hold. A node passes them in this order, and
// the first that it does not pass is the one that counts in the explanation: what
// no waiting mends stands first, and room last. A field of the request that a filter
// or a scorer reads must be part of requestClass, and one that a filter reads also of demandClass.
var workFilters = []filter{bound, sound, unquarantined, perNode, unreserved, capacity}

// usualFilters are those of them that can refuse a node while there is neither a fault nor a quarantine.
var usualFilters = []filter{bound, perNode, unreserved, capacity}

// constraints: a node must meet all that the job and the task demand.
var constraints = filter{
	kind: model.CauseConstraint,
	pass: func(_ *Cluster, n *candidate, r *Request) bool { return r.Rules.unmet(n) == "" },
	why:  func(_ *Cluster, n *candidate, r *Request) string { return r.Rules.whyUnmet(n) },
}

// needsPodman is the result of unmet for a container task on a node without Podman.
const needsPodman = "podman"

// needsCapacity is the result of unmet for a node that is too small for another task in the workspace.
const needsCapacity = "capacity"

// needsApproval is the result of unmet for a node that an approval has not listed.
const needsApproval = "approval"

// whyUnmet explains why a node does not pass the constraints filter.
func (r *Rules) whyUnmet(n *candidate) string {
	switch unmet := r.unmet(n); unmet {
	case r.broken:
		return "invalid constraint: " + unmet
	case needsPodman:
		return "podman is not available"
	case needsApproval:
		return "not among the hosts of the approval"
	case needsCapacity:
		return fmt.Sprintf("its capacity is less than the weight %d of another task in the workspace", r.minCapacity)
	default:
		return "constraint " + unmet + " is not met"
	}
}

// whyNoneMeets is whyUnmet for the case that all nodes fail the filter for the same reason.
func (r *Rules) whyNoneMeets(all []*candidate) string {
	unmet := r.unmet(all[0])
	lack := "meets the constraint " + unmet
	attribute, test, _ := strings.Cut(unmet, " ")
	label, isLabel := strings.CutPrefix(attribute, "label.")
	value, isEqual := strings.CutPrefix(test, model.OpEqual+" ")
	switch {
	case unmet == r.broken:
		return r.whyUnmet(all[0])
	case unmet == needsPodman:
		lack = "can run podman"
	case unmet == needsApproval:
		lack = "was among the hosts of the approval"
	case unmet == needsCapacity:
		lack = fmt.Sprintf("has a capacity of %d", r.minCapacity)
	case isLabel && isEqual && value != "":
		lack = "has the label " + label + "=" + value
	}
	if r.workspace {
		lack += ", which a task in the workspace requires"
	}
	return fmt.Sprintf("no available node %s (0 of %d match)", lack, len(all))
}

// unmet returns the first constraint that a node does not meet.
func (r *Rules) unmet(n *candidate) string {
	if r.broken != "" {
		return r.broken
	}
	if r.podman && !n.node.Podman {
		return needsPodman
	}
	for _, rule := range r.constraints {
		if !rule.Holds(n.node) {
			return rule.String()
		}
	}
	if n.node.Capacity < r.minCapacity {
		return needsCapacity
	}
	if !r.approved.allows(n.node) {
		return needsApproval
	}
	return ""
}

// bound: a shard that is for one node goes nowhere else.
var bound = filter{
	kind: model.CauseConstraint,
	pass: func(_ *Cluster, n *candidate, r *Request) bool { return r.allows(n.node.ID) },
	why:  func(*Cluster, *candidate, *Request) string { return "the shard is bound to another node" },
}

// perNode: at most max_per_node attempts of a task are on one node.
var perNode = filter{
	kind: model.CauseCapacity,
	pass: func(c *Cluster, n *candidate, r *Request) bool {
		return r.Rules == nil || r.Rules.maxPerNode == 0 || c.taskLoad(r).held[n.node.ID] < r.Rules.maxPerNode
	},
	why: func(_ *Cluster, _ *candidate, r *Request) string {
		return fmt.Sprintf("max_per_node = %d is reached", r.Rules.maxPerNode)
	},
}

// unreserved: the room of some nodes is for work that has waited for long.
var unreserved = filter{
	kind: model.CauseCapacity,
	pass: func(_ *Cluster, n *candidate, r *Request) bool { return n.reserved == nil || r.Line <= *n.reserved },
	why: func(*Cluster, *candidate, *Request) string {
		return "reserved for work that has waited longer"
	},
}

// capacity: a node never takes more than it has room for at the instant.
var capacity = filter{
	kind: model.CauseCapacity,
	pass: func(_ *Cluster, n *candidate, r *Request) bool { return n.free(r.Start) >= r.Weight },
	why: func(_ *Cluster, _ *candidate, r *Request) string {
		return fmt.Sprintf("not enough free capacity for weight %d", r.Weight)
	},
}

// firstRefusal returns the first of the filters that a node does not pass, or nil.
func firstRefusal(filters []filter, c *Cluster, n *candidate, r *Request) *filter {
	for i := range filters {
		if !filters[i].pass(c, n, r) {
			return &filters[i]
		}
	}
	return nil
}
