package jobspec

import (
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/language/joblang"
)

const (
	templateBlock = "task_template"
	// usedBy begins the sentence that names the task for which an error in a template was found.
	usedBy = " The template is used by the task at "
)

// taskTemplate is the syntax of a task_template block. It is evaluated for each use, as if it were a part of that task.
type taskTemplate struct {
	block *hclsyntax.Block
	src   []byte
	// text is the block as written, for the sources of the jobs.
	text string
	// shared is true for a template outside any job.
	shared bool
}

// declareTemplates adds the templates in the body of a file or a job, and returns their names. It checks the names of
// their attributes and blocks, which is all that can be checked without a task.
func (e *env) declareTemplates(src []byte, body *hclsyntax.Body, shared bool) (names []string) {
	for _, block := range blocksOf(body, templateBlock) {
		if len(block.Labels) != 1 {
			continue // the schema of the body reports it
		}
		name := block.Labels[0]
		if first := e.templates[name]; first != nil {
			e.report.errorf(block.DefRange(), "Duplicate task template", "There is already a task template %q, at %s. Rename one of them.", name, place(first.block.DefRange()))
			continue
		}
		if len(e.templates) >= maxDeclared {
			e.report.errorf(block.DefRange(), "Too many task templates", "Use at most %d task templates in one call.", maxDeclared)
			break
		}
		e.templates[name], names = &taskTemplate{block, src, sourceOf(src, block.AsHCLBlock()).Text, shared}, append(names, name)
		e.report.distinct = true
		static := *block.Body
		static.Blocks = slices.DeleteFunc(slices.Clone(static.Blocks), func(b *hclsyntax.Block) bool { return b.Type == dynamicType })
		if f := openBody(e, e.root, src, joblang.Find("job.task"), &static, block.DefRange()); f.has("use") {
			f.errorf("use", "Nested task template", "A template cannot use another template. Put the values that they share into a locals block.")
		}
	}
	return names
}

// useTemplate adds the content of the template that a task names to the task's own content.
func (j *jobBlock) useTemplate(f *fields) {
	name, given := f.givenText("use")
	t := f.env.templates[name]
	if given && t == nil {
		f.errorf("use", "Unknown task template", "There is no task template named %q. Declare it with: task_template %[1]q { … }.%s", name, input.Suggest(name, sortedKeys(f.env.templates)))
	} else if given && !t.afford(f) {
		f.fail("use")
	}
	if f.failed["use"] {
		f.fail("driver") // the attributes that the task needs are unknown
	}
	if !given || f.failed["use"] {
		return
	}
	if t.shared && !slices.Contains(j.templates, t) {
		j.templates = append(j.templates, t)
	}
	f.template = openBody(f.env, f.scope, t.src, f.lang, t.block.Body, t.block.Range())
	f.template.refs = f.refs
	f.fail(sortedKeys(f.template.failed)...)
	f.inheritAttributes()
	f.inheritBlocks()
}

// afford charges one use of the template like one turn of a dynamic block, and reports whether the limits allow it.
func (t *taskTemplate) afford(task *fields) bool {
	text := t.block.Range()
	return task.env.charge(turnCost(text.End.Byte-text.Start.Byte), task.at("use")) && task.env.countGenerated(staticBlocks(t.block.Body), task.at("use"))
}

func (f *fields) inheritAttributes() {
	hasPool := f.has("pool") || f.has("pools")
	for name, attr := range f.template.attrs {
		switch own := f.attrs[name]; {
		case own != nil && hcl.ExprAsKeyword(own.Expr) == "null":
			delete(f.attrs, name)
		case own != nil, hasPool && (name == "pool" || name == "pools"):
		default:
			f.attrs[name] = attr
		}
	}
}

// inheritBlocks puts the template's blocks before the task's, except for those that the task replaces.
func (f *fields) inheritBlocks() {
	key := func(b *hcl.Block) string { return b.Type + " " + strings.Join(b.Labels, " ") }
	replaced := map[string]bool{}
	for _, own := range f.blocks {
		replaced[key(own)] = !slices.Contains([]string{"constraint", "affinity", "spread", "notify"}, own.Type)
	}
	f.blocks = append(slices.DeleteFunc(f.template.blocks, func(b *hcl.Block) bool { return replaced[key(b)] }), f.blocks...)
}

// mergedTable reads a map of a task, which adds to that of its template. A key whose value is null is removed.
func (f *fields) mergedTable(name string) map[string]string {
	if f.template == nil || !f.has(name) || f.inTemplate(f.at(name)) {
		return f.table(name)
	}
	own, removed := f.tableWithNulls(name)
	merged := f.template.table(name)
	canonical := func(key string) string {
		if name == "headers" {
			return strings.ToLower(key)
		}
		return key
	}
	replaced := map[string]bool{}
	for _, key := range slices.AppendSeq(removed, maps.Keys(own)) {
		replaced[canonical(key)] = true
	}
	maps.DeleteFunc(merged, func(key, _ string) bool { return replaced[canonical(key)] })
	if len(merged) == 0 {
		return own
	}
	maps.Copy(merged, own)
	return merged
}

// inTemplate reports whether a place is inside the template that the task uses.
func (f *fields) inTemplate(at hcl.Range) bool {
	return f.template != nil && f.template.header.Overlaps(at)
}

// nameTask names the task in those diagnostics, from the given index on, that point into its template.
func (f *fields) nameTask(from int) {
	for _, d := range f.report.diags[from:] {
		if f.inTemplate(subject(d)) && !strings.Contains(d.Detail, usedBy) {
			d.Detail += usedBy + place(f.header) + "."
		}
	}
}
