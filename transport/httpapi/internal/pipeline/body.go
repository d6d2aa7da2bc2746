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

// LimitBodies limits how many requests with large bodies are served at once. Others wait before their body is read.
func (a *Pipeline) LimitBodies(h respond.Handler) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		size := r.ContentLength
		if size < 0 { // the request has no Content-Length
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

// OnlySmallBodies limits the request body to limits.SmallBody, for routes that need no more. Such requests do not count
// against the limit on concurrent large bodies, so long streams and unauthenticated callers cannot exhaust it.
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

// withHead returns a copy of r whose body yields head, which was already read from r.Body, and then the rest.
func withHead(r *http.Request, head []byte) *http.Request {
	whole := *r
	whole.Body = struct {
		io.Reader
		io.Closer
	}{io.MultiReader(bytes.NewReader(head), r.Body), r.Body}
	return &whole
}

// Parsing calls parse, after waiting if too many requests are already parsing. The limit exists because evaluating even
// a short job file can take a lot of memory.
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
