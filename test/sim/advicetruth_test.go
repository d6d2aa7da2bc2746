package sim

import (
	"maps"
	"slices"
	"time"
)

// This file decides which answers are truthful, from what the author of a flow knows and can see in the world.

// answer describes how a time is made up. The zero value resumes the run without repeating its successful tasks.
type answer struct {
	// again repeats everything, and done runs nothing.
	again, done bool
	// from has the tasks that are repeated with all that follow them, and marked those that count as done.
	from, marked []string
	// rebuilt has the tasks that a side run repeats first.
	rebuilt []string
}

// shard is one process of a step.
type shard struct {
	step *step
	item string
}

func names(tasks []string, s *step) bool {
	return slices.Contains(tasks, s.name) || slices.Contains(tasks, s.task())
}

// kept returns the successes that an answer keeps.
func (w *world) kept(f *flow, at time.Time, a answer) map[shard]*execution {
	kept := map[shard]*execution{}
	dropAfter := func(s *step) { maps.DeleteFunc(kept, func(k shard, _ *execution) bool { return k.step.follows(s) }) }
	for _, d := range w.executionsFor(f, at) {
		if d.forgotten || a.again {
			continue
		}
		if !d.rebuilds {
			dropAfter(d.step)
		}
		delete(kept, shard{d.step, d.item})
		if d.outcome == executionSucceeded {
			kept[shard{d.step, d.item}] = d
		}
	}
	for _, s := range f.steps {
		if names(a.from, s) {
			dropAfter(s)
			maps.DeleteFunc(kept, func(k shard, _ *execution) bool { return k.step == s })
		}
	}
	return kept
}

// remaining returns the processes that an answer starts.
func (w *world) remaining(f *flow, at time.Time, a answer) (shards []shard) {
	kept := w.kept(f, at, a)
	for _, s := range f.steps {
		for _, item := range s.items {
			if s.hasWorkAt(at) && kept[shard{s, item}] == nil && !names(a.marked, s) {
				shards = append(shards, shard{s, item})
			}
		}
	}
	return shards
}

// lostInput returns a step whose result an answer needs but does not have, or nil. alone is set if no other time is redone,
// whose run could replace a file.
func (w *world) lostInput(f *flow, at time.Time, a answer, alone bool) *step {
	kept := w.kept(f, at, a)
	for _, next := range w.remaining(f, at, a) {
		for _, n := range inputsOf(next.step, at) {
			if names(a.rebuilt, n) && n.result != inWorkspace {
				continue
			}
			d := kept[shard{step: n}]
			if names(a.marked, n) || d != nil && (w.places[d.place] != d || !d.isReadable() || n.result.isShared() && !alone) {
				return n
			}
		}
	}
	return nil
}

// leastRepetition returns the answer that repeats only the tasks whose results are lost.
func (w *world) leastRepetition(f *flow, times []time.Time) (a answer) {
	for range f.steps {
		for _, at := range times {
			if s := w.lostInput(f, at, a, len(times) == 1); s != nil {
				a.from = append(a.from, s.task())
			}
		}
	}
	return a
}

// isTruthful reports whether an answer finishes the work of each time, and repeats nothing that must not be repeated.
func (w *world) isTruthful(f *flow, times []time.Time, a answer) bool {
	return !slices.ContainsFunc(times, func(at time.Time) bool {
		if a.done {
			return w.lacking(f, at) != ""
		}
		return w.lostInput(f, at, a, len(times) == 1) != nil || w.repeatsEffect(f, at, a) || w.keepsBadSetting(f, at, a) || w.marksOpenWork(f, at, a)
	})
}

func (w *world) repeatsEffect(f *flow, at time.Time, a answer) bool {
	isHarmful := func(s shard) bool {
		return (s.step.effect.isOnce() || s.step.effect == claims) && w.hasEffect(s.step, s.item, at)
	}
	// Each success starts the followers.
	restartsFollower := func(other *flow) bool {
		return other.upstream == f && slices.ContainsFunc(w.remaining(other, at, answer{again: true}), isHarmful)
	}
	rebuildsHarm := func(s shard) bool { return names(a.rebuilt, s.step) && isHarmful(s) }
	return slices.ContainsFunc(w.remaining(f, at, answer{again: true}), rebuildsHarm) || slices.ContainsFunc(w.remaining(f, at, a), isHarmful) ||
		slices.ContainsFunc(w.flows, restartsFollower)
}

// keepsBadSetting reports whether an answer resumes a run with a default that breaks one of the remaining steps.
func (w *world) keepsBadSetting(f *flow, at time.Time, a answer) bool {
	executions := slices.DeleteFunc(w.executionsFor(f, at), func(d *execution) bool { return d.forgotten })
	if a.again || len(executions) == 0 {
		return false
	}
	b := executions[len(executions)-1].setting
	return b != nil && slices.ContainsFunc(w.remaining(f, at, a), func(s shard) bool { return s.step == b.step })
}

// marksOpenWork reports whether an answer marks a task as done that is not. To accept a skip also skips the later steps.
func (w *world) marksOpenWork(f *flow, at time.Time, a answer) bool {
	return f.has(func(s *step) bool {
		return names(a.marked, s) && (!w.isComplete(s, at) || s.effect.isGate() && w.lacking(f, at) != "")
	})
}

// canBeFinished reports whether a flow allows any answer for a time.
func (w *world) canBeFinished(f *flow, at time.Time) bool {
	times := []time.Time{at}
	least := w.leastRepetition(f, times)
	return w.isTruthful(f, times, answer{again: true}) || w.isTruthful(f, times, least) && !w.needsNewRun(f, at, least)
}

// needsNewRun reports whether the manual excludes an answer that resumes a run. It does so if a restore has forgotten work of
// the run, if a restore has discarded its workspace and no task is repeated, and if a load would have no last success.
func (w *world) needsNewRun(f *flow, at time.Time, a answer) bool {
	isLost := func(d *execution) bool {
		return d.forgotten || f.hasWorkspace() && d.began.Before(w.restoredAt) && a.from == nil
	}
	loadsAll := func(s shard) bool {
		return s.step.effect.isLoad() && slices.ContainsFunc(w.executions, func(d *execution) bool { return d.step == s.step && d.since.IsZero() && d.covers(at) })
	}
	return slices.ContainsFunc(w.executionsFor(f, at), isLost) || slices.ContainsFunc(w.remaining(f, at, a), loadsAll)
}
