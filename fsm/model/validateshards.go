package model

import (
	"strconv"
	"strings"
)

// maxRangeEnd bounds a range's ends, so that its length is a number as well.
const maxRangeEnd = 1 << 61

// shards checks one task's shards block by itself.
func (v *validator) shards(path string, t *Task) {
	s := t.Shards
	if s == nil {
		return
	}
	v.between(path+" count", int64(s.Count), 0, MaxShards)
	v.between(path+" max_parallel", int64(s.MaxParallel), 0, MaxShards)
	if s.MaxFailures != nil {
		v.between(path+" max_failures", int64(*s.MaxFailures), 0, MaxShards)
	}
	v.shardPieces(path, s)
	if r := s.Range; r != nil && (r[0] > r[1] || r[0] < -maxRangeEnd || r[1] > maxRangeEnd) {
		v.add(path+" range", "[%d, %d]: the start must not be above the end; the end is not part of the range", r[0], r[1])
	}
	v.shardItems(path, s)
	v.choice(path+" absent_nodes", s.AbsentNodes)
	if s.AbsentNodes != "" && !s.PerNode {
		v.add(path+" absent_nodes", "it has no effect without per_node = true")
	}
	if len(s.Names) > 0 {
		v.shardNames(path+" names", s)
	}
}

// shardPieces checks that the block has one way to cut, and at most one thing to cut.
func (v *validator) shardPieces(path string, s *Shards) {
	sources := 0
	for _, set := range []bool{s.Range != nil, len(s.Items) > 0, s.NoItems, s.ItemsFrom != ""} {
		if set {
			sources++
		}
	}
	switch {
	case s.PerExecutor && (sources > 0 || s.Count != 0 || len(s.Names) > 0):
		v.add(path, "a broadcast has one shard for each executor, so its shards block can set only max_parallel and max_failures")
	case s.PerExecutor:
	case s.Count != 0 && s.PerNode:
		v.add(path, "count and per_node cannot be combined")
	case sources > 1:
		v.add(path, "set at most one of range, items and items_from; found %d", sources)
	case s.Pieces() == 0 && !s.PerNode && sources == 0:
		v.add(path, "set count, per_node = true, names, items, items_from, items_file or items_command")
	case s.Pieces() == 0 && !s.PerNode && s.Range != nil && !s.Empty():
		v.add(path+" range", "a range needs count or per_node")
	}
}

// shardItems checks the bounds of the list, and its format.
func (v *validator) shardItems(path string, s *Shards) {
	if size := TotalBytes(s.Items); len(s.Items) > MaxItems || size > MaxItemBytes {
		v.add(path+" items", "%d items of %d bytes: at most %d items and %d bytes are allowed", len(s.Items), size, MaxItems, MaxItemBytes)
	}
	v.choice(path+" items_format", s.ItemsFormat)
	if s.ItemsFormat != "" && s.ItemsFrom == "" {
		v.add(path+" items_format", "it has no effect without items_from, items_file or items_command")
	}
}

// shardNames checks that there is a name for each shard, which means that one and no other.
func (v *validator) shardNames(path string, s *Shards) {
	switch n := s.KnownCount(); {
	case s.PerNode || s.ItemsFrom != "":
		v.add(path, "these shards are known only when the job runs: each is named after its node or its item")
	case len(s.Names) > MaxShards:
		v.add(path, "%d names, at most %d are allowed", len(s.Names), MaxShards)
	case n != len(s.Names) && !s.Empty():
		v.add(path, "%d names for %d shards: give one for each", len(s.Names), n)
	}
	seen := make(map[string]bool, len(s.Names))
	for _, name := range s.Names {
		_, err := strconv.Atoi(name)
		switch {
		case name == "" || len(name) > MaxNameLength || strings.ContainsRune(name, 0):
			v.add(path, "%q: use 1 to %d bytes, none of them zero", Abridged(name, MaxNameLength), MaxNameLength)
		case err == nil:
			v.add(path, "%q would be mistaken for the number of a shard: add a letter", name)
		case seen[name]:
			v.add(path, "%q stands twice", name)
		default:
			seen[name] = true
			continue
		}
		return
	}
}

// KnownCount returns the number of shards of a task, or 1 if that depends on the lists or the nodes of a run. s may be nil.
func (s *Shards) KnownCount() int {
	switch {
	case s == nil, s.PerNode, s.PerExecutor, s.ItemsFrom != "":
		return 1
	case s.Pieces() == 0:
		return len(s.Items)
	case len(s.Items) > 0:
		return PiecesOf(int64(len(s.Items)), s.Count)
	case s.Range != nil:
		return PiecesOf(s.Range[1]-s.Range[0], s.Pieces())
	}
	return s.Pieces()
}

// itemsFrom checks the task that writes the list. formats has how those before t read each list.
func (v *validator) itemsFrom(path string, t *Task, byName map[string]*Task, formats map[string]string, endings *Endings) {
	from := t.Shards.ItemsFrom
	if formats[from] == "" {
		formats[from] = t.Shards.itemsFormat()
	}
	switch {
	case formats[from] != t.Shards.itemsFormat():
		v.add(path, "another task reads the output of task %q with items_format = %q: give both the same", from, formats[from])
	case !endings.Before(t, from):
		v.add(path, "depends_on does not name task %q, whose output must be available first", from)
	case byName[from] != nil && byName[from].Shards != nil:
		v.add(path, "task %q has shards itself: only one output can be the list", from)
	case byName[from] != nil && !byName[from].DriverKind().Process && byName[from].HTTP == nil:
		v.add(path, "task %q has the %s driver, and so no output that could be a list", from, byName[from].DriverName())
	}
}
