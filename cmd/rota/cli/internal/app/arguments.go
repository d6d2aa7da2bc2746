package app

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Names of arguments in usage lines that completion and suggestions treat specially.
const (
	ArgJob  = "JOB"
	ArgRun  = "RUN"
	ArgFile = "FILE"
)

// ArgumentKinds returns the names that a command's usage line gives to its argument at an index. For
// "logs RUN|JOB [TASK]" these are RUN and JOB at index 0, TASK at index 1, and none after that.
func ArgumentKinds(cmd *cobra.Command, index int) []string {
	positional, _, _ := strings.Cut(cmd.Use, "--")
	words := strings.Fields(strings.NewReplacer("[", "", "]", "").Replace(positional))[1:]
	if last := len(words) - 1; last >= 0 && index > last && strings.Contains(words[last], "...") {
		index = last
	}
	if index >= len(words) {
		return nil
	}
	return strings.FieldsFunc(words[index], func(r rune) bool { return r == '|' || r == '.' })
}

// TakesJob reports whether the argument at an index can be the name of a job.
func TakesJob(cmd *cobra.Command, index int) bool {
	return slices.Contains(ArgumentKinds(cmd, index), ArgJob)
}

// splitJobName lets the argument JOB be "namespace/name", as jobs are printed. It leaves the name in args.
func (a *App) splitJobName(cmd *cobra.Command, args []string) error {
	if len(args) == 0 || !strings.Contains(cmd.Use, "JOB") {
		return nil
	}
	namespace, name, _ := strings.Cut(input.Name(args[0]), "/")
	flags := cmd.Root().PersistentFlags()
	switch valid := model.CheckName(namespace) == nil && model.CheckName(name) == nil; {
	case !valid:
		return nil
	case flags.Changed("namespace") && a.Namespace != namespace && a.Namespace != api.AllNamespaces:
		return Usagef(cmd, "job %s is not in --namespace %s", args[0], a.Namespace)
	}
	args[0] = name
	return flags.Set("namespace", namespace)
}
