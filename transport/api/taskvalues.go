package api

import (
	"context"
	"net/url"
	"strconv"
)

// TaskValues holds the values that one shard of a task was given, and those that the task has passed on. Secrets and the
// values of sensitive tasks are masked.
type TaskValues struct {
	// ShardItems is the shard's part of the task's list of items.
	ShardItems *ItemList `json:"shard_items,omitempty"`
	// ShardRange is the shard's part of the task's range, such as 100..199. It includes both ends.
	ShardRange string `json:"shard_range,omitempty"`
	// CallParams holds the parameters of the run that the shard has called, for as long as that run is kept.
	CallParams map[string]string `json:"call_params,omitempty"`
	// Output is the last line of the task's standard output. It is kept only if another task reads it.
	Output string `json:"output,omitempty"`
	// Items is the list that the task has printed for the shards of another task.
	Items *ItemList `json:"items,omitempty"`
}

// ItemList is the beginning of a list of items.
type ItemList struct {
	// First holds the first 1,000 items. An item above 128 bytes is shortened, and ends with an ellipsis.
	First []string `json:"first,omitempty"`
	// Total is the number of items in the whole list.
	Total int `json:"total"`
	// Dropped is true if the items are no longer kept, because the run has succeeded or is archived. Total is then 0.
	Dropped bool `json:"dropped,omitempty"`
}

// TaskValues returns the inputs of one shard of a task, and the output that later tasks read.
func (c *Client) TaskValues(ctx context.Context, runID, task string, shard int) (TaskValues, error) {
	return readOne[TaskValues](ctx, c, taskPath(runID, task)+"/values", url.Values{"shard": {strconv.Itoa(shard)}}, Read{})
}
