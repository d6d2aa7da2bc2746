package cli

import (
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
)

const (
	// narrowestDescription is the least width of a description beside its term. With less room, it goes below the term.
	narrowestDescription = 30
	belowTerm            = "          "
)

var (
	// alignedTerm matches an indented term, such as a flag, and the description in the column beside it.
	alignedTerm = regexp.MustCompile(`^( +\S.*?  +)([^\s#=].*)$`)
	// closeTerm matches a numbered step, or the longest name in a list of commands, which only one space follows.
	closeTerm = regexp.MustCompile(`^(  (?:\d+\.|[a-z-]+) )([A-Z][a-z].*)$`)
)

// definition splits a line into a term with its padding, and the description. ok is false for any other line.
func definition(line string) (term, description string, ok bool) {
	for _, pattern := range []*regexp.Regexp{closeTerm, alignedTerm} {
		if parts := pattern.FindStringSubmatch(line); parts != nil {
			return parts[1], parts[2], true
		}
	}
	return "", "", false
}

// switchValue hides the IsBoolFlag method of a value, which makes pflag print "[=true|false]" after a flag.
type switchValue struct{ pflag.Value }

// ShortenSwitches makes the usage of a command show its boolean flags without a value. Call it only after parsing.
func ShortenSwitches(cmd *cobra.Command) {
	for _, flags := range []*pflag.FlagSet{cmd.LocalFlags(), cmd.InheritedFlags()} {
		flags.VisitAll(func(f *pflag.Flag) {
			if f.Value.Type() == "bool" {
				f.Value = switchValue{f.Value}
			}
		})
	}
}

// wrapHelp makes the help of all commands fit a terminal. A pipe gets the text as it is written.
func wrapHelp(root *cobra.Command) {
	defaultHelp := new(cobra.Command).HelpFunc()
	root.SetHelpFunc(func(cmd *cobra.Command, args []string) {
		out := cmd.OutOrStdout()
		var text strings.Builder
		cmd.SetOut(&text)
		defaultHelp(cmd, args)
		cmd.SetOut(out)
		_, _ = io.WriteString(out, wrappedHelp(text.String(), render.ScreenOf(out))) // cobra takes no error from help
	})
}

// wrappedHelp wraps the paragraphs and the definitions of a help text. Examples stay whole, so that they can be copied.
func wrappedHelp(text string, screen render.Screen) string {
	if !screen.Terminal() {
		return text
	}
	var wrapped []string
	examples := false
	for rest := strings.Split(text, "\n"); len(rest) > 0; {
		item := rest[:itemLength(rest)]
		rest = rest[len(item):]
		if isProse(item[0]) {
			examples = item[0] == "Examples:"
		}
		tooWide := slices.ContainsFunc(item, func(line string) bool { return render.Width(line) > screen.Width })
		if tooWide && !examples {
			item = wrapItem(item, screen.Width)
		}
		wrapped = append(wrapped, item...)
	}
	return strings.Join(wrapped, "\n")
}

func isProse(line string) bool { return line != "" && line[0] != ' ' && line[0] != '\t' }

// itemLength returns the number of lines of the first paragraph or definition, or 1 for any other line.
func itemLength(lines []string) int {
	continues := func(string) bool { return false }
	if isProse(lines[0]) {
		continues = isProse
	} else if term, _, ok := definition(lines[0]); ok {
		continues = func(line string) bool { return strings.HasPrefix(line, strings.Repeat(" ", render.Width(term))) }
	}
	length := 1
	for length < len(lines) && continues(lines[length]) {
		length++
	}
	return length
}

func wrapItem(lines []string, width int) []string {
	joined := func(lines ...string) string { return strings.Join(strings.Fields(strings.Join(lines, " ")), " ") }
	if isProse(lines[0]) {
		return render.Wrap(joined(lines...), "", width)
	}
	term, description, ok := definition(lines[0])
	if !ok {
		return lines
	}
	description = joined(description, joined(lines[1:]...))
	indent := strings.Repeat(" ", render.Width(term))
	if width-len(indent) < narrowestDescription {
		return append([]string{strings.TrimRight(term, " ")}, render.Wrap(description, belowTerm, width)...)
	}
	lines = render.Wrap(description, indent, width)
	lines[0] = term + lines[0][len(indent):]
	return lines
}
