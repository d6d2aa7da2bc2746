package cli

import (
	"bytes"
	"context"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
)

// deadTerminal is one at which nobody types, and a pager that reads nothing: whoever
// reads or writes waits for the end.
type deadTerminal struct {
	waiting chan struct{}
	end     chan struct{}
	ended   chan struct{}
}

func newDeadTerminal() *deadTerminal {
	return &deadTerminal{make(chan struct{}), make(chan struct{}), make(chan struct{})}
}

func (s *deadTerminal) Read([]byte) (int, error) {
	close(s.waiting)
	defer close(s.ended)
	<-s.end
	return 0, io.EOF
}

func (s *deadTerminal) Write([]byte) (int, error) { return s.Read(nil) }

// interrupted runs a command, cancels it once it waits, and returns what it did.
func interrupted(t *testing.T, s *deadTerminal, stdin io.Reader, stdout io.Writer, args ...string) (code int, stderr string) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var errs bytes.Buffer
	done := make(chan int, 1)
	go func() { done <- Main(ctx, newRoot(), args, stdin, stdout, &errs) }()
	defer func() {
		close(s.end)
		<-s.ended
	}()
	<-s.waiting
	cancel()
	select {
	case code := <-done:
		return code, errs.String()
	case <-time.After(10 * time.Second):
		t.Fatal("it goes on")
		return 0, ""
	}
}

// TestInterruptedWhileReading: the first signal ends every command that reads job files,
// also while standard input is silent.
func TestInterruptedWhileReading(t *testing.T) {
	for _, command := range []string{"apply", "plan", "validate", "fmt", "dev"} {
		t.Run(command, func(t *testing.T) {
			s := newDeadTerminal()
			if code, stderr := interrupted(t, s, s, io.Discard, command, "-"); code != app.ExitFailed || stderr != "Interrupted.\n" {
				t.Errorf("exit %d, %q", code, stderr)
			}
		})
	}
}

// TestInterruptedWhileWriting: so does it where nobody reads the output.
func TestInterruptedWhileWriting(t *testing.T) {
	s := newDeadTerminal()
	if code, stderr := interrupted(t, s, strings.NewReader(""), s, "cron", "* * * * *", "-n", "1"); code != app.ExitFailed || stderr != "Interrupted.\n" {
		t.Errorf("exit %d, %q", code, stderr)
	}
}
