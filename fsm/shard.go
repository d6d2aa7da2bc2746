package fsm

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	maxPastAttempts = 10
	// maxLosses ends a shard that has lost its process this often: it is more
	// likely to be what kills the nodes than their victim.
	maxLosses = 10
)

// ParseAttemptRef reads what String wrote.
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

// Placement binds a pending shard to a node. Attempt is the number of the
// attempt that the plan saw: a plan made of an older state is refused.
type Placement struct {
	model.AttemptRef `codec:"r"`
	Node             string `codec:"n"`
	Incarnation      uint64 `codec:"i"`
	// Reason says why this node, for people.
	Reason string `codec:"y,omitempty"`
	// Version, if set, is that of the job whose rules the node was found by.
	Version uint64 `codec:"v,omitempty"`
}

// ArmShards places pending shards; each answer stands at its placement's place.
type ArmShards struct {
	At         model.Time  `codec:"at"`
	Placements []Placement `codec:"p"`
}

func applyArmShards(c *change, cmd *ArmShards) (any, error) {
	return eachItem(c, cmd.Placements, func(p *Placement) error { return arm(c, p, cmd.At) }), nil
}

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
		return model.ErrStale // other work took the room since the plan was made, or the last executor has left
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
	return run.Cancelling || v.WaitsForResume(run) || len(run.WaitsFor) > 0 || v.awaitsDeletion(run) || v.WaitsBeforePlacement(run, s)
}

// WaitsBeforePlacement reports whether a pending shard must stay off the nodes until earlier runs of its job have ended.
// That is the case if it would take room that they may need, or if their results decide its last success.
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

// hasRoomFor reports whether the pools and the quota of a pending shard have room for it, and its app has an executor.
func hasRoomFor(c *change, s *model.Shard) bool {
	return fitsPools(c, s.Pools) && c.fitsQuota(s) && !c.LacksExecutor(s)
}

// nextFence returns a number above that of every earlier attempt of the shard.
// The index alone is not: one entry may hold several commands.
func nextFence(c *change, s *model.Shard) uint64 {
	if n := len(s.Past); n > 0 {
		return max(c.index, s.Past[n-1].Fence+1)
	}
	return c.index
}

// retract asks an armed attempt back.
func retract(c *change, old *model.Shard, why string) {
	s := *old
	s.State, s.Why = model.ShardRetracting, why
	c.putShard(&s)
}

// shardBytes is about what a shard takes beside the texts of its attempts.
const shardBytes = 700

// sizeOfShard returns about how many bytes of memory the shard takes.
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

// endAttempt moves the current attempt into the past, keeping its number, so
// that the next one counts on from it.
func endAttempt(s *model.Shard) {
	s.Past = append(append([]model.Attempt(nil), s.Past...), s.Current)
	if len(s.Past) > maxPastAttempts {
		drop := leastUseful(s.Past)
		s.Past = slices.Delete(s.Past, drop, drop+1)
	}
	s.Current = model.Attempt{Number: s.HighestAttempt()}
}

// leastUseful returns the index of the past attempt to forget. That is the oldest, unless its late result may still
// count: failed starts on other nodes must not push it out.
func leastUseful(past []model.Attempt) int {
	if oldest := &past[0]; oldest.Awaited || oldest.Late != nil && !oldest.Late.Counted && oldest.Late.Reason == "" {
		return max(slices.IndexFunc(past, func(a model.Attempt) bool { return !a.MayHaveRun() }), 0)
	}
	return 0
}

// finishShard gives a shard its final state.
func finishShard(c *change, old *model.Shard, state model.ShardState, reason string, at model.Time) {
	s := *old
	s.State, s.Reason, s.Why, s.Deferred = state, reason, "", false
	c.putShard(&s)
	shardEnded(c, &s, at)
}
