package pipeline

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// stallPiece is what a client must take in that time, in bytes.
	stallPiece = 32 << 10
	// maxUnsent is how many bytes may wait for their clients before it is crowded.
	maxUnsent = 32 << 20
	// crowdedStall takes the place of limits.ReadStall while it is crowded. It is long enough
	// for a client to read what sockets hold: until then nothing seems to move.
	crowdedStall = 10 * time.Second
)

// stallWriter sets a deadline before each write. A client that stops reading holds an
// answer, and the memory that it takes, for limit; one that is slow, or that waits
// long for something to read, gets all of it.
type stallWriter struct {
	http.ResponseWriter
	ctl    *http.ResponseController
	limit  time.Duration
	unsent *unsent
	large  bool // one of unsent; changes while it is not

	mu    sync.Mutex
	moved time.Time // when the last piece was begun
	own   bool      // the handler sets deadlines itself
}

func newStallWriter(w http.ResponseWriter, limit time.Duration, u *unsent) *stallWriter {
	return &stallWriter{ResponseWriter: w, ctl: http.NewResponseController(w), limit: limit, unsent: u}
}

// extend gives the client as long again. Where that fails, so does the write.
func (w *stallWriter) extend() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.moved = time.Now()
	w.setDeadline()
}

// adjust applies the limit of now to the piece that is being written.
func (w *stallWriter) adjust() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.setDeadline()
}

func (w *stallWriter) setDeadline() {
	if w.own {
		return
	}
	limit := w.limit
	if w.large && w.unsent.crowded.Load() {
		limit = min(limit, crowdedStall)
	}
	_ = w.ctl.SetWriteDeadline(w.moved.Add(limit))
}

func (w *stallWriter) Write(b []byte) (written int, err error) {
	w.extend()
	if len(b) <= stallPiece {
		return w.ResponseWriter.Write(b)
	}
	w.large = true
	w.unsent.add(w, len(b))
	defer func() {
		w.unsent.remove(w, len(b)-written)
		w.large = false
	}()
	for written < len(b) && err == nil {
		var n int
		w.extend()
		n, err = w.ResponseWriter.Write(b[written:min(len(b), written+stallPiece)])
		written += n
		w.unsent.sent(n)
	}
	return written, err
}

// FlushError implements what http.ResponseController looks for.
func (w *stallWriter) FlushError() error {
	w.extend()
	return w.ctl.Flush()
}

// SetWriteDeadline leaves deadlines to the handler from now on.
func (w *stallWriter) SetWriteDeadline(t time.Time) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.own = true
	return w.ctl.SetWriteDeadline(t)
}

// Unwrap serves http.ResponseController.
func (w *stallWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// unsent are the large answers that are being written. While more than limit bytes of
// them wait, it is crowded: clients that stand still are broken off sooner, and large
// pages wait before they are made. Who reads is never broken off.
type unsent struct {
	limit   int
	crowded atomic.Bool // changes with mu held

	mu      sync.Mutex
	total   int
	answers map[*stallWriter]struct{}
	room    chan struct{} // closes when it is no longer crowded
}

func newUnsent(limit int) *unsent {
	return &unsent{limit: limit, answers: map[*stallWriter]struct{}{}}
}

func (u *unsent) add(w *stallWriter, size int) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.answers[w] = struct{}{}
	u.grow(size)
}

func (u *unsent) sent(n int) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.grow(-n)
}

// remove ends an answer of which rest bytes were not sent.
func (u *unsent) remove(w *stallWriter, rest int) {
	u.mu.Lock()
	defer u.mu.Unlock()
	delete(u.answers, w)
	u.grow(-rest)
}

func (u *unsent) grow(n int) {
	u.total += n
	crowded := u.total > u.limit
	if crowded == u.crowded.Load() {
		return
	}
	if crowded {
		u.room = make(chan struct{})
	} else {
		close(u.room)
	}
	u.crowded.Store(crowded) // before the answers look
	for w := range u.answers {
		w.adjust()
	}
}

// awaitRoom waits while it is crowded, but not for longer than those can make it so who
// stand still: clients that read slowly must not keep others from an answer.
func (u *unsent) awaitRoom(ctx context.Context) error {
	u.mu.Lock()
	crowded, room := u.crowded.Load(), u.room
	u.mu.Unlock()
	if !crowded {
		return nil
	}
	select {
	case <-room:
	case <-time.After(crowdedStall):
	case <-ctx.Done():
		return ctx.Err()
	}
	return nil
}

// largePage is the number of rows from which on a page waits for its turn.
const largePage = 1000

// turn waits until a read may begin. Only large pages have to: hundreds that are made at
// once would take more memory than those that wait for their clients. One that waits for
// news has no turn to keep others from. The caller calls release once.
func (a *Pipeline) turn(r *http.Request, b block) (release func(), err error) {
	rows, err := strconv.Atoi(r.URL.Query().Get("per_page"))
	if err != nil || rows < largePage || b.wait > 0 {
		return func() {}, nil
	}
	select {
	case a.Limits.Large <- struct{}{}:
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
	release = func() { <-a.Limits.Large }
	if err := a.unsent.awaitRoom(r.Context()); err != nil {
		release()
		return nil, err
	}
	return release, nil
}

// Flush sends what was written.
func Flush(ctl *http.ResponseController) error {
	if err := ctl.Flush(); !errors.Is(err, http.ErrNotSupported) {
		return err
	}
	return nil
}

// Cut breaks an answer off that has begun, so that no client takes it for a whole one.
// Only a server can do that, not a recorder.
func Cut(r *http.Request) {
	if r.Context().Value(http.ServerContextKey) != nil {
		panic(http.ErrAbortHandler)
	}
}
