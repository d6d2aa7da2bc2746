package fsm

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements the log's part of rule 40: a node claims an attempt before it decides about it, so the leader can
// move an unclaimed attempt without knowing anything about its node.

const (
	// MinClaimLead is the shortest time by which a claim precedes the start of its attempt.
	MinClaimLead = 100 * time.Millisecond
	// shortStartDeadline is the longest start deadline that a move to another node would miss anyway. An election could
	// delay a claim past such a deadline.
	shortStartDeadline = 5 * time.Second
	// maxClaimsAtOnce is the largest number of shards of a per_node task that start together and are claimed. Each comes
	// from another node, so the claims of 2,000 would delay the last start by half.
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

// ClaimAttempts lets nodes decide about attempts that were armed ahead of their time. The result has one error for each
// claim, at the same index.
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

// needsClaim reports whether a newly armed attempt must be claimed. A claim costs a log entry and depends on a leader, so
// it is required only where it lets the attempt start sooner on another node, or lets a per_node task leave out a node
// that has failed unnoticed.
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

// claimsForLeavingOut reports whether a shard needs a claim so that its node can be left out if it has just failed.
func claimsForLeavingOut(c *change, s *model.Shard, task *model.Task) bool {
	if len(s.Among) > 1 {
		return skipsAbsentNodes(task) && MayCutAgain(&c.View, s)
	}
	own := c.shardToLeaveOut(s)
	if own == nil {
		return false
	}
	rt := c.Task(own.RunID, own.Task)
	return min(len(rt.Nodes), parallelOf(c.taskOf(c.Run(own.RunID), own.Task), rt)) <= maxClaimsAtOnce
}

// hasOnlyOneNode reports whether no other node could take a shard.
func hasOnlyOneNode(c *change, run *model.Run, s *model.Shard, task *model.Task) bool {
	return s.NodeID != "" || len(s.Among) == 1 || s.InWorkspace && run.Workspace.InUse() || c.Spec(run).PinnedNode(task) != ""
}
