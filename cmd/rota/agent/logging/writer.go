package logging

import (
	"bytes"
	"io"
	"log/slog"
	"os"
	"os/signal"
	"sync"
	"syscall"
	"time"

	"github.com/coreos/go-systemd/v22/journal"
	"github.com/spf13/cobra"
	"golang.org/x/sys/unix"
)

// Bounds of a Writer.
const (
	// logBuffer is how many bytes wait for a reader that is behind.
	logBuffer = 1 << 20
	// logPiece is how much a pipe takes in one piece (PIPE_BUF): an agent and its
	// supervisor share one, and their lines must not mix.
	logPiece = 4096
	// logFlush is how long the end of a process waits for its last lines.
	logFlush = 500 * time.Millisecond
	// logWait is how long a write may take that should not block. It can all the same:
	// another process fills the same pipe, or a disk hangs.
	logWait = 200 * time.Millisecond
)

// Writer passes lines on to a writer that may block or fail, such as a pipe
// whose reader hangs or is gone. Write does neither: what finds no room is counted
// and dropped, and the count is logged in its place once lines get through again.
// While the reader keeps up, a line is out when Write returns: a process that crashes
// next has said why. It may be called concurrently.
type Writer struct {
	out   io.Writer
	limit int // bytes of the queue
	// journal is true if out is connected to systemd's journal.
	journal bool

	mu      sync.Mutex
	queue   []byte
	dropped int           // lines since the queue was full
	idle    chan struct{} // closes when all is written; nil if it is
	behind  bool          // the reader, until all is written: no caller waits for it
	ending  bool
	failed  int // lines whose write failed; the pump's
}

// TakeStderr has a process that must not depend on the reader of its stderr write
// there through a Writer: the log, the libraries' own lines, and the error that
// the command ends with. SIGPIPE no longer ends the process; it is caught and not
// ignored, because what is ignored stays so in the jobs.
func TakeStderr(cmd *cobra.Command) *Writer {
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
	w := &Writer{out: cmd.ErrOrStderr(), limit: logBuffer}
	w.journal, _ = journal.StderrIsJournalStream() // false if the check fails
	cmd.Root().SetErr(w)
	return w
}

// Write takes whole lines. It always succeeds.
func (w *Writer) Write(p []byte) (int, error) {
	lines := w.format(p)
	w.mu.Lock()
	if w.dropped > 0 || len(w.queue)+len(lines) > w.limit {
		w.dropped += countLines(p)
	} else {
		w.queue = append(w.queue, lines...)
	}
	w.behind = w.behind || !hasRoom(w.out) // asked before the pump takes the room
	if w.idle == nil {
		w.idle = make(chan struct{})
		go w.pump()
	}
	behind, ending := w.behind, w.ending
	w.mu.Unlock()
	if ending {
		w.flush(logFlush)
	} else if !behind {
		w.flush(logWait)
	}
	return len(p), nil
}

// format returns a message in the form that the reader expects.
func (w *Writer) format(message []byte) []byte {
	if w.journal {
		return withPriority(message)
	}
	return message
}

// hasRoom reports whether out takes a piece without blocking, as far as is known.
func hasRoom(out io.Writer) bool {
	file, ok := out.(syscall.Conn)
	if !ok {
		return true
	}
	conn, err := file.SyscallConn()
	if err != nil {
		return true // closed: the write fails at once
	}
	ready := true
	_ = conn.Control(func(fd uintptr) {
		n, err := unix.Poll([]unix.PollFd{{Fd: int32(fd), Events: unix.POLLOUT}}, 0)
		ready = n > 0 || err != nil
	})
	return ready
}

// End waits for what is queued, for a moment, and has later writes do the same:
// the process is about to end.
func (w *Writer) End() {
	w.mu.Lock()
	w.ending = true
	w.mu.Unlock()
	w.flush(logFlush)
}

// flush waits until all is written, but not for longer than limit.
func (w *Writer) flush(limit time.Duration) {
	w.mu.Lock()
	idle := w.idle
	w.mu.Unlock()
	if idle == nil {
		return
	}
	select {
	case <-idle:
	case <-time.After(limit):
		w.mu.Lock()
		w.behind = w.behind || w.idle == idle
		w.mu.Unlock()
	}
}

// pump writes until the queue is empty. A write that blocks for ever holds it, and
// one thread, until the process ends.
func (w *Writer) pump() {
	for {
		w.mu.Lock()
		batch, dropped := w.queue, w.dropped
		if len(batch) == 0 && dropped == 0 {
			close(w.idle)
			w.idle, w.behind = nil, false
			w.mu.Unlock()
			return
		}
		w.queue, w.dropped = nil, 0
		w.mu.Unlock()
		w.writeBatch(batch, dropped)
	}
}

// writeBatch writes a batch, and what is missing before and behind it.
func (w *Writer) writeBatch(batch []byte, dropped int) {
	if !w.reportMissing(w.failed) {
		w.failed += countLines(batch) + dropped
		return
	}
	w.failed = 0
	for len(batch) > 0 {
		n := pieceOf(batch)
		if _, err := w.out.Write(batch[:n]); err != nil {
			w.failed = countLines(batch) + dropped
			return
		}
		batch = batch[n:]
	}
	if !w.reportMissing(dropped) {
		w.failed = dropped
	}
}

// reportMissing logs how many lines are missing, and reports whether it could.
func (w *Writer) reportMissing(lines int) bool {
	if lines == 0 {
		return true
	}
	var text bytes.Buffer
	slog.New(slog.NewTextHandler(&text, nil)).Warn("lines of the log are missing here: they were dropped, because standard error was blocked or could not be written", "lines", lines)
	_, err := w.out.Write(w.format(text.Bytes()))
	return err == nil
}

// pieceOf returns the length of the whole lines that fit into a piece, or that of
// the first line if it does not.
func pieceOf(batch []byte) int {
	if len(batch) <= logPiece {
		return len(batch)
	}
	if i := bytes.LastIndexByte(batch[:logPiece], '\n'); i >= 0 {
		return i + 1
	}
	if i := bytes.IndexByte(batch, '\n'); i >= 0 {
		return i + 1
	}
	return len(batch)
}

func countLines(p []byte) int { return max(1, bytes.Count(p, []byte("\n"))) }
