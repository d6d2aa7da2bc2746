package fsm

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// RevokeLeases records that nodes have no lease from this entry on (rule 32). No leader grants them one until they
// have registered again. The result has one error for each node, at the same index.
type RevokeLeases struct {
	Nodes []SilentNode `codec:"n"`
	// At is the time for the history of the cluster.
	At model.Time `codec:"at,omitempty"`
}

// SilentNode names a node and says how long before the proposal any leader last granted it a lease.
type SilentNode struct {
	ID     string         `codec:"id"`
	Silent model.Duration `codec:"s"`
	// Stopped is true if the node's agent has announced that it stops.
	Stopped bool `codec:"st,omitempty"`
	// Wait is the length of the silence after which the leader replaces the last of the node's attempts, apart from
	// those that wait for the node without a limit.
	Wait model.Duration `codec:"w,omitempty"`
}

func applyRevokeLeases(c *change, cmd *RevokeLeases) (any, error) {
	results := make([]error, len(cmd.Nodes))
	for i, silent := range cmd.Nodes {
		old := c.Node(silent.ID)
		if old == nil {
			results[i] = fmt.Errorf("node %s: %w", silent.ID, model.ErrNotFound)
			continue
		}
		n := *old
		n.Revoked = &model.Revocation{Index: c.index, Silent: max(silent.Silent, 0)}
		if c.supports(model.FeatureGrowingStopAfter) {
			n.Revoked.Since, n.Revoked.Wait = cmd.At.Add(-n.Revoked.Silent), silent.Wait
		}
		c.putNode(&n)
		recordAbsence(c, old, silent.Stopped, cmd.At)
	}
	return results, nil
}
