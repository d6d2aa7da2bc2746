package api

import (
	"context"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// ClusterEventFilter selects events from the history of the cluster. Fields with zero values are ignored.
type ClusterEventFilter struct {
	// Since is a time in RFC 3339 format, or a duration before now.
	Since string
	// Kinds holds values of [model.ClusterEventKinds].
	Kinds []string
	// Node is the name of a node.
	Node string
	// Namespace selects the problems of a namespace, and Job those of a job in it.
	Namespace, Job string
}

// ClusterEvents lists the history of the cluster, newest first.
func (c *Client) ClusterEvents(ctx context.Context, filter ClusterEventFilter, page Page, opt Read) (List[model.ClusterEvent], error) {
	q := queryOf("since", filter.Since, "kinds", strings.Join(filter.Kinds, ","), "node", filter.Node, "namespace", filter.Namespace, "job", filter.Job)
	return readList[model.ClusterEvent](ctx, c, "/v1/cluster-events", q, page, opt)
}
