package clustersetup

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

func keygenCommand(a *app.App) *cobra.Command {
	var file string
	var show bool
	cmd := &cobra.Command{
		Use:   "keygen",
		Short: "Create a cluster's key file",
		Long: `Create the key file of a cluster. Copy the file to every machine of the cluster before you start
its agent. Any user who can read the file has full access to the cluster. An existing file is
never changed.

To replace the key, perform each of these steps on every server, and reload all servers after
each step. A server refuses the reload if another server has missed the previous step.

  1. Append the same new key to the file. "rota keygen --print" prints a new key.
  2. Move the new line to the top of the file.
  3. Delete the old line. Keep a copy of it for as long as you keep older backups.

"rota key status" shows whether the replacement is complete.`,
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
				return app.Usagef(cmd, "no path is set for the key file: specify one with --key-file")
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
