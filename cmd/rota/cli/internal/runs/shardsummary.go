package runs

import (
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/transport/api"
)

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
		summary := task.Summarize()
		line("Took", durationsText(summary.Durations))
		line("Nodes", nodesText(summary))
		for _, text := range failureTexts(summary) {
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

// durationsText describes the durations of shards. It returns "" for nil.
func durationsText(d *api.ShardDurations) string {
	if d == nil {
		return ""
	}
	return fmt.Sprintf("median %s, 95%% within %s, longest %s: shard %s",
		render.Span(time.Duration(d.Median)), render.Span(time.Duration(d.P95)), render.Span(time.Duration(d.Longest)), shortTitle(d.Slowest))
}

func shortTitle(s api.ShardName) string { return shardTitle(s.Index, render.Cut(s.Label, labelWidth)) }

// nodesText counts the shards of each node.
func nodesText(summary *api.ShardSummary) string {
	var texts []string
	for _, node := range summary.Nodes {
		text := fmt.Sprintf("%d on %s", node.Shards, node.Name)
		if node.Failed > 0 {
			text += fmt.Sprintf(" (%d failed)", node.Failed)
		}
		texts = append(texts, text)
	}
	return describe.FewOf(texts, len(texts)+summary.OtherNodes)
}

// failureTexts returns a line for each reason why shards have failed.
func failureTexts(summary *api.ShardSummary) (texts []string) {
	for _, group := range summary.Failures {
		var titles []string
		for _, shard := range group.Shards {
			titles = append(titles, shortTitle(shard))
		}
		texts = append(texts, fmt.Sprintf("%d with %s: %s", group.Count, group.Reason, describe.FewOf(titles, group.Count)))
	}
	if summary.OtherFailures > 0 {
		texts = append(texts, fmt.Sprintf("%d for other reasons", summary.OtherFailures))
	}
	return texts
}
