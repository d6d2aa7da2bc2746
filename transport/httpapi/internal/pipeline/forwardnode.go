package pipeline

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
)

// ErrNodeGone means that the node that stores an attempt's output is unreachable.
var ErrNodeGone = errors.New("the node that holds the log is gone")

// target holds the address to which PassTo forwards a request, and the error if forwarding fails.
type target struct {
	addr string
	err  error
}

type targetKey struct{}

func targetOf(r *http.Request) *target {
	t, _ := r.Context().Value(targetKey{}).(*target)
	return t
}

// Target returns the address to which PassTo forwards a request. It is the Resolve function of Config.ForwardNode.
func Target(r *http.Request) (addr string, ok bool) {
	if t := targetOf(r); t != nil {
		return t.addr, true
	}
	return "", false
}

// PassTo forwards a request for an attempt's output to the node that stores it; held is the internal URL to request. If
// that node is unreachable or lacks the output, PassTo writes no response and returns ErrNodeGone or model.ErrNotFound.
func (a *Pipeline) PassTo(w http.ResponseWriter, r *http.Request, limit limits.Slots, node *model.Node, held *url.URL) error {
	release, err := a.Take(r, limit)
	if err != nil {
		return err
	}
	defer release()
	ctx, cancel := a.Guard.Lasting(r)
	defer cancel()
	to := &target{addr: transport.IdentifiedAddr(node.ID, node.HTTPAddr)}
	out := r.Clone(context.WithValue(ctx, targetKey{}, to))
	out.URL = held
	out.Header.Del("Authorization") // the other node trusts this node's authorization check
	out.Header.Del("Cookie")
	answer := &missWriter{ResponseWriter: w, header: http.Header{}}
	a.cfg.ForwardNode.ServeHTTP(answer, out)
	if to.err != nil && ctx.Err() != nil {
		return Ended(ctx, r, to.err)
	}
	if to.err != nil {
		a.Logger.Debug("cannot reach the node that has the output of an attempt", "peer", node.Name, "path", held.Path, "error", to.err)
		return ErrNodeGone
	}
	return missErrors[answer.status]
}

// ReportGone is used by the handlers that serve requests from PassTo. If err wraps ErrNodeGone, it responds with
// status 410, which PassTo converts back to that error. It returns any other error unchanged.
func ReportGone(w http.ResponseWriter, err error) error {
	if !errors.Is(err, ErrNodeGone) {
		return err
	}
	w.WriteHeader(http.StatusGone)
	return nil
}

// missErrors maps the HTTP statuses with which a node reports missing output to their errors.
var missErrors = map[int]error{http.StatusNotFound: model.ErrNotFound, http.StatusGone: ErrNodeGone}

// missWriter relays a response, unless its status is 404 or 410. It discards such a response, so that the caller of
// PassTo can write a different one.
type missWriter struct {
	http.ResponseWriter
	header http.Header
	status int // 0 until the response has begun
}

func (w *missWriter) Header() http.Header { return w.header }

func (w *missWriter) WriteHeader(status int) {
	if w.status != 0 || status < http.StatusOK {
		return
	}
	w.status = status
	if missErrors[status] != nil {
		return
	}
	h := w.ResponseWriter.Header()
	h.Del(transport.NodeHeader)
	maps.Copy(h, w.header)
	w.ResponseWriter.WriteHeader(status)
}

func (w *missWriter) Write(b []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	if missErrors[w.status] != nil {
		return len(b), nil
	}
	return w.ResponseWriter.Write(b)
}

// FlushError implements flushing for http.ResponseController.
func (w *missWriter) FlushError() error {
	if w.status == 0 || missErrors[w.status] != nil {
		return nil
	}
	return http.NewResponseController(w.ResponseWriter).Flush()
}

// Ended returns the error to report for a stream that failed with err. ctx is the stream's context from Guard.Lasting.
// If the node is stopping, the caller's access has ended or the client has disconnected, the response must not appear
// complete, so Ended returns the cause or aborts the response.
func Ended(ctx context.Context, r *http.Request, err error) error {
	switch {
	case ctx.Err() == nil:
		return err
	case r.Context().Err() == nil:
		return context.Cause(ctx) // the client gets this error, unless the response has begun and is aborted
	default:
		Cut(r)
		return nil
	}
}
