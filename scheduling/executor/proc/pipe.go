package proc

import (
	"fmt"
	"os"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

// copyBytes is the default size of a pipe.
const copyBytes = 64 << 10

// overLimitTurn is held while a stream is copied whose attempt has exceeded its output limit. However many programs
// print without end, copying their output thus takes at most one core.
type overLimitTurn chan struct{}

// copyBuffers are held only while there is something to copy, so that a
// thousand silent programs hold none.
var copyBuffers = sync.Pool{New: func() any { return new([copyBytes]byte) }}

// pipe carries one stream of one attempt into its output. It is watched until the
// program prints something, and has a goroutine that copies from then on. The
// program's end stays open here too: that no process can write any more is of no
// interest before the attempt ends, and would only wake us.
type pipe struct {
	fd     int // our end; -1 once a file is made of it
	w      int // the program's end
	to     *output
	stream *streamFiles
	turn   overLimitTurn

	watch *watch
	key   uint64

	mu   sync.Mutex
	over bool     // taken over by finish
	r    *os.File // our end, while it is copied from

	finished chan struct{} // closed by finish: take what is there and end
	done     chan struct{} // closed when the copying has ended
}

func newPipe(to *output, stream *streamFiles, turn overLimitTurn) (*pipe, error) {
	var fds [2]int
	if err := unix.Pipe2(fds[:], unix.O_CLOEXEC); err != nil {
		return nil, fmt.Errorf("pipe for %s: %w", stream.name, err)
	}
	return &pipe{fd: fds[0], w: fds[1], to: to, stream: stream, turn: turn}, nil
}

// close lets go of both ends.
func (p *pipe) close() {
	unix.Close(p.w)
	if p.r != nil {
		p.r.Close()
	} else {
		unix.Close(p.fd)
	}
}

// begin takes what comes. finish must follow.
func (p *pipe) begin(w *watch) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.watch = w
	var err error
	if p.key, err = w.add(p.fd, p.ready); err != nil {
		p.copyLocked() // as well, and dearer
	}
}

// ready is called when there is something in the pipe.
func (p *pipe) ready() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.over {
		p.copyLocked()
	}
}

// unblock is called before the first read, which most pipes never have. It is about our end alone: the
// program must find an ordinary, blocking one.
func (p *pipe) unblock() {
	_, _ = unix.FcntlInt(uintptr(p.fd), unix.F_SETFL, unix.O_NONBLOCK) // fails never on an open descriptor
}

func (p *pipe) copyLocked() {
	p.unblock()
	p.r, p.fd = os.NewFile(uintptr(p.fd), string(p.stream.name)), -1
	p.finished, p.done = make(chan struct{}), make(chan struct{})
	go p.copy()
}

// copy runs until finish is called.
func (p *pipe) copy() {
	defer close(p.done)
	raw, err := p.r.SyscallConn()
	if err != nil {
		return // not reached: only a closed file has none
	}
	over := false
	for {
		var n int
		err := raw.Read(func(fd uintptr) bool {
			if over {
				if !p.hasUnread() {
					return false // a silent attempt must not wait for the turn, because that counts as activity
				}
				endTurn := p.awaitTurn()
				defer endTurn()
			}
			var again, exceeded bool
			n, exceeded, again = p.chunk(int(fd))
			over = over || exceeded
			return !again
		})
		if err != nil { // the deadline that finish sets
			_ = raw.Control(func(fd uintptr) { p.drain(int(fd)) })
			return
		}
		if n <= 0 {
			return
		}
	}
}

// awaitTurn waits for the turn to copy output beyond the limit, and returns a function that ends the turn. The wait counts
// as a write, because the attempt has printed something, and is not silent while the write of another attempt stalls.
func (p *pipe) awaitTurn() (end func()) {
	p.to.activity.beginWrite()
	taken := false
	select {
	case p.turn <- struct{}{}:
		taken = true
	case <-p.finished: // the end of an attempt must not wait for another attempt
	}
	return func() {
		if taken {
			<-p.turn
		}
		p.to.activity.endWrite(0, time.Now())
	}
}

// chunk moves what one read gives. again means that nothing is there now; n is
// 0 at the end of the stream.
func (p *pipe) chunk(fd int) (n int, over, again bool) {
	buf := copyBuffers.Get().(*[copyBytes]byte)
	defer copyBuffers.Put(buf)
	for {
		n, err := unix.Read(fd, buf[:])
		switch {
		case err == unix.EINTR:
		case err == unix.EAGAIN:
			return 0, false, true
		case err != nil || n == 0:
			return 0, false, false
		default:
			return n, p.to.write(p.stream, buf[:n]), false
		}
	}
}

// drain takes what the pipe holds and no more: a daemon that escaped may still
// be writing.
func (p *pipe) drain(fd int) {
	n, _, again := p.chunk(fd)
	if n == 0 || again {
		return // as most are
	}
	left, err := unix.FcntlInt(uintptr(fd), unix.F_GETPIPE_SZ, 0)
	if err != nil {
		left = copyBytes
	}
	for left -= n; left > 0; left -= n {
		if n, _, again = p.chunk(fd); n == 0 || again {
			return
		}
	}
}

// printed reports whether the program has printed anything that is or must be stored.
func (p *pipe) printed() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.r != nil {
		return true
	}
	n, err := unix.IoctlGetInt(p.fd, unix.TIOCINQ)
	return err != nil || n > 0
}

// hasUnread reports whether bytes are waiting in the pipe, which must still be open.
func (p *pipe) hasUnread() bool {
	n, err := unix.IoctlGetInt(p.w, unix.TIOCINQ)
	return err == nil && n > 0
}

// finish stores what the dead programs left in the pipe, ends the copying and closes
// the pipe. silent means that it was found empty after they died.
func (p *pipe) finish(silent bool) {
	p.mu.Lock()
	p.over = true
	copied := p.r != nil
	p.mu.Unlock()
	if copied {
		close(p.finished)
		_ = p.r.SetReadDeadline(past) // fails where the copying has failed already
		<-p.done
	} else {
		p.watch.drop(p.key)
		if !silent {
			p.unblock()
			p.drain(p.fd)
		}
	}
	p.close()
}
