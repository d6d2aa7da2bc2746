package api

import (
	"context"
	"net/http"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Quota is the quota of a namespace, with its current usage.
type Quota struct {
	model.Quota
	// Used is the namespace's current usage.
	Used model.QuotaUsage `json:"used"`
}

// Quotas lists the quotas of the namespaces that the caller may read.
func (c *Client) Quotas(ctx context.Context, page Page, opt Read) (List[Quota], error) {
	return readList[Quota](ctx, c, "/v1/quotas", url.Values{}, page, opt)
}

// PutQuota replaces all limits of a namespace.
func (c *Client) PutQuota(ctx context.Context, namespace string, limits model.QuotaLimits) (Quota, error) {
	return writeJSON[Quota](ctx, c, request{method: http.MethodPut, path: "/v1/quotas/" + url.PathEscape(namespace)}, limits)
}

// DeleteQuota removes all limits of a namespace.
func (c *Client) DeleteQuota(ctx context.Context, namespace string) error {
	return c.exec(ctx, request{method: http.MethodDelete, path: "/v1/quotas/" + url.PathEscape(namespace)})
}
