package access

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/transport/api"
)

func keyCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "key",
		Short: "Show public information about the cluster's key",
		Example: `  rota key status
  rota key cert > rota.pem`,
		Args: cobra.NoArgs,
	}
	cmd.AddCommand(keyStatusCommand(a), &cobra.Command{
		Use:   "cert",
		Short: "Print the cluster's CA certificate",
		Long: `Print the certificate that other programs use to verify the cluster. The certificate is not
secret. It is the same on every node and never changes during the life of the cluster.`,
		Example: `  rota key cert > rota.pem
  curl --cacert rota.pem -H "Authorization: Bearer $ROTA_TOKEN" https://192.0.2.11:7700/v1/jobs`,
		Args: cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			s, err := client.Security(cmd.Context())
			if err != nil {
				return err
			}
			if s.Certificate == "" {
				return errors.New("the cluster has no certificate yet: \"rota secure\" shows the remaining steps")
			}
			_, err = fmt.Fprint(cmd.OutOrStdout(), s.Certificate)
			return err
		}),
	})
	return cmd
}
