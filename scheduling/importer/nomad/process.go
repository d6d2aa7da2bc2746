package nomad

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

var (
	shellName = lazyregexp.New(`^[A-Za-z_]\w*$`)
	// lateVariables are set by the start script. It needs the node's PATH itself, and rota sets the others for the
	// task's user, whatever env says.
	lateVariables = []string{"PATH", "HOME", "LOGNAME", "SHELL", "USER"}
)

// onNode returns the absolute form of a path that is relative to the allocation directory.
func onNode(name string) draft.Text {
	return draft.Join(draft.Variable("ROTA_FILES_DIR"), draft.Plain("/"+name))
}

// process converts a task of the drivers raw_exec and exec. A start script creates Nomad's directories and fills in the
// values that only the node knows, and then replaces itself with the program.
func (t *taskReader) process() {
	dir := t.task.Name
	t.shell, t.holder = &draft.Shell{}, &t.task
	t.shell.Line("mkdir -p alloc/data alloc/logs alloc/tmp %[1]s/local %[1]s/secrets %[1]s/tmp", draft.Plain(dir))
	t.isolation()
	t.variables(onNode("alloc"), onNode(dir+"/local"), onNode(dir+"/secrets"))
	t.templates()
	argv := t.arguments("command", "args")
	if command := t.config.Get("command"); command == nil || len(command.Children) > 0 || len(argv) == 0 {
		t.note(t.node, draft.LeftOut, "the task has no command, or its command is not a string")
		return
	}
	workDir := t.arguments("work_dir")
	argv[0] = t.program(argv[0], len(workDir) > 0)
	t.shell.Line("cd %s", append(workDir, draft.Plain("./"+dir))[0])
	var assignments []draft.Text
	for _, name := range slices.Sorted(maps.Keys(t.task.Env)) {
		// A shell may drop variables whose names it cannot use.
		if value := t.task.Env[name]; value.Refers("$") || slices.Contains(lateVariables, name) || !shellName().MatchString(name) {
			assignments = append(assignments, draft.Join(draft.Plain(name+"="), value))
			delete(t.task.Env, name)
		}
	}
	t.shell.Install(&t.task, t.shell.Exec(assignments, argv)...)
}

// isolation handles the differences between the two drivers.
func (t *taskReader) isolation() {
	if t.node.String("driver") == "exec" {
		t.task.User = cmp.Or(t.task.User, "nobody")
		t.shell.Line("ln -sfn ../alloc %s/alloc", draft.Plain(t.task.Name))
		t.note(t.node, draft.Warning, "the exec driver ran the task in a chroot, but it now sees the files of the node, including /tmp")
		return
	}
	if t.task.User == "" {
		t.note(nil, draft.Warning, "raw_exec ran the task as the user of the Nomad client, usually root, but it now runs as rota's default user: import with --user to change that")
	}
	if t.task.Memory > 0 {
		t.note(t.node, draft.Warning, "rota kills a task that exceeds its memory, which raw_exec may not have done")
	}
}

// program finds a relative command where Nomad does: in the local directory, in the task's directory, then in the
// PATH of the node, and not in that of the task.
func (t *taskReader) program(command draft.Text, inOtherDir bool) draft.Text {
	name, isLiteral := command.Literal()
	if !isLiteral || path.IsAbs(name) {
		return command
	}
	for _, file := range []string{path.Join(t.task.Name, "local", name), path.Join(t.task.Name, name)} {
		if t.rendered[file] {
			return onNode(file)
		}
	}
	if inOtherDir && strings.Contains(name, "/") {
		return onNode(path.Join(t.task.Name, name))
	}
	if t.task.Env["PATH"] != nil && !strings.Contains(name, "/") {
		t.shell.Line("rota_program=$(command -v %s) || rota_program=%[1]s", command)
		return draft.Variable("rota_program")
	}
	return command
}
