package jobfiles

import (
	"context"
	"fmt"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/tick"
)

// Kinds of declarations, besides those of model.DeclaredResult.
const (
	declaredReceiver  = "receiver"
	declaredHeartbeat = "heartbeat"
	declaredPool      = "pool"
)

// declaration names an object other than a job that job files can declare.
type declaration struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name,omitempty"`
}

func (d declaration) key() model.JobKey { return model.JobKey{Namespace: d.Namespace, Name: d.Name} }

func (d declaration) String() string {
	switch d.Kind {
	case declaredHeartbeat:
		return d.Kind
	case declaredPool:
		return d.Kind + " " + d.Name
	case model.DeclaredDefaults:
		return "defaults of namespace " + d.Namespace
	}
	return strings.ReplaceAll(d.Kind, "_", " ") + " " + d.key().String()
}

// declarationsOf names the objects of a request other than its jobs.
func declarationsOf(body *api.PutJobs) (all []declaration) {
	for i := range body.Receivers {
		d := declaration{declaredReceiver, body.Receivers[i].Namespace, body.Receivers[i].Name}
		if body.Receivers[i].IsHeartbeat() {
			d.Kind = declaredHeartbeat
		}
		all = append(all, d)
	}
	for i := range body.Calendars {
		all = append(all, declaration{model.DeclaredCalendar, body.Calendars[i].Namespace, body.Calendars[i].Name})
	}
	for i := range body.Apps {
		all = append(all, declaration{model.DeclaredApp, body.Apps[i].Namespace, body.Apps[i].Name})
	}
	for i := range body.Defaults {
		all = append(all, declaration{Kind: model.DeclaredDefaults, Namespace: body.Defaults[i].Namespace})
	}
	for _, pool := range body.Pools {
		all = append(all, declaration{Kind: declaredPool, Name: pool.Name})
	}
	return all
}

// referencesOf names the receivers, calendars, executor apps and pools that a job refers to.
func referencesOf(job *model.JobSpec) (all []declaration) {
	for _, r := range job.Receivers {
		all = append(all, declaration{declaredReceiver, job.Namespace, r.Name})
	}
	for i := range job.Schedules {
		if name := job.Schedules[i].CalendarName(); name != "" {
			all = append(all, declaration{model.DeclaredCalendar, job.Namespace, name})
		}
	}
	for _, name := range job.Apps() {
		all = append(all, declaration{model.DeclaredApp, job.Namespace, name})
	}
	for _, name := range job.PoolNames() {
		all = append(all, declaration{Kind: declaredPool, Name: name})
	}
	return all
}

// A deleted job refers to its declarations until its last run has stopped. A deletion is retried for that long.
const (
	deleteRetryEvery = 500 * time.Millisecond
	deleteRetries    = 60
)

// delete removes the object from the cluster. It ignores defaults, which the request that applies the files removes.
func (d declaration) delete(ctx context.Context, client *api.Client) (err error) {
	for try := 0; ; try++ {
		switch d.Kind {
		case declaredReceiver, declaredHeartbeat:
			err = client.DeleteReceiver(ctx, d.Namespace, d.Name)
		case model.DeclaredCalendar:
			err = client.DeleteCalendar(ctx, d.key())
		case model.DeclaredApp:
			err = client.DeleteExecutorApp(ctx, d.key())
		case declaredPool:
			err = client.DeletePool(ctx, d.Name)
		}
		if api.ErrorCode(err) != api.CodeConflict || try == deleteRetries || !tick.Sleep(ctx, deleteRetryEvery) {
			return err
		}
	}
}

// readDeclarations reads the objects of some kinds from the cluster, without their secrets. wanted is called with the
// values of --prune-kinds.
func readDeclarations(ctx context.Context, client *api.Client, wanted func(kind string) bool) (all api.PutJobs, err error) {
	read := api.Read{Consistent: true}
	group, ctx := errgroup.WithContext(ctx)
	if wanted(pruneReceivers) {
		readInto(group, &all.Receivers, func(r api.Receiver) model.ReceiverSpec { return r.Spec },
			app.PagesOf(ctx, client.Receivers, api.AllNamespaces, read))
	}
	if wanted(pruneCalendars) {
		readInto(group, &all.Calendars, func(c api.ListedCalendar) model.WorkCalendar { return c.WorkCalendar },
			app.PagesOf(ctx, client.Calendars, api.AllNamespaces, read))
	}
	if wanted(pruneApps) {
		readInto(group, &all.Apps, func(app api.ListedApp) model.ExecutorApp { return app.ExecutorApp },
			app.PagesOf(ctx, client.ExecutorApps, api.AllNamespaces, read))
	}
	if wanted(pruneDefaults) {
		readInto(group, &all.Defaults, func(d model.NamespaceDefaults) model.NamespaceDefaults { return d },
			app.Pages(ctx, client.Defaults, read))
	}
	if wanted(prunePools) {
		readInto(group, &all.Pools, func(p model.Pool) model.PutPool { return model.PutPool{Name: p.Name, Limit: p.Limit} },
			app.Pages(ctx, client.Pools, read))
	}
	err = group.Wait()
	return all, err
}

func readInto[Row, Spec any](group *errgroup.Group, into *[]Spec, convert func(Row) Spec, fetch func(api.Page) (api.List[Row], error)) {
	group.Go(func() error {
		list, err := app.Collect(0, fetch)
		for _, row := range list.Items {
			*into = append(*into, convert(row))
		}
		return err
	})
}

// jobKeys lists the jobs of a namespace, or of api.AllNamespaces, except those that are being deleted.
func jobKeys(ctx context.Context, client *api.Client, namespace string) (keys []model.JobKey, err error) {
	list, err := app.Collect(0, app.PagesOf(ctx, client.Jobs, namespace, api.Read{Consistent: true}))
	for i := range list.Items {
		if !list.Items[i].Deleting {
			keys = append(keys, list.Items[i].Key())
		}
	}
	return keys, err
}

// readJobs returns jobs with their specs, in the order of the keys. It omits jobs that have just been deleted.
func readJobs(ctx context.Context, client *api.Client, keys []model.JobKey) ([]api.Job, error) {
	read := func(ctx context.Context, key model.JobKey) (api.Job, error) {
		job, err := client.Job(ctx, key, 0)
		if err != nil && api.ErrorCode(err) != api.CodeNotFound {
			return job, fmt.Errorf("read job %s: %w", key, err)
		}
		return job, nil
	}
	jobs := make([]api.Job, 0, len(keys))
	for job, err := range app.ReadAhead(ctx, keys, read) {
		if err != nil {
			return nil, err
		}
		if job.Spec != nil {
			jobs = append(jobs, job)
		}
	}
	return jobs, nil
}
