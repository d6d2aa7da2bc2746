package fsm

import (
	"strconv"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// reportIdle records that a running attempt has printed nothing for its task's idle_timeout. Only the first such
// attempt of a task causes an event, so that a thousand shards that wait for one database cause one alert.
func reportIdle(c *change, old *model.Shard, at model.Time) error {
	if old.State != model.ShardRunning || old.Current.WasIdle {
		return model.ErrStale
	}
	s := *old
	s.Current.WasIdle = true
	c.putShard(&s)
	run := c.Run(s.RunID)
	if task, rt := c.taskOf(run, s.Task), *c.Task(s.RunID, s.Task); task.AlertsWhenIdle() && !rt.IdleAlerted && !run.Cancelling {
		rt.IdleAlerted = true
		c.putTask(&rt)
		notifyIdle(c, run, &s, task.IdleTimeout, at)
	}
	return nil
}

func notifyIdle(c *change, run *model.Run, s *model.Shard, limit model.Duration, at model.Time) {
	spec := c.Spec(run)
	if !c.wanted(spec, model.EventSlow) {
		return
	}
	e := &model.Event{Name: model.EventSlow, OccurredAt: at}
	describeRun(e, run)
	e.Reason = "task " + s.Task + " has printed nothing for " + limit.String()
	e.Cause = "it is still running on " + c.NodeName(s.Current.Node)
	if s.Index > 0 {
		e.Cause = s.Name() + " is still running on " + c.NodeName(s.Current.Node)
	}
	identifyEvent(e, run.ID+"/idle/"+s.Task+"/"+strconv.Itoa(s.Index)+"/"+strconv.Itoa(s.Current.Number), rowkey.Number(run.CreateIndex))
	enqueue(c, spec, e)
}
