package limits

import (
	"context"
	"sync/atomic"
)

// request is a request that works in turns. The functions of this file do not limit a context that has none.
type request struct {
	processors *Processors
	reader     reader
	// held ends the turn that Hold has taken. It is nil while there is none.
	held atomic.Pointer[func()]
}

type requestKey struct{}

// Admit returns the context of a request whose work must share the processors.
func (p *Processors) Admit(ctx context.Context, caller, route string) context.Context {
	return context.WithValue(ctx, requestKey{}, &request{processors: p, reader: reader{caller, route}})
}

// AsRoute returns a context whose turns wait in the queue of another route, for work that would slow down other requests of its own route.
func AsRoute(ctx context.Context, route string) context.Context {
	if r, ok := ctx.Value(requestKey{}).(*request); ok {
		return r.processors.Admit(ctx, r.reader.caller, route)
	}
	return ctx
}

// Do runs work in a turn. work must neither wait nor take another turn. Several goroutines of a request may call Do at once.
// If it gets no turn, the error wraps ErrBusy or is the cause of ctx.
func Do(ctx context.Context, work func() error) error {
	end, err := turn(ctx, computing)
	if err != nil {
		return err
	}
	defer end()
	return work()
}

func turn(ctx context.Context, kind turnKind) (end func(), err error) {
	r, ok := ctx.Value(requestKey{}).(*request)
	if !ok {
		return func() {}, nil
	}
	return r.processors.take(ctx, r.reader, kind)
}

// Hold runs work in a turn, which work may interrupt with [Pause] and [Send]. Only one goroutine of a request may use Hold.
// Calls may be nested. Its errors are those of [Do].
func Hold(ctx context.Context, work func() error) error {
	r, ok := ctx.Value(requestKey{}).(*request)
	if !ok || r.held.Load() != nil {
		return work()
	}
	if err := r.hold(ctx); err != nil {
		return err
	}
	defer r.drop()
	return work()
}

// Pause ends the turn of [Hold], if there is one, so that others can work during a wait. resume waits for a new turn. If
// it gets none, the work continues without one, because it has already begun.
func Pause(ctx context.Context) (resume func()) {
	r, ok := ctx.Value(requestKey{}).(*request)
	if !ok || !r.drop() {
		return func() {}
	}
	return func() { _ = r.hold(ctx) }
}

// Send begins a turn for a write to a connection, and the caller must call end after the write. A write that blocks
// loses its turn. A write that gets no turn proceeds without one, because its client could not be told why.
func Send(ctx context.Context) (end func()) {
	resume := Pause(ctx)
	sent, err := turn(ctx, sending)
	return func() {
		if err == nil {
			sent()
		}
		resume()
	}
}

func (r *request) hold(ctx context.Context) error {
	end, err := r.processors.take(ctx, r.reader, computing)
	if err == nil {
		r.held.Store(&end)
	}
	return err
}

// drop ends the turn of Hold, and reports whether there was one.
func (r *request) drop() bool {
	end := r.held.Swap(nil)
	if end != nil {
		(*end)()
	}
	return end != nil
}
