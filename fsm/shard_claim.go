package fsm

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements the log's part of rule 40 in docs/design/protocol.md: a node must claim an attempt in the log
// before it starts or skips it. An unclaimed attempt has therefore certainly not started, and the leader can move it
// away from an unreachable node without waiting for that node.
//
// An attempt goes through these states. The node's part is in scheduling/executor/claim.go.
//
//	            arm                     ClaimAttempts               report "started"
//	pending ---------> armed, unclaimed -------------> armed, claimed ----------------> running
//	   ^                      |                              |
//	   |  DisplaceUnclaimed   |                              | DisplaceMove, if it provably has not started;
//	   +----------------------+                              | otherwise DisplaceLose, after the node must
//	   |                                                     | have killed it
//	   +-----------------------------------------------------+
//
// If a claim races with DisplaceUnclaimed, the command that comes first in the log wins, and Apply refuses the other.
// No clock is involved. An attempt for which needsClaim is false is armed directly in the claimed state.

const (
	// MinClaimLead is the shortest time by which a claim precedes the start of its attempt.
	MinClaimLead = 100 * time.Millisecond
	// shortStartDeadline is the longest start deadline for which an attempt needs no claim. With so little time, the
	// leader could not move the attempt to another node anyway, and waiting for a claim could miss the deadline.
	shortStartDeadline = 5 * time.Second
	// maxClaimsAtOnce limits the claims of a per_node task with absent_nodes = "skip". If more than this many shards
	// start together, that setting no longer makes them need claims: 2,000 claims would make the start 50% slower.
	maxClaimsAtOnce = 200
)

// Claim names an attempt that an incarnation of a node is about to start.
type Claim struct {
	model.AttemptRef `codec:"r"`
	Node             string `codec:"n" json:"node"`
	Incarnation      uint64 `codec:"i" json:"incarnation"`
}

// Matches reports whether the current attempt of a shard is waiting for this claim. s may be nil.
func (c *Claim) Matches(s *model.Shard) bool {
	return s != nil && s.AwaitsClaim() && s.Current.Number == c.Attempt && s.Current.Node == c.Node && s.Current.Incarnation == c.Incarnation
}

// ClaimAttempts records that nodes are about to start attempts which were armed in advance. The result is a []error
// with one element for each claim, which is model.ErrStale if the attempt has been moved or was already claimed.
type ClaimAttempts struct {
	Claims []Claim `codec:"c"`
}

func applyClaimAttempts(c *change, cmd *ClaimAttempts) (any, error) {
	return eachItem(c, cmd.Claims, func(claim *Claim) error {
		old := c.Shard(claim.RunID, claim.Task, claim.Shard)
		if !claim.Matches(old) {
			return model.ErrStale
		}
		s := *old
		s.Current.Unclaimed = false
		c.putShard(&s)
		return nil
	}), nil
}

// needsClaim reports whether a newly armed attempt must be claimed. A claim costs a log entry and needs a leader, so it
// is required only if it would help when the node fails. It helps if the attempt could move to another node, or if a
// per_node task could continue without the failed node.
func needsClaim(c *change, run *model.Run, s *model.Shard, node *model.Node) bool {
	if !c.supports(model.FeatureClaims) || !model.FeatureClaims.InFormat(node.Format) {
		return false
	}
	due := run.StartFrom(s)
	immediate := due.Sub(s.Current.ArmedAt) < MinClaimLead
	shortDeadline := run.BoundsStart(s) && run.StartDeadline.Sub(due) <= shortStartDeadline
	if shortDeadline {
		return false
	}
	task := c.taskOf(run, s.Task)
	return claimsForLeavingOut(c, s, task) || !immediate && !task.MayRunTwice() && !hasOnlyOneNode(c, run, s, task)
}

// claimsForLeavingOut reports whether a shard needs a claim because its task has absent_nodes = "skip". The task may
// continue without a failed node only if that node's shard has not started (rule 41). If claims are required, a missing
// claim proves that the shard has not started.
func claimsForLeavingOut(c *change, s *model.Shard, task *model.Task) bool {
	if len(s.Among) > 1 {
		return skipsAbsentNodes(task) && MayCutAgain(&c.View, s)
	}
	own := c.shardToLeaveOut(s)
	if own == nil {
		return false
	}
	rt := c.Task(own.RunID, own.Task)
	return min(len(rt.Nodes), c.parallelOf(c.taskOf(c.Run(own.RunID), own.Task), rt)) <= maxClaimsAtOnce
}

// hasOnlyOneNode reports whether a shard can run on only one particular node.
func hasOnlyOneNode(c *change, run *model.Run, s *model.Shard, task *model.Task) bool {
	return s.NodeID != "" || len(s.Among) == 1 || s.InWorkspace && run.Workspace.InUse() || c.Spec(run).PinnedNode(task) != ""
}
