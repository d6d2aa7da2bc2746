package proc

import (
	"fmt"
	"os"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

// copyBytes is the size of a copy buffer, which equals the default capacity of a pipe.
const copyBytes = 64 << 10

// overLimitTurn is a lock that is held while copying the output of an attempt that has exceeded its output limit. All
// such attempts together therefore use at most one core for copying.
type overLimitTurn chan struct{}

// copyBuffers is a pool of buffers that are held only during a copy, so that silent programs use none.
var copyBuffers = sync.Pool{New: func() any { return new([copyBytes]byte) }}

// pipe copies one stream of an attempt to its output. A shared epoll goroutine monitors it until the program first
// writes, and a dedicated goroutine copies from then on. This process also keeps the write end open, because an EOF
// before the end of the attempt would only cause a useless wake-up.
type pipe struct {
	fd     int // the read end; -1 once the file p.r has taken it over
	w      int // the write end, which the program inherits
	to     *output
	stream *streamFiles
	turn   overLimitTurn

	watch *watch
	key   uint64

	mu   sync.Mutex
	over bool     // finish has been called
	r    *os.File // the read end, once the copying goroutine has started

	finished chan struct{} // closed by finish, to make the copying goroutine drain the pipe and return
	done     chan struct{} // closed when the copying has ended
}

func newPipe(to *output, stream *streamFiles, turn overLimitTurn) (*pipe, error) {
	var fds [2]int
	if err := unix.Pipe2(fds[:], unix.O_CLOEXEC); err != nil {
		return nil, fmt.Errorf("pipe for %s: %w", stream.name, err)
	}
	return &pipe{fd: fds[0], w: fds[1], to: to, stream: stream, turn: turn}, nil
}

// close closes both ends of the pipe.
func (p *pipe) close() {
	unix.Close(p.w)
	if p.r != nil {
		p.r.Close()
	} else {
		unix.Close(p.fd)
	}
}

// begin starts to wait for output. The caller must call finish afterwards.
func (p *pipe) begin(w *watch) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.watch = w
	var err error
	if p.key, err = w.add(p.fd, p.ready); err != nil {
		p.copyLocked() // fall back to a dedicated goroutine, which costs more
	}
}

// ready starts the copying goroutine. The shared epoll goroutine calls it when the pipe becomes readable.
func (p *pipe) ready() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.over {
		p.copyLocked()
	}
}

// unblock makes the read end non-blocking. It is called only before the first read, which most pipes never need. The
// program's end remains blocking, as programs expect.
func (p *pipe) unblock() {
	_, _ = unix.FcntlInt(uintptr(p.fd), unix.F_SETFL, unix.O_NONBLOCK) // cannot fail on an open descriptor
}

func (p *pipe) copyLocked() {
	p.unblock()
	p.r, p.fd = os.NewFile(uintptr(p.fd), string(p.stream.name)), -1
	p.finished, p.done = make(chan struct{}), make(chan struct{})
	go p.copy()
}

// copy copies from the pipe to the output until finish is called.
func (p *pipe) copy() {
	defer close(p.done)
	raw, err := p.r.SyscallConn()
	if err != nil {
		return // not reached: the file is open
	}
	over := false
	for {
		var n int
		err := raw.Read(func(fd uintptr) bool {
			if over {
				if !p.hasUnread() {
					return false // lock only if there is data, because waiting resets the idle time
				}
				endTurn := p.awaitTurn()
				defer endTurn()
			}
			var again, exceeded bool
			n, exceeded, again = p.chunk(int(fd))
			over = over || exceeded
			return !again
		})
		if err != nil { // p.finish has interrupted the read with an expired deadline
			_ = raw.Control(func(fd uintptr) { p.drain(int(fd)) })
			return
		}
		if n <= 0 {
			return
		}
	}
}

// awaitTurn acquires the lock that attempts over their output limit share, and returns a function that releases it. The
// wait counts as a write in progress, so that the attempt does not appear idle while another attempt's write stalls.
func (p *pipe) awaitTurn() (end func()) {
	p.to.activity.beginWrite()
	taken := false
	select {
	case p.turn <- struct{}{}:
		taken = true
	case <-p.finished: // proceed without the lock, so that another attempt cannot delay this one's end
	}
	return func() {
		if taken {
			<-p.turn
		}
		p.to.activity.endWrite(0, time.Now())
	}
}

// chunk reads once from the pipe and copies the data to the output. The result over is true if the output limit is
// exceeded, and again is true if the pipe was empty. If again is false and n is 0, the stream has ended.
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

// drain copies the data that remains in the pipe. It stops after the pipe's capacity, because an escaped daemon may
// still be writing.
func (p *pipe) drain(fd int) {
	n, _, again := p.chunk(fd)
	if n == 0 || again {
		return // the pipe is empty, which is the usual case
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

// printed reports whether the program has written anything to the pipe.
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

// finish stores the remaining output after the attempt's processes have exited, and closes the pipe. silent means that
// the pipe is already known to be empty.
func (p *pipe) finish(silent bool) {
	p.mu.Lock()
	p.over = true
	copied := p.r != nil
	p.mu.Unlock()
	if copied {
		close(p.finished)
		_ = p.r.SetReadDeadline(past) // fails only if the copying has already failed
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
