package operations

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/tick"
)

func nodeCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "node",
		Short: "List nodes, or drain, reactivate, label or remove a node",
		Example: `  rota node drain n2 --wait
  rota node ready n2`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.AddCommand(
		nodeListCommand(a),
		nodeOutCommand(a, "drain", "Stop placing work on a node, and let its running work finish", model.NodeDraining),
		nodeOutCommand(a, "maintenance", "Take a node out of service for maintenance", model.NodeMaintenance),
		nodeOutCommand(a, "standby", "Take a node out of service and keep it in reserve", model.NodeStandby),
		&cobra.Command{
			Use:   "ready NODE",
			Short: "Return a node to service",
			Long: `Return a node to service. This also clears its fault and ends the quarantines of tasks on the
node.`,
			Example: `  rota node ready n2`,
			Args:    cobra.ExactArgs(1),
			RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
				return setNodeStatus(a, cmd, client, args[0], api.NodeStatus{Status: model.NodeReady}, false)
			}),
		},
		nodeLabelCommand(a),
		nodeRemoveCommand(a),
		confirmDeadCommand(a),
	)
	return cmd
}

// nodeOutCommand is one of the commands that take a node out of use.
func nodeOutCommand(a *app.App, verb, short string, status model.NodeStatus) *cobra.Command {
	body := api.NodeStatus{Status: status}
	var deadline time.Duration
	var wait bool
	cmd := &cobra.Command{
		Use:   verb + " NODE",
		Short: short,
		Long: short + `.

Work that has not started on the node is withdrawn immediately and placed elsewhere. Running
work continues until it finishes. With --deadline, work that is still running after that
duration is stopped and restarted elsewhere, as after the loss of a node; a task with
on_node_loss = "fail" fails. --force stops the work immediately. Requests of the http driver are
not interrupted. A handler of the xxl-job driver is stopped only if no other server can take
over its call.

drain, maintenance and standby have the same effect on jobs. With each of them, --wait also
waits until the jobs' output has been copied to another server. Only drain prepares a server for
removal, because it also moves the copies that the server holds to other servers. The autoscaler
can activate nodes that are on standby.

The command warns if stopping the node would cost the cluster its quorum. In a cluster of two
servers, drain moves the leadership and the only vote to the other server, and --wait waits for
that. Until the node is ready again, a write may then be on only one disk.`,
		Example: fmt.Sprintf("  rota node %s n2 --wait\n  rota node %[1]s n2 --deadline 10m", verb),
		Args:    cobra.ExactArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			if deadline != 0 && body.Force {
				return app.Usagef(cmd, "--deadline cannot be combined with --force, which stops work immediately")
			}
			if deadline < 0 || (cmd.Flags().Changed("deadline") && deadline == 0) {
				return app.Usagef(cmd, "--deadline %s: must be a positive duration such as 10m; use --force to stop work immediately", deadline)
			}
			return nil
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			body.Deadline = model.Duration(deadline)
			return setNodeStatus(a, cmd, client, args[0], body, wait)
		}),
	}
	flags := cmd.Flags()
	flags.Var((*input.DurationFlag)(&deadline), "deadline", "stop work that is still running after this duration, such as 10m")
	flags.BoolVar(&body.Force, "force", false, "stop running work immediately")
	flags.BoolVar(&wait, "wait", false, "wait until no work is left on the node")
	return cmd
}

