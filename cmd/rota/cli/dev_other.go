//go:build !linux

package cli

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/internal/platform"
)

func (*app) devCommand() *cobra.Command {
	return platform.LinuxOnly("dev", "Run a temporary cluster on this machine")
}

func isDevUsage(error) bool { return false }
