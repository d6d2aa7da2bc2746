package operations

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func settingsCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "settings",
		Short: "Show or change cluster-wide settings",
		Example: `  rota settings
  rota settings leader-region eu-west`,
		Args: cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			s, err := client.Settings(cmd.Context(), api.Read{})
			if err != nil {
				return err
			}
			return a.ShowTable(cmd, s, func() *render.Table { return settingsTable(a, &s) })
		}),
	}
	cmd.AddCommand(
		&cobra.Command{
			Use:   "latency REGION REGION RTT",
			Short: "Declare the round-trip time between two regions",
			Long: `Declare the round-trip time between two regions, such as 120ms. Use "none" to return to the
measured time.`,
			Example: `  rota settings latency eu-west us-east 120ms
  rota settings latency eu-west us-east none`,
			Args: cobra.ExactArgs(3),
			RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
				rtt, err := spanOr(args[2], "none")
				if err != nil {
					return app.Usage(cmd, err)
				}
				return changeSettings(a, cmd, client, func(s *model.ClusterSettings) { declare(s, args[0], args[1], rtt) })
			}),
		},
		&cobra.Command{
			Use:   "remove-dead-after DURATION",
			Short: "Set when a dead server is removed from Raft",
			Long: `Set how long a server must be dead before it is removed from Raft, such as 1h. Use "default" to
return to 10m.`,
			Example: `  rota settings remove-dead-after 1h
  rota settings remove-dead-after default`,
			Args: cobra.ExactArgs(1),
			RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
				after, err := spanOr(args[0], "default")
				if err != nil {
					return app.Usage(cmd, err)
				}
				return changeSettings(a, cmd, client, func(s *model.ClusterSettings) { s.RemoveDeadAfter = after })
			}),
		},
		leaderRegionCommand(a),
		raftTimeoutCommand(a),
		tokenRateCommand(a),
	)
	return cmd
}

func leaderRegionCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "leader-region REGION",
		Short: "Set the preferred region of the leader, or \"none\"",
		Long: `Prefer a region for the leader, usually the region closest to its clients. A node in that
region gets a vote, and the leader hands over to it once it has been healthy and ready for
30 seconds. While the region is unavailable, a node elsewhere leads.

Automatic handovers are at least 10 minutes apart, and up to 6 hours if the leadership keeps
leaving the region. "rota health" shows why the leader is not in the preferred region.`,
		Example: "  rota settings leader-region eu-west\n  rota settings leader-region none",
		Args:    cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			region := input.Name(args[0])
			switch region {
			case "":
				return app.Usagef(cmd, `the region is empty: name a region, or "none" to remove the preference`)
			case "none":
				region = ""
			}
			return changeSettings(a, cmd, client, func(s *model.ClusterSettings) { s.LeaderRegion = region })
		}),
	}
}

func raftTimeoutCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "raft-timeout DURATION",
		Short: "Set how long voters wait for an unresponsive leader, or \"auto\"",
		Long: `Set how long voters wait for a silent leader before they elect another, from 300ms to 5s.

By default the timeout follows the round trips between the voters and the speed of their disks.
Set a longer timeout if short network outages or pauses cause elections. Replacing a leader that
has lost power or network takes one to three times the timeout.`,
		Example: "  rota settings raft-timeout 2s\n  rota settings raft-timeout auto",
		Args:    cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			timeout, err := spanOr(args[0], "auto")
			if err != nil || timeout != 0 && (timeout < model.MinRaftTimeout || timeout > model.MaxRaftTimeoutSetting) {
				return app.Usagef(cmd, "timeout %q: must be between %s and %s, or auto", args[0], model.MinRaftTimeout, model.MaxRaftTimeoutSetting)
			}
			return changeSettings(a, cmd, client, func(s *model.ClusterSettings) { s.RaftTimeout = timeout })
		}),
	}
}

func tokenRateCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "token-rate N",
		Short: "Limit the requests per second of each token, or \"none\"",
		Long: `Limit each token and each signed-in user to N requests per second on each node. A token may send
ten seconds' worth of requests at once. The limit does not apply to admins, or to tokens that were
created with their own --rate.`,
		Example: "  rota settings token-rate 50\n  rota settings token-rate none",
		Args:    cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			rate, err := strconv.Atoi(args[0])
			if args[0] != "none" && (err != nil || rate < 1 || rate > model.MaxTokenRate) {
				return app.Usagef(cmd, "rate %q: must be between 1 and %d requests per second, or none", args[0], model.MaxTokenRate)
			}
			return changeSettings(a, cmd, client, func(s *model.ClusterSettings) { s.TokenRate = rate })
		}),
	}
}

// spanOr reads a span, or 0 for the given word.
func spanOr(text, word string) (model.Duration, error) {
	if text == word {
		return 0, nil
	}
	d, err := input.Duration(text)
	switch {
	case err != nil:
		return 0, fmt.Errorf("%w; or %q", err, word)
	case d <= 0:
		return 0, fmt.Errorf("%q: must be a positive duration such as 120ms or 10m, or %q", text, word)
	}
	return model.Duration(d), nil
}

// declare sets the round trip of a pair of regions; 0 takes it back.
func declare(s *model.ClusterSettings, from, to string, rtt model.Duration) {
	pair := [2]string{input.Name(from), input.Name(to)}
	slices.Sort(pair[:])
	s.RegionLatency = slices.DeleteFunc(s.RegionLatency, func(l model.RegionLatency) bool { return l.Regions == pair })
	if rtt > 0 {
		s.RegionLatency = append(s.RegionLatency, model.RegionLatency{Regions: pair, RTT: rtt})
	}
}

// changeSettings applies a change to the current settings and prints the result. It may call change more than once.
func changeSettings(a *app.App, cmd *cobra.Command, client *api.Client, change func(*model.ClusterSettings)) error {
	s, err := putChanged(cmd.Context(), client, change)
	if err != nil {
		return err
	}
	return a.ShowTable(cmd, s, func() *render.Table { return settingsTable(a, &s) })
}

// settingsTries is how often a change of the settings is tried while other changes intervene. The leader makes such
// changes itself, especially in a new cluster.
const settingsTries = 4

func putChanged(ctx context.Context, client *api.Client, change func(*model.ClusterSettings)) (model.Settings, error) {
	for try := 1; ; try++ {
		s, err := client.Settings(ctx, api.Read{Consistent: true})
		if err != nil {
			return s, err
		}
		change(&s.ClusterSettings)
		s, err = client.PutSettings(ctx, api.PutSettings{ClusterSettings: s.ClusterSettings, By: app.LocalUser(), IfIndex: s.ModifyIndex})
		if api.ErrorCode(err) != api.CodeConflict || try == settingsTries {
			return s, err
		}
	}
}

func settingsTable(a *app.App, s *model.Settings) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "SETTING"}, {Title: "VALUE", Flexible: true}}}
	add := func(name, value string) { t.Add(render.Text(name), render.Text(value)) }
	for _, l := range s.RegionLatency {
		add("latency "+strings.Join(l.Regions[:], " "), render.Span(time.Duration(l.RTT)))
	}
	if s.LeaderRegion != "" {
		add("leader-region", s.LeaderRegion)
	}
	add("remove-dead-after", render.Span(time.Duration(s.DeadFor())))
	if timeout := render.Span(time.Duration(s.RaftTimings().Heartbeat)); s.RaftTimeout != 0 {
		add("raft-timeout", timeout)
	} else {
		add("raft-timeout", "auto, now "+timeout)
	}
	if s.TokenRate != 0 {
		add("token-rate", fmt.Sprintf("%d per second", s.TokenRate))
	}
	if s.Autoscale.On() {
		add("autoscale", fmt.Sprintf("%s, %d to %d nodes; see rota autoscale", s.Autoscale.Provider, s.Autoscale.Min, s.Autoscale.Max))
	} else {
		add("autoscale", "off")
	}
	add("log format", fmt.Sprint(s.Format))
	if s.Cluster != "" {
		add("cluster", s.Cluster)
	}
	if s.SetBy != "" {
		add("set", fmt.Sprintf("by %s at %s", s.SetBy, a.FormatTime(s.SetAt)))
	}
	return t
}
