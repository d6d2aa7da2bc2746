package model

import (
	"slices"
	"strconv"
)

// Shards determines how a task is divided. The fields count and per_node set the number of shards, and range, items and
// items_from provide the work to divide among them.
type Shards struct {
	// Count is the number of shards, up to 10,000. Without it, a list has one shard for each item. It cannot be combined
	// with per_node.
	//
	// Count alone divides 0..Count into single numbers.
	Count int `codec:"c,omitempty" json:"count,omitempty"`
	// PerNode creates one shard on each node that is available when the task becomes ready to run.
	PerNode bool `codec:"n,omitempty" json:"per_node,omitempty"`
	// PerExecutor creates one shard for each executor that is registered when a task of the xxl-job driver becomes ready
	// to run. It can be combined only with max_parallel and max_failures.
	PerExecutor bool `codec:"pe,omitempty" json:"per_executor,omitempty"`
	// Range holds the start and the end of a range of integers to divide among the shards. The end is not included.
	Range *[2]int64 `codec:"r,omitempty" json:"range,omitempty"`
	// Items lists the items to divide among the shards, at most 10,000.
	Items []string `codec:"i,omitempty" json:"items,omitempty"`
	// ItemsFrom names a task that this task depends on. Its standard output is the list of items.
	ItemsFrom string `codec:"f,omitempty" json:"items_from,omitempty"`
	// MaxParallel is the maximum number of the task's shards that run at once. By default the task has no limit of its
	// own.
	MaxParallel int `codec:"m,omitempty" json:"max_parallel,omitempty"`
	// NoItems declares that the list of items is empty. Use it instead of an empty items array, which counts as not set.
	NoItems bool `codec:"ni,omitempty" json:"no_items,omitempty"`
	// ItemsFormat is the format of the output that items_from provides: json (the default), lines or auto.
	ItemsFormat string `codec:"if,omitempty" json:"items_format,omitempty"`
	// Names lists a name for each shard. Without count, it also determines the number of shards.
	Names []string `codec:"na,omitempty" json:"names,omitempty"`
	// AbsentNodes determines how per_node treats unavailable nodes: skip, fail or wait. Defaults to fail, or to skip if the
	// task divides a range or a list.
	AbsentNodes string `codec:"an,omitempty" json:"absent_nodes,omitempty"`
	// MaxFailures is the number of shards that may fail before the task stops starting further shards. By default all
	// shards start. The task fails if any shard has failed, whatever this value is.
	MaxFailures *int `codec:"mf,omitempty" json:"max_failures,omitempty"`
}

// Formats of a list of items.
const (
	// ItemsJSON is one JSON array.
	ItemsJSON = "json"
	// ItemsLines has one item on each line that is not blank.
	ItemsLines = "lines"
	// ItemsAuto is ItemsJSON if the text begins with [, and ItemsLines otherwise.
	ItemsAuto = "auto"
)

// Policies of a per_node task for nodes that are unreachable or faulty when the task begins.
const (
	// AbsentSkip creates no shard for such a node. It also skips a shard whose node becomes absent before it has started.
	AbsentSkip = "skip"
	// AbsentFail creates a shard that fails once the node has been absent for AbsentAfter.
	AbsentFail = "fail"
	// AbsentWait creates a shard that waits until the node returns or leaves the cluster.
	AbsentWait = "wait"
)

// AbsentAfter is how long a node may be absent before its shard of a per_node task is abandoned. It is longer than the
// restart of an agent.
const AbsentAfter = Duration(30e9)

// ReasonEmpty is the reason of a task that has succeeded without a shard.
const ReasonEmpty = "its list is empty: there was nothing to do"

// Empty reports whether the job file gives the task an empty list or range. s may be nil.
func (s *Shards) Empty() bool {
	return s != nil && (s.NoItems || s.Range != nil && s.Range[0] == s.Range[1])
}

// ForEachNode reports whether the task has a shard for each node. s may be nil.
func (s *Shards) ForEachNode() bool { return s != nil && s.PerNode && !s.Empty() }

// LimitsFailures reports whether the task has max_failures. s may be nil.
func (s *Shards) LimitsFailures() bool { return s != nil && s.MaxFailures != nil }

// HaltsAt reports whether the given number of failed shards keeps further shards from starting. s may be nil.
func (s *Shards) HaltsAt(failed int) bool { return s.LimitsFailures() && failed > *s.MaxFailures }

// WaitsForAbsent reports whether a shard waits for its unavailable node. s may be nil.
func (s *Shards) WaitsForAbsent() bool { return s != nil && s.AbsentNodes == AbsentWait }

// SkipsAbsent reports whether unavailable nodes get no shard.
func (s *Shards) SkipsAbsent() bool { return s.AbsentNodes == "" || s.AbsentNodes == AbsentSkip }

// Divides reports whether each shard has a part of a range or a list.
func (s *Shards) Divides() bool { return s.Range != nil || s.listed() }

func (s *Shards) listed() bool { return len(s.Items) > 0 || s.NoItems || s.ItemsFrom != "" }

// Pieces returns the maximum number of shards of the task, or 0 if that depends on its nodes or its items.
func (s *Shards) Pieces() int {
	if s.Count == 0 && !s.listed() {
		return len(s.Names)
	}
	return s.Count
}

// usesNewerShards reports whether the task is cut, or refers to its shard, in a way that FeatureNodeFaults.Format() brings.
func (t *Task) usesNewerShards() bool {
	if s := t.Shards; t.OnNodeLoss == OnLossSkip || s != nil && (s.Empty() || s.ItemsFormat != "" || len(s.Names) > 0 || s.AbsentNodes != "") {
		return true
	}
	return slices.ContainsFunc(t.References(), func(name string) bool {
		return name == "shard.item" || name == "shard.name" || name == "run.upstream_day"
	})
}

