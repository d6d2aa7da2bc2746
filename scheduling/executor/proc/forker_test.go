package proc

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"

	"golang.org/x/sys/unix"
)

// An exec that hangs must not hang the others.
func TestForkersGrowAroundAHang(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newForkers(1)
		defer f.stop()
		hang, held := make(chan struct{}), make(chan forkReply, maxForkers)
		refuse := errors.New("refused")
		for range maxForkers - 1 {
			started := make(chan struct{})
			go func() {
				held <- f.do(ctx, 0, forkJob{check: func() error { close(started); <-hang; return refuse }})
			}()
			<-started
		}
		onFirst := false
		r := f.do(ctx, 0, forkJob{check: func() error { onFirst = unix.Gettid() == unix.Getpid(); return refuse }})
		if r.refused != refuse || onFirst {
			t.Errorf("reply %+v, on the first thread: %v", r, onFirst)
		}
		close(hang)
		for range maxForkers - 1 {
			<-held
		}
	})
}

func TestForkersAreBounded(t *testing.T) {
	f := newForkers(1)
	defer f.stop()
	for range 2 * maxForkers {
		f.grow()
	}
	if n := f.size.Load(); n != maxForkers {
		t.Errorf("%d threads, want %d", n, maxForkers)
	}
	over, cancel := context.WithCancel(ctx)
	cancel()
	hang, busy := make(chan struct{}), make(chan struct{})
	defer close(hang)
	for range maxForkers {
		go f.do(ctx, 0, forkJob{check: func() error { busy <- struct{}{}; <-hang; return context.Canceled }})
		<-busy
	}
	if r := f.do(over, 0, forkJob{}); !errors.Is(r.refused, context.Canceled) {
		t.Errorf("reply %+v, want canceled", r)
	}
}

// Descriptors of starts that wait would be copied and closed by every fork before them.
func TestStartsThatWaitHoldNothing(t *testing.T) {
	h := newHarness(t, Options{})
	hang, busy := make(chan struct{}), make(chan struct{})
	for range maxForkers {
		h.forkers.grow()
		h.forkers.put(turn{ctx: ctx, run: func() { busy <- struct{}{}; <-hang }})
		<-busy
	}
	answer := make(chan error, 1)
	h.Launch(ctx, shell("a", "exit 0"), func(err error) { answer <- err })
	eventually(t, "the start waits for a thread", func() bool {
		h.forkers.mu.Lock()
		defer h.forkers.mu.Unlock()
		return len(h.forkers.queue) == 1
	})
	if a := h.all()[0]; a.pipes != nil || a.group != nil {
		t.Error("a start that waits for a thread has pipes or a control group")
	}
	close(hang)
	if err := <-answer; err != nil {
		t.Error(err)
	}
}
