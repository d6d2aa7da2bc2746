package api

import (
	"context"
	"net/http"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Clock is the answer of GET /v1/clock: cluster time, by which jobs start, beside the wall
// clocks of the nodes.
type Clock struct {
	Time model.Time `json:"time"`
	// Offset is how far the wall clocks of most nodes are ahead of it; nil if they disagree,
	// or the leader is out of reach. Wrong: that is more than 5 s, and an operator has to set
	// cluster time.
	Offset *model.Duration `json:"offset,omitempty"`
	Wrong  bool            `json:"wrong"`
	Nodes  []NodeClock     `json:"nodes"`
	// MoreWorkers counts the workers that Nodes omits. It lists only the 20 whose clocks are furthest from cluster time.
	MoreWorkers int `json:"more_workers,omitempty"`
	// LastSet is the last change by an operator; nil if there was none, or a restore since.
	LastSet *model.Clock `json:"last_set,omitempty"`
}

// NodeClock is the wall clock of a node that the leader has heard of lately.
type NodeClock struct {
	Node   string         `json:"node"`
	Time   model.Time     `json:"time"`
	Offset model.Duration `json:"offset"`
}

// SetClock is the body of PUT /v1/clock.
type SetClock struct {
	// Time is what cluster time is to be; unset: that of most nodes' wall clocks.
	Time model.Time `json:"time,omitzero"`
	// Skip: no due time that is passed over runs, whatever the jobs' misfire policies say.
	Skip bool `json:"skip,omitempty"`
	// Repeat: what ran already and is due a second time runs a second time.
	Repeat bool `json:"repeat,omitempty"`
	// DryRun: only say what would follow.
	DryRun bool   `json:"dry_run,omitempty"`
	By     string `json:"by,omitempty"`
}

// ClockChange is the answer of PUT /v1/clock: what the change does to the schedules.
type ClockChange struct {
	// From and To are cluster time right before and right after it.
	From   model.Time `json:"from"`
	To     model.Time `json:"to"`
	DryRun bool       `json:"dry_run"`
	// DueTimes are passed over by a change forward, and come a second time after one back.
	// Runs is how many runs they make.
	DueTimes int `json:"due_times"`
	Runs     int `json:"runs"`
	// Jobs are the first that are affected, MoreJobs how many others are. Unchecked jobs were
	// too many to look at.
	Jobs      []ClockJob `json:"jobs"`
	MoreJobs  int        `json:"more_jobs"`
	Unchecked int        `json:"unchecked_jobs,omitempty"`
}

// ClockJob is a job whose due times a change of cluster time affects.
type ClockJob struct {
	Namespace string `json:"namespace"`
	Job       string `json:"job"`
	// First are the first of its due times.
	First    []model.Time `json:"first"`
	DueTimes int          `json:"due_times"`
	Runs     int          `json:"runs"`
}

// Clock returns cluster time and the nodes' wall clocks.
func (c *Client) Clock(ctx context.Context) (Clock, error) {
	return readOne[Clock](ctx, c, "/v1/clock", url.Values{}, Read{})
}

// SetClock sets cluster time, which takes some seconds, or says what that would do.
func (c *Client) SetClock(ctx context.Context, s SetClock) (ClockChange, error) {
	return writeJSON[ClockChange](ctx, c, request{method: http.MethodPut, path: "/v1/clock"}, s)
}
