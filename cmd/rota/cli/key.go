package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// tokenVariable names the environment variable with the token that the commands show.
const tokenVariable = "ROTA_TOKEN"

// credential is what the commands show agents: the token of the environment, else what the context has,
// else the key file, if this user may read it. A token names the key of its cluster, so that one of
// another cluster is refused here, and never sent.
func (a *app) credential() (api.Credential, error) {
	c := api.Credential{Token: cmp.Or(os.Getenv(tokenVariable), a.used.Token), User: whoami()}
	var err error
	if c.Roots, err = loadRoots(cmp.Or(os.Getenv(caVariable), a.used.CAFile)); err != nil || c.Token != "" {
		return c, err
	}
	_, named := clusterkey.Path(a.used.KeyFile)
	if c.Keys, err = clusterkey.Load(a.used.KeyFile); errors.Is(err, fs.ErrPermission) && !named {
		err = nil // the file is for others; an open cluster wants none
	}
	return c, err
}

// tokenSource says where the token is from.
func (a *app) tokenSource() string {
	if os.Getenv(tokenVariable) != "" {
		return "$" + tokenVariable
	}
	return "the token of context " + a.used.name
}

func (a *app) keygenCommand() *cobra.Command {
	var file string
	var show bool
	cmd := &cobra.Command{
		Use:   "keygen",
		Short: "Create a cluster's key file",
		Long: `Create the key file of a cluster. Copy the file to every machine of the cluster before you start
its agent. Any user who can read the file has full access to the cluster. An existing file is
never changed.

To rotate the key, perform each of these steps on every machine, and reload all agents after
each step:

  1. Append the same new key to the file. "rota keygen --print" prints a new key.
  2. Move the new line to the top of the file.
  3. Delete the old line.`,
		Example: `  sudo rota keygen
  rota keygen --key-file cluster.key`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if show {
				_, err := fmt.Fprint(cmd.OutOrStdout(), clusterkey.NewLine())
				return err
			}
			path, _ := clusterkey.Path(file)
			if path == "" {
				return usagef(cmd, "no path is set for the key file: specify one with --key-file")
			}
			err := clusterkey.Create(path)
			switch {
			case errors.Is(err, clusterkey.ErrExists):
				return fmt.Errorf("%w; it was not changed: copy it to the other machines, or generate a new key with \"rota keygen --print\"", err)
			case errors.Is(err, fs.ErrPermission):
				return fmt.Errorf("creating the key file: %w: run this as root, or choose another path with --key-file", err)
			case err != nil:
				return fmt.Errorf("creating the key file: %w", err)
			}
			fmt.Fprintln(cmd.ErrOrStderr(), "Copy this file to every machine of the cluster, preserving its permissions, then start or reload the agents:")
			_, err = fmt.Fprintln(cmd.OutOrStdout(), path)
			return err
		},
	}
	cmd.Flags().StringVar(&file, "key-file", "", "`FILE` to create (default: $"+clusterkey.PathVariable+", then "+clusterkey.DefaultPath+")")
	cmd.Flags().BoolVar(&show, "print", false, "print a new key as a line for a key file, instead of creating a file")
	return cmd
}

func (a *app) keyCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "key",
		Short:   "Print public information derived from the cluster's key",
		Example: `  rota key cert > rota.pem`,
		Args:    cobra.NoArgs,
	}
	cmd.AddCommand(&cobra.Command{
		Use:   "cert",
		Short: "Print the cluster's CA certificate",
		Long: `Print the certificate that other programs use to verify the cluster. The certificate is not
secret. It is the same on every node and never changes during the life of the cluster.`,
		Example: `  rota key cert > rota.pem
  curl --cacert rota.pem -H "Authorization: Bearer $ROTA_TOKEN" https://192.0.2.11:7700/v1/jobs`,
		Args: cobra.NoArgs,
		RunE: a.withClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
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
