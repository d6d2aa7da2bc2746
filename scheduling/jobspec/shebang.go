package jobspec

import (
	"fmt"
	"hash/crc32"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// followShebang makes a shell task run the interpreter of its #! line, unless the task or its job sets shell. Even an
// empty shell counts, which is how an exported job keeps a line that was ignored when the job was applied.
//
// The result uses only attributes that every release understands, so nodes need not know the rule, and a plan shows its
// effect. Applying the rule to its own result changes nothing.
func (f *taskBlock) followShebang(task *model.Task) {
	words := input.Shebang(task.Command)
	if words == nil || !task.DriverKind().Shell || task.Shell != "" {
		return
	}
	if _, given := f.value("shell"); given {
		return
	}
	script := strings.TrimLeft(task.Command, " \t\r\n\uFEFF")
	interpreter, options := words[0], slices.DeleteFunc(words[1:], func(word string) bool { return word == "-" || word == "--" })
	if !model.IsShell(interpreter) || !areSetOptions(options) {
		task.Command = passToInterpreter(input.Shebang(script), script)
		return
	}
	if interpreter != model.DefaultShell {
		task.Shell = interpreter
	}
	if len(options) > 0 { // The #! line becomes a comment on the same line, so the line numbers stay.
		task.Command = "set " + strings.Join(options, " ") + " " + script
	}
}

// areSetOptions reports whether the command "set" accepts the options of a shell, such as "-eu" or "-o pipefail".
func areSetOptions(options []string) bool {
	for i := 0; i < len(options); i++ {
		letters, isOption := strings.CutPrefix(options[i], "-")
		if !isOption || strings.Trim(letters, "aCEefTuvxo") != "" {
			return false
		}
		if strings.Contains(letters, "o") {
			i++
			if i == len(options) || input.ShellWords(options[i]) != options[i] {
				return false
			}
		}
	}
	return true
}

// passToInterpreter returns shell code that replaces the shell with an interpreter, and gives it the script as a file.
func passToInterpreter(interpreter []string, script string) string {
	end := "END_OF_SCRIPT"
	if strings.Contains(script, end) {
		end += fmt.Sprintf("_%08X", crc32.ChecksumIEEE([]byte(script)))
	}
	file := " /dev/fd/3 3"
	if name := path.Base(interpreter[0]); strings.HasPrefix(name, "node") || strings.HasPrefix(name, "php") {
		file = " " // These cannot open a pipe by its name, and read the whole script from standard input instead.
	}
	return "exec " + input.ShellWords(interpreter...) + file + "<<'" + end + "'\n" + strings.TrimSuffix(script, "\n") + "\n" + end + "\n"
}
