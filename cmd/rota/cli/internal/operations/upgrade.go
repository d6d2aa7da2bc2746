package operations

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/formathold"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// upgradeStatus is the output of `rota upgrade`.
type upgradeStatus struct {
	Format int           `json:"format"`
	Nodes  []upgradeNode `json:"nodes"`
	// Workers counts the workers by version, most common first.
	Workers []workerVersion `json:"workers,omitempty"`
}

type workerVersion struct {
	Version string `json:"version"`
	Count   int    `json:"count"`
}

type upgradeNode struct {
	Name    string `json:"name"`
	Version string `json:"version"`
	Format  int    `json:"format"`
	Hold    int    `json:"hold,omitempty"`
}

// holdResult is the output of `rota upgrade hold` and `rota upgrade release`.
type holdResult struct {
	File string `json:"file"`
	// Hold is 0 after a release.
	Hold int `json:"hold"`
}

func upgradeCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "upgrade",
		Short: "Show the progress of an upgrade, or keep it reversible",
		Long: `Show the cluster's log format, and for each node its version, the format that it announces,
and its hold.

When every node announces a newer format, the leader writes a backup and raises the format.
From then on the previous version no longer starts. To try a version first, run
"rota upgrade hold" on every node before you install it.

Workers are only counted by version, because the log format does not wait for them. A worker
gets no job that uses a feature which its version lacks.`,
		Example: `  rota upgrade`,
		Args:    cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			settings, err := client.Settings(cmd.Context(), api.Read{})
			if err != nil {
				return err
			}
			nodes, err := client.AllNodes(cmd.Context())
			if err != nil {
				return err
			}
			status := upgradeStatusOf(settings.Format, nodes)
			return a.Show(cmd, status, status.write)
		}),
	}
	cmd.AddCommand(holdCommand(a), releaseHoldCommand(a))
	return cmd
}

func upgradeStatusOf(format int, nodes []api.Node) *upgradeStatus {
	status := &upgradeStatus{Format: format, Nodes: []upgradeNode{}}
	versions := map[string]int{}
	for _, n := range nodes {
		if n.Status == model.NodeLeft {
			continue
		}
		if n.Worker {
			versions[n.Version]++
			continue
		}
		row := upgradeNode{Name: n.Name, Version: n.Version, Format: n.Format}
		if n.Measured != nil {
			row.Hold = n.Measured.FormatHold
		}
		status.Nodes = append(status.Nodes, row)
	}
	for version, count := range versions {
		status.Workers = append(status.Workers, workerVersion{version, count})
	}
	slices.SortFunc(status.Workers, func(a, b workerVersion) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.Version, b.Version))
	})
	return status
}

func (s *upgradeStatus) write(w *app.Output) {
	t := &render.Table{Columns: []render.Column{{Title: "NODE", Name: true}, {Title: "VERSION", Flexible: true}, {Title: "FORMAT"}, {Title: "HOLD"}}}
	for _, n := range s.Nodes {
		hold := "-"
		if n.Hold != 0 {
			hold = strconv.Itoa(n.Hold)
		}
		t.Add(render.Text(n.Name), render.Text(n.Version), render.Text(strconv.Itoa(n.Format)), render.Text(hold))
	}
	fmt.Fprintf(w, "The cluster writes log format %d.\n", s.Format)
	w.Table(t)
	if len(s.Workers) > 0 {
		s.writeWorkers(w)
	}
}

func (s *upgradeStatus) writeWorkers(w *app.Output) {
	t := &render.Table{Columns: []render.Column{{Title: "WORKERS", Right: true}, {Title: "VERSION", Flexible: true}}}
	others := 0
	for i, v := range s.Workers {
		if i < api.MaxListedWorkers {
			t.Add(render.Text(strconv.Itoa(v.Count)), render.Text(v.Version))
		} else {
			others += v.Count
		}
	}
	if others > 0 {
		t.Add(render.Text(strconv.Itoa(others)), render.Text("(other versions)"))
	}
	fmt.Fprintln(w, "\nThe log format does not wait for workers.")
	w.Table(t)
}

func holdCommand(a *app.App) *cobra.Command {
	var node nodeFlags
	var format int
	cmd := &cobra.Command{
		Use:   "hold",
		Short: "Hold this node's log format, so that an upgrade can be undone",
		Long: `Keep the node on this machine from announcing a newer log format. While any node holds the
format, the cluster refuses new features, and the previous version can be installed again.
Run this on every node, because a hold does not count after its node has been removed.

The command writes the format to the file format-hold in the data directory. A running agent
notices the file within a second.

--format takes the format that the cluster writes now. A value that would have no effect is
refused: this program's newest format is accepted only if the cluster already writes it.`,
		Example: "  rota upgrade hold\n  rota upgrade hold --data-dir /var/lib/rota --format 11",
		Args:    cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			dir, err := nodeDataDir(a, cmd, node)
			if err != nil {
				return err
			}
			if cmd.Flags().Changed("format") {
				if err := checkHold(a, cmd, format); err != nil {
					return err
				}
			} else if format, err = clusterFormat(a, cmd); err != nil {
				return fmt.Errorf("no hold was set; name the log format with --format, or make the cluster reachable: %w", err)
			}
			if err := formathold.Write(dir, format); err != nil {
				return err
			}
			return a.Say(cmd, holdResult{formathold.Path(dir), format}, `The node in %s holds log format %d until "rota upgrade release".`, dir, format)
		},
	}
	node.addTo(cmd)
	cmd.Flags().IntVar(&format, "format", 0, "log format to hold (default: the cluster's current format)")
	return cmd
}

