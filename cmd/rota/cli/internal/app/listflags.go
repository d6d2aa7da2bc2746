package app

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/transport/api"
)

// listFlag annotates the flags of this file.
const listFlag = "rota-list-flag"

// WithWatch adds --watch to a command, and returns the command. Its body must use [App.WithClient], change nothing, and
// be safe to repeat.
func (a *App) WithWatch(cmd *cobra.Command) *cobra.Command {
	addListFlag(cmd, &a.watching, "watch", "w", "keep the list up to date until Ctrl-C; in a pipe or as JSON, print it again when it changes")
	return cmd
}

// WithAllNamespaces adds -A to a command that changes nothing, and returns the command.
func (a *App) WithAllNamespaces(cmd *cobra.Command) *cobra.Command {
	addListFlag(cmd, &a.allNamespaces, "all-namespaces", "A", "cover all namespaces that you can see")
	return cmd
}

// NamespacedList adds both -A and --watch.
func (a *App) NamespacedList(cmd *cobra.Command) *cobra.Command {
	return a.WithAllNamespaces(a.WithWatch(cmd))
}

func addListFlag(cmd *cobra.Command, value *bool, name, shorthand, usage string) {
	cmd.Flags().BoolVarP(value, name, shorthand, false, usage)
	cmd.Flags().Lookup(name).Annotations = map[string][]string{listFlag: nil}
}

// IsListFlag reports whether a flag is -A or --watch. Like the global flags, they select nothing within a list.
func IsListFlag(flag *pflag.Flag) bool {
	_, ok := flag.Annotations[listFlag]
	return ok
}

// Watching reports whether the user gave --watch.
func (a *App) Watching() bool { return a.watching }

// useAllNamespaces turns -A into --namespace '*'.
func (a *App) useAllNamespaces(cmd *cobra.Command) error {
	flags := cmd.Root().PersistentFlags()
	switch {
	case !a.allNamespaces:
		return nil
	case flags.Changed("namespace") && a.Namespace != api.AllNamespaces:
		return Usagef(cmd, "-A selects all namespaces, and --namespace selects %s: use only one of them", a.Namespace)
	}
	return flags.Set("namespace", api.AllNamespaces)
}
