package proc

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/pidns"
)

// forkers is a small pool of locked OS threads that fork processes. A child gets its parent-death signal when the
// thread that forked it exits, so the threads live until the pool is stopped. Stopping it kills any remaining children.
//
// Passing a request to such a thread and waiting for the result would wake two threads, which costs a tenth as much as the fork.
// The threads therefore take requests (turns) from a queue without sleeping in between, and handle the results themselves.
type forkers struct {
	done sync.WaitGroup
	size atomic.Int32

	mu      sync.Mutex
	work    *sync.Cond // signaled when a request is queued or the pool is stopped
	queue   []turn
	idle    int    // the number of threads that are waiting for a request
	taken   uint64 // the number of requests taken from the queue so far
	watched bool   // a check of the queue's progress is scheduled; see watchLocked
	closed  bool
}

// turn is a queued request for a forking thread. Exactly one callback is called: run on that thread, or refuse if ctx
// ends or expiry passes while the request is queued. expiry is in Mono nanoseconds, or 0 for none.
type turn struct {
	ctx    context.Context
	expiry int64
	run    func()
	refuse func(error)
}

// refusal returns an error if the queued request has expired or its context has ended.
func (t *turn) refusal() error {
	if t.expiry != 0 && Mono() >= t.expiry {
		return ErrExpired
	}
	return t.ctx.Err()
}

const (
	maxForkers = 32
	// forkerTimeout is how long the queue may make no progress before a thread is added. An exec can hang on an
	// unresponsive file system, and must not block other starts.
	forkerTimeout = 50 * time.Millisecond
)

type forkJob struct {
	path  string
	argv  []string
	attr  syscall.ProcAttr
	group *cgroup.Group
	cred  *syscall.Credential // nil keeps this process's credentials
	umask *int                // nil keeps this process's umask
	// isolated makes the child the init process (PID 1) of a new PID namespace.
	isolated bool
	// outlives disables the parent-death signal, for a child that detects this process's death itself and then cleans up.
	outlives bool
	// privateTmp gives the child its own /tmp and /var/tmp.
	privateTmp bool
	// noNewPrivs sets no_new_privs on the forking thread, which affects this child and all later children of that thread.
	noNewPrivs bool
	check      func() error // called immediately before the fork; an error cancels the fork
}

type forkReply struct {
	pid     int
	pidfd   int
	at      int64 // when the exec was confirmed, in Mono nanoseconds
	refused error // if not nil, the reason why no fork was attempted
	err     error // the error of the fork or the exec
	stray   error // if not nil, the thread could not leave the attempt's cgroup
}

func newForkers(n int) *forkers {
	f := &forkers{}
	f.work = sync.NewCond(&f.mu)
	for range n {
		f.grow()
	}
	return f
}

func (f *forkers) grow() {
	if f.size.Add(1) > maxForkers {
		f.size.Add(-1)
		return
	}
	ready := make(chan struct{})
	f.done.Add(1)
	go f.lock(ready)
	<-ready
}

// lock locks an OS thread other than the main thread, and serves fork requests on it. The main thread must never fork:
// the kernel lists adopted orphans as its children, which is how they are told apart from the attempts' main processes.
func (f *forkers) lock(ready chan<- struct{}) {
	runtime.LockOSThread()
	if unix.Gettid() == unix.Getpid() {
		other := make(chan struct{})
		go f.lock(other)
		<-other // occupy the main thread until the new goroutine has locked another
		runtime.UnlockOSThread()
		close(ready)
		return
	}
	unblockSignals()
	close(ready)
	defer f.done.Done()
	for {
		t, more := f.next()
		if !more {
			return // the thread is locked, so it exits with this goroutine
		}
		t.run()
	}
}

// fork gives the calling thread the cgroup, mounts and umask that the child must inherit, forks, and then restores them.
func (j *forkJob) fork() (r forkReply) {
	r.pidfd = -1
	j.attr.Sys = &syscall.SysProcAttr{
		Setsid: true, Pdeathsig: syscall.SIGKILL, PidFD: &r.pidfd, Credential: j.cred,
	}
	if j.outlives {
		j.attr.Sys.Pdeathsig = 0
	}
	if j.isolated {
		pidns.Shape(j.attr.Sys)
	}
	defer func() { r.stray = j.group.Leave() }()
	if err := j.group.Enter(j.attr.Sys); err != nil {
		r.refused = fmt.Errorf("%w: %w", ErrExhausted, err)
		return r
	}
	if j.noNewPrivs {
		if err := unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err != nil {
			r.err = fmt.Errorf("cannot enforce no_new_privs on this host: %w", err)
			return r
		}
	}
	if j.privateTmp {
		leave, err := enterPrivateTmp()
		if err != nil {
			r.err = err
			return r
		}
		defer leave()
	}
	if j.umask != nil {
		restore, err := setUmask(*j.umask)
		if err != nil {
			r.err = err
			return r
		}
		defer restore()
	}
	if r.refused = j.check(); r.refused == nil {
		r.pid, r.err = syscall.ForkExec(j.path, j.argv, &j.attr)
		r.at = Mono() // read the clock here, because on a busy machine the caller may run much later
	}
	return r
}

// put queues a request for a forking thread. It must not be called after stop.
func (f *forkers) put(t turn) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.queue = append(f.queue, t)
	f.work.Signal()
	if len(f.queue) > f.idle {
		f.watchLocked()
	}
}

// next waits for a queued request and returns it. It returns false once the pool is stopped and the queue is empty.
func (f *forkers) next() (t turn, more bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for len(f.queue) == 0 {
		if f.closed {
			return t, false
		}
		f.idle++
		f.work.Wait()
		f.idle--
	}
	t = f.queue[0]
	f.queue[0], f.queue = turn{}, f.queue[1:]
	f.taken++
	return t, true
}

// watchLocked schedules a check after forkerTimeout, which refuses expired requests and adds a thread if the queue is stuck.
func (f *forkers) watchLocked() {
	if f.watched {
		return
	}
	f.watched = true
	before := f.taken
	time.AfterFunc(forkerTimeout, func() {
		over, stuck := f.checkQueue(before)
		for _, t := range over {
			t.refuse(t.refusal())
		}
		if stuck {
			f.grow()
		}
		f.mu.Lock()
		defer f.mu.Unlock()
		if f.watched = false; len(f.queue) > 0 {
			f.watchLocked()
		}
	})
}

// checkQueue removes and returns the expired and cancelled requests. stuck is true if other requests are waiting and no
// thread has taken one since f.taken had the value before.
func (f *forkers) checkQueue(before uint64) (over []turn, stuck bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.queue = slices.DeleteFunc(f.queue, func(t turn) bool {
		if t.refusal() == nil {
			return false
		}
		over = append(over, t)
		return true
	})
	return over, len(f.queue) > 0 && f.taken == before
}

// do forks on one of the threads and waits for the result. It refuses the fork if ctx ends or expiry passes before a
// thread is free. expiry is in Mono nanoseconds, or 0 for none. do must not be called after stop.
func (f *forkers) do(ctx context.Context, expiry int64, j forkJob) forkReply {
	reply := make(chan forkReply, 1)
	f.put(turn{
		ctx: ctx, expiry: expiry,
		run:    func() { reply <- j.fork() },
		refuse: func(err error) { reply <- forkReply{refused: err} },
	})
	return <-reply
}

// stop terminates the threads. Their surviving children get SIGKILL as the parent-death signal.
func (f *forkers) stop() {
	f.mu.Lock()
	f.closed = true
	f.mu.Unlock()
	f.work.Broadcast()
	f.done.Wait()
}
