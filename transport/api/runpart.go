package api

import (
	"context"
	"strconv"
)

// RunPart selects a part of a run, which may have thousands of tasks and shards. The zero value selects the whole run.
//
// A server of the previous release responds with the whole run. [Run.Partial] shows whether anything was omitted.
type RunPart struct {
	// Task omits the other tasks.
	Task string
	// Shard, if it is not nil, omits the shards with other numbers.
	Shard *int
	// ChangedSince, if it is not 0, is the index of an earlier response. It omits the shards that have not changed since,
	// except those that run and the first 100 that have not ended. It also omits the tasks without such shards that wait
	// for other tasks or have ended, except Task. It has no effect once the run has ended.
	ChangedSince uint64
	// UntilEnd omits all tasks until the run has ended, and makes a blocking read wait for that end.
	UntilEnd bool
}

// RunPart is like [Client.Run], but returns only a part of the run.
func (c *Client) RunPart(ctx context.Context, id string, part RunPart, opt Read) (Run, uint64, error) {
	q := queryOf("task", part.Task, "changed_since", unless0(int64(part.ChangedSince)), "until_end", unlessFalse(part.UntilEnd))
	if part.Shard != nil {
		q.Set("shard", strconv.Itoa(*part.Shard))
	}
	return read[Run](ctx, c, runPath(id), q, opt)
}

// unlessFalse returns the value of a flag in a query, or "" if the flag is not set.
func unlessFalse(flag bool) string {
	if flag {
		return "true"
	}
	return ""
}
