package troubleshoot

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/transport/api"
)

// maxLogLine bounds a line of an agent's log, in bytes. Agents hold back less than that.
const maxLogLine = 1 << 20

func monitorCommand(a *app.App) *cobra.Command {
	var q api.MonitorQuery
	cmd := &cobra.Command{
		Use:   "monitor",
		Short: "Stream an agent's log",
		Long: `Stream an agent's log until you press Ctrl-C. By default this is the agent that the command
connects to; --node selects another. --log-level applies only to this command: debug shows more
than the agent's own log contains, and does not change that log.

With --json or -o json, each line is an object with time, level, msg and the attributes.

In a secured cluster, the command requires the admin role. If lines arrive faster than they are
read, the stream reports how many were dropped.`,
		Example: `  rota monitor
  rota monitor --node n2 --log-level debug`,
		Args: cobra.NoArgs,
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			return cliflag.CheckChoice(cmd, "log-level", api.LogLevels())
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			q.Node = input.Name(q.Node)
			q.JSON = q.JSON || a.JSON()
			log, err := client.Monitor(cmd.Context(), q)
			if err != nil {
				return err
			}
			fmt.Fprintln(cmd.ErrOrStderr(), "Streaming the agent's log. Press Ctrl-C to stop.")
			err = followLog(cmd, client, q, log)
			if cmd.Context().Err() != nil {
				return cmd.Context().Err()
			}
			return err
		}),
	}
	flags := cmd.Flags()
	flags.StringVar(&q.Level, "log-level", "info", "lowest level to print: "+strings.Join(api.LogLevels(), ", "))
	flags.StringVar(&q.Node, "node", "", "`NAME` of the node whose log to print (default: the node that the command connects to)")
	flags.BoolVar(&q.JSON, "json", false, "print one JSON object per line, like -o json")
	return cmd
}

// followLog prints and closes a log. If the log of a named node is interrupted, it continues through any server that responds.
// Without a name, another server would send its own log instead.
func followLog(cmd *cobra.Command, client *api.Client, q api.MonitorQuery, log io.ReadCloser) error {
	for {
		began := time.Now()
		ended := printLog(cmd.OutOrStdout(), log)
		log.Close()
		if q.Node == "" || !errors.Is(ended, errLogEnded) || time.Since(began) < time.Second {
			return ended
		}
		var err error
		if log, err = client.Monitor(cmd.Context(), q); err != nil {
			return fmt.Errorf("%w; then: %w", ended, err)
		}
		fmt.Fprintf(cmd.ErrOrStderr(), "The stream was interrupted, and continues through %s. Lines may be missing here.\n", client.Addr())
	}
}

var errLogEnded = errors.New("the log stream ended, because the agent stopped or is not responding, or the token was revoked")

// printLog prints a log line by line until it breaks off. A terminal gets lines that are safe
// for it: they hold names and errors that others have written.
func printLog(to io.Writer, log io.Reader) error {
	terminal := render.IsTerminal(to)
	lines := bufio.NewScanner(log)
	lines.Buffer(nil, maxLogLine)
	for lines.Scan() {
		line := lines.Text()
		if terminal {
			line = render.Clean(line)
		}
		if _, err := fmt.Fprintln(to, line); err != nil {
			return err
		}
	}
	return fmt.Errorf("%w: %w", errLogEnded, cmp.Or(lines.Err(), io.EOF))
}
