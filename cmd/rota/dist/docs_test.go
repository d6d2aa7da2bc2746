package main

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

const repository = "../../.."

// TestDocumentedCommands: every line that calls rota in a block of shell code of the documents names a
// command that there is, with flags that it has and as many arguments as it takes.
func TestDocumentedCommands(t *testing.T) {
	lines := 0
	for _, file := range documents(t) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range shellLines(string(text)) {
			for _, args := range rotaCalls(line) {
				lines++
				if err := parses(args); err != nil {
					t.Errorf("%s: %s\n\t%v", strings.TrimPrefix(file, repository+"/"), line, err)
				}
			}
		}
	}
	if lines < 40 {
		t.Errorf("the documents have %d calls of rota: the test overlooks most", lines)
	}
}

// TestDocumentedSettings: every block of the agent's settings in the documents can be used, and is formatted.
func TestDocumentedSettings(t *testing.T) {
	found := 0
	for _, file := range documents(t) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, block := range settingsBlock.FindAllStringSubmatch(string(text), -1) {
			found++
			path := filepath.Join(t.TempDir(), "agent.hcl")
			settings := block[1]
			if !strings.Contains(settings, "data_dir") { // a part
				settings += "data_dir = \"/var/lib/rota\"\n"
			}
			if err := os.WriteFile(path, []byte(settings), 0o600); err != nil {
				t.Fatal(err)
			}
			if _, err := config.Load(path); err != nil {
				t.Errorf("%s: %v", file, err)
			}
			if got, _ := jobspec.Format(jobspec.Source{Name: path, Bytes: []byte(block[1])}); string(got) != block[1] {
				t.Errorf("%s: settings are not formatted; they should be:\n%s", file, got)
			}
		}
	}
	if found == 0 {
		t.Error("the documents have no settings")
	}
}

// TestRotaCalls: TestDocumentedCommands finds what it should, and refuses what is wrong.
func TestRotaCalls(t *testing.T) {
	for line, want := range map[string]string{
		"rota jobs # all": "[jobs]",
		"ROTA_ADDR=a sudo rota run x --param 'a=b c'": "[run x --param a=b c]",
		"pass show x | rota secret put x > out":       "[secret put x]",
		"echo rota jobs":                              "",
		"go run ./cmd/rota dev --nodes 3":             "[dev --nodes 3]",
	} {
		got := ""
		for _, args := range rotaCalls(line) {
			got += fmt.Sprint(args)
			if err := parses(args); err != nil {
				t.Errorf("%s: %v", line, err)
			}
		}
		if got != want {
			t.Errorf("%s: calls %s, want %s", line, got, want)
		}
	}
	for _, wrong := range []string{"jub", "jobs --colour", "pause", "jobs x", "token make x", "delete x --wait 5"} {
		if parses(strings.Fields(wrong)) == nil {
			t.Errorf("rota %s is taken for right", wrong)
		}
	}
}

// documents lists README.md and the Markdown files below docs.
func documents(t *testing.T) []string {
	t.Helper()
	files := []string{repository + "/README.md"}
	err := filepath.WalkDir(repository+"/docs", func(path string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(path, ".md") {
			files = append(files, path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

var (
	shellBlock    = regexp.MustCompile("(?ms)^ *```(sh|console)\n(.*?)^ *```")
	settingsBlock = regexp.MustCompile("(?ms)^```hcl agent\n(.*?)^```")
)

// shellLines returns the commands in the blocks of shell code of a document: all lines, or those behind
// a prompt.
func shellLines(text string) []string {
	var lines []string
	for _, block := range shellBlock.FindAllStringSubmatch(text, -1) {
		for line := range strings.Lines(strings.ReplaceAll(block[2], "\\\n", " ")) {
			line, prompt := strings.CutPrefix(strings.TrimSpace(line), "$ ")
			if prompt || block[1] == "sh" {
				lines = append(lines, line)
			}
		}
	}
	return lines
}

var (
	shellWord = regexp.MustCompile(`'[^']*'|"[^"]*"|[|;&<>]+|#.*|[^\s'"|;&<>]+`)
	beforeRun = regexp.MustCompile(`^(sudo|go|run|\./cmd/rota|[A-Z_]+=.*)$`)
)

// rotaCalls returns the arguments of each call of rota in a line of shell code.
func rotaCalls(line string) [][]string {
	var calls [][]string
	var args []string
	inCall, start := false, true
	end := func() {
		if inCall {
			calls = append(calls, args)
		}
		args, inCall, start = nil, false, true
	}
	glued := -1 // where the word before ended
	for _, at := range shellWord.FindAllStringIndex(line, -1) {
		word := line[at[0]:at[1]]
		switch {
		case word[0] == '#' && glued != at[0]:
			end()
			return calls
		case strings.ContainsAny(word[:1], "<>"):
			end()
			start = false // the name of a file follows
		case strings.ContainsAny(word[:1], "|;&"):
			end()
		case inCall && glued == at[0] && len(args) > 0: // a='b c'
			args[len(args)-1] += strings.Trim(word, `'"`)
		case inCall:
			args = append(args, strings.Trim(word, `'"`))
		case start && (word == "rota" || word == "./cmd/rota"):
			inCall = true
		case start:
			start = beforeRun.MatchString(word)
		}
		glued = at[1]
	}
	end()
	return calls
}

// parses checks arguments of rota without running anything.
func parses(args []string) error {
	root := commands()
	cmd, rest, err := root.Find(args)
	if err != nil {
		return err
	}
	if err := cmd.ParseFlags(rest); err != nil {
		return err
	}
	if err := cmd.ValidateRequiredFlags(); err != nil {
		return err
	}
	operands := cmd.Flags().Args()
	if groups(cmd) && len(operands) > 0 {
		return fmt.Errorf("%s has no command %s", cmd.CommandPath(), operands[0])
	}
	return cmd.ValidateArgs(operands)
}

// groups reports whether cmd only holds others.
func groups(cmd *cobra.Command) bool { return cmd.HasSubCommands() && cmd.Args == nil }
