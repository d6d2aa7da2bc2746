package api

import (
	"context"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// PlanRequest is a request to compare job files with the cluster.
type PlanRequest struct {
	// Files lists the job files. They share their variables and local values.
	Files []JobFile `json:"files"`
	// Variables holds the values of variables by name. Give a string as it is, and any other value as it would be
	// written in a job file.
	Variables map[string]string `json:"variables,omitempty"`
	// Shadow plans for new jobs to start in shadow mode.
	Shadow bool `json:"shadow,omitempty"`
	// Edits marks objects of the files as edits of the given revisions, as in PUT /v1/jobs.
	Edits []model.Revision `json:"edits,omitempty"`
}

// JobFile is the name and content of a file.
type JobFile struct {
	// Name is the file name to use in diagnostics and in the version history. The server does not read any file of this
	// name.
	Name string `json:"name"`
	// Text is the content of the file.
	Text string `json:"text"`
}

// PrintJob is a request to format one object as a job file. The object may be incomplete: even its required fields can
// be left out here.
type PrintJob struct {
	// Job is the job to format, unless the request has another object.
	Job model.JobSpec `json:"job,omitzero"`
	// Receiver is the receiver to format. The file gives it exactly the events in on.
	Receiver *model.ReceiverSpec `json:"receiver,omitempty"`
	// Pool is the pool to format.
	Pool *model.PutPool `json:"pool,omitempty"`
	// Calendar is the calendar to format.
	Calendar *model.WorkCalendar `json:"calendar,omitempty"`
	// JSON requests a file in JSON instead of HCL.
	JSON bool `json:"json,omitempty"`
}

// Plan describes the changes that applying job files would make.
type Plan struct {
	// Jobs lists the planned change for each job.
	Jobs []PlannedJob `json:"jobs"`
	// Pools lists the planned result for each pool.
	Pools []model.PoolResult `json:"pools,omitempty"`
	// Receivers lists the planned result for each receiver.
	Receivers []model.ReceiverResult `json:"receivers,omitempty"`
	// Declared lists the planned result for each calendar and executor app, and for the defaults of each namespace.
	Declared []model.DeclaredResult `json:"declared,omitempty"`
	// Changes lists the attributes that would change in the pools, receivers and calendars. It is set only by POST
	// /v1/plan.
	Changes []ObjectChanges `json:"changes,omitempty"`
	// Warnings lists messages about likely mistakes that do not prevent applying the files.
	Warnings []string `json:"warnings,omitempty"`
	// Apply is the request body with which PUT /v1/jobs applies exactly this plan. It is set only if the request has
	// with_body.
	Apply *PutJobs `json:"apply,omitempty"`
}

// Actions that a plan can take on a job.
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
	// Job identifies the job.
	Job model.JobKey `json:"job"`
	// Next lists the job's next scheduled times.
	Next []time.Time `json:"next"`
}

// PlannedJob describes the change that applying job files would make to one job.
type PlannedJob struct {
	// Job identifies the job.
	Job model.JobKey `json:"job"`
	// Action is the planned action: create, update, delete or none.
	Action string `json:"action"`
	// Changes lists the attributes that would change.
	Changes []SpecChange `json:"changes,omitempty"`
	// Next lists the job's next scheduled times according to the files.
	Next []time.Time `json:"next,omitempty"`
	// TimeChange compares the job's old and new times. It is omitted unless its schedules would change.
	TimeChange *model.TimeChange `json:"time_change,omitempty"`
	// WaitingRuns is the number of held, queued and delayed runs to which the change would also apply.
	WaitingRuns int `json:"waiting_runs,omitempty"`
	// Paused is true if the job would be paused, so that its scheduled times are skipped until it is resumed.
	Paused bool `json:"paused,omitempty"`
	// Shadow is true if the job would be in shadow mode, so that its scheduled times are skipped until it is released.
	Shadow bool `json:"shadow,omitempty"`
}

// SpecChange is a difference in one attribute of a job or another object.
type SpecChange struct {
	// Path is the path of the attribute within the object.
	Path string `json:"path"`
	// Old is the previous value. It is omitted if the attribute was not set.
	Old any `json:"old,omitempty"`
	// New is the new value. It is omitted if the attribute is no longer set.
	New any `json:"new,omitempty"`
}

// Plan returns what applying the files would do, and the request for Put that would do it. It changes nothing. Errors
// in the files are returned as the diagnostics of a StatusError.
func (c *Client) Plan(ctx context.Context, files PlanRequest, namespace string) (Plan, error) {
	q := queryOf("namespace", namespace, "with_body", "true")
	return writeJSON[Plan](ctx, c, request{method: http.MethodPost, path: "/v1/plan", query: q}, files)
}

// PrintJob returns a job as a job file in HCL. It changes nothing.
func (c *Client) PrintJob(ctx context.Context, job model.JobSpec) (JobFile, error) {
	return writeJSON[JobFile](ctx, c, request{method: http.MethodPost, path: "/v1/print"}, PrintJob{Job: job})
}

// CronQuery is a request to explain a cron expression. The defaults are UTC, English, and the next ten times from now.
type CronQuery struct {
	Expr, Timezone string
	// Language is en or zh.
	Language string
	After    time.Time
	// Count is at most 10,000.
	Count int
	// Job is the name of the job, from which the values of H and ~ are derived. If it is empty, they are derived from
	// the empty name.
	Job model.JobKey
}

// CronTimes describes a cron expression in words, and lists its next times.
type CronTimes struct {
	// Words is a description of the expression in the requested language.
	Words string `json:"words"`
	// Timezone is the time zone in which the expression was evaluated.
	Timezone string `json:"timezone"`
	// Times lists the next times that match the expression.
	Times []CronTime `json:"times"`
}

// CronTime is a time at which a cron expression is due.
type CronTime struct {
	// Time is the time at which the expression is due.
	Time time.Time `json:"time"`
	// Offset is the UTC offset of the time zone at that time, such as +02:00.
	Offset string `json:"offset"`
	// DST marks a time that a daylight saving change affects: gap if it replaces a time that the clock skips, or fold if
	// the clock shows it twice.
	DST string `json:"dst,omitempty"`
}

// Cron explains a cron expression, using the time zone database of the responding node.
func (c *Client) Cron(ctx context.Context, of CronQuery) (CronTimes, error) {
	q := queryOf("expr", of.Expr, "tz", of.Timezone, "lang", of.Language, "n", unless0(int64(of.Count)), "job", of.Job.Name, "namespace", of.Job.Namespace)
	if !of.After.IsZero() {
		q.Set("after", of.After.Format(time.RFC3339Nano))
	}
	return readOne[CronTimes](ctx, c, "/v1/cron", q, Read{})
}
