package agent

import (
	"context"
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

// SetClock sets cluster time, or says what that would do.
func (c *cluster) SetClock(ctx context.Context, s api.SetClock) (api.ClockChange, uint64, error) {
	term := c.term.Load()
	if term == nil || !c.IsLeader() {
		return api.ClockChange{}, 0, transport.ErrNoLeader
	}
	if s.Time == 0 {
		term.AwaitWallClocks(ctx)
	}
	v := c.store.Read()
	now := c.clock.NowIn(v)
	by, err := clockShift(term, now, s.Time)
	if err != nil {
		return api.ClockChange{}, 0, err
	}
	if s.Repeat && by < 0 {
		if err := v.CheckRepeat(now.Add(by), now, fsm.MaxRepeatedOutcomes); err != nil {
			return api.ClockChange{}, 0, err
		}
	}
	change := clockChange(leader.PlanClock(v, now, now.Add(by), s.Skip, s.Repeat))
	change.From, change.To, change.DryRun = now, now.Add(by), s.DryRun
	if s.DryRun {
		return change, 0, nil
	}
	was := v.Correction()
	cmd := fsm.SetClock{By: s.By, Was: was, Correction: was + by, Skip: s.Skip, Repeat: s.Repeat}
	// The change takes a few seconds. They normally count as time that has passed since s.Time, which keeps the clock
	// accurate. If s.Time decides which scheduled times are repeated or skipped, the clock must continue exactly there.
	var exact model.Time
	if s.Repeat && by < 0 || s.Skip && by > 0 {
		exact = s.Time
	}
	clock, index, err := term.SetClock(ctx, cmd, exact)
	if err != nil {
		return api.ClockChange{}, 0, err
	}
	if exact != 0 { // the wait has changed the length of the interval
		change = clockChange(leader.PlanClock(v, clock.From, clock.To, s.Skip, s.Repeat))
	}
	change.From, change.To = clock.From, clock.To
	return change, index, nil
}

// clockShift is how far cluster time has to move to be the one that was asked for, or that of
// most wall clocks.
func clockShift(term *leader.Leader, now, to model.Time) (model.Duration, error) {
	if to != 0 {
		return model.Duration(to - now), nil
	}
	offset, agreed := term.WallClocks()
	if !agreed {
		return 0, fmt.Errorf("%w: the wall clocks of the nodes disagree, or too few have been reported: fix their time synchronization, or specify the correct time", model.ErrConflict)
	}
	return model.Duration(offset), fsm.CheckClock(now.Add(model.Duration(offset)))
}

func clockChange(p leader.ClockPlan) api.ClockChange {
	c := api.ClockChange{DueTimes: p.DueTimes, Runs: p.Runs, MoreJobs: p.MoreJobs, Unchecked: p.Unchecked, Jobs: []api.ClockJob{}}
	for _, j := range p.Jobs {
		c.Jobs = append(c.Jobs, api.ClockJob{Namespace: j.Key.Namespace, Job: j.Key.Name, First: j.First, DueTimes: j.DueTimes, Runs: j.Runs})
	}
	return c
}
