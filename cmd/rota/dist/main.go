// Command dist writes the man pages, the completions and the manual that packages contain. It must run
// in the root of the repository. Its test generates docs/reference/cli.md from the same commands.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/cobra/doc"

	"github.com/rota-scheduler/rota/cmd/rota/agent"
	"github.com/rota-scheduler/rota/cmd/rota/agent/recovery"
	"github.com/rota-scheduler/rota/cmd/rota/cli"
	"github.com/rota-scheduler/rota/cmd/rota/doctor"
	"github.com/rota-scheduler/rota/cmd/rota/setup"
	"github.com/rota-scheduler/rota/transport/api"
)

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: dist DIR VERSION")
		os.Exit(2)
	}
	if err := errors.Join(write(os.Args[1]), copyManual("docs", filepath.Join(os.Args[1], "doc"), os.Args[2])); err != nil {
		fmt.Fprintln(os.Stderr, "Error:", err)
		os.Exit(1)
	}
}

// commands returns the program's commands.
func commands() *cobra.Command {
	root := cli.New(cli.Options{Agent: agent.Command(api.Version{})})
	root.AddCommand(recovery.Command(), setup.Command(), doctor.Command())
	cli.Organize(root)
	return root
}

// write fills the folders man and completions of dir.
func write(dir string) error {
	root := commands()
	man, completions := filepath.Join(dir, "man"), filepath.Join(dir, "completions")
	for _, folder := range []string{man, completions} {
		if err := os.MkdirAll(folder, 0o755); err != nil {
			return err
		}
	}
	for name, generate := range map[string]func(*bytes.Buffer) error{
		"rota.bash": func(b *bytes.Buffer) error { return root.GenBashCompletionV2(b, true) },
		"rota.fish": func(b *bytes.Buffer) error { return root.GenFishCompletion(b, true) },
		"_rota":     func(b *bytes.Buffer) error { return root.GenZshCompletion(b) },
	} {
		var b bytes.Buffer
		if err := generate(&b); err != nil {
			return fmt.Errorf("completions: %w", err)
		}
		if err := os.WriteFile(filepath.Join(completions, name), b.Bytes(), 0o644); err != nil {
			return err
		}
	}
	asMarkdown(root)
	root.Long += manGroups(root)
	// The date is that of SOURCE_DATE_EPOCH.
	return doc.GenManTree(root, &doc.GenManHeader{Section: "1", Source: "rota", Manual: "rota"}, man)
}

// manGroups returns the sections of rota(1) that list the commands by task, as Markdown.
func manGroups(root *cobra.Command) string {
	var b strings.Builder
	for _, group := range cli.Groups(root) {
		fmt.Fprintf(&b, "\n\n# %s", strings.ToUpper(group.Title))
		for _, cmd := range group.Commands {
			fmt.Fprintf(&b, "\n\n**rota-%s(1)**\n: %s", cmd.Name(), cmd.Short)
		}
	}
	return b.String()
}

// asMarkdown gives the descriptions the form that man pages are made of: examples, which are
// indented by two spaces, take four more.
func asMarkdown(cmd *cobra.Command) {
	cmd.DisableAutoGenTag = true
	var text strings.Builder
	for line := range strings.Lines(cmd.Long) {
		if strings.HasPrefix(line, "  ") {
			line = "    " + line
		}
		text.WriteString(line)
	}
	cmd.Long = text.String()
	for _, sub := range cmd.Commands() {
		asMarkdown(sub)
	}
}
