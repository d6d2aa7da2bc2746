package api

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/model"
)

// RunPart selects a part of a run, which may have thousands of tasks and shards. The zero value selects the whole run.
//
// [Run.Partial] shows whether anything was omitted.
type RunPart struct {
	// Task omits the other tasks.
	Task string
	// Shard, if it is not nil, omits the shards with other numbers.
	Shard *int
	// State omits the shards in other states.
	State model.ShardState
	// Node omits the shards that are not, and were not last, on the node with this name.
	Node string
	// Limit, if it is not 0, omits all but that many of the selected shards. It keeps the first ones, or with Slowest those
	// whose current attempts have taken longest.
	Limit   int
	Slowest bool
	// Summary adds a summary of all its shards to each task that has more than ListedShards. Unless Limit is set, such a
	// task then lists at most that many of the selected shards of each kind: with the same state, with or without output,
	// and with or without a called run.
	Summary bool
	// ChangedSince, if it is not 0, is the index of an earlier response. It omits the shards that have not changed since,
	// except those that run and the first 100 that have not ended. It also omits the tasks without such shards that wait
	// for other tasks or have ended, except Task. It has no effect once the run has ended. It cannot be combined
	// with Limit or Summary.
	ChangedSince uint64
	// UntilEnd omits all tasks until the run has ended, and makes a blocking read wait for that end.
	UntilEnd bool
}

// RunPart is like [Client.Run], but returns only a part of the run.
func (c *Client) RunPart(ctx context.Context, id string, part RunPart, opt Read) (Run, uint64, error) {
	q := queryOf("task", part.Task, "changed_since", unless0(int64(part.ChangedSince)), "until_end", unlessFalse(part.UntilEnd),
		"state", string(part.State), "node", part.Node, "limit", unless0(int64(part.Limit)), "slowest", unlessFalse(part.Slowest), "summary", unlessFalse(part.Summary))
	if part.Shard != nil {
		q.Set("shard", strconv.Itoa(*part.Shard))
	}
	return read[Run](ctx, c, runPath(id), q, opt)
}

// Shards returns the shards of a run that Task, Shard, State, Node and Limit select. They are in the order of the run, or
// with Slowest in that of their durations at the given time.
func (p *RunPart) Shards(run *Run, now model.Time) (chosen []*Shard) {
	for t := range run.Tasks {
		for i := range run.Tasks[t].Items {
			if s := &run.Tasks[t].Items[i]; p.selects(s) {
				chosen = append(chosen, s)
			}
		}
	}
	if p.Slowest {
		slices.SortStableFunc(chosen, func(a, b *Shard) int { return cmp.Compare(b.took(now), a.took(now)) })
	}
	if p.Limit > 0 {
		chosen = chosen[:min(len(chosen), p.Limit)]
	}
	return chosen
}

func (p *RunPart) selects(s *Shard) bool {
	return cmp.Or(p.Task, s.Task) == s.Task && (p.Shard == nil || *p.Shard == s.Index) &&
		cmp.Or(p.State, s.State) == s.State && cmp.Or(p.Node, s.NodeName) == s.NodeName
}

// unlessFalse returns the value of a flag in a query, or "" if the flag is not set.
func unlessFalse(flag bool) string {
	if flag {
		return "true"
	}
	return ""
}
