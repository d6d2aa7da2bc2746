package api

import (
	"context"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// PlanRequest is the body of POST /v1/plan.
type PlanRequest struct {
	// Files share their variables and local values.
	Files []JobFile `json:"files"`
	// Variables are values by name: a string as it is, anything else as written in a job file.
	Variables map[string]string `json:"variables,omitempty"`
	// Shadow: the jobs that are new would begin in shadow mode.
	Shadow bool `json:"shadow,omitempty"`
}

// JobFile is the text of a job file.
type JobFile struct {
	// Name stands in diagnostics and in the history. No file of the server is read.
	Name string `json:"name"`
	Text string `json:"text"`
}

// PrintJob is the body of POST /v1/print.
type PrintJob struct {
	// Job is the job to write as HCL. It may be incomplete.
	Job model.JobSpec `json:"job"`
}

// Plan is what applying job files would do.
type Plan struct {
	Jobs      []PlannedJob           `json:"jobs"`
	Pools     []model.PoolResult     `json:"pools,omitempty"`
	Receivers []model.ReceiverResult `json:"receivers,omitempty"`
	Declared  []model.DeclaredResult `json:"declared,omitempty"`
	Warnings  []string               `json:"warnings,omitempty"`
	// Apply is the body with which to apply just that, variables filled in; only if it was asked for.
	Apply *PutJobs `json:"apply,omitempty"`
}

// What a plan does with a job.
const (
	PlanCreate = "create"
	PlanUpdate = "update"
	PlanDelete = "delete"
	PlanNone   = "none"
)

// PlanTimes is how many of a job's next times a plan shows.
const PlanTimes = 5

// JobTimes lists the next times at which a job will run.
type JobTimes struct {
	Job  model.JobKey `json:"job"`
	Next []time.Time  `json:"next"`
}

// PlannedJob is what an apply would do with one job.
type PlannedJob struct {
	Job model.JobKey `json:"job"`
	// Action is create, update, delete or none.
	Action  string       `json:"action"`
	Changes []SpecChange `json:"changes,omitempty"`
	// Next are the first fire times of the job as the files have it.
	Next []time.Time `json:"next,omitempty"`
	// Paused: those times are skipped until the job is resumed.
	Paused bool `json:"paused,omitempty"`
	// Shadow: they are skipped until it is released.
	Shadow bool `json:"shadow,omitempty"`
}

// SpecChange is a difference in one attribute.
type SpecChange struct {
	Path string `json:"path"`
	// Old and New are missing where the attribute is not set.
	Old any `json:"old,omitempty"`
	New any `json:"new,omitempty"`
}

// Plan returns what applying the files would do, and the body for Put that does it. It changes nothing.
// What is wrong with them is in the diagnostics of the StatusError.
func (c *Client) Plan(ctx context.Context, files PlanRequest, namespace string) (Plan, error) {
	q := queryOf("namespace", namespace, "with_body", "true")
	return writeJSON[Plan](ctx, c, request{method: http.MethodPost, path: "/v1/plan", query: q}, files)
}

// PrintJob returns a job as a job file in HCL. It changes nothing.
func (c *Client) PrintJob(ctx context.Context, job model.JobSpec) (JobFile, error) {
	return writeJSON[JobFile](ctx, c, request{method: http.MethodPost, path: "/v1/print"}, PrintJob{Job: job})
}

// CronQuery asks about a cron expression. Zero fields mean UTC, English, now, and ten times.
type CronQuery struct {
	Expr, Timezone string
	// Language is en or zh.
	Language string
	After    time.Time
	// Count is at most 10,000.
	Count int
	// Job picks the values of H and ~. Without a name they are those of no job.
	Job model.JobKey
}

// CronTimes is a cron expression in words, and its next times.
type CronTimes struct {
	Words    string     `json:"words"`
	Timezone string     `json:"timezone"`
	Times    []CronTime `json:"times"`
}

// CronTime is a time at which an expression is due.
type CronTime struct {
	Time time.Time `json:"time"`
	// Offset is that of the zone then, such as +02:00.
	Offset string `json:"offset"`
	// DST is gap if it stands in for a time that the clock skips, fold if the clock shows it twice.
	DST string `json:"dst,omitempty"`
}

// Cron explains an expression, by the time zone rules of the node.
func (c *Client) Cron(ctx context.Context, of CronQuery) (CronTimes, error) {
	q := queryOf("expr", of.Expr, "tz", of.Timezone, "lang", of.Language, "n", unless0(int64(of.Count)), "job", of.Job.Name, "namespace", of.Job.Namespace)
	if !of.After.IsZero() {
		q.Set("after", of.After.Format(time.RFC3339Nano))
	}
	return readOne[CronTimes](ctx, c, "/v1/cron", q, Read{})
}
