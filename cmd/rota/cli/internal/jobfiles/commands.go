// Package jobfiles implements the commands that read, write and apply job files. "rota plan" and "rota apply" share the
// code that loads the files and selects the objects to prune, so that they agree.
package jobfiles

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
)

// Commands returns the top-level commands of this group.
func Commands(a *app.App) []*cobra.Command {
	return []*cobra.Command{
		cliflag.WithFiles(applyCommand(a)), cliflag.WithFiles(planCommand(a)), cliflag.WithFiles(validateCommand(a)), cliflag.WithFiles(fmtCommand(a)),
		exportCommand(a), importCommand(a), shadowCommand(a), cronCommand(a), explainCommand(a), lspCommand(a),
	}
}
