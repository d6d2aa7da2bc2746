package proc

import (
	"os"
	"testing"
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
