package supervisor

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// Activity implements proc.Processes.
func (c *Client) Activity(ctx context.Context, id string) (model.Activity, error) {
	r, err := c.call(ctx, request{Op: opActivity, Attempt: id})
	return r.Activity, err
}

// Updates implements proc.Processes.
func (c *Client) Updates(ctx context.Context) ([]proc.Update, error) {
	r, err := c.call(ctx, request{Op: opUpdates})
	return r.Updates, err
}

func (s *session) activity(ctx context.Context, req request) (reply, error) {
	activity, err := s.jobs.Activity(ctx, req.Attempt)
	return reply{Activity: activity}, err
}

func (s *session) updates(ctx context.Context, _ request) (reply, error) {
	updates, err := s.jobs.Updates(ctx)
	return reply{Updates: updates}, err
}
