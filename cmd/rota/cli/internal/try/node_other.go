//go:build !linux

package try

import (
	"context"
	"errors"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func withNode(context.Context, int, func(context.Context, *api.Client, *model.Node) error) error {
	return errors.New("tasks run only on Linux: add --dry-run to print their commands, or try the job in a Linux container")
}
