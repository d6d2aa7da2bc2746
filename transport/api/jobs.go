package api

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// PutJobs is a set of jobs and related objects that are applied together, either all or none.
type PutJobs struct {
	// Jobs lists the jobs to create or update.
	Jobs []model.JobSpec `json:"jobs"`
	// Pools lists the pools to create or update.
	Pools []model.PutPool `json:"pools,omitempty"`
	// Receivers lists the receivers to create or update, including the heartbeat.
	Receivers []model.ReceiverSpec `json:"receivers,omitempty"`
	// Calendars lists the calendars to create or update. Each job that uses a changed calendar gets a new version.
	Calendars []model.WorkCalendar `json:"calendars,omitempty"`
	// Defaults replaces the defaults of the given namespaces. The new defaults affect the jobs that are applied from now
	// on.
	Defaults []model.NamespaceDefaults `json:"defaults,omitempty"`
	// Apps lists the executor apps to create or update.
	Apps []model.ExecutorApp `json:"executor_apps,omitempty"`
	// Shadow makes new jobs start in shadow mode.
	Shadow bool `json:"shadow,omitempty"`
	// Sources lists the source text of the jobs, for their version history. Give one entry for each job, in the same
	// order, or none.
	Sources []model.JobSource `json:"sources,omitempty"`
	// Expect makes the request fail with a conflict unless these jobs still have the given versions.
	Expect []ExpectedVersion `json:"expect,omitempty"`
	// Edits marks objects of the request as edits of the given revisions. The request fails with a conflict if one of
	// them has another revision. An edited receiver keeps the secrets that are masked, and an edited job does not get the
	// defaults that its namespace has gained since it was applied.
	Edits []model.Revision `json:"edits,omitempty"`
	// Deleting lists jobs that the client is going to delete after this request. The request deletes nothing, but its
	// warnings include the consequences of these deletions. A dry run may have only this field.
	Deleting []model.JobKey `json:"deleting,omitempty"`
	// MinFormat makes the request fail unless the leader's program knows this log format. The leader fills in the defaults
	// of jobs, and an older version has other defaults.
	MinFormat int `json:"min_format,omitempty"`
	// RightsOf makes a dry run fail with status 403 if another token could not apply the request.
	RightsOf *RightsCheck `json:"rights_of,omitempty"`
}

// RightsCheck names a token whose right to apply a request is to be checked.
type RightsCheck struct {
	// Token is the name of the token. Unless the caller is an admin, it must belong to an operator.
	Token string `json:"token"`
	// DeletingReceivers lists receivers that the token must also be able to delete.
	DeletingReceivers []model.JobKey `json:"deleting_receivers,omitempty"`
	// NeedsAdmin is true if the token is also to delete objects that only an admin may delete, such as pools.
	NeedsAdmin bool `json:"needs_admin,omitempty"`
}

// ExpectedVersion is the version of a job that a change is based on.
type ExpectedVersion struct {
	// Job identifies one of the jobs in the request.
	Job model.JobKey `json:"job"`
	// Version is the version that the job must have. 0 means that the job must not exist.
	Version uint64 `json:"version"`
}

// Namespaces returns the sorted namespaces of the jobs, receivers, calendars, executor apps and defaults. The heartbeat
// has none.
func (p *PutJobs) Namespaces() []string {
	names := map[string]bool{}
	for i := range p.Jobs {
		names[p.Jobs[i].Namespace] = true
	}
	for i := range p.Receivers {
		if !p.Receivers[i].IsHeartbeat() {
			names[p.Receivers[i].Namespace] = true
		}
	}
	for i := range p.Calendars {
		names[p.Calendars[i].Namespace] = true
	}
	for i := range p.Defaults {
		names[p.Defaults[i].Namespace] = true
	}
	for i := range p.Apps {
		names[p.Apps[i].Namespace] = true
	}
	return slices.Sorted(maps.Keys(names))
}

// Empty reports whether there is nothing to apply.
func (p *PutJobs) Empty() bool {
	return len(p.Jobs)+len(p.Pools)+len(p.Receivers)+len(p.Calendars)+len(p.Defaults)+len(p.Apps) == 0
}

func jobQuery(key model.JobKey) url.Values {
	return queryOf("namespace", key.Namespace)
}

func jobPath(key model.JobKey) string { return "/v1/jobs/" + url.PathEscape(key.Name) }

// PutJobs applies job specs atomically. If dryRun is true, nothing is changed.
func (c *Client) PutJobs(ctx context.Context, jobs []model.JobSpec, dryRun bool) (PutAnswer, error) {
	return c.Put(ctx, PutJobs{Jobs: jobs}, dryRun)
}

