package jobspec

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// runRoots are the first words of references to a run.
var runRoots = []string{"run", "shard", "node", "params", "tasks"}

// runTexts are the attributes of a task that may hold references to a run.
var runTexts = append(model.TaskTexts(model.TakesReferences), "items_file", "items_command")

const (
	referenceNotAllowed  = "Reference not allowed"
	invalidReference     = "Invalid reference"
	whereReferencesStand = "Such a value can be used in a task's command, args, dir, url, body, image, volumes, when, time and message, " +
		"and in the values of env, query, headers and params."
)

// runRefs says which deferred values the attributes of a block may hold, and collects their references.
type runRefs struct {
	refs []runRef
	// texts are the attributes that may hold deferred values, attribute the one that is evaluated.
	texts     []string
	attribute string
	// onlySecrets is set if there is no run to refer to, and onlyPlain if nothing can evaluate an expression.
	onlySecrets, onlyPlain bool
	// anywhere is set for a value that is checked later, where it is used.
	anywhere bool
	// escape gives a text the form in which it stands for itself.
	escape func(string) string
}

// runRef is a reference to a run, and where it stands.
type runRef struct {
	name      string // as the spec spells it
	attribute string
	at        hcl.Range
}

func (r *runRefs) takesSecrets() bool {
	return r.anywhere || r.onlySecrets || slices.Contains(secretTexts, r.attribute)
}

// note records a reference of the current attribute, unless it is already recorded. first is the index of that
// attribute's first reference.
func (r *runRefs) note(ref runRef, first int) {
	const recent = 64 // an attribute seldom has more, and a repeated report does no harm
	same := func(known runRef) bool { return known.name == ref.name }
	if !isSecret(ref.name) && !slices.ContainsFunc(r.refs[max(first, len(r.refs)-recent):], same) {
		r.refs = append(r.refs, runRef{ref.name, r.attribute, ref.at})
	}
}

// runReference puts a mark in place of a reference to a run.
func (p *preparer) runReference(n *hclsyntax.ScopeTraversalExpr) hclsyntax.Expression {
	name, ok := expr.ReferenceName(n.Traversal)
	switch {
	case p.refs == nil || p.refs.onlySecrets:
		stop(n.SrcRange, referenceNotAllowed, "%s", onlyAtRunTime(name, whereReferencesStand))
	case !ok:
		stop(n.SrcRange, "Unknown reference", "This is not a valid reference to a run: write names separated by dots, such as run.id or params.day. "+
			"To read JSON, use jsondecode first.")
	case !isIncomplete(name): // it is checked even in a branch that is not chosen
		p.refs.refs = append(p.refs.refs, runRef{name, p.refs.attribute, n.SrcRange})
	}
	p.mayDefer = true
	return &hclsyntax.LiteralValueExpr{Val: p.env.markReference(name, n.SrcRange), SrcRange: n.SrcRange}
}

// speller gives the strings of one attribute the form that they have in a spec.
type speller struct {
	*runRefs
	marks *marks
	// at is where the attribute's value stands, and first the index of its first reference.
	at    hcl.Range
	first int
	// summary and problem describe the first thing that is wrong.
	summary, problem string
}

func (s *speller) refuse(summary, problem string) {
	if s.problem == "" {
		s.summary, s.problem = summary, problem
	}
}

func (s *speller) text(text string) string {
	var b strings.Builder
	for _, p := range s.marks.split(text) {
		if b.WriteString(s.escape(p.text)); p.value == nil {
			break
		}
		if strings.HasSuffix(p.text, "$") {
			s.refuse(invalidReference, fmt.Sprintf("A $ cannot come directly before ${%s}, because it would turn the reference into plain text.%s", p.value.describe(), dollarHint(p.value)))
		}
		b.WriteString("${" + s.reference(p) + "}")
	}
	return b.String()
}

// dollarHint says how to put a $ before a value. A secret cannot be the argument of a function, so there is no way for it.
func dollarHint(d *deferred) string {
	if d.hasSecret() {
		return ""
	}
	return ` Write join("$", ["PREFIX", VALUE]) instead.`
}

