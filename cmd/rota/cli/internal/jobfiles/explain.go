package jobfiles

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mitchellh/go-wordwrap"
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/language/joblang"
)

func explainCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "explain [TOPIC]",
		Short: "Describe a block, attribute or function of job files",
		Long: `Describe a part of the language of job files: its type, its default, its allowed values, an
example, and its names in other tools. The command needs no cluster.

TOPIC is a path such as job.task.retry, the end of a path, a function, a reference such as
run.time, or a name that another tool uses. "functions" and "references" list those. Without a
topic, the command lists the top-level blocks.`,
		Example: `  rota explain job.task.retry
  rota explain depends_on
  rota explain trigger_rule
  rota explain functions`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: completeTopic,
		RunE: func(cmd *cobra.Command, args []string) error {
			e, err := findTopic(strings.Join(args, ""))
			if err != nil {
				return err
			}
			return a.Show(cmd, e, func(w *app.Output) { writeEntry(w, e) })
		},
	}
}

// findTopic returns the entry of a topic. If the topic stands for several, they are the children of the result.
func findTopic(topic string) (*joblang.Entry, error) {
	switch topic {
	case "":
		return joblang.File(), nil
	case "functions":
		return &joblang.Entry{Summary: "An expression can call these functions.", Children: joblang.Functions()}, nil
	case "references":
		return &joblang.Entry{Summary: "A task can refer to these values of its run.", Children: joblang.References()}, nil
	}
	if e := joblang.Find(topic); e != nil {
		return e, nil
	}
	found := joblang.Search(topic)
	if len(found) == 1 {
		return found[0], nil
	}
	if len(found) > 1 {
		return &joblang.Entry{Summary: fmt.Sprintf("%q can mean any of these.", topic), Children: found}, nil
	}
	return nil, fmt.Errorf("job files have no %q.%s", topic, adviceFor(topic))
}

// adviceFor returns the sentences that follow the error for an unknown topic.
func adviceFor(topic string) string {
	name := topic[strings.LastIndexByte(topic, '.')+1:]
	blocks := []*joblang.Entry{joblang.Find("job.task"), joblang.Find("job"), joblang.File()}
	if named := joblang.Search(strings.TrimSuffix(topic, "."+name)); len(named) > 0 {
		blocks = named[:1]
	}
	var names []string
	for _, block := range blocks {
		if hint, _ := block.Hint(name); hint != "" {
			return " " + hint
		}
		for _, child := range block.Children {
			names = append(names, child.Name)
		}
	}
	return cmp.Or(input.Suggest(name, names), ` "rota explain" lists the blocks.`)
}

func writeEntry(w *app.Output, e *joblang.Entry) {
	width := min(cmp.Or(w.Screen.Width, 100), 120)
	if e.Name != "" {
		fmt.Fprintf(w, "%s\n\n", e.Path())
	}
	writeWrapped(w, "", e.Summary, width)
	if e.Name != "" {
		w.WriteString("\n")
		for _, fact := range e.Facts() {
			writeWrapped(w, fmt.Sprintf("%-16s", fact.Name+":"), fact.Value, width)
		}
	}
	if e.Name != "" && e.Example != "" {
		fmt.Fprintf(w, "\nExample:\n  %s\n", strings.ReplaceAll(e.Example, "\n", "\n  "))
	}
	writeChildren(w, e, width)
}

func writeChildren(w *app.Output, e *joblang.Entry, width int) {
	children := e.Accepted("")
	if len(children) == 0 {
		return
	}
	title := func(child *joblang.Entry) string {
		switch {
		case e.Name == "" && e != joblang.File():
			return child.Path()
		case child.IsBlock():
			return child.Name + " { }"
		}
		return child.Name
	}
	longest := title(slices.MaxFunc(children, func(a, b *joblang.Entry) int { return len(title(a)) - len(title(b)) }))
	w.WriteString("\n")
	for _, child := range children {
		text := child.Summary
		if len(child.OnlyFor) > 0 {
			text += " Only for " + strings.Join(child.OnlyFor, ", ") + "."
		}
		if child.Required {
			text += " Required."
		} else if child.Default != "" {
			text += " Default: " + child.Default + "."
		}
		writeWrapped(w, fmt.Sprintf("  %-*s  ", len(longest), title(child)), text, width)
	}
}

// writeWrapped writes a prefix and a text, whose further lines begin below its first.
func writeWrapped(w *app.Output, prefix, text string, width int) {
	const narrowest = 30
	wrapped := wordwrap.WrapString(text, uint(max(width-len(prefix), narrowest))) //nolint:gosec // It is positive.
	w.WriteString(prefix + strings.ReplaceAll(wrapped, "\n", "\n"+strings.Repeat(" ", len(prefix))) + "\n")
}

func completeTopic(_ *cobra.Command, args []string, typed string) (topics []string, _ cobra.ShellCompDirective) {
	block := joblang.File()
	if parent, _, nested := strings.CutLast(typed, "."); nested {
		block = joblang.Find(parent)
	}
	if block != nil && len(args) == 0 {
		for _, child := range block.Accepted("") {
			topics = append(topics, child.Path())
		}
	}
	return topics, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
}
