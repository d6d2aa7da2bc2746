package recovery

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/transport/tick"
)

// recovery is `rota recover` with its flags.
type recovery struct {
	cfg       config.Config
	file      string
	survivors []string
	lost      []string
	yes       bool
	force     bool
	othersOff bool
	startOver bool

	out, progress io.Writer
	json          bool
}

// Command returns `rota recover`, which works on the data dir of a stopped agent.
func Command() *cobra.Command {
	var r recovery
	cmd := &cobra.Command{
		Use:   "recover",
		Short: "Rebuild a cluster from a surviving node after losing most voters",
		Long: `Create a new cluster from a surviving node after most voters have been lost permanently,
together with their disks. Without --yes, the command changes nothing: it shows how far this
node's log goes, compares it with the logs of the other survivors, and prints the next step.

The command works on the data directory of a node whose agent is stopped. It queries the other
survivors whose agents are running. If a survivor's agent is not running, run this command on
that machine too, and pass the line that it prints with --survivor.

Jobs, runs and history are kept. The other survivors join the new cluster as new nodes after
"rota recover --start-over --yes" has moved their old state aside. Workers stay enrolled and
reconnect. The command waits until the jobs on workers and on other servers are certain to have
stopped, which takes at least 10 minutes.

Recovery is refused while a leader is known or a majority is available, after another node has
been recovered, and if the data directory is in use, damaged, or was written by a newer version.
Use --force to recover this node even if another survivor has a longer log, or if a machine of
the old cluster now belongs to an unrelated cluster. --force is also required if the cluster has
no UUID because some of its nodes ran an old version.`,
		Example: `  systemctl stop rota
  rota recover --data-dir /var/lib/rota
  rota recover --data-dir /var/lib/rota --lost n2 --lost n3 --yes`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if r.file != "" {
				if err := r.cfg.LoadFile(r.file, cmd.Flags()); err != nil {
					return err
				}
			}
			if r.cfg.DataDir == "" {
				return fmt.Errorf("%w: --data-dir is missing: give the data directory of this machine's agent, or its --config", config.ErrBadConfig)
			}
			form, _ := cmd.Flags().GetString("output") // the root command has it
			r.out, r.progress, r.json = cmd.OutOrStdout(), cmd.ErrOrStderr(), form == "json"
			return r.run(cmd.Context())
		},
	}
	f := cmd.Flags()
	f.StringVar(&r.cfg.DataDir, "data-dir", "", "data directory of the stopped agent")
	f.StringVar(&r.file, "config", "", "read the data directory and the key file from this agent configuration `FILE`")
	f.StringVar(&r.cfg.KeyFile, "key-file", "", config.KeyFileUsage)
	f.StringArrayVar(&r.survivors, "survivor", nil, "`LINE` that this command printed on another survivor; may be repeated")
	f.StringArrayVar(&r.lost, "lost", nil, "`NODE` that is permanently lost, together with its disk; may be repeated")
	f.BoolVar(&r.yes, "yes", false, "perform the recovery instead of previewing it")
	f.BoolVar(&r.force, "force", false, "recover this node even if another survivor has a longer log")
	f.BoolVar(&r.othersOff, "others-are-off", false, "skip the wait, because no job of the old cluster is running on any other server or worker")
	f.BoolVar(&r.startOver, "start-over", false, "move this survivor's state aside instead, so that it joins the new cluster as a new node")
	return cmd
}

func (r *recovery) run(ctx context.Context) error {
	began := time.Now()
	dir, err := filepath.Abs(r.cfg.DataDir)
	if err != nil {
		return fmt.Errorf("%w: --data-dir: %w", config.ErrBadConfig, err)
	}
	quiet := slog.New(slog.NewTextHandler(r.progress, &slog.HandlerOptions{Level: slog.LevelError}))
	keys, _, err := r.cfg.Keys()
	if err != nil {
		return err
	}
	n, err := openStopped(ctx, dir, quiet)
	if err != nil {
		return err
	}
	if err = n.openLink(keys); err == nil {
		err = r.decide(ctx, n, began)
	}
	return errors.Join(err, n.close())
}

