package runs

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// shownReasons is how many reasons of failures a summary has.
const shownReasons = 5

// hasNames reports whether a shard of the run has a name.
func (s *runStatus) hasNames() bool {
	return slices.ContainsFunc(s.run.Tasks, func(t api.Task) bool { return len(t.Items) > 0 && t.Items[0].Label != "" })
}

// writeSummaries sums up each task that has too many shards to list.
func (s *runStatus) writeSummaries(out *app.Output) {
	for i := range s.run.Tasks {
		task := &s.run.Tasks[i]
		if !isLarge(task) || notRunThisTime(task) {
			continue
		}
		line := out.Facts("  %-7s %s\n")
		fmt.Fprintf(out, "\nShards of task %s: %s\n", task.Name, shardProgress(task))
		line("Took", s.durations(task))
		line("Nodes", describe.Few(byNode(task.Items)))
		for _, text := range failures(task) {
			line("Failed", text)
		}
		if task.Failed == 0 {
			line("List", fmt.Sprintf("rota shards %s %s", s.run.ID, task.Name))
			continue
		}
		line("List", fmt.Sprintf("rota shards %s %s --state failed", s.run.ID, task.Name))
		switch {
		case s.run.Cancelling || s.run.Archived || task.MarkedDone != nil:
		case task.State.Ended() && task.Done+task.Failed+task.Skipped < task.Shards: // max_failures has stopped it
			line("Retry", "rota retry "+s.run.ID)
		default:
			line("Retry", fmt.Sprintf("rota retry %s --task %s", s.run.ID, task.Name))
		}
	}
}

// durations describes how long the shards took that have succeeded.
func (s *runStatus) durations(task *api.Task) string {
	done := shardsIn(task, model.ShardSucceeded)
	if len(done) == 0 {
		return ""
	}
	slices.SortStableFunc(done, func(a, b *api.Shard) int { return cmp.Compare(durationOf(a, s.now), durationOf(b, s.now)) })
	took := func(percent int) string { return render.Span(durationOf(done[(len(done)-1)*percent/100], s.now)) }
	last := done[len(done)-1]
	return fmt.Sprintf("median %s, 95%% within %s, longest %s: shard %s", took(50), took(95), took(100), shardTitle(last.Index, render.Cut(last.Label, labelWidth)))
}

func shardsIn(task *api.Task, state model.ShardState) (found []*api.Shard) {
	for i := range task.Items {
		if task.Items[i].State == state {
			found = append(found, &task.Items[i])
		}
	}
	return found
}

// byNode counts the shards of each node; those with most failures come first.
func byNode(shards []api.Shard) (texts []string) {
	all, failed := map[string]int{}, map[string]int{}
	for i := range shards {
		if s := &shards[i]; s.NodeName != "" {
			if all[s.NodeName]++; s.State == model.ShardFailed {
				failed[s.NodeName]++
			}
		}
	}
	order := func(a, b string) int { return cmp.Or(failed[b]-failed[a], cmp.Compare(a, b)) }
	for _, name := range slices.SortedFunc(maps.Keys(all), order) {
		text := fmt.Sprintf("%d on %s", all[name], name)
		if failed[name] > 0 {
			text += fmt.Sprintf(" (%d failed)", failed[name])
		}
		texts = append(texts, text)
	}
	return texts
}

// failures groups the failed shards by their reasons, the most frequent first.
func failures(task *api.Task) (texts []string) {
	groups, left := map[string][]string{}, 0
	for _, s := range shardsIn(task, model.ShardFailed) {
		groups[s.Reason] = append(groups[s.Reason], shardTitle(s.Index, render.Cut(s.Label, labelWidth)))
		left++
	}
	order := func(a, b string) int { return cmp.Or(len(groups[b])-len(groups[a]), cmp.Compare(a, b)) }
	for i, reason := range slices.SortedFunc(maps.Keys(groups), order) {
		if i == shownReasons {
			return append(texts, fmt.Sprintf("%d for other reasons", left))
		}
		texts = append(texts, fmt.Sprintf("%d with %s: %s", len(groups[reason]), reason, describe.Few(groups[reason])))
		left -= len(groups[reason])
	}
	return texts
}
