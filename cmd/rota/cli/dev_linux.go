package cli

import (
	"errors"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/dev"
)

func (a *app) devCommand() *cobra.Command { return dev.Command(&a.namespace) }

func isDevUsage(err error) bool { return errors.Is(err, dev.ErrUsage) }
