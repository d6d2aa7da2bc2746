package clustersetup

import (
	"errors"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/dev"
)

// DevCommand returns "rota dev". When interrupted, it needs time to stop its agents.
func DevCommand(a *app.App) *cobra.Command { return dev.Command(&a.Namespace) }

// IsDevUsage reports whether err is a usage error of "rota dev".
func IsDevUsage(err error) bool { return errors.Is(err, dev.ErrUsage) }