// holdCheckTimeout bounds the request that compares --format with the cluster's format. The cluster may be stopped.
const holdCheckTimeout = 3 * time.Second

// checkHold refuses a value of --format that would let the log format rise, and warns if the cluster writes another
// format. The newest format is a valid hold for a cluster that already writes it, because it prepares the next upgrade.
func checkHold(a *app.App, cmd *cobra.Command, format int) error {
	if format <= 0 {
		return app.Usagef(cmd, `--format %d: must be the log format that "rota settings" shows`, format)
	}
	parent := cmd.Context()
	ctx, cancel := context.WithTimeout(parent, holdCheckTimeout)
	defer cancel()
	cmd.SetContext(ctx)
	current, err := clusterFormat(a, cmd)
	cmd.SetContext(parent)
	switch {
	case parent.Err() != nil:
		return parent.Err()
	case err == nil && format == current:
		return nil
	case format >= model.Format:
		advice := fmt.Sprintf("the cluster writes format %d, so use --format %[1]d", current)
		if err != nil {
			advice = fmt.Sprintf(`use the format that "rota settings" shows, such as %d, or make the cluster reachable and omit --format`, model.Format-1)
		}
		return app.Usagef(cmd, "--format %d would have no effect, because the newest log format of this program is %d; no hold was set: %s", format, model.Format, advice)
	case err == nil && format < current:
		app.Warn(cmd.ErrOrStderr(), []string{fmt.Sprintf("the cluster already writes log format %d, and a hold cannot lower it to %d", current, format)})
	case err == nil:
		app.Warn(cmd.ErrOrStderr(), []string{fmt.Sprintf("the cluster writes log format %d, and this hold lets it rise to %d; to prevent that, use --format %[1]d", current, format)})
	}
	return nil
}

func clusterFormat(a *app.App, cmd *cobra.Command) (format int, err error) {
	err = a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
		settings, err := client.Settings(cmd.Context(), api.Read{Consistent: true})
		format = settings.Format
		return err
	})(cmd, nil)
	return format, err
}

func releaseHoldCommand(a *app.App) *cobra.Command {
	var node nodeFlags
	cmd := &cobra.Command{
		Use:   "release",
		Short: "Release this node's hold to finish an upgrade",
		Long: `End the hold of the node on this machine. Seconds after the last hold has ended, and once all
nodes run the new version, the leader writes a backup and raises the log format. The previous
version can then return only by restoring that backup into a new cluster.`,
		Example: "  rota upgrade release",
		Args:    cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			dir, err := nodeDataDir(a, cmd, node)
			if err != nil {
				return err
			}
			removed, err := formathold.Remove(dir)
			if err != nil {
				return fmt.Errorf("the hold was not released: %w", err)
			}
			message := `The node in %s no longer holds the log format. "rota upgrade" shows the other nodes.`
			if !removed {
				message = "The node in %s has no hold."
			}
			return a.Say(cmd, holdResult{File: formathold.Path(dir)}, message, dir)
		},
	}
	node.addTo(cmd)
	return cmd
}

// nodeFlags select a node on this machine.
type nodeFlags struct{ dataDir, config string }

func (f *nodeFlags) addTo(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.dataDir, "data-dir", "", "data `DIR` of the node (default: data_dir in the agent's settings)")
	cmd.Flags().StringVar(&f.config, "config", "", "`FILE` with the agent's settings (default: /etc/rota/agent.hcl)")
}

// nodeDataDir returns the data directory of the node on this machine. It refuses a directory that no agent has used,
// because a hold in the wrong place would silently protect nothing. With --config, the agent of that file also
// becomes the default agent for requests.
func nodeDataDir(a *app.App, cmd *cobra.Command, flags nodeFlags) (string, error) {
	dir := flags.dataDir
	if flags.config != "" && a.Machine.ConfiguredNode != nil {
		var configured string
		configured, a.Machine.Node = a.Machine.ConfiguredNode(flags.config)
		if dir = cmp.Or(dir, configured); dir == "" {
			return "", app.Usagef(cmd, "--config %s: the file cannot be read, is invalid or has no data_dir: check it with \"rota doctor --config\", or pass --data-dir", flags.config)
		}
	}
	if dir == "" && a.Machine.DataDir != nil {
		dir = a.Machine.DataDir()
	}
	if dir == "" {
		return "", app.Usagef(cmd, "the agent's settings on this machine cannot be read: run this on the node as root, or pass --config or --data-dir")
	}
	switch _, err := os.Stat(filepath.Join(dir, "node-id")); {
	case errors.Is(err, fs.ErrNotExist):
		return "", app.Usagef(cmd, "%s is not the data directory of a node, because it has no file node-id: check --data-dir", dir)
	case err != nil:
		return "", fmt.Errorf("reading the data directory: %w; run this as root or as the agent's user", err)
	}
	return dir, nil
}
