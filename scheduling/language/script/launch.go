package script

import (
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// A Launch describes how a node starts a script.
type Launch struct {
	// Argv is the command line. If File has a name, the node writes that file and appends its path.
	Argv []string
	File model.File
	// Env lists further variables, as NAME=VALUE.
	Env []string
}

// reportFailure is the trap that names the command at which a script stops. It is one line, because LINENO would count
// further ones, and it hides itself from set -x. proc.Result.ErrorLine recognizes its message.
const reportFailure = `{ _rota_status=$? _rota_pipe=${PIPESTATUS[*]}; if [[ $- == *e* && $BASH_SUBSHELL == 0 ]]; then ` +
	`_rota_detail=${BASH_COMMAND%%$'\n'*}; ` +
	`if [[ $_rota_pipe == *' '* ]]; then _rota_detail="the commands of the pipe ended with $_rota_pipe"; fi; ` +
	`if [[ $_rota_status == 141 ]]; then _rota_detail='a command was stopped because the next one in its pipe, such as head or grep -q, had stopped reading; ` +
	`if that is intended, write set +o pipefail before that line'; fi; ` +
	`echo "rota: line $LINENO of the script failed with status $_rota_status: $_rota_detail" >&3; fi; } 3>&2 2>/dev/null`

// stopInSubstitutions makes -e apply inside $(…), as it does in other shells. Versions of bash before 4.4 lack the option.
const stopInSubstitutions = "shopt -s inherit_errexit 2>/dev/null || :; "

// LaunchOf returns how to start a task of the shell driver whose references have been expanded.
func LaunchOf(job string, task *model.Task) Launch {
	code, interpreter := task.Script()
	launch := Launch{Argv: interpreter}
	// A single command needs no trap. Without one, bash replaces itself with the command, whose signals rota then sees.
	if task.Shell == model.DefaultShell && strings.ContainsAny(strings.TrimSpace(code), "\n;|&") {
		// The trap is on the script's first line, so that the numbers of all lines stay.
		code, launch.Env = stopInSubstitutions+`set -E; trap "$ROTA_ON_ERROR" ERR; `+code, []string{"ROTA_ON_ERROR=" + reportFailure}
	}
	switch {
	case input.Shebang(code) != nil:
		launch.File = model.File{Name: fileName(job, task), Content: code[strings.Index(code, "#!"):]}
	case len(code) > MaxArgument:
		launch.File = model.File{Name: fileName(job, task), Content: code}
	default:
		launch.Argv = append(launch.Argv, "-c", code)
	}
	return launch
}

// fileName returns the name that a script sees in $0. Scripts derive the names of their locks and logs from it.
func fileName(job string, task *model.Task) string {
	const limit = 200
	return model.ClipWhole(job+"-"+task.Name, limit)
}
