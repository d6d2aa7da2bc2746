package pipeline

import (
	"bytes"
	"io"
	"net/http"

	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// LimitBodies makes an admitted request with a large body wait for a slot before that body is read.
func (a *Pipeline) LimitBodies(h respond.Handler) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		size := r.ContentLength
		if size < 0 { // the client has not announced it
			head, err := io.ReadAll(io.LimitReader(r.Body, limits.SmallBody+1))
			if err != nil {
				return decode.BodyError(err)
			}
			size, r = int64(len(head)), withHead(r, head)
		}
		if size <= limits.SmallBody {
			return h(w, r)
		}
		release, err := a.awaitSlot(r, a.Limits.Bodies)
		if err != nil {
			return err
		}
		defer release()
		return h(w, r)
	}
}

// OnlySmallBodies is for routes that need no large body. Their requests take no slot, so that neither a stream nor a
// caller without a credential can hold one.
func OnlySmallBodies(h respond.Handler) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if r.ContentLength != 0 {
			limited := *r
			limited.Body = http.MaxBytesReader(w, r.Body, limits.SmallBody)
			r = &limited
		}
		return h(w, r)
	}
}

// withHead returns a copy of a request whose body begins again with the bytes that were read from it.
func withHead(r *http.Request, head []byte) *http.Request {
	whole := *r
	whole.Body = struct {
		io.Reader
		io.Closer
	}{io.MultiReader(bytes.NewReader(head), r.Body), r.Body}
	return &whole
}

// Parsing calls parse once the caller has a slot for it. Even a short job file can take much memory to evaluate.
func (a *Pipeline) Parsing(r *http.Request, parse func()) error {
	release, err := a.awaitSlot(r, a.Limits.Parsers)
	if err != nil {
		return err
	}
	defer release()
	parse()
	return nil
}

func (a *Pipeline) awaitSlot(r *http.Request, slots *limits.Queue) (release func(), err error) {
	c := auth.CallerOf(r)
	return slots.Await(r.Context(), c.Kind+" "+c.Name, c.IsAdmin(), a.Limits.Queued)
}
