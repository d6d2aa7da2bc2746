package proc

import (
	"fmt"
	"os"
	"sync"

	"golang.org/x/sys/unix"
)

// watch waits for the file descriptors of all attempts in one goroutine, with epoll. Most attempts are short and print
// nothing, so dedicated goroutines for their output and their exit would cost more than their pipes do.
type watch struct {
	epoll *os.File
	after func() // if not nil, called after the callbacks of each poll
	ended chan struct{}

	mu   sync.Mutex
	last uint64
	then map[uint64]func()
}

func newWatch(after func()) (*watch, error) {
	fd, err := unix.EpollCreate1(unix.EPOLL_CLOEXEC)
	if err != nil {
		return nil, fmt.Errorf("watch descriptors: %w", err)
	}
	if err := unix.SetNonblock(fd, true); err != nil { // non-blocking mode lets the Go runtime poll the descriptor
		unix.Close(fd)
		return nil, fmt.Errorf("watch descriptors: %w", err)
	}
	w := &watch{
		epoll: os.NewFile(uintptr(fd), "epoll"), after: after, ended: make(chan struct{}),
		then: make(map[uint64]func()),
	}
	go w.run()
	return w, nil
}

// add arranges for f to be called once when fd becomes readable. f runs in the watch's goroutine and must not block.
// The caller must call drop with the key before it closes fd.
func (w *watch) add(fd int, f func()) (key uint64, err error) {
	w.mu.Lock()
	w.last++
	key = w.last
	w.then[key] = f
	w.mu.Unlock()
	raw, err := w.epoll.SyscallConn()
	if err == nil {
		event := unix.EpollEvent{Events: unix.EPOLLIN | unix.EPOLLONESHOT, Fd: int32(uint32(key)), Pad: int32(uint32(key >> 32))} //nolint:gosec // the key is split over two 32-bit fields
		cerr := raw.Control(func(epoll uintptr) { err = unix.EpollCtl(int(epoll), unix.EPOLL_CTL_ADD, fd, &event) })
		if err == nil {
			err = cerr
		}
	}
	if err != nil {
		w.drop(key)
		return 0, fmt.Errorf("watch a descriptor: %w", err)
	}
	return key, nil
}

// drop cancels a callback, unless it has already begun.
func (w *watch) drop(key uint64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.then, key)
}

func (w *watch) take(key uint64) func() {
	w.mu.Lock()
	defer w.mu.Unlock()
	f := w.then[key]
	delete(w.then, key)
	return f
}

// watchedTogether is the maximum number of events that one poll returns.
const watchedTogether = 64

func (w *watch) run() {
	defer close(w.ended)
	raw, err := w.epoll.SyscallConn()
	if err != nil {
		return // not reached: the file is open
	}
	var events [watchedTogether]unix.EpollEvent
	for {
		var n int
		if raw.Read(func(fd uintptr) bool {
			n = pollNow(int(fd), events[:])
			return n > 0
		}) != nil {
			return // the watch was closed
		}
		for i := range events[:n] {
			e := &events[i]
			if f := w.take(uint64(uint32(e.Pad))<<32 | uint64(uint32(e.Fd))); f != nil { //nolint:gosec // reassembles the 64-bit key
				f()
			}
		}
		if w.after != nil {
			w.after()
		}
	}
}

func pollNow(epoll int, events []unix.EpollEvent) int {
	for {
		n, err := unix.EpollWait(epoll, events, 0)
		if err != unix.EINTR {
			return n
		}
	}
}

// close stops the watch and waits for its goroutine to return.
func (w *watch) close() {
	w.epoll.Close()
	<-w.ended
}
