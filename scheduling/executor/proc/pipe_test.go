package proc

import (
	"os"
	"strings"
	"testing"
	"time"
)

// A short program may be over before the watch of pipes has had its turn. Its empty stderr must not block the read.
func TestOutputThatTheWatchHasNotSeen(t *testing.T) {
	h := newHarness(t, Options{})
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	w.Close()
	held, hang := make(chan struct{}), make(chan struct{})
	defer close(hang)
	if _, err := h.watch.add(int(r.Fd()), func() { close(held); <-hang }); err != nil {
		t.Fatal(err)
	}
	<-held
	if got := h.run(shell("a", "echo hello")); string(got.Tail) != "hello\n" {
		t.Errorf("result %+v", got)
	}
}

func TestOnlyOutputBeyondTheLimitWaitsForItsTurn(t *testing.T) {
	const limit = 1 << 20
	h := newHarness(t, Options{})
	h.turn <- struct{}{}
	h.start(StartRequest{ID: "endless", Argv: []string{"yes"}, OutputDir: t.TempDir(), OutputLimit: limit})
	eventually(t, "the limit is exceeded", func() bool {
		activity, _ := h.Activity(ctx, "endless")
		return activity.Printed > limit
	})
	if got := h.run(shell("within", "head -c 5000000 /dev/zero")); got.OutputBytes != 5_000_000 {
		t.Errorf("an attempt within its limit has printed %d bytes", got.OutputBytes)
	}
	if err := h.Kill(ctx, "endless", ReasonCancelled); err != nil {
		t.Fatal(err)
	}
	if got := h.result(); got.OutputBytes > 3*limit {
		t.Errorf("%d bytes were copied without a turn", got.OutputBytes)
	}
}

func TestOutputThatWaitsForItsTurnIsNotSilence(t *testing.T) {
	const limit = 1 << 20
	h := newHarness(t, Options{})
	h.turn <- struct{}{} // as during a write that stalls
	h.start(StartRequest{ID: "endless", Argv: []string{"yes"}, OutputDir: t.TempDir(), OutputLimit: limit})
	out, _ := h.all()[0].runningOutput()
	eventually(t, "the wait counts as activity", func() bool {
		later := out.describe(time.Now().Add(time.Hour))
		return later.Printed > limit && later.Silent == 0
	})
}

func TestSilenceBeyondTheLimitCountsWhileTheTurnIsTaken(t *testing.T) {
	h := newHarness(t, Options{})
	h.turn <- struct{}{}
	req := shell("a", "head -c 1048577 /dev/zero; sleep 1000") // only the last byte exceeds the limit
	req.OutputDir, req.OutputLimit, req.IdleTimeout = t.TempDir(), 1<<20, 300*time.Millisecond
	if got := h.run(req); got.IdleTimeout == 0 {
		t.Errorf("the outcome is %s", got.Outcome)
	}
}

func TestOutputBeyondTheLimitIsMaskedAndKeepsItsEnd(t *testing.T) {
	h := newHarness(t, Options{})
	req := shell("a", "yes 'the key is hunter22' | head -n 200000; echo last")
	req.OutputDir, req.OutputLimit, req.Secrets = t.TempDir(), 1<<20, []string{"hunter22"}
	tail := string(h.run(req).Tail)
	kept := readAll(t, req.OutputDir, Stdout)
	if len(kept) < 7<<17 || strings.Contains(kept, "hunter22") || !strings.HasSuffix(kept, tail) || !strings.HasSuffix(tail, "\nlast\n") {
		t.Errorf("%d bytes are kept, and the tail is %q", len(kept), tail)
	}
}
