package auth

import (
	"cmp"
	"context"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Lasting returns a context that ends with the request, when the server begins to stop, or
// when the caller loses its access, whichever is first. Its cause says which.
func (a *Guard) Lasting(r *http.Request) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(r.Context())
	c := CallerOf(r)
	closing := transport.Closing(r.Context())
	if closing != nil || c.token != nil || !c.credential && a.Access.Keyed() {
		go func() { cancel(a.loss(ctx, c, closing)) }()
	}
	return ctx, func() { cancel(nil) }
}

// loss waits until a request must end that could go on, and returns why: the server begins to
// stop, or the caller has no access any more. It is nil when ctx has ended.
func (a *Guard) loss(ctx context.Context, c *Caller, closing <-chan struct{}) error {
	for ctx.Err() == nil {
		v := a.Store.Watch()
		expires, err := a.hasAccess(v, c)
		if err != nil {
			return err
		}
		wait, cancel := a.until(ctx, expires)
		_ = v.Wait(wait, closing) // whatever has woken it, it looks
		cancel()
		select {
		case <-closing:
			return respond.ErrStopped
		default:
		}
	}
	return nil
}

// until returns a context that ends at a cluster time; 0: never.
func (a *Guard) until(ctx context.Context, t model.Time) (context.Context, context.CancelFunc) {
	if t == 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, time.Duration(t-a.Clock()))
}

// hasAccess reads, of a view, what the access of a caller hangs on, and returns until when it
// lasts.
func (a *Guard) hasAccess(v *fsm.View, c *Caller) (expires model.Time, err error) {
	if s := c.session; s != nil {
		if s.Person == nil {
			_, err = a.tokenAccess(v, c)
		}
		return s.Ref.ExpiresAt, cmp.Or(err, s.check(v, c.Name, a.Clock())) // no session outlasts its token
	}
	if c.UsedToken() != nil {
		return a.tokenAccess(v, c)
	}
	if !c.credential && a.Access.Keyed() && (v.Settings().Secured || a.Access.Required()) {
		return 0, noCredential("")
	}
	return 0, nil
}

// tokenAccess is hasAccess for the stored token of a caller.
func (a *Guard) tokenAccess(v *fsm.View, c *Caller) (expires model.Time, err error) {
	now := v.Token(c.token.ID)
	if now == nil {
		return 0, respond.Unauthorized("token %s is no longer there", c.Name)
	}
	return now.ExpiresAt, checkLive(now, a.Clock())
}
