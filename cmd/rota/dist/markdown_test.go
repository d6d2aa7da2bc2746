package main

import (
	"bytes"
	"cmp"
	_ "embed"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli"
)

// referenceHead is what docs/reference/cli.md says of all commands.
//
//go:embed reference.txt
var referenceHead string

// flagColumns is the width of the list of flags.
const flagColumns = 110

// reference returns docs/reference/cli.md: the introduction, a table for each group of commands, and the help of each command.
func reference(root *cobra.Command) []byte {
	var b bytes.Buffer
	b.WriteString(strings.TrimRight(referenceHead, "\n") + "\n")
	var all []*cobra.Command
	for _, group := range cli.Groups(root) {
		fmt.Fprintf(&b, "\n### %s\n\n| command | purpose |\n|---|---|\n", group.Title)
		for _, cmd := range withSubcommands(group.Commands) {
			fmt.Fprintf(&b, "| [%s](#%s) | %s |\n", cmd.CommandPath(), strings.ReplaceAll(cmd.CommandPath(), " ", "-"), escaped(cmd.Short))
			all = append(all, cmd)
		}
	}
	cli.ShortenSwitches(root)
	fmt.Fprintf(&b, "\n### Global flags\n")
	writeBlock(&b, "text", root.PersistentFlags().FlagUsagesWrapped(flagColumns))
	for _, cmd := range all {
		writeCommand(&b, cmd)
	}
	return b.Bytes()
}

// withSubcommands returns the commands, each followed by its subcommands. It omits the shells of "completion", which
// the usage line of that command lists.
func withSubcommands(commands []*cobra.Command) []*cobra.Command {
	var all []*cobra.Command
	for _, sub := range commands {
		if !sub.IsAvailableCommand() {
			continue
		}
		all = append(all, sub)
		if sub.Name() != "completion" {
			all = append(all, withSubcommands(sub.Commands())...)
		}
	}
	return all
}

func writeCommand(b *bytes.Buffer, cmd *cobra.Command) {
	fmt.Fprintf(b, "\n## %s\n\n", cmd.CommandPath())
	writeText(b, cmp.Or(cmd.Long, cmd.Short+"."))
	cli.ShortenSwitches(cmd)
	usage := cmd.UseLine()
	if !cmd.Runnable() || cmd.Name() == "completion" {
		names := make([]string, 0, len(cmd.Commands()))
		for _, sub := range cmd.Commands() {
			names = append(names, sub.Name())
		}
		usage = cmd.CommandPath() + " " + strings.Join(names, "|")
	}
	for _, alias := range cmd.Aliases {
		usage += fmt.Sprintf("\n%s %s …", cmd.Parent().CommandPath(), alias)
	}
	if flags := cmd.NonInheritedFlags(); flags.HasAvailableFlags() {
		usage += "\n\n" + flags.FlagUsagesWrapped(flagColumns)
	}
	writeBlock(b, "text", usage)
	if cmd.Example != "" {
		writeBlock(b, "sh", unindented(cmd.Example))
	}
}

// writeText writes a description. Its examples are indented by two spaces.
func writeText(b *bytes.Buffer, text string) {
	for i, part := range strings.Split(strings.TrimSpace(text), "\n\n") {
		if i > 0 {
			b.WriteString("\n")
		}
		if strings.HasPrefix(part, "  ") {
			fmt.Fprintf(b, "```sh\n%s\n```\n", unindented(part))
			continue
		}
		fmt.Fprintf(b, "%s\n", escaped(part))
	}
}

func writeBlock(b *bytes.Buffer, kind, text string) {
	fmt.Fprintf(b, "\n```%s\n%s\n```\n", kind, strings.TrimRight(text, " \n"))
}

func unindented(text string) string {
	return strings.TrimPrefix(strings.ReplaceAll(text, "\n  ", "\n"), "  ")
}

// escaped keeps Markdown from taking a text for more than text.
func escaped(text string) string {
	return strings.NewReplacer("*", `\*`, "<", `\<`, "|", `\|`, "[", `\[`).Replace(text)
}
