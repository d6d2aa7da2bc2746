package fsm

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// PauseHandover records that the leadership must not be moved to the preferred region for a while.
type PauseHandover struct {
	// Region is the preferred region that the proposer saw.
	Region string              `codec:"r"`
	Pause  model.HandoverPause `codec:"p"`
	// End ends the pause instead, if it still equals Pause.
	End bool `codec:"e,omitempty"`
}

// applyPauseHandover never shortens a pause, except that End removes the exact pause that the proposer saw. The
// command may therefore be repeated or arrive late.
func applyPauseHandover(c *change, cmd *PauseHandover) (any, error) {
	s := *c.Settings()
	if cmd.Region == "" || cmd.Region != s.LeaderRegion {
		return nil, fmt.Errorf("%w: the leader's preferred region is not %q", model.ErrStale, cmd.Region)
	}
	switch {
	case cmd.End:
		if s.HandoverPause != nil && *s.HandoverPause == cmd.Pause {
			s.HandoverPause = nil
			c.putSettings(&s)
		}
	case s.HandoverPause == nil || cmd.Pause.Until > s.HandoverPause.Until:
		s.HandoverPause = new(cmd.Pause)
		c.putSettings(&s)
	}
	return nil, nil
}

// shiftHandoverPause keeps the remaining length of the pause when cluster time is set.
func shiftHandoverPause(c *change, by model.Duration) {
	if s := *c.Settings(); s.HandoverPause != nil {
		s.HandoverPause = new(*s.HandoverPause)
		shift(by, &s.HandoverPause.Until)
		c.putSettings(&s)
	}
}
