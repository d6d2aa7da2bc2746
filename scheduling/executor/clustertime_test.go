package executor

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// stallingClock lets a second pass before every reading, as on an overloaded machine. Its cluster time equals its
// monotonic time.
type stallingClock struct{ mono int64 }

func (c *stallingClock) Mono() int64 {
	c.mono += int64(time.Second)
	return c.mono
}
func (c *stallingClock) Now() model.Time    { return model.Time(c.Mono()) }
func (c *stallingClock) Latest() model.Time { return c.Now() }
func (c *stallingClock) Wall() model.Time   { return c.Now() }

func TestStallDatesNothingEarly(t *testing.T) {
	clock := &stallingClock{}
	e := &Engine{cfg: Config{Clock: clock}}
	started := clock.Mono()
	if early := model.Time(started).Sub(e.clusterTime(started)); early > 0 {
		t.Errorf("the start is dated %s too early", early)
	}
}
