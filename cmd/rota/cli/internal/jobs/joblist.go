package jobs

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/transport/api"
)

// jobListCommand returns "rota job list". A job can be named list or ls, and "rota job NAME" must still show it.
func jobListCommand(a *app.App) *cobra.Command {
	var version uint64
	cmd := jobsCommand(a)
	cmd.Use, cmd.Aliases, cmd.Short = "list", []string{"ls"}, `Same as "rota jobs"`
	cmd.Long = `List jobs, like "rota jobs". If the namespace has a job that is named list (or ls), the command
shows that job instead, unless you give one of the flags of the list.`
	cmd.Example = "  rota job list -A"
	cmd.Flags().Uint64Var(&version, "version", 0, "")
	cmd.Flags().Lookup("version").Hidden = true
	list := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		hasListFlag := false
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) { hasListFlag = hasListFlag || f.Changed && !f.Hidden })
		hasVersion := cmd.Flags().Changed("version")
		switch {
		case hasListFlag && hasVersion:
			return app.Usagef(cmd, "--version applies to one job, not to the list")
		case !hasVersion && (hasListFlag || a.Namespace == api.AllNamespaces):
			return list(cmd, args)
		}
		err := a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			return showJob(a, cmd, client, cmd.CalledAs(), version)
		})(cmd, args)
		if api.ErrorCode(err) == api.CodeNotFound && !hasVersion {
			return list(cmd, args)
		}
		return err
	}
	return cmd
}
