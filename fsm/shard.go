package fsm

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// maxPastAttempts is the number of earlier attempts that a shard keeps.
	maxPastAttempts = 10
	// maxLosses is the number of lost attempts after which a shard is no longer restarted. A shard that loses its node
	// this often is probably causing the crashes itself.
	maxLosses = 10
)

// ParseAttemptRef parses the format of [model.AttemptRef.String], which is run/task/shard/attempt.
func ParseAttemptRef(s string) (model.AttemptRef, error) {
	parts := strings.Split(s, "/")
	if len(parts) != 4 {
		return model.AttemptRef{}, fmt.Errorf("%w: attempt %q: use run/task/shard/attempt", model.ErrInvalid, s)
	}
	shard, err := strconv.Atoi(parts[2])
	if err != nil {
		return model.AttemptRef{}, fmt.Errorf("%w: attempt %q: shard: %w", model.ErrInvalid, s, err)
	}
	attempt, err := strconv.Atoi(parts[3])
	if err != nil {
		return model.AttemptRef{}, fmt.Errorf("%w: attempt %q: attempt: %w", model.ErrInvalid, s, err)
	}
	return model.AttemptRef{RunID: parts[0], Task: parts[1], Shard: shard, Attempt: attempt}, nil
}

// Placement assigns a pending shard to one incarnation of a node. Attempt is the shard's latest attempt number as the
// leader saw it. Apply refuses the placement if that number has changed, and otherwise arms attempt number Attempt+1.
type Placement struct {
	model.AttemptRef `codec:"r"`
	Node             string `codec:"n"`
	Incarnation      uint64 `codec:"i"`
	// Reason explains to users why this node was chosen.
	Reason string `codec:"y,omitempty"`
	// Version, if not zero, is the job version whose placement rules selected the node. Apply refuses the placement if
	// the shard now uses another version.
	Version uint64 `codec:"v,omitempty"`
}

// ArmShards assigns pending shards to nodes. The result is a []error with one element for each placement.
type ArmShards struct {
	At         model.Time  `codec:"at"`
	Placements []Placement `codec:"p"`
}

func applyArmShards(c *change, cmd *ArmShards) (any, error) {
	return eachItem(c, cmd.Placements, func(p *Placement) error { return arm(c, p, cmd.At) }), nil
}

// arm creates the next attempt of a pending shard on the node that p names. The leader planned p from an older state,
// so arm checks the preconditions again, and returns model.ErrStale if one of them no longer holds.
func arm(c *change, p *Placement, at model.Time) error {
	old := c.Shard(p.RunID, p.Task, p.Shard)
	node := c.Node(p.Node)
	if old == nil || old.State != model.ShardPending || old.Current.Number != p.Attempt {
		return model.ErrStale
	}
	outdated := p.Version != 0 && p.Version != old.Version && c.supports(model.FeatureVersionedPlacements)
	if old.Uncut || old.Deferred || old.Wait != nil || !old.MayGoTo(p.Node) || outdated {
		return model.ErrStale
	}
	if !hasRoomFor(c, old) {
		// After the leader chose this placement, a pool or the quota filled up, or the last XXL-JOB executor that could
		// run the task left.
		return model.ErrStale
	}
	if !takesShard(c, node, p.Incarnation, old, at) {
		return model.ErrStale
	}
	run := c.Run(p.RunID)
	if c.holdsBack(run, old) {
		return model.ErrStale
	}
	if !refreshLastSuccess(c, run, old, at) {
		return nil
	}
	if len(run.Condition) > 0 && !run.Opened {
		shrinkCondition(c, c.Run(run.ID))
	}
	if old.InWorkspace {
		bindWorkspace(c, c.Run(run.ID), p.Node)
	}
	s := *old
	s.State, s.Reason = model.ShardArmed, ""
	s.Current = model.Attempt{
		Number: p.Attempt + 1, Node: p.Node, Incarnation: p.Incarnation,
		Fence: nextFence(c, old), ArmedAt: at, Placed: c.clip(p.Reason, model.MaxErrorText), ClockRestarts: c.Settings().ClockRestarts,
	}
	s.Current.Call = newCall(c, &s)
	s.Current.Unclaimed = needsClaim(c, run, &s, node)
	setStopAfter(c, run, &s, node)
	c.putShard(&s)
	return nil
}

