package pipeline

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
)

const (
	// stallPiece is the chunk size for large responses. A client must accept each chunk within the write timeout.
	stallPiece = 32 << 10
	// maxUnsent limits the total bytes of unsent responses. Above it, stalled clients are dropped sooner and large reads wait.
	maxUnsent = 32 << 20
	// crowdedStall is the shorter write timeout that applies while more than maxUnsent bytes are unsent. It is long enough
	// for a client to drain the socket buffers, during which the server sees no progress.
	crowdedStall = 10 * time.Second
)

// stallWriter sets a deadline before each write. A client that stops reading is disconnected after limit, which frees
// the memory of its response. A client that reads slowly, or that waits long for data, receives the whole response.
type stallWriter struct {
	http.ResponseWriter
	// ctx is the context of a request that writes in turns. See Pipeline.InTurns.
	ctx    context.Context
	ctl    *http.ResponseController
	limit  time.Duration
	unsent *unsent
	// large is true during a write of more than stallPiece bytes. It needs no lock, because other goroutines read it only
	// between unsent.add and unsent.remove.
	large bool

	mu    sync.Mutex
	moved time.Time // when the latest chunk began to be written; the timeout counts from here
	own   bool      // the handler sets deadlines itself
}

func newStallWriter(w http.ResponseWriter, limit time.Duration, u *unsent) *stallWriter {
	return &stallWriter{ResponseWriter: w, ctx: context.Background(), ctl: http.NewResponseController(w), limit: limit, unsent: u}
}

// extend restarts the write timeout. It ignores errors, because the following write then fails too.
func (w *stallWriter) extend() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.moved = time.Now()
	w.setDeadline()
}

// adjust recomputes the deadline of the write in progress, after the total of unsent bytes has crossed its limit.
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
	if len(b) <= stallPiece {
		return w.writePiece(b)
	}
	w.extend()
	w.large = true
	w.unsent.add(w, len(b))
	defer func() {
		w.unsent.remove(w, len(b)-written)
		w.large = false
	}()
	for written < len(b) && err == nil {
		var n int
		n, err = w.writePiece(b[written:min(len(b), written+stallPiece)])
		written += n
		w.unsent.sent(n)
	}
	return written, err
}

func (w *stallWriter) writePiece(b []byte) (int, error) {
	defer limits.Send(w.ctx)()
	w.extend()
	return w.ResponseWriter.Write(b)
}

// FlushError implements flushing for http.ResponseController.
func (w *stallWriter) FlushError() error {
	defer limits.Send(w.ctx)()
	w.extend()
	return w.ctl.Flush()
}

// SetWriteDeadline sets the deadline, and disables the automatic deadlines for the rest of the response.
func (w *stallWriter) SetWriteDeadline(t time.Time) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.own = true
	return w.ctl.SetWriteDeadline(t)
}

// Unwrap returns the underlying writer, for http.ResponseController.
func (w *stallWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// unsent tracks the large responses that are being written. While more than limit bytes are unsent, the server is
// crowded: stalled clients are disconnected sooner, and requests for large pages wait before they are computed. A
// client that keeps reading is never disconnected.
type unsent struct {
	limit   int
	crowded atomic.Bool // true while total exceeds limit; written only while mu is held

	mu      sync.Mutex
	total   int
	answers map[*stallWriter]struct{}
	room    chan struct{} // closed when total is within the limit again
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

// remove stops tracking a response. rest is the number of its bytes that were not sent.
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
	u.crowded.Store(crowded) // store this first, because w.adjust reads it
	for w := range u.answers {
		w.adjust()
	}
}

// awaitRoom waits at most crowdedStall for unsent responses to drain. Stalled clients have been disconnected by then,
// and slow clients must not block other requests for longer.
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

// largePage is the number of rows from which a page counts as large. Only a few large pages are computed at once.
const largePage = 1000

// admitPage waits until a read may begin. Only requests for large pages wait, because computing hundreds at once would take
// even more memory than their unsent responses. Blocking reads are exempt, because they would hold up others while
// idle. The caller must call release exactly once.
func (a *Pipeline) admitPage(r *http.Request, b block) (release func(), err error) {
	rows, err := strconv.Atoi(r.URL.Query().Get("per_page"))
	if err != nil || rows < largePage || b.wait > 0 {
		return func() {}, nil
	}
	release, err = a.Limits.AwaitLarge(r.Context())
	if err != nil {
		return nil, err
	}
	if err := a.unsent.awaitRoom(r.Context()); err != nil {
		release()
		return nil, err
	}
	return release, nil
}

// Flush sends buffered data to the client. It does nothing if the writer does not support flushing.
func Flush(ctl *http.ResponseController) error {
	if err := ctl.Flush(); !errors.Is(err, http.ErrNotSupported) {
		return err
	}
	return nil
}

// Cut aborts a response that has begun, so that the client cannot mistake it for a complete one. It does nothing if
// the request did not come from an http.Server, as in tests with a recorder.
func Cut(r *http.Request) {
	if r.Context().Value(http.ServerContextKey) != nil {
		panic(http.ErrAbortHandler)
	}
}
