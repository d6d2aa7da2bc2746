package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// Names of arguments in usage lines that completion and suggestions treat specially.
const (
	argJob  = "JOB"
	argRun  = "RUN"
	argFile = "FILE"
)

// argumentKinds returns the names that a command's usage line gives to its argument at an index. For
// "logs RUN|JOB [TASK]" these are RUN and JOB at index 0, TASK at index 1, and none after that.
func argumentKinds(cmd *cobra.Command, index int) []string {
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

// takesJob reports whether the argument at an index can be the name of a job.
func takesJob(cmd *cobra.Command, index int) bool {
	return slices.Contains(argumentKinds(cmd, index), argJob)
}
