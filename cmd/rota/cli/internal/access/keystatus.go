package access

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/tick"
)

// keyStatusWait is how long "rota key status --wait" waits for a complete rotation.
const keyStatusWait = time.Minute

// keyStatus is the output of "rota key status".
type keyStatus struct {
	// Complete is true if all servers have the same single key, and all data is encrypted with it.
	Complete bool          `json:"complete"`
	Summary  string        `json:"summary"`
	Servers  []api.NodeKey `json:"servers"`
	Keys     []api.KeyUse  `json:"keys"`
}

func keyStatusCommand(a *app.App) *cobra.Command {
	var wait bool
	cmd := &cobra.Command{
		Use:   "status",
		Short: "Show whether a replacement of the key is complete",
		Long: `Show the keys of each server, the keys with which the stored data is encrypted, and the next step
of a replacement. A key is shown as four digits that reveal nothing about it. A server uses the
first of its keys, and accepts all of them.

The exit code is 0 if all servers have the same single key and all data is encrypted with it, and
1 otherwise.`,
		Example: `  rota key status
  rota key status --wait`,
		Args: cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			status, err := fetchKeyStatus(cmd.Context(), client)
			for end := time.Now().Add(keyStatusWait); wait && time.Now().Before(end); {
				pending := err != nil && api.Temporary(err) || err == nil && !status.Complete
				if !pending || !tick.Sleep(cmd.Context(), app.PollInterval) {
					break
				}
				status, err = fetchKeyStatus(cmd.Context(), client)
			}
			if err != nil {
				return err
			}
			if err := a.Show(cmd, status, status.write); err != nil || status.Complete {
				return err
			}
			return app.SilentError{Text: status.Summary, Code: 1}
		}),
	}
	cmd.Flags().BoolVar(&wait, "wait", false, "wait up to a minute for the replacement to be complete")
	return cmd
}

func fetchKeyStatus(ctx context.Context, client *api.Client) (keyStatus, error) {
	if err := client.Ready(ctx); err != nil { // a server that has just started may show an old state
		return keyStatus{}, err
	}
	s, err := client.Security(ctx)
	switch {
	case err != nil:
		return keyStatus{}, err
	case s.Pin == "" || len(s.Nodes) == 0:
		return keyStatus{}, errors.New(`the cluster has no key yet: "rota secure" shows the remaining steps`)
	}
	status := keyStatus{Servers: s.Nodes, Keys: s.Keys}
	slices.SortFunc(status.Servers, func(a, b api.NodeKey) int { return cmp.Compare(a.Name, b.Name) })
	status.Summary, status.Complete = status.judge()
	return status, nil
}

// serversWhere returns the names of the servers whose keys match.
func (s *keyStatus) serversWhere(match func(keys []string) bool) (names []string) {
	for _, server := range s.Servers {
		if match(strings.Split(server.Key, "+")) {
			names = append(names, server.Name)
		}
	}
	return names
}

// judge describes the state of the rotation and its next step.
func (s *keyStatus) judge() (summary string, complete bool) {
	lacking := func(id string) []string {
		return s.serversWhere(func(keys []string) bool { return !slices.Contains(keys, id) })
	}
	for _, use := range s.Keys {
		if use.Missing {
			return fmt.Sprintf("Data is encrypted with key %s, which this server lacks. Put its line back into the key file on all servers, and reload them.", use.Key), false
		}
	}
	keys := strings.Split(s.Servers[0].Key, "+")
	if differing := s.serversWhere(func(other []string) bool { return !slices.Equal(other, keys) }); len(differing) > 0 {
		for _, server := range s.Servers {
			if inUse, _, _ := strings.Cut(server.Key, "+"); len(lacking(inUse)) > 0 {
				return fmt.Sprintf("Key %s, which %s uses, is missing on %s. Give all servers the same key file, and reload or restart them.",
					cmp.Or(inUse, "-"), server.Name, strings.Join(lacking(inUse), ", ")), false
			}
		}
		return fmt.Sprintf("The key file of %s differs from that of %s. Finish the current step on all servers, and reload them.",
			s.Servers[0].Name, strings.Join(differing, ", ")), false
	}
	switch {
	case len(s.Keys) > 1 || s.Keys[0].Key != keys[0]:
		return fmt.Sprintf("The leader is re-encrypting the data with key %s.", keys[0]), false
	case len(keys) > 1:
		return fmt.Sprintf("All data is encrypted with key %s, but the servers also accept %s. If that is the new key, move its line to the top of the key file; "+
			"otherwise delete the line. Then reload all servers.", keys[0], strings.Join(keys[1:], ", ")), false
	}
	return fmt.Sprintf("All servers have only key %s, and all data is encrypted with it.", keys[0]), true
}

func (s *keyStatus) write(w *app.Output) {
	servers := &render.Table{Columns: []render.Column{{Title: "SERVER", Name: true}, {Title: "STATUS"}, {Title: "KEYS"}}}
	for _, n := range s.Servers {
		servers.Add(render.Text(n.Name), render.State(n.Status), render.Text(cmp.Or(n.Key, "-")))
	}
	w.Table(servers)
	fmt.Fprintln(w)
	uses := &render.Table{Columns: []render.Column{{Title: "KEY"}, {Title: "ENCRYPTS"}}}
	for _, use := range s.Keys {
		var data []string
		if use.Secrets {
			data = append(data, "secrets")
		}
		if use.Certificate {
			data = append(data, "the certificate's key, which tokens and workers need")
		}
		uses.Add(render.Text(use.Key), render.Text(strings.Join(data, "; ")))
	}
	w.Table(uses)
	fmt.Fprintf(w, "\n%s\n", render.Clean(s.Summary))
}
