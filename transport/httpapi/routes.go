package httpapi

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/ui"
)

// route is one method of a path: who may use it, what serves it, and how the API's description
// shows it.
type route struct {
	method, path string
	needs        role
	serve        handler
	about        about
}

// about describes a route to clients. Routes between nodes have none.
type about struct {
	summary string
	// parameters are names of the table of parameters.
	parameters     string
	takes, answers payload
}

// table lists every route. Handlers of writes run on the leader only.
func (a *API) table() []route { //nolint:funlen // two lines a route
	return []route{
		{"GET", "/healthz", anybody, a.health,
			about{"Whether the process serves", "", none(), jsonBody[api.Health]()}},
		{"GET", "/readyz", anybody, a.ready,
			about{"Whether the node knows a leader and has caught up", "", none(), jsonBody[api.Health]()}},

		{"GET", "/{$}", viewers, a.root,
			about{"The page without scripts. A request that accepts text/html is sent to /ui/ instead, with 302", "", none(), raw("text/html")}},
		{"GET", "/ui/", viewers, mounted(ui.Handler()),
			about{"The web page; its views and files are below this path", "", none(), raw("text/html")}},
		{"GET", "/ui/tables", viewers, a.getTables,
			about{"The page without scripts: nodes, jobs and runs", "refresh", none(), raw("text/html")}},
		{"GET", "/metrics", viewers, mounted(a.cfg.Metrics),
			about{"Metrics of the node, for Prometheus", "", none(), raw("text/plain")}},
		{"GET", "/v1/openapi.json", viewers, a.getOpenAPI,
			about{"This description", "", none(), jsonBody[map[string]any]()}},
		{"GET", "/v1/version", viewers, a.version,
			about{"What the node runs", "", none(), jsonBody[api.Version]()}},
		{"GET", "/v1/health", viewers, a.clusterHealth,
			about{"Check the cluster and its jobs, without a leader too", "namespace:all job label q skip overdue", none(), jsonBody[api.ClusterHealth]()}},
		{"GET", "/v1/top", viewers, a.read(a.top),
			about{"What runs where now, and what waits", readParameters + "namespace:all job label q node:top limit:top", none(), jsonBody[api.Top]()}},
		{"GET", "/v1/tasks/ready", viewers, a.read(a.readyTasks),
			about{"What could start now, and what the other tasks wait for", readParameters + "namespace:all job label q limit:row", none(), jsonBody[api.Ready]()}},
		{"GET", "/v1/events", viewers, a.events,
			about{"What changes, as server-sent events", "index kinds namespace:all job run:events " + lastEventHeader, none(), stream[api.Event]("text/event-stream")}},
		{"GET", "/v1/audit", viewers, a.read(a.listAudit),
			about{"List what people have changed, newest first", listParameters + "since principal subject", none(), jsonBody[api.List[model.AuditRow]]()}},

		{"GET", "/v1/jobs", viewers, a.read(a.listJobs),
			about{"List jobs", listParameters + selectParameters + "state:job sort offset:row brief:job", none(), jsonBody[api.JobList]()}},
		{"PUT", "/v1/jobs", appliers, a.writeOften(a.putJobs),
			about{"Apply jobs, pools, receivers, calendars and defaults, all or none", "namespace shadow " + dryRun + " " + FilenameHeader,
				jsonBody[api.PutJobs]().or(raw("application/hcl")), jsonBody[api.PutAnswer]()}},
		{"GET", "/v1/jobs/{name}", viewers, a.read(a.getJob),
			about{"A job with its spec", readParameters + "namespace version", none(), jsonBody[api.Job]()}},
		{"DELETE", "/v1/jobs/{name}", appliers, a.write(ofJob(a.deleteJob)),
			about{"Delete a job and cancel its runs", "namespace wait", none(), jsonBody[api.Empty]()}},
		{"GET", "/v1/jobs/{name}/fires", viewers, a.read(a.listJobFires),
			about{"List the outcomes of a job's due times, newest first", listParameters + "namespace from to outcome reason", none(), jsonBody[api.List[model.Fire]]()}},
		{"POST", "/v1/jobs/{name}/run", operators, a.writeOften(ofJob(a.startRun)),
			about{"Start a run", "namespace " + IdempotencyHeader, optional[api.StartRun](), created[api.Run]()}},
		{"POST", "/v1/jobs/{name}/call", callers, a.writeOften(a.callJob),
			about{"Start a run by the job's call trigger. The fields of the body, which may also be a form, are params", "namespace " + IdempotencyHeader,
				optional[map[string]any]().or(raw("*/*")), created[api.Called]()}},
		{"POST", "/v1/jobs/{name}/release", operators, a.write(ofJob(a.releaseJob)),
			about{"End a job's shadow mode", "namespace", none(), jsonBody[api.Job]()}},
		{"POST", "/v1/jobs/{name}/pause", operators, a.write(ofJob(a.pauseJob)),
			about{"Pause a job's schedules", "namespace wait", none(), jsonBody[api.Job]()}},
		{"POST", "/v1/jobs/{name}/resume", operators, a.write(ofJob(a.resumeJob)),
			about{"End a pause", "namespace", none(), jsonBody[api.Job]()}},
		{"POST", "/v1/pause", operators, a.write(a.pauseMany(true)),
			about{"Pause many jobs", "namespace label wait", none(), jsonBody[api.PauseChange]()}},
		{"POST", "/v1/resume", operators, a.write(a.pauseMany(false)),
			about{"Resume the jobs that such a pause has paused", "namespace label", none(), jsonBody[api.PauseChange]()}},

		{"GET", "/v1/jobs/{name}/versions", viewers, a.read(a.listVersions),
			about{"List the versions of a job, deleted or not, newest first", readParameters + "namespace", none(), jsonBody[api.List[api.JobVersion]]()}},
		{"GET", "/v1/jobs/{name}/source", viewers, a.read(a.getSource),
			about{"A job's own block as applied, secrets masked", readParameters + "namespace version form", none(), jsonBody[api.VersionSource]()}},
		{"GET", "/v1/jobs/{name}/diff", viewers, a.read(a.getDiff),
			about{"What differs between two versions of a job", readParameters + "namespace from:version to:version", none(), jsonBody[api.JobDiff]()}},
		{"POST", "/v1/jobs/{name}/rollback", appliers, a.write(ofJob(a.rollbackJob)),
			about{"Apply an older version of a job again", "namespace " + dryRun, optional[api.Rollback](), jsonBody[api.RolledBack]()}},
		{"POST", "/v1/plan", appliers, a.write(a.planJobs),
			about{"What applying job files would change", "namespace with_body", jsonBody[api.PlanRequest](), jsonBody[api.Plan]()}},
		{"POST", "/v1/import", appliers, a.importJobs,
			about{"Turn the files of another scheduler into a job file; nothing is applied", "", jsonBody[api.ImportRequest](), jsonBody[model.Imported]()}},
		{"GET", "/v1/upcoming", viewers, a.read(a.getUpcoming),
			about{"What is due, and what would wait or be skipped; of the past, what happened", selectParameters + "consistent first last from to within without step group:due offset:due limit:due",
				none(), jsonBody[model.Forecast]()}},
		{"GET", "/v1/jobs/{name}/times", viewers, a.question(getDueTimes),
			about{"The times that a version of a job has due in a range; of the next day, without one", "consistent namespace version schedule from to n", none(), jsonBody[api.DueTimes]()}},
		{"GET", "/v1/jobs/{name}/calendar", viewers, a.question(a.getCalendar),
			about{"A year of a job's schedules, day by day, with the changes of the clock", "consistent namespace year tz:days", none(), jsonBody[model.Calendar]()}},
		{"GET", "/v1/timezones", viewers, a.question(getTimezones),
			about{"The zones that some jobs name", "consistent jobs", none(), jsonBody[api.Timezones]()}},
		{"GET", "/v1/cron", viewers, a.getCron,
			about{"A cron expression in words, and its next times", "expr tz after n lang job:cron namespace", none(), jsonBody[api.CronTimes]()}},

		{"GET", "/v1/fires", viewers, a.read(a.listFires),
			about{"List the outcomes of due times, newest first", listParameters + selectParameters + "from to outcome reason", none(), jsonBody[api.List[model.Fire]]()}},
		{"GET", "/v1/jobs/{name}/why", viewers, a.question(whyJob),
			about{"Why a job did not run, waits or failed", "consistent namespace at tz:asker", none(), jsonBody[api.Why]()}},
		{"GET", "/v1/runs/{id}/why", viewers, a.question(whyRun),
			about{"Why a run waits, is on its nodes, or failed", "consistent tz:asker", none(), jsonBody[api.Why]()}},
		{"GET", "/v1/account", viewers, a.question(a.getAccount),
			about{"Due times, counted by their outcomes", selectParameters + "consistent from to", none(), jsonBody[api.Account]()}},
		{"GET", "/v1/account/jobs", viewers, a.question(a.listAccounts),
			about{"List the account of each job", selectParameters + "consistent from to per_page page_token", none(), jsonBody[api.List[api.JobAccount]]()}},
		{"GET", "/v1/summary", viewers, a.question(a.getSummary),
			about{"How jobs stand, and what needs attention", selectParameters + "consistent window", none(), jsonBody[api.Summary]()}},
		{"GET", "/v1/timeline", viewers, a.question(getTimeline),
			about{"Fires and runs on an axis of time; of the last day, without a range", selectParameters + "consistent from to group:row offset:row limit:row px bins", none(), jsonBody[api.Timeline]()}},
		{"GET", "/v1/jobs/{name}/grid", viewers, a.question(getGrid),
			about{"The states of a job's tasks in its latest due times", "consistent namespace runs", none(), jsonBody[api.Grid]()}},
		{"POST", "/v1/heal", operators, a.write(a.heal),
			about{"Run each skipped time once", selectParameters + "from to reason parallel " + dryRun, none(), jsonBody[api.Backfilled]()}},
		{"POST", "/v1/jobs/{name}/backfill", operators, a.write(ofJob(a.backfill)),
			about{"Run a job for past times of its schedules", "namespace from to parallel again " + dryRun, none(), jsonBody[api.Backfilled]()}},
		{"GET", "/v1/jobs/{name}/backfill", viewers, a.question(listBackfills),
			about{"List the past times that a job was asked to run for", "consistent namespace per_page page_token", none(), jsonBody[api.List[model.Backfill]]()}},
		{"DELETE", "/v1/jobs/{name}/backfill", operators, a.write(ofJob(a.cancelBackfills)),
			about{"Drop those of them that have no run yet", "namespace", none(), jsonBody[api.Unqueued]()}},

		{"GET", "/v1/runs", viewers, a.read(a.listRuns),
			about{"List runs, newest first", listParameters + selectParameters + "from to by state trigger node:run reason:run", none(), jsonBody[api.List[model.Run]]()}},
		{"GET", "/v1/runs/{id}", viewers, a.read(a.getRun),
			about{"A run with its tasks and attempts", readParameters + "brief no_output", none(), jsonBody[api.Run]()}},
		{"GET", "/v1/runs/{id}/logs", viewers, a.runLogs,
			about{"The output of an attempt", "task shard attempt stream tail follow stdout_offset stderr_offset offset:log limit:log format:log", none(),
				raw("text/plain").or(stream[api.LogChunk](api.ChunkType)).or(jsonBody[api.LogLines]()).with(api.HeaderLogAttempt, LogSourceHeader, api.HeaderLogMissing, api.HeaderLogSize, api.HeaderLogOffset)}},
		{"POST", "/v1/runs/{id}/cancel", operators, a.write(a.ofRun(a.cancelRun)),
			about{"Cancel a run", "", none(), jsonBody[api.Run]()}},
		{"POST", "/v1/runs/{id}/retry", operators, a.write(a.ofRun(a.retryRun)),
			about{"Retry what did not succeed of a run", "", none(), jsonBody[api.Run]()}},
		{"POST", "/v1/runs/{id}/update", operators, a.write(a.ofRun(a.updateRun)),
			about{"Have an active run go on with the current version of its job", "", none(), jsonBody[api.Run]()}},
		{"POST", "/v1/runs/{id}/tasks/{task}/retry", operators, a.write(a.ofRun(a.retryShards)),
			about{"Retry failed shards of one task, also while the run goes on", "", jsonBody[api.RetryShards](), jsonBody[api.Run]()}},
		{"PUT", "/v1/runs/{id}/tasks/{task}/max-parallel", operators, a.write(a.ofRun(a.setParallel)),
			about{"Change how many shards of a task run at once", "", jsonBody[api.SetParallel](), jsonBody[api.Run]()}},
		{"GET", "/v1/notifications", viewers, a.read(a.listNotifications),
			about{"List notifications that were not delivered, newest first", listParameters + "namespace job status", none(), jsonBody[api.List[model.Notification]]()}},

		{"GET", api.MonitorPath, admins, a.monitor,
			about{"What a node logs from now on", "log_level node", none(), raw("text/plain").or(stream[map[string]any](api.ChunkType))}},
		{"GET", "/v1/nodes", viewers, a.read(a.listNodes),
			about{"List nodes", listParameters, none(), jsonBody[api.List[api.Node]]()}},
		{"GET", "/v1/nodes/rtt", viewers, a.nodesRTT,
			about{"Round trips between the nodes", "", none(), jsonBody[api.RTT]()}},
		{"GET", "/v1/nodes/{name}/details", viewers, a.read(a.getNodeDetails),
			about{"A node with its attempts and its quarantined tasks", readParameters, none(), jsonBody[api.NodeDetails]()}},
		{"PUT", "/v1/nodes/{name}/status", admins, a.write(a.setNodeStatus),
			about{"Drain a node, or use it again", "", jsonBody[api.NodeStatus](), jsonBody[api.Node]()}},
		{"POST", "/v1/nodes/{name}/remove", admins, a.write(a.removeNode),
			about{"Remove a node that is gone", "", optional[api.RemoveNode](), jsonBody[api.Node]()}},
		{"POST", "/v1/nodes/{name}/confirm-dead", admins, a.write(a.confirmDead),
			about{"Confirm that the machine of a lost node is off", "", optional[api.ConfirmDead](), jsonBody[api.Node]()}},
		{"GET", "/v1/leader", viewers, a.leader,
			about{"The node that leads", "", none(), jsonBody[api.Leader]()}},
		{"GET", "/v1/outages", viewers, a.read(a.listOutages),
			about{"List the latest times without a leader, newest first", readParameters, none(), jsonBody[api.List[model.Outage]]()}},
		{"POST", "/v1/leader/transfer", admins, a.write(a.transferLeader),
			about{"Make another node lead", "", none(), jsonBody[api.Leader]()}},
		{"GET", "/v1/receivers", viewers, a.read(a.listReceivers),
			about{"List receivers, without their secrets", listParameters + "namespace", none(), jsonBody[api.List[api.Receiver]]()}},
		{"DELETE", "/v1/receivers/{name}", appliers, a.write(a.deleteReceiver),
			about{"Delete a receiver that no job names", "namespace", none(), none()}},
		{"POST", "/v1/receivers/{name}/test", operators, a.write(a.testReceiver),
			about{"Send a test message to a receiver", "namespace", none(), jsonBody[api.ReceiverTest]()}},
		{"GET", "/v1/calendars", viewers, a.read(a.listCalendars),
			about{"List calendars of working days", listParameters + "namespace", none(), jsonBody[api.List[api.ListedCalendar]]()}},
		{"DELETE", "/v1/calendars/{name}", appliers, a.write(ofJob(a.deleteCalendar)),
			about{"Delete a calendar that no job names", "namespace", none(), none()}},
		{"GET", "/v1/defaults", viewers, a.read(a.listDefaults),
			about{"List the defaults of namespaces, without their secrets", listParameters, none(), jsonBody[api.List[model.NamespaceDefaults]]()}},
		{"GET", "/v1/pools", viewers, a.read(a.listPools),
			about{"List pools", listParameters, none(), jsonBody[api.List[model.Pool]]()}},
		{"DELETE", "/v1/pools/{name}", admins, a.write(a.deletePool),
			about{"Delete a pool that no job names", "", none(), none()}},
		{"GET", "/v1/settings", viewers, a.read(a.getSettings),
			about{"The cluster's settings", readParameters, none(), jsonBody[model.Settings]()}},
		{"PUT", "/v1/settings", admins, a.write(a.putSettings),
			about{"Replace the cluster's settings", "", jsonBody[api.PutSettings](), jsonBody[model.Settings]()}},
		{"GET", "/v1/clock", viewers, a.getClock,
			about{"Cluster time, and the clocks of the nodes", "", none(), jsonBody[api.Clock]()}},
		{"PUT", "/v1/clock", admins, a.write(a.setClock),
			about{"Set cluster time", "", optional[api.SetClock](), jsonBody[api.ClockChange]()}},
		{"GET", "/v1/autoscale", viewers, a.read(a.getAutoscale),
			about{"The autoscaler's settings and decisions", readParameters, none(), jsonBody[api.Autoscale]()}},
		{"POST", "/v1/autoscale/resume", admins, a.write(a.resumeAutoscale),
			about{"Write off the machines that have not joined, and buy again", "", none(), jsonBody[api.Autoscale]()}},
		{"POST", "/v1/autoscale/plan", admins, a.write(a.planAutoscale),
			about{"What the autoscaler would do now", "", optional[model.Autoscale](), jsonBody[api.ScalePlan]()}},
		{"GET", api.BackupPath, admins, a.getBackup,
			about{"Back up the state of the cluster", "stale", none(), raw(backupMedia)}},
		{"POST", api.RestorePath, admins, a.write(a.restore),
			about{"Replace the state by a backup", "force no_history catch_up", raw(backupMedia), jsonBody[model.RestoreResult]()}},

		{"GET", "/v1/secure", viewers, a.getSecurity,
			about{"Whether the cluster is secured, and what is missing", "", none(), jsonBody[api.Security]()}},
		{"POST", "/v1/secure", admins, a.write(a.postSecurity),
			about{"Secure the cluster, for good", "", optional[api.SecureCluster](), jsonBody[api.Security]()}},
		{"GET", "/v1/tokens", admins, a.read(a.listTokens),
			about{"List tokens", listParameters, none(), jsonBody[api.List[model.Token]]()}},
		{"POST", "/v1/tokens", admins, a.write(a.createToken),
			about{"Create a token", "", jsonBody[api.CreateToken](), created[api.NewToken]()}},
		{"DELETE", "/v1/tokens/{name}", admins, a.write(a.revokeToken),
			about{"Revoke a token", "", none(), jsonBody[model.Token]()}},

		{"GET", "/v1/secrets", viewers, a.read(a.listSecrets),
			about{"List secrets, without their values", listParameters + "namespace", none(), jsonBody[api.List[api.Secret]]()}},
		{"PUT", "/v1/secrets/{name}", admins, a.writeUnread(a.putSecret),
			about{"Set a secret", "namespace", jsonBody[api.PutSecret](), jsonBody[api.Secret]()}},
		{"DELETE", "/v1/secrets/{name}", admins, a.write(a.deleteSecret),
			about{"Delete a secret", "namespace force", none(), none()}},

		{"GET", heldLogPath, nodes, a.heldLogs, about{}},
		{"GET", heldMonitorPath, nodes, a.heldMonitor, about{}},
		{"GET", transport.WatchPath, nodes, mounted(a.cfg.Peers), about{}},
		{"POST", transport.BundlePath, nodes, a.serveBundle, about{}},
		{anyMethod, "/v1/internal/", nodes, mounted(a.cfg.Internal), about{}},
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
	for _, r := range a.table() {
		if paths[r.path] == nil {
			paths[r.path] = methods{}
		}
		paths[r.path][r.method] = r
	}
	paths["/"] = methods{anyMethod: {method: anyMethod, path: "/", needs: viewers, serve: noSuchPath}}
	mux := http.NewServeMux()
	for path, m := range paths {
		mux.Handle(path, a.handle(a.admitted(m, m.parameters())))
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
func (a *API) admitted(m methods, known []string) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		method := r.Method
		if method == http.MethodHead && m[anyMethod].serve == nil {
			method = http.MethodGet
		}
		to := m.find(method)
		r, err := a.admit(r, to.needs)
		if err != nil {
			return err
		}
		if r.Method != method {
			r = withoutFollow(r)
		}
		return normalised(to.checked(known))(w, r)
	}
}

// checked refuses query parameters that are meant to be one of the known.
func (to route) checked(known []string) handler {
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
	return route{method: method, needs: viewers, serve: m.refuse}
}

func (m methods) refuse(w http.ResponseWriter, r *http.Request) error {
	allowed := strings.Join(slices.Sorted(maps.Keys(m)), ", ")
	w.Header().Set("Allow", allowed)
	return &answerError{http.StatusMethodNotAllowed, api.ErrorBody{
		Code: CodeMethod, Message: "this path does not take " + r.Method + "; use " + allowed,
	}}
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
func mounted(h http.Handler) handler {
	if h == nil {
		return noSuchPath
	}
	return func(w http.ResponseWriter, r *http.Request) error {
		h.ServeHTTP(w, r)
		return nil
	}
}

func noSuchPath(_ http.ResponseWriter, r *http.Request) error {
	return &answerError{http.StatusNotFound, api.ErrorBody{
		Code: api.CodeNotFound, Message: "there is no path " + r.URL.Path + "; the API begins at /v1/",
	}}
}
