package access

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/contexts"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func logoutCommand(a *app.App) *cobra.Command {
	var which api.EndSessions
	cmd := &cobra.Command{
		Use:   "logout",
		Short: "End your session, or other users' sessions",
		Long: `End the session that "rota login" stored, on every node, and remove it from its context.

With --user or --all, an admin can end the sessions of other users, including browser sessions.
Tokens remain valid; see "rota token revoke".`,
		Example: `  rota logout
  rota logout --user oidc:ann@example.com`,
		Args: cobra.NoArgs,
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			if cmd.Flags().Changed("user") && (which.All || which.Name == "") {
				return app.Usagef(cmd, "specify either --user with a name, or --all")
			}
			return nil
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			if which == (api.EndSessions{}) {
				return logout(a, cmd, client)
			}
			if err := client.EndSessions(cmd.Context(), which); err != nil {
				return err
			}
			if isUnknownPerson(cmd.Context(), client, which.Name) {
				fmt.Fprintf(cmd.ErrOrStderr(), "Warning: the audit log has no change by %s, so check the spelling, including upper and lower case. "+
					"The cluster keeps no list of people; the agents' logs have a line \"signed in\" with each name.\n", render.Clean(which.Name))
				return a.Say(cmd, which, "Ended the sessions of %s, if there were any.", render.Clean(which.Name))
			}
			return a.Say(cmd, which, "Ended the sessions of %s.", render.Clean(cmp.Or(which.Name, "all users")))
		}),
	}
	cmd.Flags().StringVar(&which.Name, "user", "", "end all sessions of the person or token with this `NAME`, as \"rota audit\" shows it")
	cmd.Flags().BoolVar(&which.All, "all", false, "end all sessions of the cluster")
	return cmd
}

// isUnknownPerson reports whether a name is that of a person who does not appear in the audit log. That is not an error,
// because sessions are not stored and the person may only have read. The agent checks the names of tokens.
func isUnknownPerson(ctx context.Context, client *api.Client, name string) bool {
	if !strings.HasPrefix(name, model.ActorOIDC+":") {
		return false
	}
	rows, err := client.Audit(ctx, api.AuditFilter{Principal: name}, api.Page{PerPage: 1}, api.Read{})
	return err == nil && len(rows.Items) == 0
}

// logout keeps the session in its context if the cluster cannot end it, so that the command can be repeated.
func logout(a *app.App, cmd *cobra.Command, client *api.Client) error {
	name, used := a.Context()
	session := cmp.Or(os.Getenv(app.TokenVariable), used.Token)
	if !isSession(session) {
		return fmt.Errorf("you are not signed in with \"rota login\": \"rota whoami\" shows the credential in use")
	}
	if err := client.Logout(cmd.Context()); err != nil && api.ErrorCode(err) != api.CodeUnauthorized {
		return fmt.Errorf("the session is still valid: %w", err)
	}
	if session == used.Token {
		err := changeContexts(cmd, func(file *contexts.File) error {
			if c := file.Contexts[name]; c.Token == session {
				c.Token = ""
				file.Contexts[name] = c
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return a.Say(cmd, api.Empty{}, "Signed out.")
}
