package supervisor

import (
	"context"
	"fmt"

	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// activityVersion is the first version that has idle timeouts and implements proc.Observer.
const activityVersion = 8

var _ proc.Observer = (*Client)(nil)

// Activity implements proc.Observer. The error wraps ErrUnsupported if the supervisor is too old.
func (c *Client) Activity(ctx context.Context, id string) (proc.Activity, error) {
	if c.host.Version < activityVersion {
		return proc.Activity{}, fmt.Errorf("%w: the supervisor is older than the agent: restart the service", ErrUnsupported)
	}
	r, err := c.call(ctx, request{Op: opActivity, Attempt: id})
	return r.Activity, err
}

// Updates implements proc.Observer. A supervisor that is too old has none.
func (c *Client) Updates(ctx context.Context) ([]proc.Update, error) {
	if c.host.Version < activityVersion {
		return nil, nil
	}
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