// reference checks a deferred value, and returns the name by which a text refers to it.
func (s *speller) reference(p piece) string {
	switch d := p.value; {
	case d.hasSecret() && !s.takesSecrets():
		s.refuse(secretNotAllowed, whereSecretsStand)
	case s.onlySecrets && !isSecret(d.name):
		s.refuse(referenceNotAllowed, onlyAtRunTime(d.describe(), whereReferencesStand))
	case s.onlyPlain && d.name == "":
		s.refuse(referenceNotAllowed, `notify "job" accepts only plain references, not expressions. Compute the value in the job that it starts, `+
			`or call that job from a task with driver = "job".`)
	}
	for _, ref := range p.value.refs {
		if ref.at.Filename != s.at.Filename || !s.at.Overlaps(ref.at) { // it came through a local value or an iterator
			ref.at = s.at
		}
		s.note(ref, s.first)
	}
	if p.value.name != "" {
		return p.value.name
	}
	return model.ExprName(p.index)
}

// value spells the strings within a value.
func (s *speller) value(v cty.Value) cty.Value {
	switch t := v.Type(); {
	case v.IsNull():
	case t == cty.String:
		return cty.StringVal(s.text(v.AsString()))
	case isList(v):
		elements := v.AsValueSlice()
		for i := range elements {
			elements[i] = s.value(elements[i])
		}
		return cty.TupleVal(elements)
	case t.IsObjectType(), t.IsMapType():
		elements := make(map[string]cty.Value, v.LengthInt())
		for it := v.ElementIterator(); it.Next(); {
			key, element := it.Element()
			elements[key.AsString()] = s.value(element)
		}
		return cty.ObjectVal(elements)
	}
	return v
}

// runValue evaluates an attribute that may hold deferred values.
func (f *fields) runValue(name string, source hcl.Expression) (cty.Value, bool) {
	s := &speller{runRefs: f.refs, marks: &f.env.marks, at: source.Range(), first: len(f.refs.refs)}
	f.refs.attribute = name
	v, ok := f.env.evaluate(source, f.scope, f.refs)
	if !ok {
		return v, false
	}
	if v = s.value(v); s.problem != "" {
		f.report.errorf(source.Range(), s.summary, "%s", s.problem)
		return v, false
	}
	return v, true
}

// checkReferences reports invalid references at their own positions. Unlike validation, it also sees those in branches
// that were not chosen. It is called after the whole job has been read.
func (j *jobBlock) checkReferences() {
	var distant []string
	for i, f := range j.tasks {
		for _, ref := range f.refs.refs {
			if other, ok := model.TaskReference(ref.name); ok && !slices.Contains(j.spec.Tasks[i].DependsOn, other) {
				distant = append(distant, other)
			}
		}
	}
	tasks := make(map[string]*model.Task, len(j.spec.Tasks))
	for i := range j.spec.Tasks {
		tasks[j.spec.Tasks[i].Name] = &j.spec.Tasks[i]
	}
	endings := model.NewEndings(&j.spec, distant)
	check := func(f *fields, task *model.Task, ref runRef) (valid bool) {
		_, isParam := model.ParamReference(ref.name)
		problem := j.spec.ReferenceProblem(ref.name, task, tasks, endings)
		if problem == "" || isParam && j.failed["param"] {
			return true
		}
		f.errorAt(ref.attribute, ref.at, "Unknown reference", "%s.%s", problem, j.suggestReference(ref.name, tasks))
		return false
	}
	for _, ref := range j.refs.refs { // those in the job's env, which each task inherits
		if !check(j.fields, nil, ref) {
			for _, f := range j.tasks {
				f.fail("env")
			}
		}
	}
	for i, f := range j.tasks {
		for _, ref := range f.refs.refs {
			if !f.lists && !check(f.fields, &j.spec.Tasks[i], ref) && strings.HasPrefix(ref.attribute, "items_") {
				f.fail("command", "args") // these stand for it in the task that lists
			}
		}
	}
}

// suggestReference proposes a correction for a misspelled reference.
func (j *jobBlock) suggestReference(name string, tasks map[string]*model.Task) string {
	if param, ok := model.ParamReference(name); ok {
		var names []string
		for _, p := range j.spec.Params {
			names = append(names, p.Name)
		}
		return input.Suggest(param, names)
	}
	if strings.HasPrefix(name, "tasks.") && slices.Contains([]string{".status", ".state", ".result", ".outcome", ".failed"}, path.Ext(name)) {
		return " " + useRunIf
	}
	if other, ok := model.TaskReference(name); ok && tasks[other] == nil {
		return input.Suggest(other, slices.Sorted(maps.Keys(tasks)))
	}
	return input.Suggest(name, model.ReferenceForms(""))
}
