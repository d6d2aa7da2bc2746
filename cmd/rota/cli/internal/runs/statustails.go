package runs

import (
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// tailLines is how much of a failed attempt's output is shown.
	tailLines = 10
	// shownTails is of how many shards it is.
	shownTails = 5
)

// writeTails shows the end of the output of each failed shard, unless its task was marked as done.
func (s *runStatus) writeTails(out *app.Output) {
	shown, marked := 0, map[string]bool{}
	for i := range s.run.Tasks {
		marked[s.run.Tasks[i].Name] = s.run.Tasks[i].MarkedDone != nil
	}
	for _, shard := range shardsOf(s.run) {
		last := shard.LastPrinted()
		text := strings.TrimRight(render.Printed(last.Tail), "\n")
		if shard.State != model.ShardFailed || text == "" || marked[shard.Task] {
			continue
		}
		shown++
		if shown > shownTails {
			return
		}
		which := ""
		if shard.Count > 1 {
			which = fmt.Sprintf(" --shard %d", shard.Index)
		}
		share := "full"
		if last.Truncated {
			share = "more"
		}
		rest := fmt.Sprintf(" (%s output: rota logs %s %s%s)", share, s.run.ID, shard.Task, which)
		if last.OutputError != "" {
			rest = ""
		}
		fmt.Fprintf(out, "\nLast output of task %s, shard %s%s:\n", shard.Task, shardTitle(shard.Index, shard.Label), rest)
		lines := strings.Split(text, "\n")
		for _, line := range lines[max(0, len(lines)-tailLines):] {
			fmt.Fprintln(out, "  "+render.Clean(line))
		}
	}
}
