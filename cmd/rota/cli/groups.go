package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// commandGroups assigns each top-level command to a task. The help text, docs/reference/cli.md and the man page list the groups
// and their commands in this order.
//
// To add a command, list it here and in Commands of its package, and give it an Example. Name its arguments as other
// commands do (JOB, RUN, TASK, NODE, FILE), because completion is derived from these names; completesources.go has the
// other values. Format times with App.FormatTime or render.TimeCell. Give a list its flags with App.NamespacedList or
// App.WithWatch, and mark its columns of names. If the command reads or changes the local machine, add it to
// localCommands in cmd/rota/dist/advice_test.go, so that the test does not run it.
var commandGroups = []struct {
	title string
	names []string
}{
	{"Everyday commands", []string{"apply", "jobs", "run", "status", "logs"}},
	{"Job files", []string{"plan", "validate", "try", "fmt", "explain", "lsp", "export", "import", "shadow", "cron"}},
	{"Jobs", []string{"job", "pause", "resume", "delete", "history", "diff", "rollback"}},
	{"Runs", []string{"runs", "shards", "cancel", "retry", "update", "approve", "reject", "backfill", "heal", "dismiss", "erase"}},
	{"Troubleshooting", []string{"why", "health", "events", "top", "next", "ready", "fires", "account", "trend", "monitor", "doctor"}},
	{"Alerts", []string{"receivers", "notify", "notifications", "silence"}},
	{"Shared resources", []string{"secret", "calendars", "executors", "pools", "quotas", "defaults"}},
	{"Cluster setup", []string{"dev", "init", "agent", "keygen", "secure"}},
	{"Cluster operations", []string{"nodes", "node", "leader", "settings", "autoscale", "clock", "upgrade", "backup", "recover"}},
	{"Access", []string{"context", "login", "logout", "whoami", "token", "key", "audit"}},
	{"Other commands", []string{"completion", "version", "help"}},
}

// Group is a set of top-level commands that serve one task.
type Group struct {
	Title    string
	Commands []*cobra.Command
}

// Groups returns the top-level commands of root by task, in the order in which help lists them. Commands that belong to
// no group, such as those that another program has added, form a final group.
func Groups(root *cobra.Command) []Group {
	rest := slices.DeleteFunc(slices.Clone(root.Commands()), func(cmd *cobra.Command) bool { return cmd.Hidden })
	var groups []Group
	for _, listed := range commandGroups {
		group := Group{Title: listed.title}
		for _, name := range listed.names {
			if i := slices.IndexFunc(rest, func(cmd *cobra.Command) bool { return cmd.Name() == name }); i >= 0 {
				group.Commands = append(group.Commands, rest[i])
				rest = slices.Delete(rest, i, i+1)
			}
		}
		groups = append(groups, group)
	}
	if len(rest) > 0 {
		groups = append(groups, Group{Title: "Additional commands", Commands: rest})
	}
	return groups
}

// Organize finishes a command tree after all commands have been added: it adds the help and completion commands, and
// groups the help text by task. [Main] calls it; call it directly only to generate documentation.
func Organize(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	for _, cmd := range root.Commands() {
		switch cmd.Name() {
		case "help":
			cmd.Short, cmd.Long, cmd.Example = "Show the help of a command", "", "  rota help node drain"
		case "completion":
			describeCompletion(cmd)
		}
	}
	wrapHelp(root)
	defaultUsage := new(cobra.Command).UsageFunc()
	root.SetUsageFunc(func(cmd *cobra.Command) error {
		ShortenSwitches(cmd)
		if cmd.HasParent() {
			return defaultUsage(cmd)
		}
		_, err := io.WriteString(cmd.OutOrStderr(), rootUsage(cmd))
		return err
	})
}

// rootUsage returns the part of "rota --help" that follows the description. Cobra's own groups are not used, because
// they always sort their commands by name.
func rootUsage(root *cobra.Command) string {
	var b strings.Builder
	b.WriteString("Usage:\n  rota COMMAND [flags]\n")
	for _, group := range Groups(root) {
		fmt.Fprintf(&b, "\n%s:\n", group.Title)
		for _, cmd := range group.Commands {
			fmt.Fprintf(&b, "  %-*s  %s\n", cmd.NamePadding(), cmd.Name(), cmd.Short)
		}
	}
	fmt.Fprintf(&b, "\nExamples:\n%s\n\nFlags:\n%s", root.Example, root.LocalFlags().FlagUsages())
	b.WriteString("\nUse \"rota COMMAND --help\" for more information about a command.\n")
	return b.String()
}

// describeCompletion replaces the texts of cobra's completion command.
func describeCompletion(cmd *cobra.Command) {
	cmd.Short = "Print the completion script for a shell"
	cmd.Long = `Print the completion script for bash, zsh, fish or PowerShell. The deb and rpm packages install
the scripts for bash, zsh and fish. In bash, the script requires the bash-completion package.

The scripts complete commands, flags and their values, and the names of jobs, runs, tasks, nodes
and other objects. Names come from the cluster that --addr, --context and --namespace select. If
the cluster does not respond within two seconds, no names are offered. Run IDs come from the
newest 100 runs, and namespaces and labels from the first 2,000 jobs.`
	examples := map[string]string{
		"bash":       "  rota completion bash > ~/.local/share/bash-completion/completions/rota",
		"zsh":        `  rota completion zsh > "${fpath[1]}/_rota"`,
		"fish":       "  rota completion fish > ~/.config/fish/completions/rota.fish",
		"powershell": "  rota completion powershell | Out-String | Invoke-Expression",
	}
	cmd.Example = strings.Join([]string{examples["bash"], examples["zsh"], examples["fish"]}, "\n")
	for _, shell := range cmd.Commands() {
		shell.Example = examples[shell.Name()]
	}
}
