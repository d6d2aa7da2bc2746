package api

import (
	"context"
	"strconv"
)

// RunMatches is one page of the search of a run's output.
type RunMatches struct {
	// Attempts lists the attempts that have matching lines, or that were not searched completely. They are in the order
	// of the job's tasks.
	Attempts []AttemptMatches `json:"attempts"`
	// Searched is the number of attempts that the page covers, including those without a match.
	Searched int `json:"searched"`
	// Truncated is the number of those attempts whose first output was dropped because of output_limit.
	Truncated int `json:"truncated,omitempty"`
	// CalledRunID is the ID of one of the runs that the run has called. Such runs are not searched.
	CalledRunID string `json:"called_run_id,omitempty"`
	// NextPageToken is set if more attempts are left to search.
	NextPageToken string `json:"next_page_token,omitempty"`
}

// AttemptMatches holds the matching lines of one attempt. If the next of a stream is below its size, continue the search
// from that offset with GET /v1/runs/{id}/logs.
type AttemptMatches struct {
	// Task is the name of the attempt's task.
	Task string `json:"task"`
	// Shard is the index of the attempt's shard.
	Shard int `json:"shard"`
	// Name is the display name of the shard, if it has one.
	Name string `json:"name,omitempty"`
	// Sharded is true if the task has several shards.
	Sharded bool `json:"sharded,omitempty"`
	// Attempt is the number of the attempt.
	Attempt int `json:"attempt"`
	// LogLines holds the matches, and the parts of the streams that were searched.
	LogLines
	// Missing explains why some or all of the output could not be searched.
	Missing string `json:"missing,omitempty"`
}

// SearchRun returns one page of the lines that match in all attempts of a run. Of the search's LogQuery, it uses Task,
// which may be empty, Stream and Since. The token is empty for the first page.
func (c *Client) SearchRun(ctx context.Context, runID string, search LogSearch, token string) (RunMatches, error) {
	all := search.values()
	q := queryOf("grep", search.Pattern, "ignore_case", strconv.FormatBool(search.IgnoreCase),
		"task", search.Task, "stream", all.Get("stream"), "since", all.Get("since"), "page_token", token)
	return readOne[RunMatches](ctx, c, runPath(runID)+"/matches", q, Read{})
}
