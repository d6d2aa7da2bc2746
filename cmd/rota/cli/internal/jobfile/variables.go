package jobfile

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// envPrefix begins the names of environment variables that are values of
// variables.
const envPrefix = "ROTA_VAR_"

// Variables are the values that the user gives to the files' variables.
type Variables struct {
	values []string // NAME=VALUE
	files  []string
}

// AddFlags adds --var and --var-file.
func (v *Variables) AddFlags(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringArrayVar(&v.values, "var", nil, "set a variable, as `NAME=VALUE`; may be repeated. $ROTA_VAR_NAME also sets it")
	flags.StringArrayVar(&v.files, "var-file", nil, "read variables from a `FILE` with one NAME = VALUE on each line; may be repeated")
}

// Options returns the options for decoding local files with these variables and those of the environment.
func (v *Variables) Options(ctx context.Context, namespace string) (jobspec.Options, error) {
	inputs, err := Await(ctx, func() ([]jobspec.Input, error) { return v.inputs(os.Environ()) })
	return localOptions(namespace, inputs), err
}

func localOptions(namespace string, inputs []jobspec.Input) jobspec.Options {
	return jobspec.Options{Namespace: namespace, Inputs: inputs, ReadFile: jobspec.ReadBeside, Include: jobspec.ReadBelow}
}

// inputs returns the values in the order in which later ones win: those of the
// environment, of the files, of the flags.
func (v *Variables) inputs(environment []string) ([]jobspec.Input, error) {
	var inputs []jobspec.Input
	for _, entry := range slices.Sorted(slices.Values(environment)) {
		name, value, _ := strings.Cut(entry, "=")
		if variable, ours := strings.CutPrefix(name, envPrefix); ours && variable != "" {
			inputs = append(inputs, jobspec.Input{Source: jobspec.Source{Name: name, Bytes: []byte(value)}, Variable: variable, Optional: true})
		}
	}
	for _, path := range v.files {
		text, err := readFile(path)
		if err != nil {
			return nil, err
		}
		inputs = append(inputs, jobspec.Input{Source: jobspec.NewSource(path, text)})
	}
	for _, entry := range v.values {
		name, value, found := strings.Cut(entry, "=")
		if !found || name == "" {
			return nil, fmt.Errorf("invalid --var %q: use NAME=VALUE, such as --var bucket=reports", entry)
		}
		inputs = append(inputs, jobspec.Input{Source: jobspec.Source{Name: "--var " + name, Bytes: []byte(value)}, Variable: name})
	}
	return inputs, nil
}

func readFile(path string) ([]byte, error) {
	text, err := input.ReadFile(path, jobspec.MaxFileBytes+1)
	if err != nil {
		return nil, fmt.Errorf("read variable file: %w", err)
	}
	if len(text) > jobspec.MaxFileBytes {
		return nil, fmt.Errorf("the variable file %s is too large: the limit is %d bytes", path, jobspec.MaxFileBytes)
	}
	return text, nil
}