func setNodeStatus(a *app.App, cmd *cobra.Command, client *api.Client, name string, body api.NodeStatus, wait bool) error {
	body.By = app.LocalUser()
	node, err := client.SetNodeStatus(cmd.Context(), name, body)
	if err != nil {
		return err
	}
	if wait {
		if node, err = waitEmpty(cmd, client, node); err != nil {
			return err
		}
	}
	if node.SetStatus != model.NodeReady {
		app.Warn(cmd.ErrOrStderr(), quorumWarnings(&node))
	}
	if held := node.Running + node.Armed; held > 0 && node.SetStatus != model.NodeReady {
		return a.Say(cmd, node, "Node %s is %s, and still has %s.", node.Name, node.SetStatus, render.Count(held, "attempt"))
	}
	if node.WorkspaceRuns > 0 {
		return a.Say(cmd, node, "Node %s is %s; active runs that still need their workspace there: %d.", node.Name, node.SetStatus, node.WorkspaceRuns)
	}
	line := fmt.Sprintf("Node %s is %s.", node.Name, cmp.Or(node.SetStatus, node.Status))
	if wait {
		line += " It is empty."
		if m := node.Measured; m != nil && m.Copies != nil && m.Copies.Error != "" {
			fmt.Fprintf(cmd.ErrOrStderr(), "Warning: some output exists only on this node: %s\n", render.Clean(m.Copies.Error))
		}
	}
	return a.Say(cmd, node, "%s", line)
}

// quorumWarnings returns a warning if a node must not be stopped.
func quorumWarnings(node *api.Node) []string {
	if !node.NeededForQuorum {
		return nil
	}
	text := "if you stop node " + node.Name + " now, the cluster loses its quorum and starts no jobs until the node is back"
	if node.AwaitingVotes {
		return []string{text + "; the votes are about to change, and --wait waits for that"}
	}
	text += "; to avoid that, first start the servers that are down, remove those that are gone, or add another"
	if node.SetStatus != model.NodeDraining {
		text += `. With exactly two servers, "rota node drain" moves the vote to the other one`
	}
	return []string{text}
}

const (
	// emptyWait is how long one request for an empty node blocks.
	emptyWait = 10 * time.Second
	// votesWait is how long a drain waits for a change of the votes. A new server gets its vote after about ten seconds.
	votesWait = time.Minute
)

// waitEmpty returns the node once it has no attempt and no workspace of an active run, has copied its output, and
// awaits no change of the votes. While the agent does not respond, for example during a reload, it tries again for up to
// app.RetryTimeout.
func waitEmpty(cmd *cobra.Command, client *api.Client, node api.Node) (api.Node, error) {
	ctx := cmd.Context()
	progress, stop := app.StartProgress(cmd, drainProgress(&node))
	defer stop()
	var after uint64
	heard, page := time.Now(), api.Page{PerPage: api.BulkPageSize}
	votesEnd := time.Now().Add(votesWait)
	for node.Running+node.Armed+node.WorkspaceRuns > 0 || node.CopyingOutput || node.AwaitingVotes && time.Now().Before(votesEnd) {
		if node.Running+node.Armed+node.WorkspaceRuns == 0 { // copies and votes are not in the state, so they wake no blocking query
			after = 0
			tick.Sleep(ctx, app.PollInterval)
		}
		list, err := client.FindNodes(ctx, api.NodeFilter{IDs: []string{node.ID}}, page, api.Read{After: after, Wait: emptyWait})
		if err != nil && api.Temporary(err) && ctx.Err() == nil && time.Since(heard) < app.RetryTimeout {
			tick.Sleep(ctx, app.PollInterval) // the next try says how ctx ended
			continue
		}
		if err != nil {
			return node, fmt.Errorf("waiting for node %s to be empty: %w", node.Name, err)
		}
		heard = time.Now()
		after = list.Index
		i := slices.IndexFunc(list.Items, func(n api.Node) bool { return n.ID == node.ID })
		if i < 0 && list.NextPageToken != "" && list.NextPageToken != page.Token {
			after, page.Token = 0, list.NextPageToken
			continue
		}
		if i < 0 {
			return node, fmt.Errorf("node %s is no longer in the cluster", node.Name)
		}
		node = list.Items[i]
		progress.Set("%s", drainProgress(&node))
	}
	return node, nil
}

// drainProgress describes the work that remains on a node.
func drainProgress(node *api.Node) string {
	text := fmt.Sprintf("Waiting for node %s: %d running, %d armed", node.Name, node.Running, node.Armed)
	if node.WorkspaceRuns > 0 {
		text += fmt.Sprintf(", %d with a workspace there", node.WorkspaceRuns)
	}
	if node.CopyingOutput {
		text += ", copying output"
	}
	if node.AwaitingVotes {
		text += ", moving votes"
	}
	return text
}
