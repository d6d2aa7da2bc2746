package outputfs

import (
	"cmp"
	"math"
	"slices"
	"strings"
)

const (
	// The queue of an index holds one in queuePart of all attempts, within these bounds. Each scan therefore pays for
	// the removal of that part of the attempts.
	queuePart = 8
	minQueue  = 1 << 15
	maxQueue  = 1 << 18
	// maxSpared bounds the attempts that were due for removal but have stayed.
	maxSpared = 1 << 18
)

// entry is the output of one finished attempt.
type entry struct {
	// name is the path of its directory, relative to the root.
	name string
	// modified is in Unix nanoseconds.
	modified int64
	bytes    int64
}

func compareAge(a, b entry) int {
	if a.modified != b.modified {
		return cmp.Compare(a.modified, b.modified)
	}
	return strings.Compare(a.name, b.name)
}

// index has the total size of the finished output, and lists its oldest part.
type index struct {
	bytes    int64
	attempts int
	// queue has all attempts that are older than horizon and are not in spared. If sorted is true, the oldest is first.
	queue   []entry
	sorted  bool
	horizon entry
	// spared has the attempts that have left the queue but were not removed, because they are exempt or the removal failed.
	spared []entry
	// minQueue is the constant of that name, except in tests.
	minQueue int
}

func newIndex(minQueue int) index {
	return index{minQueue: minQueue, horizon: entry{modified: math.MaxInt64}}
}

// complete reports whether the index lists every attempt.
func (x *index) complete() bool { return x.horizon.modified == math.MaxInt64 }

func (x *index) count(e entry) {
	x.bytes += e.bytes
	x.attempts++
}

func (x *index) uncount(e entry) {
	x.bytes -= e.bytes
	x.attempts--
}

// add counts an attempt, and queues it if it is among the oldest.
func (x *index) add(e entry) {
	x.count(e)
	if compareAge(e, x.horizon) >= 0 {
		return
	}
	x.queue, x.sorted = append(x.queue, e), false
	limit := min(max(x.attempts/queuePart, x.minQueue), maxQueue)
	if len(x.queue) > limit+limit/4 {
		x.sort()
		x.horizon = x.queue[limit]
		x.queue = slices.Delete(x.queue, limit, len(x.queue))
	}
}

func (x *index) sort() {
	if !x.sorted {
		slices.SortFunc(x.queue, compareAge)
		x.sorted = true
	}
}

// pop removes the first entry of the queue.
func (x *index) pop() entry {
	e := x.queue[0]
	x.queue[0] = entry{}
	x.queue = x.queue[1:]
	return e
}
