package httpapi

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/cluster"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/events"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/history"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/logs"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/runs"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/schedule"
	"github.com/rota-scheduler/rota/transport/httpapi/ui"
)

// route is one method of a path: who may use it, what serves it, and how the API's description
// shows it.
type route struct {
	method, path string
	needs        auth.Role
	serve        respond.Handler
	about        about
}

// about describes a route to clients. Routes between nodes have none.
type about struct {
	// summary has no final period. Any sentences after the first become the operation's description.
	summary string
	// parameters lists keys of the table of parameters, separated by spaces.
	parameters     string
	takes, answers payload
}

// table lists every route. Handlers of writes run on the leader only.
func (a *API) table() []route { //nolint:funlen // two lines a route
	p := a.pipeline
	return []route{
		{"GET", "/healthz", auth.Anybody, a.nodes.Health,
			about{"Check that the node is serving requests", "", none(), jsonBody[api.Health]()}},
		{"GET", "/readyz", auth.Anybody, a.nodes.Ready,
			about{"Check that the node knows a leader and has caught up", "", none(), jsonBody[api.Health]()}},

		{"GET", "/{$}", auth.Runners, a.overview.Root,
			about{"Get the status page without scripts. A request that accepts text/html is redirected to /ui/ with status 302", "", none(), raw("text/html")}},
		{"GET", "/ui/", auth.Runners, mounted(ui.Handler(respond.Root)),
			about{"Get the web UI. Its pages and files are below this path", "", none(), raw("text/html")}},
		{"GET", "/ui/tables", auth.Viewers, a.overview.GetTables,
			about{"Get the status page without scripts, which lists nodes, jobs and runs", "refresh", none(), raw("text/html")}},
		{"GET", "/metrics", auth.Viewers, mounted(a.cfg.Metrics),
			about{"Get the node's metrics in the Prometheus format", "", none(), raw("text/plain")}},
		{"GET", "/v1/openapi.json", auth.Viewers, a.getOpenAPI,
			about{"Get this OpenAPI description", "", none(), jsonBody[map[string]any]()}},
		{"GET", "/v1/version", auth.Runners, a.nodes.GetVersion,
			about{"Get the version of rota that the node runs", "", none(), jsonBody[api.Version]()}},
		{"GET", "/v1/health", auth.Viewers, a.overview.ClusterHealth,
			about{"Check the health of the cluster and its jobs. This also works without a leader", "namespace:all job label q skip overdue limit:health lang:health",
				none(), jsonBody[api.ClusterHealth]()}},
		{"GET", "/v1/top", auth.Viewers, p.Read(a.overview.Top),
			about{"List the running and waiting shards, and the load of the nodes", readParameters + "namespace:all job label q node:top limit:top", none(), jsonBody[api.Top]()}},
		{"GET", "/v1/tasks/ready", auth.Viewers, p.Read(a.overview.ReadyTasks),
			about{"List the tasks that have not started, and why they wait", readParameters + "namespace:all job label q limit:row", none(), jsonBody[api.Ready]()}},
		{"GET", "/v1/events", auth.Viewers, a.events.Events,
			about{"Stream changes as server-sent events", "index kinds namespace:all job run:events " + events.LastEventHeader, none(), stream[api.Event]("text/event-stream")}},
		{"GET", "/v1/cluster-events", auth.Viewers, p.Read(a.events.ListHistory),
			about{"List the history of the cluster, newest first", listParameters + "since kinds:history node:history namespace:all job", none(), jsonBody[api.List[model.ClusterEvent]]()}},
		{"GET", "/v1/audit", auth.Viewers, p.Read(a.security.ListAudit),
			about{"List the audit log, newest first", listParameters + "since principal subject namespace:audit", none(), jsonBody[api.List[model.AuditRow]]()}},

		{"GET", "/v1/jobs", auth.Runners, p.Read(a.jobs.ListJobs),
			about{"List jobs", listParameters + selectParameters + "state:job sort offset:row brief:job recent lang:job pool:job calendar:job", none(), jsonBody[api.JobList]()}},
		{"PUT", "/v1/jobs", auth.Appliers, p.WriteOften(a.apply.PutJobs),
			about{"Apply jobs, pools, receivers, calendars and defaults. Either all of them are applied, or none", "namespace shadow " + decode.DryRun + " " + api.HeaderFilename,
				jsonBody[api.PutJobs]().or(raw("application/hcl")), jsonBody[api.PutAnswer]()}},
		{"GET", "/v1/jobs/{name}", auth.Runners, auth.OfSeenJob(p.Read(a.jobs.GetJob)),
			about{"Get a job with its definition", readParameters + "namespace version used_by lang:job", none(), jsonBody[api.Job]()}},
		{"DELETE", "/v1/jobs/{name}", auth.Appliers, p.Write(auth.OfJob(a.jobs.DeleteJob)),
			about{"Delete a job and cancel its runs", "namespace wait", none(), jsonBody[api.Empty]()}},
		{"GET", "/v1/jobs/{name}/fires", auth.Viewers, p.Read(a.history.ListJobFires),
			about{"List the outcomes of a job's scheduled times, newest first", listParameters + "namespace from to outcome reason", none(), jsonBody[api.List[model.Fire]]()}},
		{"GET", "/v1/jobs/{name}/nodes", auth.Runners, auth.OfSeenJob(p.Question(a.runs.GetJobNodes)),
			about{"List the nodes that a run of a job would use. A selection that a run could not have is refused", "consistent namespace node:selection node_label",
				none(), jsonBody[api.RunNodes]()}},
		{"POST", "/v1/commands", auth.Appliers, p.Write(a.runs.RunCommand),
			about{"Run one command on many nodes. Its job is removed when the run ends", "namespace", jsonBody[api.RunCommand](), created[api.Run]()}},
		{"POST", "/v1/commands/plan", auth.Appliers, p.Write(a.runs.PlanCommand),
			about{"List the nodes on which a command would run. Nothing is changed", "namespace", jsonBody[api.RunCommand](), jsonBody[api.RunNodes]()}},
		{"POST", "/v1/jobs/{name}/run", auth.Runners, p.WriteOften(auth.OfRunnableJob(a.runs.StartRun)),
			about{"Start a run, now or at a later time. This requires an operator, or a runner of the job", "namespace " + runs.IdempotencyHeader, optional[api.StartRun](), created[api.Run]()}},
		{"POST", "/v1/jobs/{name}/run/plan", auth.Operators, p.Write(auth.OfJob(a.runs.PlanRun)),
			about{"List the tasks that a run of some tasks would run. Nothing is changed", "namespace", jsonBody[api.StartRun](), jsonBody[model.RetryPlan]()}},
		{"POST", "/v1/jobs/{name}/call", auth.Callers, p.WriteOften(a.runs.CallJob),
			about{"Start a run through the job's call trigger. The fields of the body, which may be JSON or a form, are the run's parameters. " +
				"In place of a token, a call may have the header X-Hub-Signature-256, X-Gitea-Signature or Webhook-Signature, if the trigger has a secret. " +
				"An event of GitHub, GitLab or Gitea that starts no run has status 200", "namespace " + runs.IdempotencyHeader,
				optional[map[string]any]().or(raw("*/*")), createdOrIgnored[api.Called]()}},
		{"POST", "/v1/jobs/{name}/release", auth.Operators, p.Write(auth.OfJob(a.jobs.ReleaseJob)),
			about{"End a job's shadow mode", "namespace", none(), jsonBody[api.Job]()}},
		{"POST", "/v1/jobs/{name}/dismiss", auth.Operators, p.Write(auth.OfJob(a.jobs.Dismiss)),
			about{"Stop reporting a job's failures and missed times, although their work is not done", "namespace", optional[api.Dismiss](), jsonBody[api.Dismissed]()}},
		{"POST", "/v1/jobs/{name}/pause", auth.Operators, p.Write(auth.OfJob(a.jobs.PauseJob)),
			about{"Pause a job's schedules", "namespace wait for pause_reason", none(), jsonBody[api.Job]()}},
		{"POST", "/v1/jobs/{name}/resume", auth.Operators, p.Write(auth.OfJob(a.jobs.ResumeJob)),
			about{"Resume a paused job", "namespace", none(), jsonBody[api.Job]()}},
		{"POST", "/v1/pause", auth.Operators, p.Write(a.jobs.PauseMany(true)),
			about{"Pause all jobs that match a namespace and labels", "namespace:pause label wait binding for pause_reason", none(), jsonBody[api.PauseChange]()}},
		{"POST", "/v1/resume", auth.Operators, p.Write(a.jobs.PauseMany(false)),
			about{"End a bulk pause and resume its jobs", "namespace:pause label", none(), jsonBody[api.PauseChange]()}},

		{"GET", "/v1/jobs/{name}/versions", auth.Viewers, p.Read(a.jobs.ListVersions),
			about{"List the versions of a job, newest first. This also works for a deleted job", readParameters + "namespace", none(), jsonBody[api.List[api.JobVersion]]()}},
		{"GET", "/v1/jobs/{name}/source", auth.Viewers, p.Read(a.jobs.GetSource),
			about{"Get the source text of a job, with secrets masked", readParameters + "namespace version form", none(), jsonBody[api.VersionSource]()}},
		{"GET", "/v1/jobs/{name}/diff", auth.Viewers, p.Read(a.jobs.GetDiff),
			about{"Compare two versions of a job", readParameters + "namespace from:version to:version", none(), jsonBody[api.JobDiff]()}},
		{"POST", "/v1/jobs/{name}/rollback", auth.Appliers, p.Write(auth.OfJob(a.apply.RollbackJob)),
			about{"Apply an older version of a job again", "namespace " + decode.DryRun, optional[api.Rollback](), jsonBody[api.RolledBack]()}},
		{"POST", "/v1/dry-run", auth.Viewers, p.Write(a.apply.DryRun),
			about{"Check a request for PUT /v1/jobs and return its results. Nothing is changed", "namespace shadow " + api.HeaderFilename,
				jsonBody[api.PutJobs]().or(raw("application/hcl")), jsonBody[api.PutAnswer]()}},
		{"POST", "/v1/print", auth.Viewers, a.apply.PrintJob,
			about{"Format a job, a receiver, a pool or a calendar as a job file. It may be incomplete, and may even lack required fields. Nothing is changed", "",
				jsonBody[api.PrintJob](), jsonBody[api.JobFile]()}},
		{"POST", "/v1/parse", auth.Viewers, a.apply.ParseJobs,
			about{"Get the objects that job files declare. Nothing is changed", "namespace", jsonBody[api.PlanRequest](), jsonBody[api.PutJobs]()}},
		{"GET", "/v1/jobs/{name}/definition", auth.Viewers, p.Read(a.apply.GetDefinition(model.KindJob)),
			about{"Get a job for an edit, without its secrets", readParameters + "namespace", none(), jsonBody[api.Definition]()}},
		{"POST", "/v1/assist", auth.Viewers, a.apply.Assist,
			about{"Complete or describe the word at the cursor in a job file. The body is limited to 1 MiB. Nothing is changed", "",
				jsonBody[api.AssistRequest](), jsonBody[api.Assistance]()}},
		{"POST", "/v1/plan", auth.Viewers, p.Write(a.apply.PlanJobs),
			about{"List the changes that applying job files would make", "namespace with_body", jsonBody[api.PlanRequest](), jsonBody[api.Plan]()}},
		{"POST", "/v1/import", auth.Appliers, a.apply.ImportJobs,
			about{"Convert the files of another scheduler to a job file. Nothing is applied", "", jsonBody[api.ImportRequest](), jsonBody[model.Imported]()}},
		{"GET", "/v1/upcoming", auth.Viewers, p.Read(a.schedule.GetUpcoming),
			about{"List the jobs that are due in a time range. The response predicts the outcomes of future times, and reports the outcomes of past times",
				selectParameters + "consistent first last from to within without step group:due offset:due limit:due",
				none(), jsonBody[model.Forecast]()}},
		{"GET", "/v1/jobs/{name}/times", auth.Viewers, p.Question(schedule.GetDueTimes),
			about{"List the scheduled times of a job in a time range. The range defaults to the next 24 hours",
				"consistent namespace version schedule from to n", none(), jsonBody[api.DueTimes]()}},
		{"GET", "/v1/jobs/{name}/calendar", auth.Viewers, p.Question(schedule.GetCalendar),
			about{"Get a year of a job's scheduled times by day, with daylight saving changes", "consistent namespace year tz:days", none(), jsonBody[model.Calendar]()}},
		{"GET", "/v1/timezones", auth.Viewers, p.Question(schedule.GetTimezones),
			about{"Get the time zones of the given jobs", "consistent jobs", none(), jsonBody[api.Timezones]()}},
		{"GET", "/v1/cron", auth.Viewers, a.schedule.GetCron,
			about{"Describe a cron expression in words, and list its next times", "expr tz after n lang job:cron namespace", none(), jsonBody[api.CronTimes]()}},

		{"GET", "/v1/fires", auth.Viewers, p.Read(a.history.ListFires),
			about{"List the outcomes of scheduled times, newest first", listParameters + selectParameters + "from to outcome reason", none(), jsonBody[api.List[model.Fire]]()}},
		{"GET", "/v1/jobs/{name}/why", auth.Viewers, p.Question(a.history.WhyJob),
			about{"Explain why a job did not run, is waiting or failed", "consistent namespace at tz:asker lang:why", none(), jsonBody[api.Why]()}},
		{"GET", "/v1/runs/{id}/why", auth.Viewers, p.Question(history.WhyRun),
			about{"Explain why a run is waiting, was placed on its nodes, or failed", "consistent tz:asker lang:why", none(), jsonBody[api.Why]()}},
		{"GET", "/v1/account", auth.Viewers, p.Question(a.history.GetAccount),
			about{"Count scheduled times by their outcomes", selectParameters + "consistent from to", none(), jsonBody[api.Account]()}},
		{"GET", "/v1/account/jobs", auth.Viewers, p.Question(a.history.ListAccounts),
			about{"Count scheduled times by their outcomes for each job", selectParameters + "consistent from to per_page page_token", none(), jsonBody[api.List[api.JobAccount]]()}},
		{"GET", "/v1/summary", auth.Viewers, p.Question(a.history.GetSummary),
			about{"Get an overview of the jobs, and of the problems that need attention", selectParameters + "consistent window", none(), jsonBody[api.Summary]()}},
		{"GET", "/v1/failures", auth.Viewers, p.Question(history.GetFailures),
			about{"Group failed runs by their cause. The range defaults to the last 24 hours", selectParameters + "consistent from to", none(), jsonBody[api.Failures]()}},
		{"GET", "/v1/inventory", auth.Viewers, p.Question(history.GetInventory),
			about{"List the namespaces and the optional features that are in use", "consistent", none(), jsonBody[api.Inventory]()}},
		{"GET", "/v1/timeline", auth.Viewers, p.Question(history.GetTimeline),
			about{"Get fires and runs on a time axis. The range defaults to the last 24 hours",
				selectParameters + "consistent from to group:row offset:row limit:row px bins", none(), jsonBody[api.Timeline]()}},
		{"GET", "/v1/jobs/{name}/grid", auth.Viewers, p.Question(history.GetGrid),
			about{"Get the state of each task in a job's latest runs", "consistent namespace runs", none(), jsonBody[api.Grid]()}},
		{"GET", "/v1/jobs/{name}/trend", auth.Viewers, p.Question(history.GetTrend),
			about{"Get the results and durations of a job and its tasks by period. The range defaults to the last 30 days, and is widened to whole periods",
				"consistent namespace from to tz:days step:trend task:trend", none(), jsonBody[api.Trend]()}},
		{"GET", "/v1/slowdowns", auth.Viewers, p.Question(history.GetSlowdowns),
			about{"List the tasks that have become slower. The range defaults to the last 30 days, and is widened to whole periods",
				selectParameters + "consistent from to tz:asker step:trend", none(), jsonBody[api.Slowdowns]()}},
		{"POST", "/v1/erase", auth.Admins, p.Write(a.history.Erase),
			about{"Erase the ended runs of a job or a namespace, or one run, from memory and from the archive", "", jsonBody[api.Erase](), jsonBody[api.Erased]()}},
		{"POST", "/v1/heal", auth.Operators, p.Write(a.history.Heal),
			about{"Make up the skipped or undone times in a range", selectParameters + "from:heal to reason:heal undone node:heal again:heal parallel " + decode.DryRun,
				optional[model.Answer](), jsonBody[api.Backfilled]()}},
		{"POST", "/v1/jobs/{name}/backfill", auth.Operators, p.Write(auth.OfJob(a.history.Backfill)),
			about{"Run a job for past scheduled times. The parameter from is required unless failed is set",
				"namespace from to parallel again failed " + decode.DryRun, optional[api.BackfillParams](), jsonBody[api.Backfilled]()}},
		{"GET", "/v1/jobs/{name}/backfill", auth.Viewers, p.Question(history.ListBackfills),
			about{"List the past times for which runs of a job were requested", "consistent namespace per_page page_token", none(), jsonBody[api.List[api.BackfillState]]()}},
		{"DELETE", "/v1/jobs/{name}/backfill", auth.Operators, p.Write(auth.OfJob(a.history.CancelBackfills)),
			about{"Cancel a job's queued backfills that have no run yet", "namespace", none(), jsonBody[api.Unqueued]()}},

		{"GET", "/v1/runs", auth.Runners, p.Read(a.runs.ListRuns),
			about{"List runs, newest first", listParameters + selectParameters + "from to by state trigger node:run reason:run failure_group started_by param", none(), jsonBody[api.List[model.Run]]()}},
		{"GET", "/v1/outdated-runs", auth.Viewers, p.Question(runs.GetOutdated),
			about{"Find the runs whose retry would use an old version of a job, unless it has update", "consistent id:runs", none(), jsonBody[api.OutdatedRuns]()}},
		{"GET", "/v1/runs/{id}", auth.Runners, p.Read(a.runs.GetRun),
			about{"Get a run with its tasks and attempts", readParameters + "brief no_output task:run shard:run state:shard node:shard limit:shard slowest summary changed_since until_end",
				none(), jsonBody[api.Run]()}},
		{"GET", "/v1/runs/{id}/tasks/{task}/values", auth.Viewers, p.Read(a.runs.GetTaskValues),
			about{"Get what a task was given and what it has passed on", readParameters + "shard", none(), jsonBody[api.TaskValues]()}},
		{"GET", "/v1/runs/{id}/logs", auth.Runners, a.logs.RunLogs,
			about{"Get the output of an attempt", "task shard attempt stream tail follow stdout_offset stderr_offset offset:log limit:log format:log lines since:log grep ignore_case", none(),
				raw("text/plain").or(stream[api.LogChunk](api.ChunkType)).or(jsonBody[api.LogLines]()).
					with(api.HeaderLogAttempt, logs.LogSourceHeader, api.HeaderLogMissing, api.HeaderLogSize, api.HeaderLogOffset)}},
		{"GET", "/v1/runs/{id}/matches", auth.Runners, a.logs.SearchRun,
			about{"Search the output of the attempts that a run has kept", "grep:run ignore_case task:matches stream since:log page_token", none(), jsonBody[api.RunMatches]()}},
		{"POST", "/v1/runs/{id}/cancel", auth.Runners, a.runs.ChangeAs(auth.AsOwner, a.runs.CancelRun),
			about{"Cancel a run. This requires an operator, or the runner that has started it", "", optional[api.CancelRun](), jsonBody[api.Run]()}},
		{"POST", "/v1/runs/{id}/retry", auth.Operators, a.runs.Change(a.runs.RetryRun),
			about{"Retry a run, with its own version of the job or with the current version", "", optional[api.RetryRun](), jsonBody[api.Run]()}},
		{"POST", "/v1/runs/{id}/retry/plan", auth.Operators, a.runs.Change(a.runs.PlanRetry),
			about{"List the tasks that a retry would keep and run. Nothing is changed", "", optional[api.RetryRun](), jsonBody[model.RetryPlan]()}},
		{"POST", "/v1/runs/{id}/tasks/{task}/approve", auth.Runners, a.runs.ChangeAs(auth.AsReader, a.runs.Decide(true)),
			about{"Approve a task that waits for approval. This requires one of its approvers, or an operator if it names none", "", optional[api.Decision](), jsonBody[api.Run]()}},
		{"POST", "/v1/runs/{id}/tasks/{task}/reject", auth.Runners, a.runs.ChangeAs(auth.AsReader, a.runs.Decide(false)),
			about{"Reject a task that waits for approval. This requires one of its approvers, or an operator if it names none", "", optional[api.Decision](), jsonBody[api.Run]()}},
		{"POST", "/v1/runs/{id}/update", auth.Operators, a.runs.Change(a.runs.UpdateRun),
			about{"Continue an active run with the current version of its job", "", none(), jsonBody[api.Run]()}},
		{"POST", "/v1/runs/{id}/tasks/{task}/retry", auth.Operators, a.runs.Change(a.runs.RetryShards),
			about{"Retry failed shards of one task. This also works while the run is active", "", jsonBody[api.RetryShards](), jsonBody[api.Run]()}},
		{"PUT", "/v1/runs/{id}/tasks/{task}/max-parallel", auth.Operators, a.runs.Change(a.runs.SetParallel),
			about{"Change how many shards of a task run at once", "", jsonBody[api.SetParallel](), jsonBody[api.Run]()}},
		{"GET", "/v1/notifications", auth.Viewers, p.Read(a.alerts.ListNotifications),
			about{"List notifications that were not delivered, newest first", listParameters + "namespace job status", none(), jsonBody[api.List[model.Notification]]()}},

		{"GET", api.MonitorPath, auth.Admins, a.logs.Monitor,
			about{"Stream the log of a node's agent", "log_level node", none(), raw("text/plain").or(stream[map[string]any](api.ChunkType))}},
		{"GET", "/v1/nodes", auth.Viewers, p.Read(a.nodes.ListNodes),
			about{"List nodes", listParameters + nodeFilters, none(), jsonBody[api.List[api.Node]]()}},
		{"GET", "/v1/nodes/summary", auth.Viewers, p.Read(a.nodes.SummariseNodes),
			about{"Count nodes by role, and workers by region, label and version", readParameters + nodeFilters, none(), jsonBody[api.NodeSummary]()}},
		{"GET", "/v1/nodes/rtt", auth.Viewers, a.nodes.NodesRTT,
			about{"Get the round-trip times between nodes", "", none(), jsonBody[api.RTT]()}},
		{"GET", "/v1/nodes/{name}/details", auth.Viewers, p.Read(a.nodes.GetNodeDetails),
			about{"Get a node with its running attempts and its quarantined tasks", readParameters, none(), jsonBody[api.NodeDetails]()}},
		{"PUT", "/v1/nodes/{name}/status", auth.Admins, p.Write(a.nodes.SetNodeStatus),
			about{"Set the status of a node, to drain it or to return it to use", "", jsonBody[api.NodeStatus](), jsonBody[api.Node]()}},
		{"POST", "/v1/nodes/{name}/labels", auth.Admins, p.Write(a.nodes.SetLabels),
			about{"Set or remove labels of a worker", "", jsonBody[api.NodeLabels](), jsonBody[api.Node]()}},
		{"POST", "/v1/nodes/{name}/remove", auth.Admins, p.Write(a.nodes.RemoveNode),
			about{"Remove a node that will not return", "", optional[api.RemoveNode](), jsonBody[api.Node]()}},
		{"POST", "/v1/nodes/{name}/confirm-dead", auth.Admins, p.Write(a.nodes.ConfirmDead),
			about{"Confirm that the machine of a lost node is off", "", optional[api.ConfirmDead](), jsonBody[api.Node]()}},
		{"GET", "/v1/leader", auth.Viewers, a.nodes.Leader,
			about{"Get the current leader", "", none(), jsonBody[api.Leader]()}},
		{"GET", "/v1/outages", auth.Viewers, p.Read(a.nodes.ListOutages),
			about{"List the latest periods without a leader, newest first", readParameters, none(), jsonBody[api.List[model.Outage]]()}},
		{"POST", "/v1/leader/transfer", auth.Admins, p.Write(a.nodes.TransferLeader),
			about{"Transfer the leadership to another server", "", none(), jsonBody[api.Leader]()}},
		{"GET", "/v1/receivers", auth.Viewers, p.Read(a.alerts.ListReceivers),
			about{"List receivers, without their secrets", listParameters + "namespace name", none(), jsonBody[api.List[api.Receiver]]()}},
		{"GET", "/v1/receivers/{name}", auth.Viewers, p.Write(decode.WithKey(a.apply.GetReceiver)),
			about{"Get the definition of a receiver for an edit, without its secrets", "namespace", none(), jsonBody[api.ReceiverRevision]()}},
		{"PUT", "/v1/receivers/{name}", auth.Appliers, p.Write(decode.WithKey(a.apply.EditReceiver)),
			about{"Change a receiver, and keep the secrets that are masked in the request. Only an admin may keep them while changing the destination", "namespace",
				jsonBody[api.ReceiverRevision](), jsonBody[model.ReceiverResult]()}},
		{"GET", "/v1/receivers/{name}/definition", auth.Viewers, p.Read(a.apply.GetDefinition(model.KindReceiver)),
			about{"Get a receiver for an edit, without its secrets", readParameters + "namespace", none(), jsonBody[api.Definition]()}},
		{"DELETE", "/v1/receivers/{name}", auth.Appliers, p.Write(a.alerts.DeleteReceiver),
			about{"Delete a receiver that no job uses", "namespace", none(), none()}},
		{"POST", "/v1/receivers/{name}/test", auth.Operators, p.Write(a.alerts.TestReceiver),
			about{"Send a test message to a receiver", "namespace", none(), jsonBody[api.ReceiverTest]()}},
		{"GET", "/v1/silences", auth.Viewers, p.Read(a.alerts.ListSilences),
			about{"List the silences of a namespace and of nodes", listParameters + "namespace ended:silence id:silence", none(), jsonBody[api.List[model.Silence]]()}},
		{"POST", "/v1/silences", auth.Operators, p.Write(a.alerts.CreateSilence),
			about{"Silence the alerts of a job, of jobs with given labels, or of a node. Silencing a node requires an admin", "", jsonBody[api.CreateSilence](), created[model.Silence]()}},
		{"POST", "/v1/silences/{id}/expire", auth.Operators, p.Write(a.alerts.ExpireSilence),
			about{"End a silence early", "", none(), jsonBody[model.Silence]()}},
		{"GET", "/v1/calendars", auth.Viewers, p.Read(a.schedule.ListCalendars),
			about{"List calendars of working days", listParameters + "namespace", none(), jsonBody[api.List[api.ListedCalendar]]()}},
		{"GET", "/v1/calendars/{name}", auth.Viewers, p.Read(a.apply.GetCalendar),
			about{"Get a calendar, and a job file that defines it", readParameters + "namespace", none(), jsonBody[api.CalendarDetails]()}},
		{"GET", "/v1/calendars/{name}/definition", auth.Viewers, p.Read(a.apply.GetDefinition(model.KindCalendar)),
			about{"Get a calendar for an edit", readParameters + "namespace", none(), jsonBody[api.Definition]()}},
		{"DELETE", "/v1/calendars/{name}", auth.Appliers, p.Write(auth.OfJob(a.schedule.DeleteCalendar)),
			about{"Delete a calendar that no job uses", "namespace", none(), none()}},
		{"GET", "/v1/executor-apps", auth.Viewers, p.Read(a.executors.ListApps),
			about{"List the apps whose XXL-JOB executors may register", listParameters + "namespace", none(), jsonBody[api.List[api.ListedApp]]()}},
		{"DELETE", "/v1/executor-apps/{name}", auth.Admins, p.Write(decode.WithKey(a.executors.DeleteApp)),
			about{"Delete an executor app that no job calls", "namespace", none(), none()}},
		{"GET", "/v1/executors", auth.Viewers, p.Read(a.executors.ListExecutors),
			about{"List the registered XXL-JOB executors", listParameters + "namespace app", none(), jsonBody[api.List[api.ListedExecutor]]()}},
		{"GET", "/v1/defaults", auth.Viewers, p.Read(a.jobs.ListDefaults),
			about{"List the defaults of namespaces, without their secrets", listParameters, none(), jsonBody[api.List[model.NamespaceDefaults]]()}},
		{"GET", "/v1/pools", auth.Viewers, p.Read(a.cluster.ListPools),
			about{"List pools", listParameters, none(), jsonBody[api.List[model.Pool]]()}},
		{"GET", "/v1/pools/{name}", auth.Viewers, p.Read(a.apply.GetPool),
			about{"Get a pool, and a job file that defines it", readParameters, none(), jsonBody[api.PoolDetails]()}},
		{"GET", "/v1/pools/{name}/definition", auth.Viewers, p.Read(a.apply.GetDefinition(model.KindPool)),
			about{"Get a pool for an edit", readParameters, none(), jsonBody[api.Definition]()}},
		{"DELETE", "/v1/pools/{name}", auth.Admins, p.Write(a.cluster.DeletePool),
			about{"Delete a pool that no job uses", "", none(), none()}},
		{"GET", "/v1/quotas", auth.Viewers, p.Read(a.cluster.ListQuotas),
			about{"List the quotas of namespaces, with their usage", listParameters, none(), jsonBody[api.List[api.Quota]]()}},
		{"PUT", "/v1/quotas/{name}", auth.Admins, p.Write(a.cluster.PutQuota),
			about{"Replace the limits of a namespace", "", jsonBody[model.QuotaLimits](), jsonBody[api.Quota]()}},
		{"DELETE", "/v1/quotas/{name}", auth.Admins, p.Write(a.cluster.DeleteQuota),
			about{"Remove the limits of a namespace", "", none(), none()}},
		{"GET", "/v1/settings", auth.Viewers, p.Read(a.cluster.GetSettings),
			about{"Get the cluster's settings", readParameters, none(), jsonBody[model.Settings]()}},
		{"PUT", "/v1/settings", auth.Admins, p.Write(a.cluster.PutSettings),
			about{"Change the cluster's settings. Without if_index, omitted settings are kept", "", jsonBody[api.PutSettings](), jsonBody[model.Settings]()}},
		{"GET", "/v1/clock", auth.Viewers, a.cluster.GetClock,
			about{"Get cluster time and the wall clocks of the nodes", "", none(), jsonBody[api.Clock]()}},
		{"PUT", "/v1/clock", auth.Admins, p.Write(a.cluster.SetClock),
			about{"Set cluster time", "", optional[api.SetClock](), jsonBody[api.ClockChange]()}},
		{"POST", "/v1/clock/release", auth.Admins, p.Write(a.schedule.ReleaseTimes),
			about{"Release the times that were spent while cluster time was ahead", "", optional[api.ReleaseTimes](), jsonBody[api.ReleasedTimes]()}},
		{"GET", "/v1/autoscale", auth.Viewers, p.Read(a.cluster.GetAutoscale),
			about{"Get the autoscaler's settings and recent decisions", readParameters, none(), jsonBody[api.Autoscale]()}},
		{"POST", "/v1/autoscale/resume", auth.Admins, p.Write(a.cluster.ResumeAutoscale),
			about{"Resume autoscaling after requested machines have failed to join. The autoscaler stops waiting for those machines", "", none(), jsonBody[api.Autoscale]()}},
		{"POST", "/v1/autoscale/plan", auth.Admins, p.Write(a.cluster.PlanAutoscale),
			about{"Get the decision that the autoscaler would make now. Nothing is changed", "", optional[model.Autoscale](), jsonBody[api.ScalePlan]()}},
		{"GET", api.BackupPath, auth.Admins, a.cluster.GetBackup,
			about{"Back up the state and the archive of the cluster", "stale", none(), raw(cluster.BackupMedia)}},
		{"POST", api.RestorePath, auth.Admins, p.Write(a.cluster.Restore),
			about{"Replace the state of the cluster with a backup", "force no_history catch_up partial archive_only keep_tokens revoke_tokens", raw(cluster.BackupMedia), jsonBody[model.RestoreResult]()}},

		{"GET", "/v1/secure", auth.Viewers, a.security.GetSecurity,
			about{"Get the security status of the cluster", "", none(), jsonBody[api.Security]()}},
		{"POST", "/v1/secure", auth.Admins, p.Write(a.security.PostSecurity),
			about{"Secure the cluster. This cannot be undone", "", optional[api.SecureCluster](), jsonBody[api.Security]()}},
		{"GET", "/v1/tokens", auth.Admins, p.Read(a.security.ListTokens),
			about{"List tokens", listParameters + "name", none(), jsonBody[api.List[model.Token]]()}},
		{"POST", "/v1/tokens", auth.Admins, p.Write(a.security.CreateToken),
			about{"Create a token", "", jsonBody[api.CreateToken](), created[api.NewToken]()}},
		{"DELETE", "/v1/tokens/{name}", auth.Admins, p.Write(a.security.RevokeToken),
			about{"Revoke a token", "", none(), jsonBody[api.RevokedToken]()}},
		{"GET", "/v1/whoami", auth.Callers, a.signIn.WhoAmI,
			about{"Get the identity and the rights of the caller", "", none(), jsonBody[api.Identity]()}},
		{"POST", "/v1/sessions/end", auth.Admins, p.Write(a.signIn.EndSessions),
			about{"End the sessions of one token or person, or all sessions", "", jsonBody[api.EndSessions](), jsonBody[api.Empty]()}},

		{"GET", "/v1/secrets", auth.Viewers, p.Read(a.security.ListSecrets),
			about{"List secrets, without their values", listParameters + "namespace name", none(), jsonBody[api.List[api.Secret]]()}},
		{"PUT", "/v1/secrets/{name}", auth.Appliers, p.Guard.OfSecret(a.security.WriteUnread(decode.WithKey(a.security.PutSecret))),
			about{"Set a secret. An operator's token must be isolated", "namespace", jsonBody[api.PutSecret](), jsonBody[api.Secret]()}},
		{"DELETE", "/v1/secrets/{name}", auth.Appliers, p.Write(p.Guard.OfSecret(decode.WithKey(a.security.DeleteSecret))),
			about{"Delete a secret. An operator's token must be isolated", "namespace force:secret", none(), none()}},

		{"GET", logs.HeldLogPath, auth.Nodes, a.logs.HeldLogs, about{}},
		{"GET", logs.HeldMonitorPath, auth.Nodes, a.logs.HeldMonitor, about{}},
		{"GET", transport.WatchPath, auth.Nodes, mounted(a.cfg.Peers), about{}},
		{"POST", transport.BundlePath, auth.Nodes, p.ServeBundle, about{}},
		{anyMethod, "/v1/internal/", auth.Nodes, mounted(a.cfg.Internal), about{}},
	}
}

