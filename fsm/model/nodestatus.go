package model

// NodeStatus is the status of a node, as set by an operator or by the cluster.
//
// Whether a node is reachable at the moment is not replicated; the leader tracks that in its leases.
type NodeStatus string

// Statuses of a node. Each also has a row in the table below.
const (
	NodeReady       NodeStatus = "ready"
	NodeDraining    NodeStatus = "draining"
	NodeMaintenance NodeStatus = "maintenance"
	NodeStandby     NodeStatus = "standby"
	NodeFaulty      NodeStatus = "faulty"
	NodeSuspect     NodeStatus = "suspect"
	NodeDown        NodeStatus = "down"
	NodeLeft        NodeStatus = "left"
)

// nodeStatus has the properties of a status. Work is placed on nodes that are ready.
type nodeStatus struct {
	name NodeStatus
	// drains: an operator sets it to take the node out of use.
	drains bool
	// byCluster: the cluster sets it, and it ends when the node is heard of again.
	byCluster bool
	// gone: the node counts as lost, or has left.
	gone bool
}

// To add a status, add a row, and make setStatus in fsm/node.go refuse it until the cluster supports its [Feature].
// Decide how it affects health in scheduling/report/health/nodes.go. The web UI needs a color in
// components/states.ts and a translation in transport/api/glossary/zh.json.
var nodeStatuses = [...]nodeStatus{
	{name: NodeReady},
	{name: NodeDraining, drains: true},
	{name: NodeMaintenance, drains: true},
	{name: NodeStandby, drains: true},
	{name: NodeFaulty}, // see NodeFault
	{name: NodeSuspect, byCluster: true},
	{name: NodeDown, byCluster: true, gone: true},
	{name: NodeLeft, byCluster: true, gone: true},
}

// NodeStatuses returns all statuses.
func NodeStatuses() []NodeStatus {
	all := make([]NodeStatus, len(nodeStatuses))
	for i := range nodeStatuses {
		all[i] = nodeStatuses[i].name
	}
	return all
}

// row returns the properties of the status; one that is unknown has neither name nor any.
func (s NodeStatus) row() nodeStatus {
	for i := range nodeStatuses {
		if nodeStatuses[i].name == s {
			return nodeStatuses[i]
		}
	}
	return nodeStatus{}
}

// Drains reports whether the status means that an operator is taking the node out of service.
func (s NodeStatus) Drains() bool { return s.row().drains }

// IsKnown reports whether the status is valid.
func (s NodeStatus) IsKnown() bool { return s.row().name != "" }

// ByCluster reports whether the cluster sets the status automatically. Such a status ends when the node makes contact
// again.
func (s NodeStatus) ByCluster() bool { return s.row().byCluster }

// Gone reports whether a node with this status counts as lost or as having left. That lasts until the node makes
// contact again.
func (s NodeStatus) Gone() bool { return s.row().gone }
