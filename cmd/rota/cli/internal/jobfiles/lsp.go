package jobfiles

import (
	"io"
	"log/slog"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/lsp"
)

func lspCommand(a *app.App) *cobra.Command {
	var vars jobfile.Variables
	cmd := &cobra.Command{
		Use:   "lsp",
		Short: "Run a language server for job files",
		Long: `Run a language server on standard input and output. An editor starts this command to show the
errors and warnings of "rota validate" as you type, and for completion, help and formatting. The
server runs nothing and contacts no cluster. docs/jobs/editors.md has the settings for common editors.`,
		Example: `  rota lsp
  rota lsp --var-file test.vars`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			options, err := vars.Options(cmd.Context(), a.Namespace)
			if err != nil {
				return err
			}
			for i := range options.Inputs {
				options.Inputs[i].Optional = true // A document need not declare the variables of the others.
			}
			log := slog.NewTextHandler(cmd.ErrOrStderr(), nil)
			return lsp.Serve(cmd.Context(), stdio{cmd.InOrStdin(), cmd.OutOrStdout()}, lsp.Options{Decode: options, Log: log})
		},
	}
	cmd.Flags().Bool("stdio", true, "has no effect; some editors always pass it")
	vars.AddFlags(cmd)
	return cmd
}

// stdio is a connection over standard input and output, which stay open until the process ends.
type stdio struct {
	io.Reader
	io.Writer
}

func (stdio) Close() error { return nil }
