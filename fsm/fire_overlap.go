package fsm

import (
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// MaxQueuedRuns bounds the runs of one job that wait: for each other under the policies
// queue and replace, for a node under allow. A fire beyond it is skipped as an overlap. A job
// that takes longer than its period would gather runs for ever, each with a condition that
// names those before it.
const MaxQueuedRuns = 100

// queueFull reports whether a job has as many runs waiting as are kept. Under queue and
// replace each active run but one waits; under allow, those that a schedule or other jobs have
// made, that are due, and that nothing has begun of.
func queueFull(c *change, job model.JobKey, group model.OverlapGroup, policy *model.OverlapPolicy, at model.Time) bool {
	runs := c.Rivals(job, group)
	switch {
	case c.overWaitingQuota(job, policy):
		return true
	case policy.Skips || !policy.Exclusive && !c.supports(model.FeatureBoundedWaitingRuns):
		return false
	case c.activeRunCount(job) <= MaxQueuedRuns: // the runs that are counted below are all active
		return false
	case !policy.Exclusive:
		runs = c.waitingRuns(job)
	}
	n := 0
	for r := range runs {
		if !policy.Exclusive && r.NotBefore > at {
			continue
		}
		if n++; n > MaxQueuedRuns {
			return true
		}
	}
	return false
}

// Blockers yields the runs that a run waits for by its overlap policy: those of its
// condition that have not ended, by the log.
func (v *View) Blockers(r *model.Run) iter.Seq[*model.Run] {
	return func(yield func(*model.Run) bool) {
		for _, id := range r.Condition {
			if other := v.Run(id); other != nil && !other.State.Ended() && !yield(other) {
				return
			}
		}
	}
}

// ConditionMet reports whether every run that this one must not overlap with has ended,
// by the log.
func (v *View) ConditionMet(r *model.Run) bool {
	for range v.Blockers(r) {
		return false
	}
	return true
}

// condition returns the rivals of a run at this point of the log, so
// that of two runs the later always waits for the earlier.
//
// One that may start only later than this one, since a blackout holds it up, comes behind
// it instead: a catch-up run that waits for Monday must not silence the weekend.
func condition(c *change, run *model.Run) []string {
	if !run.OverlapPolicy().Exclusive {
		return nil
	}
	return conditionAheadOf(c, run, func(other *model.Run) bool { return other.NotBefore > run.NotBefore })
}

// conditionAheadOf returns the rivals that a new run waits for. It puts those for which isLater is true behind the run
// instead, unless a node has them.
func conditionAheadOf(c *change, run *model.Run, isLater func(*model.Run) bool) []string {
	var ids []string
	var later []*model.Run
	for other := range c.rivalsOf(run) {
		if c.supports(model.FeatureQueueInTimeOrder) && isLater(other) && c.waitsUnplaced(other) {
			later = append(later, other)
		} else {
			ids = append(ids, other.ID)
		}
	}
	c.chargeReads(len(ids))
	if len(later) == 0 {
		return ids
	}
	ahead := c.waitedFor(ids)
	for _, other := range later {
		if ahead[other.ID] { // of one that this run waits for: not in a circle
			ids = append(ids, other.ID)
		} else {
			addCondition(c, other, run.ID)
		}
	}
	return ids
}

// waitsUnplaced reports whether nothing of a run has been on a node.
func (v *View) waitsUnplaced(r *model.Run) bool {
	gate := v.Shard(r.ID, r.Gate, 0)
	return !r.Opened && gate != nil && gate.State == model.ShardPending && !gate.Maybe
}

// waitedFor returns the runs that some wait for, themselves or by others.
func (v *View) waitedFor(ids []string) map[string]bool {
	found := map[string]bool{}
	ids = slices.Clone(ids)
	for len(ids) > 0 {
		r := v.Run(ids[len(ids)-1])
		ids = ids[:len(ids)-1]
		if r == nil || r.State.Ended() {
			continue
		}
		for _, id := range r.Condition {
			if !found[id] {
				found[id] = true
				ids = append(ids, id)
			}
		}
	}
	return found
}

// addCondition has a run wait for another one as well.
func addCondition(c *change, run *model.Run, id string) {
	r := *run
	r.Condition = slices.Clone(r.Condition)
	if c.supports(model.FeaturePrunedConditions) { // it may wait for long, and for many
		r.Condition = slices.DeleteFunc(r.Condition, func(id string) bool { return !c.RunActive(id) })
	}
	r.Condition = append(r.Condition, id)
	c.putRun(&r)
}

// shrinkCondition forgets the runs that have ended, so that a condition does not
// outlive the history that it names.
func shrinkCondition(c *change, run *model.Run) {
	r := *run
	r.Condition = nil
	for other := range c.Blockers(run) {
		r.Condition = append(r.Condition, other.ID)
	}
	c.chargeReads(4 * len(run.Condition)) // a lookup costs more than a step of a scan
	if len(r.Condition) != len(run.Condition) {
		c.putRun(&r)
	}
}

// ReplaceRuns makes way for a run whose overlap policy is replace: what its
// condition names is cancelled, or, where it has not started, taken back. Its result is true if it has used its budget
// and must be proposed again.
type ReplaceRuns struct {
	At model.Time `codec:"at"`
	By string     `codec:"by"`
}

func applyReplaceRuns(c *change, cmd *ReplaceRuns) (any, error) {
	by := c.Run(cmd.By)
	if by == nil || by.Opened || c.WaitsForResume(by) || by.Cancelling || by.State.Ended() || !by.OverlapPolicy().Replaces {
		return nil, model.ErrStale
	}
	if gate := c.Shard(by.ID, by.Gate, 0); gate == nil || gate.State == model.ShardRetracting {
		return nil, model.ErrStale // it may not happen itself: nothing is killed for it
	}
	for run := range c.Blockers(by) {
		if c.mustYield() {
			return true, nil
		}
		replaceRun(c, run, by, cmd.At)
	}
	return nil, nil
}

// Replaces reports whether a run whose overlap policy is replace has yet to end one of the runs that it waits for.
// It never ends a held run, which it overtakes as soon as no node can start that run.
func (v *View) Replaces(by, run *model.Run) bool {
	return !run.Held && run.Replaceable(v.Shard(run.ID, run.Gate, 0)) && (by.DoesWorkOf(run) || !v.supports(model.FeatureOriginRules))
}

func replaceRun(c *change, run, by *model.Run, at model.Time) {
	gate := c.Shard(run.ID, run.Gate, 0)
	replaced := &model.Cause{Kind: model.CauseReplaced, Runs: []string{by.ID}, Text: c.text(textReplaced, by.ID)}
	switch {
	case !c.Replaces(by, run):
	case run.ScheduledAt == 0 || run.Opened || gate.Maybe:
		cancelRun(c, run, "replaced by run "+by.ID, at)
	case gate.State == model.ShardArmed:
		noteWait(c, run.ID, replaced)
		retract(c, gate, model.WhyReplace)
	default:
		noteWait(c, run.ID, replaced)
		skipRun(c, c.Run(run.ID), model.ReasonOverlap, at)
	}
}
