package script

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Portable rewrites the scripts of a valid job so that they behave in the same way without [model.FeatureScripts]. Jobs
// can then be applied while some nodes still run the previous release.
//
// It leaves a script that has a value of an operator or of another task. The limits on such values depend on the
// reference being in the script.
func Portable(spec *model.JobSpec) {
	spec.Tasks = slices.Clone(spec.Tasks)
	for i := range spec.Tasks {
		task := &spec.Tasks[i]
		code, _ := task.Script()
		isLimited := func(name string) bool {
			return (task.IsOutput(name) || strings.HasPrefix(name, "params.")) && mayBeCode(spec, task, name)
		}
		bound, err := Bind(task)
		if err != nil || bound != task && slices.ContainsFunc(task.CopiedInto(code), isLimited) {
			continue
		}
		switch *task = *bound; task.Shell {
		case model.DefaultShell:
			program, options, _ := strings.Cut(task.Shell, " ")
			task.Shell, task.Command = program, "set "+options+"; "+stopInSubstitutions+task.Command
		case model.ShebangShell:
			moveIntoFile(spec, task)
		}
	}
}

// moveIntoFile makes a script with a #! line a file of its task.
func moveIntoFile(spec *model.JobSpec, task *model.Task) {
	if task.Dir == "" && len(spec.FilesOf(task)) == 0 && !spec.UsesWorkspace(task) {
		task.Dir = "/" // otherwise the directory of the file would become the working directory
	}
	launch := LaunchOf(spec.Name, task)
	file := model.File{Name: "." + launch.File.Name, Content: strings.ReplaceAll(launch.File.Content, "$${", "${")}
	task.Files = append(slices.Clip(task.Files), file)
	task.Shell, task.Command = model.SystemShell, "exec "+input.ShellWords(launch.Argv...)+` "$ROTA_FILES_DIR/`+file.Name+`"`
}