// ItemsFormatOf returns the format in which a task's output is read as a list, or "" if it is not read as a list.
func (s *JobSpec) ItemsFormatOf(task string) string {
	for i := range s.Tasks {
		if cut := s.Tasks[i].Shards; cut != nil && cut.ItemsFrom == task {
			return cut.itemsFormat()
		}
	}
	return ""
}

func (s *Shards) itemsFormat() string {
	if s.ItemsFormat == "" {
		return ItemsJSON
	}
	return s.ItemsFormat
}

// Slice is the part of a task's range or list that one shard processes.
type Slice struct {
	Index, Count int
	// Start is inclusive and End is exclusive. They are numbers in the range, or indexes in the list.
	Start, End int64
	// Items is the shard's part of the list, or nil if the task has no list.
	Items []string
}

// Slice returns one of count slices. listed holds the items that the task ItemsFrom has written. s may be nil.
func (s *Shards) Slice(index, count int, listed []string) Slice {
	out := Slice{Index: index, Count: max(count, 1), Start: int64(index), End: int64(index) + 1}
	switch {
	case s == nil:
	case s.Range != nil:
		out.cut(s.Range[1] - s.Range[0])
		out.Start, out.End = s.Range[0]+out.Start, s.Range[0]+out.End
	case s.listed():
		if s.ItemsFrom == "" {
			listed = s.Items
		}
		out.cut(int64(len(listed)))
		out.Items = listed[out.Start:out.End]
	}
	return out
}

// cut sets the bounds to those of the slice's piece of n things.
func (s *Slice) cut(n int64) {
	size := ceil(n, int64(s.Count))
	s.Start = min(int64(s.Index)*size, n)
	s.End = min(s.Start+size, n)
}

// LabelOf returns the name of a slice's shard, which is either its configured name or a description of its items. It
// returns "" if the shard has only a number.
func (s *Shards) LabelOf(slice Slice) string {
	switch n := len(slice.Items); {
	case slice.Index < len(s.Names):
		return s.Names[slice.Index]
	case n == 1:
		return Abridged(slice.Items[0], MaxNameLength)
	case n > 1:
		return Abridged(slice.Items[0], MaxNameLength/4) + ".." + Abridged(slice.Items[n-1], MaxNameLength/4)
	case s.Range != nil && slice.End == slice.Start+1:
		return strconv.FormatInt(slice.Start, 10)
	case s.Range != nil && slice.End > slice.Start:
		return strconv.FormatInt(slice.Start, 10) + ".." + strconv.FormatInt(slice.End-1, 10)
	}
	return ""
}

// Abridged bounds a text to n bytes, and shows where it was cut.
func Abridged(text string, n int) string {
	const mark = "…"
	if len(text) <= n {
		return text
	}
	return ClipWhole(text, n-len(mark)) + mark
}

// Limits of a task's shards.
const (
	MaxShards = 10_000
	// MaxRunShards is the maximum total number of shards in a run.
	MaxRunShards = 50_000
	// MaxLiveShards is the maximum number of shards of one task that have been created and have not ended. It keeps the
	// cost of a log entry low for tasks with many shards. Most per_node tasks may have one on every node.
	MaxLiveShards = 2048
	MaxItems      = 10_000
	MaxItemBytes  = 1 << 20
)

// Conditions on the results of a task's dependencies.
const (
	// RunIfAllSuccess requires that all dependencies have succeeded.
	RunIfAllSuccess = "all_success"
	// RunIfAllDone requires that all dependencies have ended, with any result.
	RunIfAllDone = "all_done"
	// RunIfAnyFailed requires that all dependencies have ended, and that at least one has failed or could not run.
	// Otherwise, the task is skipped.
	RunIfAnyFailed = "any_failed"
	// RunIfNoneFailed joins branches: every dependency has succeeded or was skipped, and at least one has succeeded.
	RunIfNoneFailed = "none_failed"
	// RunIfSuccessOrSkipped passes over optional tasks: every dependency has succeeded or was skipped, and no task that
	// is reached through skipped dependencies has failed.
	RunIfSuccessOrSkipped = "success_or_skipped"
)

// Condition returns RunIf, which defaults to all_success.
func (t *Task) Condition() string {
	if t.RunIf == "" {
		return RunIfAllSuccess
	}
	return t.RunIf
}

// BlockedBy reports whether a dependency in the given state keeps the task from running.
func (t *Task) BlockedBy(state TaskState) bool {
	return state.Failed() && t.StopsAtFailure() || state == TaskSkipped && t.Condition() == RunIfAllSuccess
}

// StopsAtFailure reports whether the failure of a dependency keeps the task from running.
func (t *Task) StopsAtFailure() bool {
	return t.Condition() == RunIfAllSuccess || t.Condition() == RunIfNoneFailed || t.passesSkipped()
}

func (t Task) passesSkipped() bool { return t.RunIf == RunIfSuccessOrSkipped }

// PiecesOf returns the number of pieces into which n items are divided, which is at most count. Every piece but the
// last has ceil(n/count) items, and no piece is empty.
func PiecesOf(n int64, count int) int {
	if n <= 0 || count <= 0 {
		return 0
	}
	size := ceil(n, int64(count))
	return int(ceil(n, size))
}

func ceil(n, d int64) int64 { return (n + d - 1) / d }
