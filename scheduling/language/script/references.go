package script

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A template is a script in which each reference has been replaced by the expansion of a variable.
type template struct {
	task  *model.Task
	shell string
	code  string
	// uses is sorted by position.
	uses []use
	// env maps the names of the variables to their references.
	env map[string]string
}

// A use is one occurrence of a reference.
type use struct {
	reference string
	// start and end are the offsets of the variable's expansion in the code.
	start, end int
	// ancestors lists the nodes from the root of the syntax tree to the innermost one that contains the use. That is its
	// own expansion, a string in single quotes, a comment, or a redirection with a quoted here-document.
	ancestors []syntax.Node
}

// newTemplate replaces the references in the script of a valid task, and finds them in the syntax tree.
func newTemplate(task *model.Task) (*template, error) {
	text, interpreter := task.Script()
	spans, err := model.ScanText(text)
	if err != nil {
		return nil, err
	}
	t := &template{task: task, shell: path.Base(interpreter[0]), env: map[string]string{}}
	var code strings.Builder
	variables, number := map[string]string{}, 0
	for _, span := range spans {
		if !span.Ref {
			code.WriteString(span.Text)
			continue
		}
		if variables[span.Text] == "" {
			for isTaken := true; isTaken; { // a job that was stored during an upgrade to 0.6.0 has such names in Env
				number++
				variables[span.Text] = fmt.Sprintf("ROTA_VALUE_%d", number)
				_, isTaken = task.Env[variables[span.Text]]
			}
			t.env[variables[span.Text]] = "${" + span.Text + "}"
		}
		// With the question mark, a script that has lost its environment, as under sudo, fails instead of using empty text.
		expansion := "${" + variables[span.Text] + "?}"
		t.uses = append(t.uses, use{reference: span.Text, start: code.Len(), end: code.Len() + len(expansion)})
		code.WriteString(expansion)
	}
	t.code = code.String()
	if !model.IsShell(t.shell) {
		return nil, fmt.Errorf("a script for %s cannot contain a reference such as %s: %s", model.Clip(t.shell, 64), t.shown(&t.uses[0]), t.useEnv(&t.uses[0]))
	}
	return t, t.locate()
}

// locate parses the code, and sets the ancestors of each use.
func (t *template) locate() error {
	language := syntax.LangBash
	if t.shell == "zsh" {
		language = syntax.LangZsh
	}
	file, err := Parse(t.code, language)
	if errors.Is(err, errUnclosed) {
		return err
	}
	if err != nil {
		return fmt.Errorf("rota cannot parse the script (%w), and so cannot quote %s in it: if the script is right, %s", err, t.shown(&t.uses[0]), t.useEnv(&t.uses[0]))
	}
	walk(file, func(ancestors []syntax.Node) {
		for _, u := range t.usesOf(ancestors[len(ancestors)-1]) {
			u.ancestors = slices.Clone(ancestors)
		}
	})
	for i := range t.uses {
		if u := &t.uses[i]; u.ancestors == nil {
			return t.errorAt(u, "follows a backslash or is in a place that cannot have a variable: "+t.useEnv(u))
		}
	}
	return nil
}

// usesOf returns the uses for which a node is the innermost ancestor.
func (t *template) usesOf(node syntax.Node) (uses []*use) {
	from, to := 0, 0
	switch node := node.(type) {
	case *syntax.ParamExp:
		from, to = start(node), start(node)+1
	case *syntax.SglQuoted, *syntax.Comment:
		from, to = start(node), end(node)
	case *syntax.Redirect:
		if node.Hdoc != nil && strings.ContainsAny(t.source(node.Word), `'"\`) {
			from, to = start(node.Hdoc), end(node.Hdoc)
		}
	}
	i, _ := slices.BinarySearchFunc(t.uses, from, func(u use, offset int) int { return u.start - offset })
	for ; i < len(t.uses) && t.uses[i].start < to; i++ {
		uses = append(uses, &t.uses[i])
	}
	return uses
}

func (t *template) source(node syntax.Node) string {
	to := min(end(node), len(t.code))
	return t.code[min(start(node), to):to]
}

// ancestor returns the node that is the given number of levels above the innermost one, or nil.
func (u *use) ancestor(levels int) syntax.Node {
	if levels >= len(u.ancestors) {
		return nil
	}
	return u.ancestors[len(u.ancestors)-1-levels]
}

// enclosing returns the ancestors of the use within its statement, beginning with that statement.
func (u *use) enclosing() []syntax.Node {
	for i, node := range slices.Backward(u.ancestors) {
		if _, ok := node.(*syntax.Stmt); ok {
			return u.ancestors[i:]
		}
	}
	return nil
}

func (u *use) isIn(node syntax.Node) bool { return node != nil && slices.Contains(u.ancestors, node) }

// shown returns a reference as its author wrote it.
func (t *template) shown(u *use) string {
	return model.ClipWhole(t.task.Show("${"+u.reference+"}"), 80)
}

func (t *template) errorAt(u *use, problem string) error {
	return fmt.Errorf("%s on line %d of the script %s", t.shown(u), 1+strings.Count(t.code[:u.start], "\n"), problem)
}

// useEnv returns the advice to pass a value in the environment.
func (t *template) useEnv(u *use) string {
	source := u.reference
	if t.task.Expr(source) != nil {
		source = "…"
	}
	return "pass the value in env, as in env = { VALUE = " + source + " }, and read that variable in the script"
}
