package fsm

import (
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// severalNodes replaces the node in the key of a shard that awaits results from more than one node. A row has only one
// key in an index, and such shards are rare.
const severalNodes = ""

// awaitedKey returns the key of a shard in the index byAwaited, or nil if it awaits no result.
func awaitedKey(s *model.Shard) []byte {
	node, awaits := s.Current.Node, s.Current.Awaited
	for i := range s.Past {
		switch past := &s.Past[i]; {
		case !past.Awaited:
		case !awaits:
			node, awaits = past.Node, true
		case past.Node != node:
			node = severalNodes
		}
	}
	if !awaits {
		return nil
	}
	return rowkey.Held(node, rowkey.Shard(s.RunID, s.Task, s.Index))
}

// AwaitedFrom yields the shards with a lost attempt for which the node may still report a result (rule 33).
func (v *View) AwaitedFrom(node string) iter.Seq[*model.Shard] {
	awaited := func(a model.Attempt) bool { return a.Awaited && a.Node == node }
	return func(yield func(*model.Shard) bool) {
		for _, key := range []string{node, severalNodes} {
			for s := range scan[model.Shard](v, tableShards, byAwaited, rowkey.Text(key)) {
				if (awaited(s.Current) || slices.ContainsFunc(s.Past, awaited)) && !yield(s) {
					return
				}
			}
		}
	}
}
