package notifier

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// followClock forgets the rests of receivers that were counted by another clock.
func (c *courier) followClock(correction model.Duration) {
	if c.correction == correction {
		return
	}
	c.correction = correction
	for _, r := range c.receivers {
		r.rests = 0
	}
}

// inClusterTime corrects when a notification was first tried, if cluster time was set during
// this try: it would be given up after years that never passed.
func (c *courier) inClusterTime(o outcome) outcome {
	by := c.cfg.Store.Clock().Correction - o.correction
	if by != 0 && o.n.FirstTryAt != 0 {
		n := *o.n
		n.FirstTryAt = n.FirstTryAt.Add(by)
		o.n = &n
	}
	return o
}

// delay moves the times of a command that was refused because cluster time was set.
func delay(cmd *fsm.RecordDeliveries, by model.Duration) {
	cmd.At = cmd.At.Add(by)
	for i := range cmd.Deliveries {
		if d := &cmd.Deliveries[i]; d.Next != 0 {
			d.Next = d.Next.Add(by)
		}
	}
}