func (r *recovery) decide(ctx context.Context, n *stoppedNode, began time.Time) error {
	who := n.survey(ctx)
	if r.startOver {
		return r.putAside(n, who)
	}
	for _, line := range r.survivors {
		s, err := parseSurvivor(line)
		if err == nil {
			err = who.addStopped(s)
		}
		if err != nil {
			return err
		}
	}
	for _, name := range r.lost {
		if err := who.addLost(name); err != nil {
			return err
		}
	}
	refusal := who.refusal(r.force)
	if !r.yes {
		return r.show(n, who, refusal, render.ZoneOf(ctx))
	}
	if refusal != nil {
		return refusal
	}
	if err := r.awaitFence(ctx, n, began); err != nil {
		return err
	}
	cluster, err := n.beginCluster(time.Now())
	if err != nil {
		return err
	}
	return r.done(who, cluster, countWorkers(n.store.Read()))
}

// awaitFence waits until every server and worker of the old cluster has stopped its jobs. A node that is merely
// cut off may hold work of which this node's log knows nothing, so that the new cluster could not
// wait for it as rule 19 has it do for work that it knows of.
func (r *recovery) awaitFence(ctx context.Context, n *stoppedNode, began time.Time) error {
	if job := leader.UnfencedJob(n.store.Read()); job != "" && !r.othersOff {
		return fmt.Errorf("%w: job %s has on_node_loss = \"wait\", so a node that is only cut off may run it for any length of time: "+
			"make sure that no other machine runs a job, then add --others-are-off", ErrNotRecovered, job)
	}
	fence, job := leader.DefaultTiming().Fence(n.store.Read())
	wait := time.Until(began.Add(fence))
	if r.othersOff || wait <= 0 {
		return nil
	}
	because := ""
	if job != "" {
		because = " (job " + job + " has a stop_after or kill_grace of its own)"
	}
	fmt.Fprintf(r.progress, "Waiting %s: a node that is only cut off may run jobs for that long%s. If every other machine is off, interrupt this and add --others-are-off.\n",
		wait.Round(time.Second), because)
	if !tick.Sleep(ctx, wait) {
		return fmt.Errorf("%w: %w", ErrNotRecovered, ctx.Err())
	}
	return nil
}

// putAside has a survivor join the new cluster as a new node. It asks for proof that there is one:
// what it puts aside may be the only copy.
func (r *recovery) putAside(n *stoppedNode, who *roster) error {
	if why := who.led(); why != "" && who.recovered() == "" {
		return fmt.Errorf("%w: %s", ErrNotRecovered, why)
	}
	found := slices.ContainsFunc(who.Servers, func(e rosterEntry) bool { return e.NewCluster != "" })
	if !found && !r.force {
		return fmt.Errorf("%w: no machine of the old cluster responds as a member of a new cluster. If you have created one, start its agents and try again; otherwise recover first. "+
			"--force moves the state aside anyway", ErrNotRecovered)
	}
	if !r.yes {
		return r.say(map[string]any{"changed": false}, "The state of this node can be put aside: add --yes.")
	}
	kept, err := n.startOver(time.Now())
	if err != nil {
		return err
	}
	return r.say(map[string]any{"changed": true, "kept": kept},
		"The old state is in "+kept+"; remove it once nobody wants to look into it.\nStart the agent, with --join of a node of the new cluster: it joins as a new node.")
}

// countWorkers returns the number of workers that have access to the cluster.
func countWorkers(v *fsm.View) (count int) {
	for n := range v.Nodes() {
		if n.Worker && !n.Removed() {
			count++
		}
	}
	return count
}

func (r *recovery) done(who *roster, cluster string, workers int) error {
	rest := who.names(func(e *rosterEntry) bool { return e.there() && e.Here != hereSelf })
	text := "This node is a cluster of its own now, " + cluster + ". Start its agent: jobs fire again.\n"
	if len(rest) > 0 {
		text += "On each other survivor (" + strings.Join(rest, ", ") + ") stop the agent, run \"rota recover --data-dir DIR --start-over --yes\", and start it again: it joins as a new node.\n"
	}
	if workers > 0 {
		text += fmt.Sprintf("The workers (%d) stay enrolled and reconnect. The latest changes may be missing, so check \"rota nodes\" and \"rota token list\", "+
			"and repeat any recent removal of a worker or revocation of a token.\n", workers)
	}
	text += "Never start a lost machine again with its old disk: a majority of such machines would continue as the old cluster and run all jobs a second time."
	return r.say(map[string]any{"changed": true, "cluster": cluster, "start_over": rest}, text)
}
