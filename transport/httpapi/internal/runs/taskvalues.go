package runs

import (
	"cmp"
	"fmt"
	"math"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// maxListedItems bounds each list of items in a response.
const maxListedItems = 1000

// GetTaskValues serves GET /v1/runs/{id}/tasks/{task}/values. A shard that has not been created has no values of its own.
func (a *API) GetTaskValues(r *http.Request) (pipeline.Reader, error) {
	index, err := decode.NumberOf(r.URL.Query(), "shard", 0, math.MaxInt32)
	if err != nil {
		return nil, err
	}
	found, err := lookup.FindAnyRun(a.Lookup.State(a.View(r)), r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	name := r.PathValue("task")
	return func(views pipeline.Views) (pipeline.Reply, error) {
		v := a.Lookup.State(views.Now).WithRun(found.ID).View
		run, task := v.Run(found.ID), v.Task(found.ID, name)
		if run == nil || task == nil {
			return pipeline.Reply{}, fmt.Errorf("task %s of run %s: %w", name, found.ID, model.ErrNotFound)
		}
		values := api.TaskValues{Output: task.ShownOutput()}
		if task.Listed {
			values.Items = printedItems(run, task)
		}
		if shard := v.Shard(run.ID, name, int(index)); shard != nil {
			addShardPart(&values, v, run, shard)
			values.CallParams = a.paramsOf(views.Now, cmp.Or(shard.Child, task.Child))
		}
		return pipeline.Reply{Body: values}, nil
	}, nil
}

// paramsOf returns the masked parameters of a run, or nil if there is no such run.
func (a *API) paramsOf(v *fsm.View, id string) map[string]string {
	if id == "" {
		return nil
	}
	if run := a.Lookup.State(v).WithRun(id).Run(id); run != nil {
		return run.Params
	}
	return nil
}

// addShardPart adds the shard's part of its task's range or list.
func addShardPart(values *api.TaskValues, v *fsm.View, run *model.Run, shard *model.Shard) {
	version := v.Version(shard.JobKey(), shard.Version)
	if version == nil {
		return
	}
	task := version.Task(shard.Task)
	if task == nil || task.Shards == nil {
		return
	}
	var listed []string
	if source := v.Task(run.ID, task.Shards.ItemsFrom); source != nil {
		if itemsDropped(run, source) {
			values.ShardItems = &api.ItemList{Dropped: true}
			return
		}
		listed = source.ShownItems()
	}
	slice := task.Shards.Slice(shard.Index, shard.Count, listed)
	switch {
	case slice.Items != nil:
		values.ShardItems = itemListOf(slice.Items)
	case task.Shards.Range != nil && slice.End > slice.Start:
		values.ShardRange = fmt.Sprintf("%d..%d", slice.Start, slice.End-1)
	}
}

// itemsDropped reports whether the list of a task is no longer kept. Such a list cannot be told from an empty one.
func itemsDropped(run *model.Run, task *model.RunTask) bool {
	return len(task.Items) == 0 && (run.State == model.RunSucceeded || run.Archived)
}

func printedItems(run *model.Run, task *model.RunTask) *api.ItemList {
	if itemsDropped(run, task) {
		return &api.ItemList{Dropped: true}
	}
	return itemListOf(task.ShownItems())
}

// itemListOf shortens all items as the names of shards do, because masked items are not stored at their full length.
func itemListOf(items []string) *api.ItemList {
	list := &api.ItemList{Total: len(items)}
	for _, item := range items[:min(len(items), maxListedItems)] {
		list.First = append(list.First, model.Abridged(item, model.MaxNameLength))
	}
	return list
}
