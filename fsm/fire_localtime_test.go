package fsm

import (
	"errors"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestMovingACursorDecidesNothing(t *testing.T) {
	l := newLab(t)
	l.put(spec("j", 1))
	want := *l.view().cursor(key("j"), 0)
	old := want.Next
	want.Next, want.Local = old-second, old
	for _, c := range []struct {
		to  model.Time
		err error
	}{{want.Decided, model.ErrInvalid}, {want.Next, nil}, {want.Next, model.ErrStale}} {
		move := FireDecision{Job: key("j"), Version: 1, Instant: old, Next: c.to, Local: old, Move: true}
		if err := l.one(model.OpDecideFires, DecideFires{At: l.now, Decisions: []FireDecision{move}}); !errors.Is(err, c.err) {
			t.Errorf("move to %s: got %v, want %v", c.to, err, c.err)
		}
	}
	if got := *l.view().cursor(key("j"), 0); got != want || l.view().Fire(key("j"), old) != nil {
		t.Errorf("got %+v, want %+v and no fire", got, want)
	}
}

// A cursor that a restore takes back must lose its local time, or the leader would move it forward again.
func TestRestoreKeepsOnlyMatchingLocalTimes(t *testing.T) {
	old := lived(t)
	old.put(spec("idle", 1))
	for _, name := range []string{"ahead", "idle"} {
		cur := old.view().cursor(key(name), 0)
		move := FireDecision{Job: key(name), Version: cur.Version, Instant: cur.Next, Next: cur.Next, Local: start, Move: true}
		old.took(old.one(model.OpDecideFires, DecideFires{At: old.now, Decisions: []FireDecision{move}}))
	}
	l := founded(t)
	l.mustRestore(old.backedUp(), model.RestoreOptions{CatchUp: true})
	if ahead, idle := l.view().cursor(key("ahead"), 0), l.view().cursor(key("idle"), 0); ahead.Local != 0 || idle.Local != start {
		t.Errorf("got %+v and %+v, want a local time only in the second", ahead, idle)
	}
}
