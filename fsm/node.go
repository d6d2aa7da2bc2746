package fsm

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// DefaultCapacity is the weight that a node takes when it states none.
const DefaultCapacity = 100

// RegisterNode records a node's first contact, each new incarnation, and its return after its lease was revoked.
type RegisterNode struct {
	At   model.Time `codec:"at"`
	Node model.Node `codec:"n"`
	// Crashed is true if the previous agent of the node ended without an orderly stop.
	Crashed bool `codec:"cr,omitempty"`
}

// SetNodeStatus changes what an operator or the cluster says of a node.
type SetNodeStatus struct {
	At     model.Time       `codec:"at"`
	ID     string           `codec:"id"`
	Status model.NodeStatus `codec:"s"`
	By     string           `codec:"by"`
	// Seen, if not 0, is the node's ModifyIndex that the status follows from: what
	// was said of the node since, by a person perhaps, stands.
	Seen uint64 `codec:"se,omitempty"`
}

func applyRegisterNode(c *change, cmd *RegisterNode) (any, error) {
	n := cmd.Node
	if err := model.CheckID(n.ID); err != nil {
		return nil, fmt.Errorf("node ID: %w", err)
	}
	if err := c.checkName(n.Name); err != nil {
		return nil, err
	}
	old := c.Node(n.ID)
	if old != nil && old.Incarnation > n.Incarnation {
		return nil, fmt.Errorf("%w: node %s is known with incarnation %d, this is %d", model.ErrStale, n.Name, old.Incarnation, n.Incarnation)
	}
	if old != nil && old.Removed() {
		return nil, fmt.Errorf("%w: worker %s was removed", model.ErrStale, old.Name)
	}
	for other := range c.nodesNamed(n.Name) {
		if other.Name == n.Name && other.ID != n.ID {
			retireNode(c, other, cmd.At)
		}
	}
	n.JoinedAt = cmd.At
	n.Status, n.StatusSetBy, n.StatusSetAt, n.EvictAt, n.StatusLife = model.NodeReady, "", 0, 0, 0
	n.DeadLife, n.DeadAt, n.DeadBy = 0, 0, ""
	n.Fault, n.RecoveredAt, n.Relapses = nil, 0, 0
	n.Revoked = nil
	n.StopAfterGrows = n.StopAfterGrows && c.supports(model.FeatureGrowingStopAfter)
	if !c.supports(model.FeatureJobUsers) || len(n.JobUser) > model.MaxNameLength {
		n.JobUser = ""
	}
	if old != nil {
		n.Fault, n.RecoveredAt, n.Relapses = old.Fault, old.RecoveredAt, old.Relapses
		if old.Status != model.NodeLeft || !c.supports(model.FeatureRejoinTime) { // one that had left joins anew
			n.JoinedAt = old.JoinedAt
		}
		n.DeadLife, n.DeadAt, n.DeadBy = old.DeadLife, old.DeadAt, old.DeadBy
		if statusHolds(old, n.Incarnation) {
			n.Status, n.StatusSetBy, n.StatusSetAt = old.Status, old.StatusSetBy, old.StatusSetAt
			n.EvictAt, n.StatusLife = old.EvictAt, old.StatusLife
		}
	}
	n.Capacity = max(n.Capacity, 1)
	recordRegistration(c, old, &n, cmd)
	c.putNode(&n)
	startTriggeredOn(c, n.ID, cmd.At)
	return nil, nil
}

// statusHolds reports whether what was said of a node is still meant when it registers.
func statusHolds(n *model.Node, incarnation uint64) bool {
	return !n.Status.ByCluster() && (n.StatusLife == 0 || n.StatusLife >= incarnation)
}

// retireNode handles a node whose name another identity has taken: it keeps its
// row, so that what it may have started is still accounted for, under a name
// that no one can type by accident.
func retireNode(c *change, n *model.Node, at model.Time) {
	gone := *n
	gone.Name = n.Name + "." + n.ID[:min(8, len(n.ID))]
	gone.Status = model.NodeLeft
	if gone.Worker && !gone.Removed() { // a worker that was replaced loses its access, even if the autoscaler had stopped it
		gone.StatusSetBy = ""
	}
	if c.supports(model.FeatureNodeRetirementTime) {
		gone.StatusSetAt = at
	}
	c.putNode(&gone)
}

// DrainNode takes a node out of use, like SetNodeStatus, and says what becomes of
// the work that runs there.
type DrainNode struct {
	At     model.Time       `codec:"at"`
	ID     string           `codec:"id"`
	Status model.NodeStatus `codec:"s"`
	By     string           `codec:"by"`
	// EvictAt and Life become the node's EvictAt and StatusLife. One that comes
	// after the end of that life is refused: nobody would undo it.
	EvictAt model.Time `codec:"ea,omitempty"`
	Life    uint64     `codec:"li,omitempty"`
}

