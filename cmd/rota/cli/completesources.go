package cli

import (
	"cmp"
	"context"
	"os"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/access"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/alerts"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfiles"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/runs"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// argumentSources maps the name of an argument in a usage line to its candidates. A key may start with the path of a
// command; it then applies only to that command and its subcommands.
func argumentSources() map[string]source {
	active := runIDs(model.RunPending, model.RunRunning)
	return map[string]source{
		app.ArgJob: fromCluster(jobNames), app.ArgRun: runIDs(), "TASK": fromCluster(taskNames), "NODE": nodeNames(),
		"NAMESPACE": fromCluster(namespaceNames), "REGION": regionNames(), "POOL": fromCluster(poolNames), "CALENDAR": fromCluster(calendarNames),
		"VERSION": fromCluster(jobVersions), "diff FROM": fromCluster(jobVersions), "diff TO": fromCluster(jobVersions),
		"cancel RUN": active, "update RUN": active, "approve RUN": active, "reject RUN": active,
		"retry RUN":         runIDs(model.RunFailed, model.RunCancelled, model.RunRunning),
		"secret NAME":       fromCluster(secretNames),
		"token revoke NAME": fromCluster(tokenNames),
		"APP":               fromCluster(appNames),
		"receivers NAME":    fromCluster(receiverNames),
		"notify NAME":       fromCluster(receiverNames),
		"silence expire ID": fromCluster(silenceIDs),
	}
}

// flagSources is like argumentSources for the values of flags. A nil source excludes a command from a general entry.
func flagSources() map[string]source {
	return map[string]source{
		"--output": oneOf(app.OutputTable, app.OutputWide, app.OutputJSON), "--namespace": fromCluster(namespaceNames),
		"--tz": zoneNames, "--timezone": zoneNames, "--log-level": oneOf(api.LogLevels()...),
		"--prune-kinds": oneOf(jobfiles.PruneKinds()...),
		"--job":         fromCluster(jobNames), "--param": fromCluster(paramAssignments), "--label": fromCluster(jobLabels),
		"--task": fromCluster(taskNames), "--from-task": fromCluster(taskNames), "--mark-done": fromCluster(taskNames), "job --version": fromCluster(jobVersions),
		"--node": nodeNames(), "--without": nodeNames(), "--region": regionNames(),
		"--zone":        nodeValues(func(n *api.Node) []string { return []string{n.Zone} }),
		"nodes --label": nodeValues(func(n *api.Node) []string { return labelPairs(n.Labels) }),
		"token --label": nil, "agent --label": nil, "agent --region": nil, "agent --zone": nil, "try --param": nil,

		"audit --principal":         fromCluster(tokenNames),
		"autoscale --worker-tokens": fromCluster(tokenNames),
		"autoscale --provider":      oneOf("standby", "exec", "webhook"),
		"events --kind":             oneOf(model.ClusterEventKinds()...),
		"fires --outcome":           oneOf(api.FireOutcomes()...),
		"fires --reason":            oneOf(model.Reasons()...),
		"heal --reason":             oneOf(model.SkipReasons()...),
		"health --skip":             oneOf(api.OptionalChecks()...),
		"import --kind":             oneOf("user", "system", "anacron"),
		"import --cron":             oneOf("debian", "cronie"),
		"jobs --state":              oneOf(api.JobFilterStates()...),
		"jobs --sort":               oneOf(api.JobOrders()...),
		"logs --stream":             oneOf(runs.LogStreams...),
		"nodes --role":              oneOf(api.NodeRoleServer, api.NodeRoleWorker),
		"nodes --status":            oneOf(model.NodeStatuses()...),
		"nodes --health":            oneOf("ok", "suspect", "down"),
		"notifications --status":    oneOf(alerts.NotificationStatuses...),
		"runs --state":              oneOf(runs.States...),
		"runs --by":                 oneOf("scheduled", "started", "ended"),
		"runs --trigger":            oneOf(model.Triggers()...),
		"shards --state":            oneOf(model.ShardStates()...),
		"token --role":              oneOf(access.TokenRoles()...),
	}
}

func jobValues(ctx context.Context, c *completion, jobs api.Selection, values func(*api.Job) []string) []string {
	return readPages(c, func(page api.Page) (api.List[api.Job], error) {
		list, err := c.client.FindJobs(ctx, api.JobFilter{Selection: jobs}, page, api.Read{})
		return list.List, err
	}, values)
}

// jobNames completes NAME or NAMESPACE/NAME. It offers namespaces only if no job of the current namespace matches.
func jobNames(ctx context.Context, c *completion) []string {
	jobs, qualifier := api.Selection{Namespace: c.app.Namespace, Text: c.prefix}, ""
	if namespace, name, found := strings.Cut(c.prefix, "/"); found {
		jobs, qualifier = api.Selection{Namespace: namespace, Text: name}, namespace+"/"
	}
	names := jobValues(ctx, c, jobs, func(job *api.Job) []string {
		if !strings.HasPrefix(job.Name, jobs.Text) {
			return nil
		}
		return []string{qualifier + job.Name + "\t" + job.Description}
	})
	if len(names) == 0 && qualifier == "" {
		for _, namespace := range namespaceNames(ctx, c) {
			names = append(names, namespace+"/")
		}
	}
	return names
}

// namespaceNames collects the namespaces of jobs, quotas and defaults, because the API has no list of namespaces.
func namespaceNames(ctx context.Context, c *completion) []string {
	truncated := c.truncated
	names := jobValues(ctx, c, api.Selection{Namespace: api.AllNamespaces}, func(job *api.Job) []string { return []string{job.Namespace} })
	names = append(names, readPages(c, app.Pages(ctx, c.client.Quotas, api.Read{}),
		func(q *api.Quota) []string { return []string{q.Namespace} })...)
	names = append(names, readPages(c, app.Pages(ctx, c.client.Defaults, api.Read{}),
		func(d *model.NamespaceDefaults) []string { return []string{d.Namespace} })...)
	c.truncated = truncated // typing more letters would not find more namespaces
	return names
}

func jobLabels(ctx context.Context, c *completion) []string {
	labels := jobValues(ctx, c, api.Selection{Namespace: c.app.Namespace}, func(job *api.Job) []string { return labelPairs(job.Labels) })
	c.truncated = false // typing more letters would not find more labels
	return labels
}

func labelPairs(labels map[string]string) (pairs []string) {
	for key, value := range labels {
		pairs = append(pairs, key+"="+value)
	}
	return pairs
}

// recentRuns is the number of runs that a completion considers.
const recentRuns = 100

// runIDs completes the IDs of the newest runs that are in one of the states, or in any state if none is given.
func runIDs(states ...model.RunState) source {
	return fromCluster(func(ctx context.Context, c *completion) (ids []string) {
		if c.prefix == "" && app.TakesJob(c.cmd, len(c.args)) {
			return nil // the IDs would bury the names of the jobs
		}
		query := api.RunQuery{Selection: api.Selection{Namespace: c.app.Namespace}}
		for _, state := range states {
			query.States = append(query.States, string(state))
		}
		list, _ := c.client.FindRuns(ctx, query, api.Page{PerPage: recentRuns}, api.Read{})
		for i := range list.Items {
			run := &list.Items[i]
			ids = append(ids, run.ID+"\t"+run.JobKey().String()+", "+string(run.State))
		}
		return ids
	})
}

// jobSpec returns the job that the first argument names, or an empty job if it cannot be read.
func (c *completion) jobSpec(ctx context.Context) *model.JobSpec {
	if len(c.args) == 0 {
		return &model.JobSpec{}
	}
	job, _ := c.client.Job(ctx, c.app.JobKey(c.args[0]), 0)
	return cmp.Or(job.Spec, &model.JobSpec{})
}

// taskNames completes the tasks of the run or the job that the first argument names.
func taskNames(ctx context.Context, c *completion) (names []string) {
	if len(c.args) > 0 && api.IsRunID(c.args[0]) {
		if run, _, err := c.client.Run(ctx, c.args[0], api.Read{Brief: true}); err == nil {
			for i := range run.Tasks {
				names = append(names, run.Tasks[i].Name+"\t"+string(run.Tasks[i].State))
			}
			return names
		}
	}
	spec := c.jobSpec(ctx)
	for i := range spec.Tasks {
		names = append(names, spec.Tasks[i].Name)
	}
	return names
}

// paramAssignments completes "NAME=", and then the values of a parameter that has a fixed set of them.
func paramAssignments(ctx context.Context, c *completion) (words []string) {
	for _, p := range c.jobSpec(ctx).Params {
		if !strings.Contains(c.prefix, "=") {
			words = append(words, p.Name+"=\t"+p.Description)
			continue
		}
		if len(p.OneOf) == 0 && p.Type == "bool" {
			p.OneOf = []string{"true", "false"}
		}
		for _, value := range p.OneOf {
			words = append(words, p.Name+"="+value)
		}
	}
	return words
}

func jobVersions(ctx context.Context, c *completion) (versions []string) {
	if len(c.args) == 0 {
		return nil
	}
	list, _ := c.client.JobVersions(ctx, c.app.JobKey(c.args[0]), api.Read{})
	for i := range list.Items {
		versions = append(versions, strconv.FormatUint(list.Items[i].Version, 10)+"\t"+list.Items[i].Summary)
	}
	return versions
}

func nodeNames() source {
	return fromCluster(func(ctx context.Context, c *completion) []string {
		return readPages(c, app.PagesOf(ctx, c.client.FindNodes, api.NodeFilter{Text: c.prefix}, api.Read{}),
			func(n *api.Node) []string { return []string{n.Name + "\t" + string(n.Status)} })
	})
}

// nodeValues completes a property of the nodes on the first page of their list.
func nodeValues(values func(*api.Node) []string) source {
	return fromCluster(func(ctx context.Context, c *completion) (all []string) {
		list, _ := c.client.Nodes(ctx, api.Page{PerPage: api.BulkPageSize}, api.Read{})
		for i := range list.Items {
			all = append(all, values(&list.Items[i])...)
		}
		return all
	})
}

func regionNames() source {
	return nodeValues(func(n *api.Node) []string { return []string{n.Region} })
}

func poolNames(ctx context.Context, c *completion) []string {
	return readPages(c, app.Pages(ctx, c.client.Pools, api.Read{}),
		func(p *model.Pool) []string { return []string{p.Name} })
}

func calendarNames(ctx context.Context, c *completion) []string {
	return readPages(c, app.PagesOf(ctx, c.client.Calendars, c.app.Namespace, api.Read{}),
		func(calendar *api.ListedCalendar) []string { return []string{calendar.Key().Name} })
}

func secretNames(ctx context.Context, c *completion) []string {
	return readPages(c, app.PagesOf(ctx, c.client.Secrets, c.app.Namespace, api.Read{}),
		func(s *api.Secret) []string { return []string{s.Name} })
}

func tokenNames(ctx context.Context, c *completion) []string {
	return readPages(c, app.Pages(ctx, c.client.Tokens, api.Read{}), func(t *model.Token) []string {
		if t.RevokedAt != 0 {
			return nil
		}
		return []string{t.Name + "\t" + t.Role}
	})
}

func receiverNames(ctx context.Context, c *completion) []string {
	return readPages(c, app.PagesOf(ctx, c.client.Receivers, c.app.Namespace, api.Read{}),
		func(r *api.Receiver) []string { return []string{r.Spec.Key().Name + "\t" + r.Spec.Kind} })
}

func appNames(ctx context.Context, c *completion) []string {
	return readPages(c, app.PagesOf(ctx, c.client.ExecutorApps, c.app.Namespace, api.Read{}),
		func(app *api.ListedApp) []string { return []string{app.Name} })
}

func silenceIDs(ctx context.Context, c *completion) []string {
	return readPages(c, func(page api.Page) (api.List[model.Silence], error) {
		return c.client.Silences(ctx, c.app.Namespace, false, page, api.Read{})
	}, func(s *model.Silence) []string { return []string{s.ID + "\t" + s.SilenceScope.String()} })
}

// zoneTable lists one time zone per line, with the zone's name in the third column.
const zoneTable = "/usr/share/zoneinfo/zone.tab"

// zoneNames completes the time zones of this machine's database. Without a database, it offers only UTC.
func zoneNames(context.Context, *completion) []string {
	names := []string{"UTC"}
	table, _ := os.ReadFile(zoneTable)
	for line := range strings.Lines(string(table)) {
		if fields := strings.Fields(line); len(fields) >= 3 && !strings.HasPrefix(line, "#") {
			names = append(names, fields[2])
		}
	}
	return names
}
