package httpapi

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// getRun serves GET /v1/runs/{id}. Everything in a run is dated. With brief its
// tasks come without their shards, which may be thousands, and with no_output
// without the 4 KiB that each of those may have printed.
func (a *API) getRun(r *http.Request) (reader, error) {
	brief, badBrief := flagOf(r.URL.Query(), "brief")
	noOutput, badOutput := flagOf(r.URL.Query(), "no_output")
	if err := cmp.Or(badBrief, badOutput); err != nil {
		return nil, err
	}
	id, err := findRun(a.cfg.Store.Read(), r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	return func(v views) (reply, error) {
		run := v.watch.Run(id)
		if run == nil {
			return reply{}, fmt.Errorf("run %s: %w", id, model.ErrNotFound)
		}
		row, newest := runOf(v.watch, v.now, run, brief)
		a.explain(v.now, &row)
		if noOutput {
			dropOutput(&row)
		}
		return reply{body: row, newest: newest, dated: true}, nil
	}, nil
}

// dropOutput removes what was printed from an answer. The store shares the past attempts with it.
func dropOutput(run *api.Run) {
	for t := range run.Tasks {
		task := &run.Tasks[t]
		task.Output = ""
		for i := range task.Items {
			shard := &task.Items[i]
			shard.Current.Tail, shard.Past = nil, slices.Clone(shard.Past)
			for p := range shard.Past {
				shard.Past[p].Tail = nil
			}
		}
	}
}

// findRun returns the full ID of the one run whose ID begins so.
func findRun(v *fsm.View, text string) (string, error) {
	prefix := strings.ToUpper(text)
	if v.Run(prefix) != nil {
		return prefix, nil
	}
	if !api.IsRunID(text) {
		return "", badRequest("%.40q is no ID of a run: those have digits and letters except I, L, O and U, at least the first %d of which are needed", text, api.MinRunID)
	}
	// The place right before every ID with the prefix: IDs are letters and digits.
	last := len(prefix) - 1
	after := prefix[:last] + string([]byte{prefix[last] - 1, 0xff})
	found := ""
	for run := range v.AllRuns(after) {
		if !strings.HasPrefix(run.ID, prefix) {
			break
		}
		if found != "" {
			return "", badRequest("run %s: %s and %s both begin so; give more of the ID", prefix, found, run.ID)
		}
		found = run.ID
	}
	if found == "" {
		return "", fmt.Errorf("run %.40q: %w", text, model.ErrNotFound)
	}
	return found, nil
}

// maxExplained bounds the shards of one answer that are asked about.
const maxExplained = 100

// explain says of the shards that do not get on what they wait for.
func (a *API) explain(v *fsm.View, run *api.Run) {
	if a.cfg.Waiting == nil || run.State.Ended() {
		return
	}
	left := maxExplained
	waiting := a.cfg.Waiting(v)
	for t := range run.Tasks {
		items := run.Tasks[t].Items
		for i := range items {
			if items[i].State.Ended() {
				continue
			}
			if left--; left < 0 {
				return
			}
			items[i].Waiting = waiting(&items[i].Shard)
		}
	}
}

// runOf gathers a run with its tasks and shards, and the index of its newest
// change. What changes with the run is read from watch, the rest from now. A
// brief one has no shards, and is as new as its run alone.
func runOf(watch, now *fsm.View, run *model.Run, brief bool) (api.Run, uint64) {
	row := api.Run{Run: *run}
	newest := run.ModifyIndex
	shards := map[string][]api.Shard{}
	running := map[string]int{}
	source := watch.Shards(run.ID)
	if brief {
		source = func(func(*model.Shard) bool) {}
	}
	for s := range source {
		newest = max(newest, s.ModifyIndex)
		item := api.Shard{Shard: *s}
		if node := now.Node(s.Current.Node); node != nil {
			item.NodeName = node.Name
		}
		shards[s.Task] = append(shards[s.Task], item)
		if s.State == model.ShardRunning {
			running[s.Task]++
		}
	}
	tasks := map[string]*model.RunTask{}
	var names []string
	for t := range watch.Tasks(run.ID) {
		tasks[t.Name] = t
		names = append(names, t.Name)
	}
	depends := map[string][]string{}
	// The version of an old run may be gone; its tasks then stand by name.
	if spec := now.Spec(run); spec != nil {
		names = names[:0]
		for i := range spec.Tasks {
			t := &spec.Tasks[i]
			names = append(names, t.Name)
			depends[t.Name] = t.DependsOn
		}
	}
	for _, name := range names {
		if t := tasks[name]; t != nil {
			row.Tasks = append(row.Tasks, api.Task{RunTask: *t, DependsOn: depends[name], Running: running[name], Items: shards[name]})
		}
	}
	return row, newest
}
