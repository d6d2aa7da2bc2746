// Package executors serves the routes of executor apps and of their registered executors. Apps are created and changed by
// applying job files, and executors register on a port of their own.
package executors

import (
	"cmp"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// API holds the handlers. It is safe for concurrent use.
type API struct{ *pipeline.Pipeline }

// ListApps serves GET /v1/executor-apps, by namespace and name.
func (a *API) ListApps(r *http.Request) (pipeline.Reader, error) {
	return pipeline.Listing[model.ExecutorApp, api.ListedApp]{
		Rows:       (*fsm.View).ExecutorApps,
		Key:        func(app *model.ExecutorApp) []string { return []string{app.Namespace, app.Name} },
		Namespaced: true,
		Item: func(v *fsm.View, app *model.ExecutorApp) (api.ListedApp, uint64) {
			row := api.ListedApp{ExecutorApp: *app, TokenMissing: v.Secret(app.Namespace, app.TokenSecret) == nil}
			row.Executors = v.CountExecutors(app.Key())
			for _, n := range query.RunningCalls(v, app.Key()) {
				row.Running += n
			}
			return row, 0
		},
	}.Read(r)
}

// ListExecutors serves GET /v1/executors, by namespace, app and address.
func (a *API) ListExecutors(r *http.Request) (pipeline.Reader, error) {
	ns, badNamespace := decode.NamespaceFilter(r.URL.Query())
	p, badPage := decode.PageOf(r.URL.Query(), 3)
	name := r.URL.Query().Get("app")
	place := func(e *model.Executor) []string { return []string{e.Namespace, e.App, e.Address} }
	return func(v pipeline.Views) (pipeline.Reply, error) {
		rows, running := []api.ListedExecutor{}, map[model.JobKey]map[string]int{}
		for e := range v.Watch.Executors() {
			if ns != decode.EveryNamespace && e.Namespace != ns || e.App != cmp.Or(name, e.App) || slices.Compare(place(e), p.After) <= 0 {
				continue
			}
			if running[e.Key()] == nil {
				running[e.Key()] = query.RunningCalls(v.Watch, e.Key())
			}
			if rows = append(rows, api.ListedExecutor{Executor: *e, Running: running[e.Key()][e.Address]}); len(rows) > p.Size {
				break
			}
		}
		return pipeline.Reply{Body: decode.ListOf(rows, p, v.Index(), func(e *api.ListedExecutor) []string { return place(&e.Executor) })}, nil
	}, cmp.Or(badNamespace, badPage)
}

// DeleteApp serves DELETE /v1/executor-apps/{name}.
func (a *API) DeleteApp(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	return a.ProposeDeletion(w, r, model.OpDeleteExecutorApp, &fsm.DeleteExecutorApp{At: a.Clock(), App: key})
}
