package api

import (
	"context"
	"net/http"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/model"
)

// ListedApp is an application whose XXL-JOB executors may register, with its current state.
type ListedApp struct {
	model.ExecutorApp
	// Executors is the number of its registered executors.
	Executors int `json:"executors"`
	// Running is the number of attempts that its executors are running.
	Running int `json:"running"`
	// TokenMissing is true if the secret with its access token does not exist. No executor can register then.
	TokenMissing bool `json:"token_missing,omitempty"`
}

// ListedExecutor is a registered instance of an application.
type ListedExecutor struct {
	model.Executor
	// Running is the number of attempts that it is running.
	Running int `json:"running"`
}

// ExecutorApps lists the executor apps of a namespace, or of AllNamespaces.
func (c *Client) ExecutorApps(ctx context.Context, namespace string, page Page, opt Read) (List[ListedApp], error) {
	return readList[ListedApp](ctx, c, "/v1/executor-apps", queryOf("namespace", namespace), page, opt)
}

// Executors lists the registered executors of a namespace, or of AllNamespaces. An empty app means all apps.
func (c *Client) Executors(ctx context.Context, namespace, app string, page Page, opt Read) (List[ListedExecutor], error) {
	return readList[ListedExecutor](ctx, c, "/v1/executors", queryOf("namespace", namespace, "app", app), page, opt)
}

// DeleteExecutorApp removes an app and its executors. CodeConflict means that jobs or runs call it.
func (c *Client) DeleteExecutorApp(ctx context.Context, key model.JobKey) error {
	return c.exec(ctx, request{method: http.MethodDelete, path: "/v1/executor-apps/" + url.PathEscape(key.Name), query: jobQuery(key)})
}
