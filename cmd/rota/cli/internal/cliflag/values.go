// Package cliflag defines the flags that commands of several groups have, so that they have the same names, help texts
// and checks everywhere: the selection of jobs, time ranges, -f and --limit.
package cliflag

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
)

// Stdio, as the name of a file, means standard input or output.
const Stdio = "-"

// HistoryLimit is how many entries of a history are shown.
const HistoryLimit = 50

// Limit adds --limit to a listing. CheckLimit is to be called before it is used.
func Limit(cmd *cobra.Command, limit *int, value int) {
	cmd.Flags().IntVarP(limit, "limit", "n", value, "maximum number of rows; 0 shows all")
}

// CheckLimit returns a usage error if the value of --limit is negative.
func CheckLimit(cmd *cobra.Command, limit int) error {
	if limit < 0 {
		return app.Usagef(cmd, "--limit %d: must not be negative", limit)
	}
	return nil
}

// CheckChoice refuses a flag's value that is none of the choices; the default is
// always right.
func CheckChoice(cmd *cobra.Command, name string, choices []string) error {
	flag := cmd.Flags().Lookup(name)
	value := flag.Value.String()
	if value == flag.DefValue || slices.Contains(choices, value) {
		return nil
	}
	return app.Usagef(cmd, "--%s %q: must be one of %s", name, value, strings.Join(choices, ", "))
}
