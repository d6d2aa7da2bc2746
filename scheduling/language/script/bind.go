package script

import (
	"maps"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Bind returns a task whose script reads each of its references from a quoted variable, and whose Env sets those
// variables. It returns the task itself unless its references are [model.ReferencesQuoted].
func Bind(task *model.Task) (*model.Task, error) {
	if task.ScriptReferences != model.ReferencesQuoted || !task.HasScriptReferences() {
		return task, nil
	}
	t, err := newTemplate(task)
	if err == nil {
		err = t.quote()
	}
	if err != nil {
		return nil, err
	}
	bound := task.WithScript(model.EscapeText(t.code))
	bound.ScriptReferences, bound.Env = "", t.environment()
	return bound, nil
}

// environment returns the variables of the task and those of its references.
func (t *template) environment() map[string]string {
	env := maps.Clone(t.env)
	maps.Copy(env, t.task.Env)
	return env
}

// An edit replaces some bytes of the code.
type edit struct {
	at, length int
	text       string
}

// quote changes the code so that the shell expands each use to exactly one value. It then parses the result, and fails
// unless no use needs a further change.
func (t *template) quote() error {
	var edits []edit
	documents := map[*syntax.Redirect]bool{}
	for i := range t.uses {
		u := &t.uses[i]
		if document, ok := u.ancestor(0).(*syntax.Redirect); ok && !documents[document] {
			documents[document] = true
			edits = append(edits, t.unquoteDocument(document)...)
		} else if before, after := t.quotesFor(u); before != "" {
			edits = append(edits, edit{at: u.start, text: before}, edit{at: u.end, text: after})
		}
	}
	if len(edits) > 0 {
		t.apply(edits)
		if err := t.locate(); err != nil {
			return err
		}
	}
	for i := range t.uses {
		if u := &t.uses[i]; !u.needsNoQuotes() {
			return t.errorAt(u, "is in a place where rota cannot quote it: "+t.useEnv(u))
		}
	}
	return nil
}

// needsNoQuotes reports whether the shell already expands a use without splitting its value, or ignores the use.
func (u *use) needsNoQuotes() bool {
	switch u.ancestor(0).(type) {
	case *syntax.Comment:
		return true
	case *syntax.ParamExp:
		_, inQuotes := u.ancestor(1).(*syntax.DblQuoted)
		redirect, _ := u.ancestor(2).(*syntax.Redirect)
		inDocument := redirect != nil && u.ancestor(1) == redirect.Hdoc
		return inQuotes || inDocument || u.isArithmetic() // dash allows no quotes in arithmetic
	}
	return false
}

// quotesFor returns the text to insert before and after a use. Both are empty if quotes do not help.
func (t *template) quotesFor(u *use) (before, after string) {
	if u.needsNoQuotes() {
		return "", ""
	}
	switch node := u.ancestor(0).(type) {
	case *syntax.ParamExp:
		return `"`, `"`
	case *syntax.SglQuoted:
		// In "${NAME:-'text'}", the single quotes are ordinary characters. So is the $ of $'text' for dash.
		if _, inExpansion := u.ancestor(2).(*syntax.ParamExp); inExpansion || node.Dollar && model.MayBeDash(t.shell) {
			return "", ""
		}
		if node.Dollar {
			return `'"`, `"$'`
		}
		return `'"`, `"'`
	}
	return "", ""
}

// quotedDelimiter matches the delimiter of a here-document that is still one word without its quotes.
var quotedDelimiter = lazyregexp.New(`^['"\\](\w[\w.-]*)['"]?$`)

// unquoteDocument makes the shell expand a quoted here-document, and escapes everything in it apart from the uses.
func (t *template) unquoteDocument(document *syntax.Redirect) []edit {
	written := t.source(document.Word)
	delimiter := quotedDelimiter().FindStringSubmatch(written)
	uses := t.usesOf(document)
	inBackquotes := slices.ContainsFunc(uses[0].ancestors, func(node syntax.Node) bool {
		substitution, ok := node.(*syntax.CmdSubst)
		return ok && substitution.Backquotes
	})
	if delimiter == nil || inBackquotes {
		return nil
	}
	edits := []edit{{start(document.Word), len(written), delimiter[1]}}
	for i, c := range []byte(t.source(document.Hdoc)) {
		switch at := start(document.Hdoc) + i; {
		case len(uses) > 0 && at == uses[0].start:
			uses = uses[1:]
		case c == '\\' || c == '$' || c == '`':
			edits = append(edits, edit{at: at, text: `\`})
		}
	}
	return edits
}

// apply changes the code, and moves the uses accordingly. Edits at the same offset keep their order.
func (t *template) apply(edits []edit) {
	slices.SortStableFunc(edits, func(a, b edit) int { return a.at - b.at })
	var code strings.Builder
	copied := 0
	applyUpTo := func(offset int) {
		for ; len(edits) > 0 && edits[0].at <= offset; edits = edits[1:] {
			code.WriteString(t.code[copied:edits[0].at] + edits[0].text)
			copied = edits[0].at + edits[0].length
		}
	}
	for i, u := range t.uses {
		applyUpTo(u.start)
		shift := code.Len() - copied
		t.uses[i] = use{reference: u.reference, start: u.start + shift, end: u.end + shift}
	}
	applyUpTo(len(t.code))
	t.code = code.String() + t.code[copied:]
}
