package cliflag

import (
	"slices"

	"github.com/spf13/cobra"
)

// WithFiles adds -f to a command whose arguments begin with job files, and returns the command. The command receives
// the values of the flag before its other arguments.
func WithFiles(cmd *cobra.Command) *cobra.Command {
	files := cmd.Flags().StringArrayP("file", "f", nil, "same as the argument `FILE`; may be repeated")
	prepend := func(hook func(*cobra.Command, []string) error) func(*cobra.Command, []string) error {
		if hook == nil {
			return nil
		}
		return func(cmd *cobra.Command, args []string) error { return hook(cmd, slices.Concat(*files, args)) }
	}
	cmd.Args, cmd.PreRunE, cmd.RunE = prepend(cmd.Args), prepend(cmd.PreRunE), prepend(cmd.RunE)
	return cmd
}
