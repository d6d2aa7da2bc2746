package resources

import (
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func secretCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "secret",
		Short: "Store, list and delete secrets for jobs",
		Example: `  rota secret put db-password < password.txt
  rota secret list`,
	}
	cmd.AddCommand(putSecretCommand(a), a.NamespacedList(listSecretsCommand(a)), deleteSecretCommand(a))
	return cmd
}

func putSecretCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "put NAME",
		Short: "Create or update a secret from standard input",
		Long: `Create a secret or replace its value. The value is read from standard input, without its
trailing newline or a leading byte-order mark. In a terminal, the command prompts for the value
and does not echo it.

Jobs in the secret's namespace refer to it as secret("NAME"), and their next attempts use the
new value. The cluster encrypts the value with the key file and never displays it.`,
		Example: `  rota secret put db-password < password.txt
  pass show mail | rota secret put mail --namespace ops`,
		Args: cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			value, err := readSecret(cmd, args[0])
			if err != nil {
				return err
			}
			made, err := client.PutSecret(cmd.Context(), a.Namespace, args[0], value)
			if err != nil {
				return err
			}
			if mask.Forms(value) == nil {
				fmt.Fprintf(cmd.ErrOrStderr(), "Warning: the value has fewer than %d bytes, so it is not masked in the output of jobs.\n", mask.MinLength)
			}
			return a.Say(cmd, made, "Stored secret %s in namespace %s.", made.Name, made.Namespace)
		}),
	}
}

// readSecret reads the value of a secret. No error shows any of it.
func readSecret(cmd *cobra.Command, name string) (string, error) {
	const limit = 2*model.MaxSecretBytes + 7 // UTF-16 with a byte order mark and a line ending, and one byte too many
	content, err := app.ReadHidden(cmd, "Value of secret "+name, limit)
	if err != nil {
		return "", fmt.Errorf("reading the value: %w", err)
	}
	text := input.Decode(content)
	value := strings.TrimSuffix(strings.TrimSuffix(string(text), "\n"), "\r")
	switch {
	case value == "":
		return "", fmt.Errorf("the value is empty: pass it on standard input, as in \"rota secret put %s < FILE\"", name)
	case len(value) > model.MaxSecretBytes:
		return "", fmt.Errorf("the value has more than %d bytes", model.MaxSecretBytes)
	case input.CheckText(text) != nil: // The error would show a byte of the value.
		return "", fmt.Errorf("the value is not valid UTF-8: convert text with iconv, or store it as base64, as in \"base64 -w0 FILE | rota secret put %s\", and have the job decode it", name)
	}
	return value, nil
}

func listSecretsCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:     "list",
		Aliases: []string{"ls"},
		Short:   "List the secrets of a namespace, without their values",
		Example: `  rota secret list --namespace ops`,
		Args:    cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			return app.Listing[api.Secret]{
				Table:     secretsTable,
				Fetch:     app.PagesOf(cmd.Context(), client.Secrets, a.Namespace, api.Read{}),
				Empty:     "There are no secrets in " + a.Scope() + ".",
				Elsewhere: app.ElsewhereOf(client.Secrets, api.AllNamespaces, func(s *api.Secret) string { return s.Namespace }),
			}.Show(a, cmd)
		}),
	}
}

func secretsTable(secrets []api.Secret, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "NAMESPACE", Name: true}, {Title: "SECRET", Name: true}, {Title: "SET"}, {Title: "BY", Flexible: true, Optional: 2}, {Title: "KEY", Optional: 1}}}
	for i := range secrets {
		s := &secrets[i]
		t.Add(render.Text(s.Namespace), render.Text(s.Name), render.TimeCell(s.SetAt, now), render.Text(s.SetBy), render.Text(s.Key))
	}
	return t
}

// deletedSecret is the JSON of a secret's deletion.
type deletedSecret struct {
	Namespace string `json:"namespace"`
	Secret    string `json:"secret"`
	Deleted   bool   `json:"deleted"`
}

func deleteSecretCommand(a *app.App) *cobra.Command {
	var force bool
	cmd := &cobra.Command{
		Use:     "delete NAME",
		Short:   "Delete a secret",
		Long:    `Delete a secret. If a job uses the secret, the command is refused unless you set --force.`,
		Example: `  rota secret delete db-password`,
		Args:    cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if err := client.DeleteSecret(cmd.Context(), a.Namespace, args[0], force); err != nil {
				return err
			}
			return a.Say(cmd, deletedSecret{a.Namespace, args[0], true}, "Deleted secret %s from namespace %s.", args[0], a.Namespace)
		}),
	}
	cmd.Flags().BoolVar(&force, "force", false, "delete the secret even if jobs use it; their next runs will fail")
	return cmd
}
