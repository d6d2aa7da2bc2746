package nomad

import (
	"cmp"
	"io/fs"
	"path"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

var (
	// simpleAction matches the inside of an action that is a comment or reads a variable.
	simpleAction = lazyregexp.New(`(?s)^(-\s)?\s*(?:env\s+["` + "`" + `]([\w.-]+)["` + "`" + `]|/\*.*\*/)\s*?(\s-)?$`)
	// marker stands for an env action in a parsed template.
	marker = lazyregexp.New("\x00[^\x00]*\x00")
	// envLine matches a line of an env template, unless it has escapes or quotes inside its value.
	envLine     = lazyregexp.New(`^(?:export\s+)?([A-Za-z_][\w.]*)\s*=\s*(?:"([^"\\]*)"|'([^']*)'|([^"'\\#]*?))(?:\s+#.*)?$`)
	permissions = lazyregexp.New(`^0?([0-7]{3})$`)
)

// templates converts the templates that need neither Consul, Vault nor Nomad's own data.
func (t *taskReader) templates() {
	templates := t.node.List("template", "Templates")
	if len(templates) >= model.MaxFiles {
		t.note(t.node, draft.LeftOut, "the task has %d templates or more: install the files on the nodes", model.MaxFiles)
		return
	}
	for _, template := range templates {
		destination := template.String("destination", "DestPath")
		text, problem := parseTemplate(template)
		name, inside := t.destination(destination)
		if problem == "" && !inside {
			problem = "is outside the directories of the task"
		}
		if problem != "" {
			t.note(template, draft.Paused, "the template for %q %s: write its result in a file block or in env", destination, problem)
			continue
		}
		if template.Bool(false, "env", "Envvars") {
			t.envTemplate(template, text)
		}
		t.writeTemplate(template, name, t.render(template, text))
	}
	t.node.Skip("template", "Templates")
}

// parseTemplate returns the text of a template with a marker for each env action, or the reason why it has no such form.
func parseTemplate(template *tree.Node) (text, problem string) {
	rest := template.String("data", "EmbeddedTmpl")
	left, right := cmp.Or(template.String("left_delimiter", "LeftDelim"), "{{"), cmp.Or(template.String("right_delimiter", "RightDelim"), "}}")
	if source := template.String("source", "SourcePath"); source != "" {
		return "", "is read from " + source
	} else if strings.Contains(rest, "\x00") {
		return "", "contains a NUL byte"
	}
	const space = " \t\r\n"
	var b strings.Builder
	for {
		before, after, found := strings.Cut(rest, left)
		if !found {
			return b.String() + rest, ""
		}
		action, after, closed := strings.Cut(after, right)
		match := simpleAction().FindStringSubmatch(action)
		if match == nil || !closed {
			// Only the first word is shown, because the rest may be a credential.
			return "", "uses " + left + " " + append(strings.Fields(strings.TrimPrefix(action, "-")), "")[0] + " … " + right + ", which rota cannot evaluate"
		}
		if match[1] != "" {
			before = strings.TrimRight(before, space)
		}
		if rest = after; match[3] != "" {
			rest = strings.TrimLeft(rest, space)
		}
		if b.WriteString(before); match[2] != "" {
			b.WriteString("\x00" + match[2] + "\x00")
		}
	}
}

// render replaces the markers of a parsed template.
func (t *taskReader) render(template *tree.Node, text string) draft.Text {
	out := t.job.Expand(text, marker(), func(match string) (draft.Text, bool) {
		name := strings.Trim(match, "\x00")
		value, known := t.lookUp(name)
		if !known && !strings.HasPrefix(name, "NOMAD_META_") { // a key that meta lacks is empty in Nomad too
			t.note(template, draft.Paused, "a template reads %s, which is not set in the job: add its value", name)
		}
		return value, true
	})
	t.checkUses(out)
	return out
}

// destination returns the path of a template relative to the allocation directory, and whether it stays inside.
func (t *taskReader) destination(text string) (name string, inside bool) {
	name = strings.NewReplacer("${NOMAD_TASK_DIR}", "local", "${NOMAD_SECRETS_DIR}", "secrets", "${NOMAD_ALLOC_DIR}", "../alloc").Replace(text)
	if rest, found := strings.CutPrefix(path.Clean("/"+name), "/alloc/"); found && t.node.String("driver") != "raw_exec" {
		name = "../alloc/" + rest // the shared directory is mounted there
	}
	name, isLiteral := t.job.Expand(name, interpolation(), t.interpolate).Literal()
	name = path.Join(t.task.Name, name)
	return name, isLiteral && fs.ValidPath(name) && (strings.HasPrefix(name, t.task.Name+"/") || strings.HasPrefix(name, "alloc/"))
}

// writeTemplate stores a constant text as a file. The start script writes a text that depends on the run or the node.
func (t *taskReader) writeTemplate(template *tree.Node, name string, content draft.Text) {
	t.rendered[name] = true
	text, isLiteral := content.Literal()
	mode, wanted := "644", "644"
	if isLiteral {
		t.holder.SetFile(name, text)
	} else {
		t.shell.Line("mkdir -p %[1]s\nrm -f %[3]s\nprintf %%s %[2]s >%[3]s", draft.Plain(path.Dir(name)), content, draft.Plain(name))
	}
	if strings.HasPrefix(content[0], "#!") { // Nomad makes the command executable, whatever perms says
		if wanted = "755"; isLiteral {
			mode = wanted
		}
	}
	if match := permissions().FindStringSubmatch(template.String("perms")); match != nil && match[1] != "644" {
		wanted = match[1]
	}
	if wanted != mode {
		t.shell.Line("chmod %s %s", draft.Plain(wanted), draft.Plain(name))
	}
	if template.Int(0, "uid") > 0 || template.Int(0, "gid") > 0 {
		t.note(template, draft.Paused, "the file %s now belongs to the task's user instead of uid and gid: check that the program can read it", name)
	}
}

// envTemplate sets the variables of a template with env = true. They take precedence over the env block.
func (t *taskReader) envTemplate(template *tree.Node, text string) {
	env := map[string]draft.Text{}
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		match := envLine().FindStringSubmatch(line)
		if match == nil || len(env) == maxVariables {
			t.note(template, draft.Paused, "a line of an env template is not a plain NAME=VALUE: add the remaining variables to env")
			break
		}
		env[match[1]] = t.render(template, match[2]+match[3]+match[4])
	}
	for name, value := range env {
		t.set(name, value)
	}
}
