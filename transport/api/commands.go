package api

import (
	"context"
	"net/http"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/model"
)

// RunNodes lists the nodes that a run would use.
type RunNodes struct {
	// Items lists the nodes by name. A per_node task runs on all of them that meet its constraints, and any other task on one.
	Items []RunNode `json:"items"`
	// Elsewhere lists the tasks that would run on other nodes, as JOB/TASK, because no selected node can run them.
	Elsewhere []string `json:"elsewhere,omitempty"`
	// Warnings describes the probable mistakes of an ad hoc command.
	Warnings []string `json:"warnings,omitempty"`
}

// RunNode is a node that a run would use.
type RunNode struct {
	// Name is the name of the node.
	Name string `json:"name"`
	// Status is the status of the node. Only a node that is ready can start work.
	Status model.NodeStatus `json:"status"`
	// Labels holds the labels of the node.
	Labels map[string]string `json:"labels,omitempty"`
}

// JobNodes lists the nodes that a run of a job would use. selection may be nil. It fails if such a run would be refused
// because of its selection.
func (c *Client) JobNodes(ctx context.Context, key model.JobKey, selection *model.NodeSelection) (RunNodes, error) {
	query := jobQuery(key)
	if selection != nil {
		query["node"], query["node_label"] = selection.Names, selection.LabelPairs()
	}
	return readOne[RunNodes](ctx, c, jobPath(key)+"/nodes", query, Read{})
}

// MaxCommandInput is the maximum size of the standard input of an ad hoc command, in bytes.
const MaxCommandInput = 512 << 10

// RunCommand is a request to run one command on many nodes. Exactly one of args and script is required, and exactly one of
// nodes and all_nodes.
type RunCommand struct {
	// Args holds the program and its arguments. No shell reads them.
	Args []string `json:"args,omitempty"`
	// Script is a script for the shell driver.
	Script string `json:"script,omitempty"`
	// Stdin is the standard input of the command on each node, at most 512 KiB of text. By default the input is empty. It is
	// stored with the command, but no response contains it.
	Stdin string `json:"stdin,omitempty"`
	// Nodes selects the nodes.
	Nodes *model.NodeSelection `json:"nodes,omitempty"`
	// AllNodes runs the command on every node that accepts the jobs of the namespace.
	AllNodes bool `json:"all_nodes,omitempty"`
	// User is the user that runs the command. Defaults to the user in the namespace's defaults, then to the first user of an
	// operator, and then to the node's job_user.
	User string `json:"user,omitempty"`
	// Timeout limits the command on each node. Defaults to the timeout in the namespace's defaults, or to no limit.
	Timeout model.Duration `json:"timeout,omitempty"`
	// MaxParallel is the number of nodes that run the command at once. By default all do.
	MaxParallel int `json:"max_parallel,omitempty"`
	// MaxFailures is the number of nodes that may fail before no further node starts. It requires max_parallel. By
	// default all start.
	MaxFailures *int `json:"max_failures,omitempty"`
}

// RunCommand starts an ad hoc command in a namespace, and returns its run.
func (c *Client) RunCommand(ctx context.Context, namespace string, command RunCommand) (Run, error) {
	return writeJSON[Run](ctx, c, request{method: http.MethodPost, path: "/v1/commands", query: url.Values{"namespace": {namespace}}}, command)
}

// PlanCommand checks an ad hoc command, and lists the nodes on which it would run. It starts nothing.
func (c *Client) PlanCommand(ctx context.Context, namespace string, command RunCommand) (RunNodes, error) {
	return writeJSON[RunNodes](ctx, c, request{method: http.MethodPost, path: "/v1/commands/plan", query: url.Values{"namespace": {namespace}}}, command)
}