// Put applies jobs, pools, receivers and the other objects of job files atomically. If dryRun is true, nothing is
// changed. The source text of jobs is omitted if it is too large.
func (c *Client) Put(ctx context.Context, put PutJobs, dryRun bool) (PutAnswer, error) {
	if put.Jobs == nil {
		put.Jobs = []model.JobSpec{}
	}
	if put.fitSources(); len(put.Sources) > 0 {
		answer, err := writeJSON[PutAnswer](ctx, c, putJobs("", dryRun), put)
		if ErrorCode(err) != CodeTooLarge {
			return answer, ofOlderLeader(err)
		}
		put.Sources = nil // nothing was applied
	}
	answer, err := writeJSON[PutAnswer](ctx, c, putJobs("", dryRun), put)
	return answer, ofOlderLeader(err)
}

// DeclarationProblems describes values that JSON can express but a cluster refuses in a new or changed object. It
// checks all objects except jobs.
func (p *PutJobs) DeclarationProblems() (problems []string) {
	for i := range p.Receivers {
		problems = append(problems, model.StrictProblems("receiver "+p.Receivers[i].Key().String(), &p.Receivers[i])...)
	}
	for _, c := range p.Calendars {
		problems = append(problems, model.StrictProblems("calendar "+c.Key().String(), &c)...)
	}
	for _, app := range p.Apps {
		problems = append(problems, model.StrictProblems("executor app "+app.Key().String(), &app)...)
	}
	for _, d := range p.Defaults {
		problems = append(problems, model.StrictProblems("defaults of namespace "+d.Namespace, &d)...)
	}
	return problems
}

// DryRun returns the response that [Client.Put] would return, and changes nothing. It needs only the right to read.
func (c *Client) DryRun(ctx context.Context, put PutJobs) (PutAnswer, error) {
	if put.Sources = nil; put.Jobs == nil {
		put.Jobs = []model.JobSpec{}
	}
	answer, err := writeJSON[PutAnswer](ctx, c, request{method: http.MethodPost, path: "/v1/dry-run"}, put)
	return answer, ofOlderLeader(err)
}

// OlderLeaderAdvice explains the refusal of a request because of its [PutJobs.MinFormat].
const OlderLeaderAdvice = "the leader runs an older version of rota, which would give these jobs other defaults: " +
	"upgrade the servers first, or use the program of the leader's version"

// ofOlderLeader explains the refusal of a field that this package has written.
func ofOlderLeader(err error) error {
	if reason, _ := ErrorReason(err); reason == ReasonUnknownField {
		return fmt.Errorf("%w: the leader runs a version of rota that does not know it; upgrade every node, then repeat this", err)
	}
	return err
}

// PutFile applies the text of a job file. The diagnostics in a StatusError refer to the file by the given name. Jobs
// without a namespace are put in the given namespace, or in the default namespace if that is empty.
func (c *Client) PutFile(ctx context.Context, name string, src []byte, namespace string, dryRun bool) (PutAnswer, error) {
	r := putJobs(namespace, dryRun)
	r.body = src
	r.header = http.Header{"Content-Type": {"application/hcl"}}
	if name != "" {
		r.header.Set(HeaderFilename, name)
	}
	return write[PutAnswer](ctx, c, r)
}

func putJobs(namespace string, dryRun bool) request {
	return request{method: http.MethodPut, path: "/v1/jobs", query: queryOf("namespace", namespace, "dry_run", ifTrue(dryRun))}
}

// Jobs lists the jobs of a namespace, or of [AllNamespaces].
func (c *Client) Jobs(ctx context.Context, namespace string, page Page, opt Read) (List[Job], error) {
	return readList[Job](ctx, c, "/v1/jobs", queryOf("namespace", namespace), page, opt)
}

// Job returns a job with the spec of the given version. Version 0 means the current version.
func (c *Client) Job(ctx context.Context, key model.JobKey, version uint64) (Job, error) {
	q := jobQuery(key)
	if version > 0 {
		q.Set("version", strconv.FormatUint(version, 10))
	}
	return readOne[Job](ctx, c, jobPath(key), q, Read{})
}

// JobWithUsers is like [Client.Job] for the current version, and also fills UsedBy. The server has to search all jobs
// of the namespace for that.
func (c *Client) JobWithUsers(ctx context.Context, key model.JobKey) (Job, error) {
	q := jobQuery(key)
	q.Set("used_by", "true")
	return readOne[Job](ctx, c, jobPath(key), q, Read{})
}