// Query parameters that many routes share.
const (
	readParameters   = "consistent index wait "
	listParameters   = readParameters + "per_page page_token "
	selectParameters = "namespace job label q "
)

// anyMethod stands for every method, in a route that leaves them to its handler.
const anyMethod = "*"

// routes makes the handler of the whole table.
func (a *API) routes() *http.ServeMux {
	paths := map[string]methods{}
	for _, r := range append(a.table(), a.browserRoutes()...) {
		if paths[r.path] == nil {
			paths[r.path] = methods{}
		}
		paths[r.path][r.method] = r
	}
	paths["/"] = methods{anyMethod: {method: anyMethod, path: "/", needs: auth.Viewers, serve: respond.NoSuchPath}}
	mux := http.NewServeMux()
	for path, m := range paths {
		mux.Handle(path, a.pipeline.Handle(a.admitted(m, m.parameters())))
	}
	return mux
}

// methods maps the methods of a path to their routes.
type methods map[string]route

// parameters lists those of the query, whatever the method.
func (m methods) parameters() (names []string) {
	for _, r := range m {
		names = append(names, queryOf(r.about.parameters)...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// admitted serves a path, with these query parameters, to those who may use it. HEAD is GET
// that follows nothing; net/http drops the body.
func (a *API) admitted(m methods, known []string) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		method := r.Method
		if method == http.MethodHead && m[anyMethod].serve == nil {
			method = http.MethodGet
		}
		to := m.find(method)
		if r.Method != method {
			r = withoutFollow(r)
		}
		serve := pipeline.Normalised(to.checked(known))
		if to.takesTurns() {
			serve = a.pipeline.InTurns(to.path, serve)
		}
		switch {
		case to.needs == auth.Nodes: // each request in a bundle is admitted by itself
		case len(to.about.takes.contents) == 0:
			serve = pipeline.OnlySmallBodies(serve)
		default:
			serve = a.pipeline.LimitBodies(serve)
		}
		return a.pipeline.Admitted(to.needs, serve)(w, r)
	}
}

// takesTurns reports whether a route is a read that may wait for others. Those that show whether the node is alive must not.
func (to route) takesTurns() bool {
	return to.method == http.MethodGet && to.needs != auth.Anybody && to.path != transport.WatchPath
}

// checked refuses query parameters that are meant to be one of the known.
func (to route) checked(known []string) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if len(known) > 0 && r.URL.RawQuery != "" {
			if err := checkQuery(r.URL, known); err != nil {
				return err
			}
		}
		return to.serve(w, r)
	}
}

// find returns the route of a method, or one that refuses it.
func (m methods) find(method string) route {
	if to, ok := m[method]; ok {
		return to
	}
	if to, ok := m[anyMethod]; ok {
		return to
	}
	return route{method: method, needs: auth.Viewers, serve: m.refuse}
}

func (m methods) refuse(w http.ResponseWriter, r *http.Request) error {
	allowed := strings.Join(slices.Sorted(maps.Keys(m)), ", ")
	w.Header().Set("Allow", allowed)
	return respond.NewError(http.StatusMethodNotAllowed, respond.CodeMethod, "this path does not take "+r.Method+"; use "+allowed)
}

func withoutFollow(r *http.Request) *http.Request {
	q := r.URL.Query()
	if !q.Has("follow") {
		return r
	}
	q.Del("follow")
	still := r.Clone(r.Context())
	still.URL.RawQuery = q.Encode()
	return still
}

// mounted wraps a handler that the node has given, if it has.
func mounted(h http.Handler) respond.Handler {
	if h == nil {
		return respond.NoSuchPath
	}
	return func(w http.ResponseWriter, r *http.Request) error {
		h.ServeHTTP(w, r)
		return nil
	}
}
