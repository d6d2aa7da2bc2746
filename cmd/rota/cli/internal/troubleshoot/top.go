package troubleshoot

import (
	"context"
	"errors"
	"io"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	topEvery = time.Second
	// topTimeout is how long a picture stands before it is marked as old.
	topTimeout = 3 * time.Second
)

func topCommand(a *app.App) *cobra.Command {
	var q api.TopQuery
	var once bool
	cmd := &cobra.Command{
		Use:   "top [JOB]",
		Short: "Show running and waiting work on each node",
		Long: `Show the load and capacity of each node, the running attempts (oldest first), and the work that
is due but waiting, with the reason. All namespaces are shown unless you set --namespace.

In a terminal, the view refreshes every second until you press Ctrl-C. With a pipe, a file, -o
wide or -o json, it is printed once.`,
		Example: `  rota top
  rota top --node n2 --once`,
		Args: cobra.MaximumNArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			if q.Limit < 1 || q.Limit > api.MaxTopRows {
				return app.Usagef(cmd, "--limit %d: must be between 1 and %d", q.Limit, api.MaxTopRows)
			}
			return nil
		},
	}
	jobs := clusterSelectFlags(a, cmd)
	cmd.Flags().StringVar(&q.Node, "node", "", "only work on the node with this `NAME`")
	cmd.Flags().IntVar(&q.Limit, "limit", api.DefaultTopRows, "maximum number of running rows, and of waiting rows")
	cmd.Flags().BoolVar(&once, "once", false, "print once, even in a terminal")
	cmd.RunE = a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
		q.Jobs = jobs(args)
		if out := cmd.OutOrStdout(); !once && !a.JSON() && !a.Wide() && render.ScreenOf(out).Terminal() {
			return watchTop(cmd.Context(), a, out, client, q)
		}
		top, err := client.Top(cmd.Context(), q)
		if err != nil {
			return err
		}
		return a.Show(cmd, top, func(w *app.Output) {
			w.Screen.Height = 0
			w.Lines(topLines(&top, "", w.Screen, a.Zone()))
		})
	})
	return a.WithAllNamespaces(cmd)
}

// watchTop redraws a terminal until ctx ends. Once there is a picture, a failure is shown above it.
func watchTop(ctx context.Context, a *app.App, out io.Writer, client *api.Client, q api.TopQuery) (err error) {
	var leaderless atomic.Bool
	client.OnNoLeader(func(time.Time) { leaderless.Store(true) })
	top, failure := client.Top(ctx, q)
	if failure != nil {
		return failure
	}
	painter := render.NewPainter(out)
	defer func() { err = errors.Join(err, painter.Close()) }()
	for err = painter.Open(); err == nil; {
		screen := render.ScreenOf(out)
		err = painter.Draw(topFrame(&top, app.OutOfDate(failure, leaderless.Swap(false)), screen, a.Zone()), screen)
		if !tick.Sleep(ctx, topEvery) {
			return err
		}
		failure = refreshTop(ctx, client, q, &top)
	}
	return err
}

// topFrame is topLines for the live view. It keeps the last row for the note that a table was shortened.
func topFrame(top *api.Top, warning string, screen render.Screen, zone *time.Location) []string {
	screen.Shortened = new(false)
	if screen.Height > 1 {
		screen.Height--
	}
	lines := topLines(top, warning, screen, zone)
	if *screen.Shortened {
		lines = append(lines, render.Paint(render.Cut(app.ShortenedNote, screen.Width), render.Dim, screen.Color))
	}
	return lines
}

// refreshTop leaves top as it is if it fails.
func refreshTop(ctx context.Context, client *api.Client, q api.TopQuery, top *api.Top) error {
	ctx, cancel := context.WithTimeout(ctx, topTimeout)
	defer cancel()
	next, err := client.Top(ctx, q)
	if err == nil {
		*top = next
	}
	return err
}
