package kubernetes

import (
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

// template has the parameters of an OpenShift template. A nil template has none.
type template struct {
	values map[string]string
	// missing has the parameters that get a value only when the template is processed.
	missing map[string]bool
}

var (
	parameter = lazyregexp.New(`\$\{\{\w+\}\}|\$\{\w+\}`)
	// helmAction matches an action of Helm, which is valid YAML if it is inside a string.
	helmAction = lazyregexp.New(`\{\{-?\s*(\$?\.(Values|Release|Chart)\b|include\s|tpl\s)`)
)

func readTemplate(node *tree.Node) *template {
	t := &template{values: map[string]string{}, missing: map[string]bool{}}
	for _, p := range node.List("parameters") {
		if name, value := p.String("name"), p.String("value"); value == "" && (p.Bool(false, "required") || p.String("generate") != "") {
			t.missing[name] = true
		} else {
			t.values[name] = value
		}
	}
	return t
}

// text returns the value of a string that is a single parameter, and any other string unchanged.
func (t *template) text(s string) string {
	if t != nil && parameter().FindString(s) == s {
		if value, known := t.values[strings.Trim(s, "${}")]; known {
			return value
		}
	}
	return s
}

// fill replaces the parameters in an object with their defaults, and notes those that have none. It returns the size
// of the result in units of 16 bytes.
func (t *template) fill(job *draft.Job, object *tree.Node) (size int) {
	if t == nil {
		return 0
	}
	noted := map[string]bool{}
	value := func(match string) (draft.Text, bool) {
		name := strings.Trim(match, "${}")
		if t.missing[name] && !noted[name] {
			noted[name] = true
			job.Notef(draft.Paused, `the template parameter %s has no default: import the output of "oc process --local" instead`, name)
		}
		text, known := t.values[name]
		return draft.Plain(text), known
	}
	object.Walk(func(n *tree.Node) {
		n.Key, n.Text = job.Expand(n.Key, parameter(), value)[0], job.Expand(n.Text, parameter(), value)[0]
		size += (len(n.Key) + len(n.Text)) / 16
	})
	if len(t.values) > 0 {
		job.Notef(draft.Warning, `the parameters of the template have their default values: for other values, import the output of "oc process --local"`)
	}
	return size
}