// holdsBack reports whether the state of a run keeps one of its shards from being armed.
func (v *View) holdsBack(run *model.Run, s *model.Shard) bool {
	return run.Cancelling || v.WaitsForResume(run) || len(run.WaitsFor) > 0 || v.deletionStops(run) || v.WaitsBeforePlacement(run, s)
}

// WaitsBeforePlacement reports whether a pending shard must stay unarmed until earlier runs of its job have ended. Most
// shards are armed first and wait on their node. A shard stays unarmed if it would occupy a pool or a quota that the
// earlier runs may need, or if its run reads the job's last success, which the earlier runs may change.
func (v *View) WaitsBeforePlacement(run *model.Run, s *model.Shard) bool {
	return (readsSuccesses(run) || v.TakesSharedRoom(s.Namespace, s.Pools)) && !v.ConditionMet(run)
}

// takesShard reports whether a node is ready in the given incarnation and may run the shard's job. n may be nil.
func takesShard(c *change, n *model.Node, incarnation uint64, s *model.Shard, at model.Time) bool {
	switch {
	case n == nil || n.Incarnation != incarnation:
		return false
	case s.App != "", s.Opener && n.NoJobs && c.taskOf(c.Run(s.RunID), s.Task).Handler != nil:
		return !n.Worker && n.Status == model.NodeReady
	case !c.MayRun(n, s.JobKey(), s.Version):
		return false
	case s.InWorkspace:
		return c.fitsWorkspace(c.Run(s.RunID), n, at)
	}
	return n.Status == model.NodeReady
}

// hasRoomFor reports whether the pools and the quota of a pending shard have capacity for it. For an XXL-JOB task, it
// also requires that the app has a registered executor.
func hasRoomFor(c *change, s *model.Shard) bool {
	return fitsPools(c, s.Pools) && c.fitsQuota(s) && !c.LacksExecutor(s)
}

// nextFence returns the fencing token for a shard's next attempt: a number that exceeds the tokens of all its earlier
// attempts. The token is normally the log index, but is higher if one entry arms the same shard twice.
func nextFence(c *change, s *model.Shard) uint64 {
	if n := len(s.Past); n > 0 {
		return max(c.index, s.Past[n-1].Fence+1)
	}
	return c.index
}

// retract asks a node to give up an armed attempt. The shard stays assigned to the node until the node reports whether
// the attempt has started, or until the leader moves the attempt or declares it lost (rule 15).
func retract(c *change, old *model.Shard, why string) {
	s := *old
	s.State, s.Why = model.ShardRetracting, why
	c.putShard(&s)
}

// shardBytes is the approximate memory size of a shard, excluding the variable-length fields of its attempts.
const shardBytes = 700

func sizeOfShard(s *model.Shard) int {
	sum := shardBytes + len(s.Label) + sizeOfAttempt(&s.Current)
	for i := range s.Past {
		sum += sizeOfAttempt(&s.Past[i])
	}
	return sum
}

func sizeOfAttempt(a *model.Attempt) int {
	return len(a.Tail) + len(a.ErrorLine) + len(a.Error) + len(a.Placed) + len(a.OutputError) + len(a.Note)
}

// endAttempt appends the current attempt of s to its past attempts. It leaves only the attempt number in s.Current, so
// that the next attempt continues the numbering.
func endAttempt(s *model.Shard) {
	s.Past = append(append([]model.Attempt(nil), s.Past...), s.Current)
	if len(s.Past) > maxPastAttempts {
		drop := leastUseful(s.Past)
		s.Past = slices.Delete(s.Past, drop, drop+1)
	}
	s.Current = model.Attempt{Number: s.HighestAttempt()}
}

// leastUseful returns the index of the past attempt to discard when the list is full. That is normally the oldest. But
// if the oldest was declared lost and is still needed to record a late result, leastUseful picks an attempt that never
// ran, if there is one.
func leastUseful(past []model.Attempt) int {
	if oldest := &past[0]; oldest.Awaited || oldest.Late != nil && !oldest.Late.Counted && oldest.Late.Reason == "" {
		return max(slices.IndexFunc(past, func(a model.Attempt) bool { return !a.MayHaveRun() }), 0)
	}
	return 0
}

// finishShard gives a shard its final state, and updates its task and run accordingly.
func finishShard(c *change, old *model.Shard, state model.ShardState, reason string, at model.Time) {
	s := *old
	s.State, s.Reason, s.Why, s.Deferred = state, reason, "", false
	c.putShard(&s)
	fillWorkspace(c, &s)
	shardEnded(c, &s, at)
}
