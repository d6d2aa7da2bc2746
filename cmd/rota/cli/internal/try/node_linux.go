package try

import (
	"context"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/dev"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func withNode(ctx context.Context, capacity int, use func(context.Context, *api.Client, *model.Node) error) error {
	return dev.WithPrivateNode(ctx, capacity, use)
}
