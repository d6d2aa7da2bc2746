package runs

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// labelWidth is how much of a shard's name a table shows, in columns.
const labelWidth = 40

func shardsCommand(a *app.App) *cobra.Command {
	var part api.RunPart
	var limit int
	var states []string
	for _, state := range model.ShardStates() {
		states = append(states, string(state))
	}
	cmd := &cobra.Command{
		Use:   "shards RUN|JOB [TASK]",
		Short: "List the shards of a run with their latest attempts",
		Long: `List the shards of a run, or of a job's newest run, with the latest attempt of each shard.
Shards that are still waiting because of max_parallel may not be listed. "rota status" shows a
summary. A pending shard that waits for a poll, another run or an approval is shown as waiting.`,
		Example: `  rota shards 01MATG4P load --state failed
  rota shards etl --slowest -n 10`,
		Args: cobra.RangeArgs(1, 2),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			return cmp.Or(cliflag.CheckLimit(cmd, limit), cliflag.CheckChoice(cmd, "state", states))
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			part.Task, part.Node = input.Name(strings.Join(args[1:], "")), input.Name(part.Node)
			if limit > 0 {
				part.Limit = limit + 1 // one more shows that the list is cut
			}
			run, err := findRun(cmd.Context(), a, client, cmd.ErrOrStderr(), args[0], false, part)
			if err == nil {
				err = checkTask(&run, part.Task)
			}
			if err != nil {
				return err
			}
			status := runStatus{run: &run, now: a.Now(), screen: render.Screen{Wide: a.Wide()}}
			all := api.List[*api.Shard]{Items: part.Shards(&run, model.At(a.Now()))}
			if limit > 0 && len(all.Items) > limit {
				all.Items, all.NextPageToken = all.Items[:limit], "more"
			}
			fetch := func(api.Page) (api.List[*api.Shard], error) { return all, nil }
			return app.Listing[*api.Shard]{Limit: limit, Fetch: fetch, Table: status.shardsTable, Empty: "No shards match."}.Show(a, cmd)
		}),
	}
	cmd.Flags().StringVar((*string)(&part.State), "state", "", "only shards in this state: "+strings.Join(states, ", "))
	cmd.Flags().StringVar(&part.Node, "node", "", "only shards that are or were on this `NODE`")
	cmd.Flags().BoolVar(&part.Slowest, "slowest", false, "sort by duration, longest first")
	cliflag.Limit(cmd, &limit, cliflag.HistoryLimit)
	return a.WithWatch(cmd)
}

// shardsOf yields each listed shard of a run, with its task.
func shardsOf(run *api.Run) iter.Seq2[*api.Task, *api.Shard] {
	return func(yield func(*api.Task, *api.Shard) bool) {
		for i := range run.Tasks {
			for j := range run.Tasks[i].Items {
				if !yield(&run.Tasks[i], &run.Tasks[i].Items[j]) {
					return
				}
			}
		}
	}
}

func (s *runStatus) shardsTable(shards []*api.Shard, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "TASK", Name: true}, {Title: "SHARD", Right: true}, {Title: "NAME", Name: true}, {Title: "STATE"}, {Title: "ATTEMPTS", Right: true, Optional: 2},
		{Title: "NODE", Name: true}, {Title: "STARTED", Optional: 1}, {Title: "TOOK", Right: true}, {Title: "ENDED", Wide: true}, {Title: "WHY", Whole: true},
	}}
	for _, shard := range shards {
		why := ""
		if shard.State != model.ShardSucceeded && shard.State != model.ShardRunning {
			why = withRemarks(s.shardReason(shard), &shard.Current)
		}
		shard = shownShard(shard)
		a := &shard.Current
		t.Add(render.Text(shard.Task), render.Text(strconv.Itoa(shard.Index)), render.Cell{Text: render.Cut(shard.Label, labelWidth), Full: shard.Label}, render.State(shard.State),
			render.Text(strconv.Itoa(a.Number)), render.Text(shard.NodeName), render.TimeCell(a.StartedAt, now),
			render.Text(render.Took(a.StartedAt, a.EndedAt, now)), render.TimeCell(a.EndedAt, now), render.Text(why))
	}
	return t
}

// shardTitle returns the number of a shard, with its name if it has another.
func shardTitle(index int, label string) string {
	if number := strconv.Itoa(index); label == "" || label == number {
		return number
	}
	return fmt.Sprintf("%d (%s)", index, render.Clean(label))
}

// isShard reports whether what a person wrote means a shard. A number is a name only as name=7.
func isShard(text string, index int, label string) bool {
	if n, err := strconv.Atoi(text); err == nil {
		return n == index
	}
	return input.Name(text) == input.Name(label) || input.Name(text) == "name="+input.Name(label)
}

// numericName returns a sentence if what a person wrote is a number, and also the name of another shard of a task; ""
// means any task.
func numericName(run *api.Run, task, text string) string {
	if _, err := strconv.Atoi(text); err != nil {
		return ""
	}
	for _, s := range shardsOf(run) {
		if cmp.Or(task, s.Task) == s.Task && s.Label == text && strconv.Itoa(s.Index) != text {
			return fmt.Sprintf("--shard %s selects the shard with that number. The shard named %[1]s is number %d; select it with --shard name=%[1]s\n", text, s.Index)
		}
	}
	return ""
}

// checkTask refuses the name of a task that a run does not have; "" is none.
func checkTask(run *api.Run, name string) error {
	var names []string
	for i := range run.Tasks {
		names = append(names, run.Tasks[i].Name)
	}
	if name == "" || slices.Contains(names, name) {
		return nil
	}
	return fmt.Errorf("run %s has no task %s; it has %s", run.ID, name, strings.Join(names, ", "))
}

// chooseTask returns the task of that name, or without one the only task that fits. has is what those have that do.
func chooseTask(run *api.Run, name, has string, fits func(*api.Task) bool) (*api.Task, error) {
	name = input.Name(name)
	if err := checkTask(run, name); err != nil {
		return nil, err
	}
	var found *api.Task
	var names []string
	for i := range run.Tasks {
		if t := &run.Tasks[i]; t.Name == name || name == "" && fits(t) {
			found, names = t, append(names, t.Name)
		}
	}
	switch len(names) {
	case 0:
		return nil, fmt.Errorf("run %s is %s, and none of its tasks has %s; select a task with --task", run.ID, run.State, has)
	case 1:
		return found, nil
	}
	return nil, fmt.Errorf("several tasks have %s (%s): select one with --task", has, describe.Few(names))
}
