package runs

import (
	"cmp"
	"math"
	"net/url"
	"slices"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// runPartOf reads the parameters that select a part of a run.
func runPartOf(q url.Values) (api.RunPart, error) {
	shard, badShard := decode.NumberOf(q, "shard", -1, math.MaxInt32)
	since, badSince := decode.NumberOf(q, "changed_since", 0, math.MaxInt64)
	untilEnd, badEnd := decode.FlagOf(q, "until_end")
	_, badState := decode.ChoiceOf(q, "state", shardStates()...)
	limit, badLimit := decode.NumberOf(q, "limit", 0, math.MaxInt64)
	slowest, badSlowest := decode.FlagOf(q, "slowest")
	summary, badSummary := decode.FlagOf(q, "summary")
	part := api.RunPart{
		Task: input.Name(q.Get("task")), State: model.ShardState(q.Get("state")), Node: input.Name(q.Get("node")),
		Limit: int(limit), Slowest: slowest, Summary: summary, ChangedSince: uint64(since), UntilEnd: untilEnd,
	}
	if shard >= 0 {
		part.Shard = new(int(shard))
	}
	var conflict error
	if since != 0 && (limit != 0 || summary) {
		conflict = respond.BadRequest("changed_since cannot be combined with limit or summary, which would hide changes; use task, shard, state or node to select shards")
	}
	return part, cmp.Or(badShard, badSince, badEnd, badState, badLimit, badSlowest, badSummary, conflict)
}

func shardStates() (names []string) {
	for _, state := range model.ShardStates() {
		names = append(names, string(state))
	}
	return names
}

// narrow removes from a run what is not in the part, and marks the run as partial if there was anything to remove.
func narrow(run *api.Run, part *api.RunPart, now model.Time) {
	before := countRows(run)
	run.Tasks = slices.DeleteFunc(run.Tasks, func(t api.Task) bool { return part.Task != "" && t.Name != part.Task })
	if part.Summary {
		addSummaries(run)
	}
	chosen := part.Shards(run, now)
	if len(run.Tasks)+len(chosen) < countRows(run) {
		isChosen := setOf(chosen)
		keepShards(run, func(s *api.Shard) bool { return isChosen[s] })
	}
	if part.Summary && part.Limit == 0 {
		keepExamples(run)
	}
	if part.ChangedSince != 0 && !run.State.Ended() {
		keepChanges(run, part)
	}
	run.Partial = countRows(run) < before
}

func setOf(shards []*api.Shard) map[*api.Shard]bool {
	set := make(map[*api.Shard]bool, len(shards))
	for _, s := range shards {
		set[s] = true
	}
	return set
}

// countRows returns the number of tasks and shards that a run lists.
func countRows(run *api.Run) int {
	rows := len(run.Tasks)
	for i := range run.Tasks {
		rows += len(run.Tasks[i].Items)
	}
	return rows
}

// keepShards calls keep for each shard in order, and removes the shard if it returns false.
func keepShards(run *api.Run, keep func(*api.Shard) bool) {
	for t := range run.Tasks {
		task := &run.Tasks[t]
		kept := task.Items[:0]
		for i := range task.Items {
			if keep(&task.Items[i]) {
				kept = append(kept, task.Items[i])
			}
		}
		task.Items = kept
	}
}

// keepChanges implements [api.RunPart.ChangedSince]. It keeps the shards that will be explained, because the reason for a
// wait can change while the shard does not.
func keepChanges(run *api.Run, part *api.RunPart) {
	isExplained := setOf(shardsToExplain(run))
	keepShards(run, func(s *api.Shard) bool {
		return s.ModifyIndex > part.ChangedSince || s.State == model.ShardRunning || isExplained[s]
	})
	run.Tasks = slices.DeleteFunc(run.Tasks, func(t api.Task) bool {
		return len(t.Items) == 0 && t.Name != part.Task && (t.State == model.TaskWaiting || t.State.Ended())
	})
}

// addSummaries adds a summary to each large task. The tasks must still list all their shards.
func addSummaries(run *api.Run) {
	for i := range run.Tasks {
		if task := &run.Tasks[i]; len(task.Items) > api.ListedShards {
			task.Summary = task.Summarize()
		}
	}
}

// keepExamples keeps the first shards of each kind, as [api.RunPart.Summary] describes.
func keepExamples(run *api.Run) {
	type kind struct {
		task           string
		state          model.ShardState
		printed, calls bool
	}
	seen := map[kind]int{}
	keepShards(run, func(s *api.Shard) bool {
		k := kind{s.Task, s.State, len(s.LastPrinted().Tail) > 0, s.Wait.HasChild()}
		seen[k]++
		return seen[k] <= api.ListedShards
	})
}