// DeleteJob deletes a job, and returns once no further attempt of it can start. If that takes longer than wait, it
// fails with CodeTimeout, and the deletion continues. A wait of 0 means the server's default.
func (c *Client) DeleteJob(ctx context.Context, key model.JobKey, wait time.Duration) error {
	return c.exec(ctx, settle(http.MethodDelete, jobPath(key), jobQuery(key), wait))
}

// PauseJob pauses a job, and returns once no further scheduled run can start. If that takes longer than wait, it fails
// with CodeTimeout, and the job stays paused. A wait of 0 means the server's default.
func (c *Client) PauseJob(ctx context.Context, key model.JobKey, wait time.Duration) (Job, error) {
	return c.PauseJobWith(ctx, key, PauseOptions{Wait: wait})
}

// settle is a call that the server answers only when the cluster has settled.
func settle(method, path string, q url.Values, wait time.Duration) request {
	if wait > 0 {
		q.Set("wait", wait.String())
	} else {
		wait = defaultSettle
	}
	return request{method: method, path: path, query: q, wait: wait}
}

// ResumeJob resumes a paused job.
func (c *Client) ResumeJob(ctx context.Context, key model.JobKey) (Job, error) {
	return write[Job](ctx, c, request{method: http.MethodPost, path: jobPath(key) + "/resume", query: jobQuery(key)})
}

// ReleaseJob takes a job out of shadow mode. It has no effect on a job that is not in shadow mode.
func (c *Client) ReleaseJob(ctx context.Context, key model.JobKey) (Job, error) {
	return write[Job](ctx, c, request{method: http.MethodPost, path: jobPath(key) + "/release", query: jobQuery(key)})
}

// RunJob starts a manual run. Calls with the same idempotency key return the same run. If the key is empty, each call
// starts a new run.
func (c *Client) RunJob(ctx context.Context, key model.JobKey, idempotencyKey string) (Run, error) {
	return c.RunJobWith(ctx, key, nil, idempotencyKey)
}

// RunJobWith is like RunJob, but also sets the job's parameters.
func (c *Client) RunJobWith(ctx context.Context, key model.JobKey, params map[string]string, idempotencyKey string) (Run, error) {
	return c.StartRun(ctx, key, RunOptions{Params: params, IdempotencyKey: idempotencyKey})
}

// RunOptions describes a run to start. Every field is optional.
type RunOptions struct {
	Params map[string]string `json:"params,omitempty"`
	// Time and At have the meaning and the forms of the same fields of [StartRun].
	Time string `json:"time,omitempty"`
	At   string `json:"at,omitempty"`
	// Again has the meaning of the same field of [StartRun].
	Again bool `json:"again,omitempty"`
	// Nodes has the meaning of the same field of [StartRun].
	Nodes *model.NodeSelection `json:"nodes,omitempty"`
	// FromTasks, Tasks and Keep have the meaning of the same fields of [StartRun].
	FromTasks []string `json:"from_tasks,omitempty"`
	Tasks     []string `json:"tasks,omitempty"`
	Keep      bool     `json:"keep,omitempty"`
	// IdempotencyKey makes the request safe to repeat: the same key returns the same run.
	IdempotencyKey string `json:"-"`
}

// StartRun starts a run of a job, now or at a later time. A server that does not know an option refuses the request.
func (c *Client) StartRun(ctx context.Context, key model.JobKey, o RunOptions) (Run, error) {
	r := request{method: http.MethodPost, path: jobPath(key) + "/run", query: jobQuery(key), header: http.Header{}}
	if o.IdempotencyKey != "" {
		r.header[HeaderIdempotencyKey] = []string{o.IdempotencyKey}
	}
	if len(o.Params) > 0 || o.Time != "" || o.At != "" || o.Nodes != nil || len(o.FromTasks)+len(o.Tasks) > 0 {
		return writeJSON[Run](ctx, c, r, o)
	}
	return write[Run](ctx, c, r)
}

// PlanRun returns the tasks that [Client.StartRun] would run for options that choose some, and changes nothing.
func (c *Client) PlanRun(ctx context.Context, key model.JobKey, o RunOptions) (model.RetryPlan, error) {
	return writeJSON[model.RetryPlan](ctx, c, request{method: http.MethodPost, path: jobPath(key) + "/run/plan", query: jobQuery(key)}, o)
}

// Fires lists the fires of a job with their outcomes, newest first.
func (c *Client) Fires(ctx context.Context, key model.JobKey, page Page, opt Read) (List[model.Fire], error) {
	return readList[model.Fire](ctx, c, jobPath(key)+"/fires", jobQuery(key), page, opt)
}
