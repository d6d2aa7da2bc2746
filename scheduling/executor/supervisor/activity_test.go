package supervisor

import (
	"errors"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

func TestActivityCrossesTheSocket(t *testing.T) {
	p := newPair(t, time.Minute)
	req := shell("a", "echo working; echo ::progress 1/4 first >&2; sleep 1000")
	req.IdleTimeout, req.IdleAlert = 50*time.Millisecond, true
	if err := p.Start(t.Context(), req); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the progress and the alert", func() bool {
		updates, _ := p.Updates(t.Context())
		return len(updates) == 1 && updates[0].Idle && updates[0].Progress != nil && updates[0].Progress.String() == "25% first"
	})
	eventually(t, "the last line and the silence", func() bool {
		a, _ := p.Activity(t.Context(), "a")
		return a.LastLine == "working" && a.Silent > 0
	})
	if _, err := p.Activity(t.Context(), "b"); !errors.Is(err, proc.ErrUnknown) {
		t.Errorf("an unknown attempt: %v", err)
	}
}

func TestTheIdleTimeoutNeedsNoAgent(t *testing.T) {
	p := newPair(t, time.Minute)
	req := shell("a", "sleep 1000")
	req.IdleTimeout = 200 * time.Millisecond
	if err := p.Start(t.Context(), req); err != nil {
		t.Fatal(err)
	}
	p.Disconnect()
	eventually(t, "the stop", func() bool {
		list, _ := p.manager.List(t.Context())
		return list[0].Result != nil && time.Duration(list[0].Result.IdleTimeout) == req.IdleTimeout
	})
}