func applySetNodeStatus(c *change, cmd *SetNodeStatus) (any, error) {
	if n := c.Node(cmd.ID); n != nil && cmd.Seen != 0 && cmd.Seen != n.ModifyIndex {
		return nil, fmt.Errorf("%w: node %s has changed since", model.ErrStale, n.Name)
	}
	if !cmd.Status.IsKnown() || cmd.Status == model.NodeFaulty { // that takes a proof: MarkFaulty
		return nil, fmt.Errorf("%w: node status %q", model.ErrInvalid, cmd.Status)
	}
	return nil, setStatus(c, &DrainNode{At: cmd.At, ID: cmd.ID, Status: cmd.Status, By: cmd.By})
}

func applyDrainNode(c *change, cmd *DrainNode) (any, error) {
	if !cmd.Status.Drains() {
		return nil, fmt.Errorf("%w: a node cannot be drained by the status %q", model.ErrInvalid, cmd.Status)
	}
	return nil, setStatus(c, cmd)
}

func setStatus(c *change, cmd *DrainNode) error {
	old := c.Node(cmd.ID)
	switch {
	case old == nil:
		return fmt.Errorf("node %s: %w", cmd.ID, model.ErrNotFound)
	case old.Removed() && cmd.Status == model.NodeLeft && cmd.By == model.ByAutoscaler:
		return nil // a late command of the autoscaler must not restore the access of a removed worker
	case old.Removed() && cmd.Status != model.NodeLeft:
		return fmt.Errorf("%w: worker %s was removed: to join again, it needs an empty data directory and a valid token", model.ErrConflict, old.Name)
	case cmd.Life != 0 && cmd.Life < old.Incarnation:
		return fmt.Errorf("%w: node %s is at incarnation %d, but this command is for %d", model.ErrStale, old.Name, old.Incarnation, cmd.Life)
	}
	n := *old
	n.Status, n.StatusSetBy, n.StatusSetAt = cmd.Status, model.Clip(cmd.By, model.MaxStatusBy), cmd.At
	n.EvictAt, n.StatusLife = cmd.EvictAt, cmd.Life
	if n.Status == model.NodeReady { // it may have been mended
		endFault(&n, cmd.At)
		liftQuarantines(c, n.ID, cmd.At)
	}
	c.putNode(&n)
	recordStatus(c, old, n.Status, cmd.At)
	followNodeStatus(c, n.ID, cmd.At)
	return nil
}

// followNodeStatus retracts what is armed on a node that is not ready, and starts the triggers that wait for the node.
func followNodeStatus(c *change, node string, at model.Time) {
	if !c.isReady(node) {
		askBack(c, node)
	}
	startTriggeredOn(c, node, at)
}

// askBack takes back what a node holds and has not started. What runs there
// goes on.
func askBack(c *change, node string) {
	for s := range c.HeldBy(node) {
		if s.State != model.ShardArmed {
			continue
		}
		if c.yieldID(backlogNode, node) {
			return
		}
		retract(c, s, model.WhyDrain)
	}
}

// EvictShards has the nodes that run these attempts end them, so that their work
// starts elsewhere: once a node has reported the end, and only then.
type EvictShards struct {
	At    model.Time         `codec:"at"`
	Items []model.AttemptRef `codec:"i"`
}

func applyEvictShards(c *change, cmd *EvictShards) (any, error) {
	results := make([]error, len(cmd.Items))
	for i, ref := range cmd.Items {
		old := c.Shard(ref.RunID, ref.Task, ref.Shard)
		if old == nil || old.Current.Number != ref.Attempt || old.State != model.ShardRunning || old.Why != "" {
			results[i] = model.ErrStale
			continue
		}
		s := *old
		s.Why = model.WhyDrain
		c.putShard(&s)
	}
	return results, nil
}

// ForgetNodes removes the rows of nodes that are gone for good; each answer stands at
// its node's place.
type ForgetNodes struct {
	IDs []string `codec:"ids"`
}

// applyForgetNodes refuses to forget a node that is in use, or for whose work nobody has
// accounted yet.
func applyForgetNodes(c *change, cmd *ForgetNodes) (any, error) {
	results := make([]error, len(cmd.IDs))
	for i, id := range cmd.IDs {
		n := c.Node(id)
		if n == nil || !n.Gone() || c.HoldsAny(id) {
			results[i] = model.ErrStale
			continue
		}
		c.remove(tableNodes, n)
		forgetMarks(c, id)
	}
	return results, nil
}

// HoldsAny reports whether any attempt is bound to a node.
func (v *View) HoldsAny(node string) bool {
	for range v.HeldBy(node) {
		return true
	}
	return false
}
