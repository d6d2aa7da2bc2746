package api

import (
	"context"
	"fmt"
	"net/http"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Pools lists the cluster's pools.
func (c *Client) Pools(ctx context.Context, page Page, opt Read) (List[model.Pool], error) {
	return readList[model.Pool](ctx, c, "/v1/pools", url.Values{}, page, opt)
}

// PoolDetails is a pool with its definition.
type PoolDetails struct {
	// Pool is the pool as it is listed.
	Pool model.Pool `json:"pool"`
	// File is a job file that defines the pool.
	File JobFile `json:"file"`
}

// PoolDetails returns a pool with its definition.
func (c *Client) PoolDetails(ctx context.Context, name string, opt Read) (PoolDetails, error) {
	return readOne[PoolDetails](ctx, c, "/v1/pools/"+url.PathEscape(name), url.Values{}, opt)
}

// DeletePool removes a pool that no job uses.
func (c *Client) DeletePool(ctx context.Context, name string) error {
	return c.exec(ctx, request{method: http.MethodDelete, path: "/v1/pools/" + url.PathEscape(name)})
}

// Nodes lists the cluster's nodes.
func (c *Client) Nodes(ctx context.Context, page Page, opt Read) (List[Node], error) {
	return readList[Node](ctx, c, "/v1/nodes", url.Values{}, page, opt)
}

// AllNodes returns the nodes of all pages, in the order of their names. The pages are read one after the other, so
// they may show different moments.
func (c *Client) AllNodes(ctx context.Context) ([]Node, error) {
	return c.FindAllNodes(ctx, NodeFilter{})
}

// FindAllNodes is like [Client.AllNodes], but returns only the nodes that match a filter.
func (c *Client) FindAllNodes(ctx context.Context, filter NodeFilter) ([]Node, error) {
	const perPage = 1000
	var all []Node
	for page := (Page{PerPage: perPage}); ; {
		list, err := c.FindNodes(ctx, filter, page, Read{})
		if err != nil {
			return nil, err
		}
		all = append(all, list.Items...)
		switch list.NextPageToken {
		case "":
			return all, nil
		case page.Token:
			return nil, fmt.Errorf("the list of nodes does not end: the page after %q is that page again", page.Token)
		}
		page.Token = list.NextPageToken
	}
}

// SetNodeStatus sets the status of a node to ready, draining, maintenance or standby.
func (c *Client) SetNodeStatus(ctx context.Context, name string, status NodeStatus) (Node, error) {
	return writeJSON[Node](ctx, c, request{method: http.MethodPut, path: "/v1/nodes/" + url.PathEscape(name) + "/status"}, status)
}

// RemoveNode permanently removes a node from the cluster. It fails with CodeConflict if the node is a server that is
// still reachable, or if the removal would leave no quorum.
func (c *Client) RemoveNode(ctx context.Context, name string, body RemoveNode) (Node, error) {
	return writeJSON[Node](ctx, c, request{method: http.MethodPost, path: "/v1/nodes/" + url.PathEscape(name) + "/remove"}, body)
}

// NodeLabels is a request to change some labels of a worker.
type NodeLabels struct {
	// Set holds the labels to add or to replace.
	Set map[string]string `json:"set,omitempty"`
	// Remove lists the keys of the labels to remove.
	Remove []string `json:"remove,omitempty"`
}

// SetNodeLabels changes some labels of a worker.
func (c *Client) SetNodeLabels(ctx context.Context, name string, body NodeLabels) (Node, error) {
	return writeJSON[Node](ctx, c, request{method: http.MethodPost, path: "/v1/nodes/" + url.PathEscape(name) + "/labels"}, body)
}

// ConfirmDead declares that a node's machine is powered off, so that its work starts elsewhere immediately. It fails
// with CodeConflict if another node can still reach that node.
func (c *Client) ConfirmDead(ctx context.Context, name string, body ConfirmDead) (Node, error) {
	return writeJSON[Node](ctx, c, request{method: http.MethodPost, path: "/v1/nodes/" + url.PathEscape(name) + "/confirm-dead"}, body)
}

// RTT returns the round-trip times between nodes, as estimated by the node that responds.
func (c *Client) RTT(ctx context.Context) (RTT, error) {
	return readOne[RTT](ctx, c, "/v1/nodes/rtt", url.Values{}, Read{})
}

// Autoscale returns the autoscaler's settings and decisions.
func (c *Client) Autoscale(ctx context.Context) (Autoscale, error) {
	return readOne[Autoscale](ctx, c, "/v1/autoscale", url.Values{}, Read{})
}

// ResumeAutoscale writes off the machines that were requested but have not joined, so that the autoscaler can request
// others.
func (c *Client) ResumeAutoscale(ctx context.Context) (Autoscale, error) {
	return write[Autoscale](ctx, c, request{method: http.MethodPost, path: "/v1/autoscale/resume"})
}

// PlanAutoscale returns what the autoscaler would do now with the given settings. Nil means the current settings.
func (c *Client) PlanAutoscale(ctx context.Context, s *model.Autoscale) (ScalePlan, error) {
	r := request{method: http.MethodPost, path: "/v1/autoscale/plan"}
	if s == nil {
		return write[ScalePlan](ctx, c, r)
	}
	plan, err := writeJSON[ScalePlan](ctx, c, r, s)
	return plan, ofOlderLeader(err)
}

// Settings returns the cluster's settings.
func (c *Client) Settings(ctx context.Context, opt Read) (model.Settings, error) {
	return readOne[model.Settings](ctx, c, "/v1/settings", url.Values{}, opt)
}

// PutSettings replaces the cluster's settings. It fails with CodeConflict if
// they have changed since IfIndex.
func (c *Client) PutSettings(ctx context.Context, s PutSettings) (model.Settings, error) {
	settings, err := writeJSON[model.Settings](ctx, c, request{method: http.MethodPut, path: "/v1/settings"}, s)
	return settings, ofOlderLeader(err)
}

// Leader returns the current leader. It fails with CodeNoLeader if no leader is known.
func (c *Client) Leader(ctx context.Context) (Leader, error) {
	return readOne[Leader](ctx, c, "/v1/leader", url.Values{}, Read{})
}

// TransferLeader transfers the leadership to another node, and returns that node.
func (c *Client) TransferLeader(ctx context.Context) (Leader, error) {
	return write[Leader](ctx, c, request{method: http.MethodPost, path: "/v1/leader/transfer"})
}

// Version returns the version of the agent.
func (c *Client) Version(ctx context.Context) (Version, error) {
	return readOne[Version](ctx, c, versionPath, url.Values{}, Read{})
}

// Healthy returns nil if the agent is alive.
func (c *Client) Healthy(ctx context.Context) error {
	return c.exec(ctx, request{method: http.MethodGet, path: "/healthz"})
}

// Ready returns nil if the agent has a leader and its replica is caught up.
func (c *Client) Ready(ctx context.Context) error {
	return c.exec(ctx, request{method: http.MethodGet, path: "/readyz"})
}
