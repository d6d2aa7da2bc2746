//go:build !linux

package clustersetup

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/platform"
)

// DevCommand returns a "rota dev" that explains that it requires Linux.
func DevCommand(*app.App) *cobra.Command {
	return platform.LinuxOnly("dev", "Run a temporary cluster on this machine")
}

// IsDevUsage reports whether err is a usage error of "rota dev".
func IsDevUsage(error) bool { return false }
