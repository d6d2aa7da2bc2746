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

// ErrNodeGone means that the node that holds a log is unreachable.
var ErrNodeGone = errors.New("the node that holds the log is gone")

// target is the node that a request is passed on to, and how that failed.
type target struct {
	addr string
	err  error
}

type targetKey struct{}

func targetOf(r *http.Request) *target {
	t, _ := r.Context().Value(targetKey{}).(*target)
	return t
}

// Target names the node that a request is to be passed on to: the Resolve of
// Config.ForwardNode.
func Target(r *http.Request) (addr string, ok bool) {
	if t := targetOf(r); t != nil {
		return t.addr, true
	}
	return "", false
}

// PassTo has another node answer a request for a log that it holds, by a path between nodes.
// The error is as that of forwardLog.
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
	out.Header.Del("Authorization") // the other node takes this one's word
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

// ReportGone is for the handlers of requests from PassTo. If err wraps ErrNodeGone, it responds so that PassTo returns
// that error too. It returns any other error.
func ReportGone(w http.ResponseWriter, err error) error {
	if !errors.Is(err, ErrNodeGone) {
		return err
	}
	w.WriteHeader(http.StatusGone)
	return nil
}

// missErrors has the errors for the statuses with which a node reports that it cannot serve a log.
var missErrors = map[int]error{http.StatusNotFound: model.ErrNotFound, http.StatusGone: ErrNodeGone}

// missWriter passes a response on, unless its status is 404 or 410. Such a response is discarded, so that the caller
// can give another.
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

// FlushError implements what http.ResponseController looks for.
func (w *missWriter) FlushError() error {
	if w.status == 0 || missErrors[w.status] != nil {
		return nil
	}
	return http.NewResponseController(w.ResponseWriter).Flush()
}

// Ended returns how a stream of the lasting context ctx failed. One that this node ends
// because it stops or the caller's access has ended, or whose client is gone, must not look whole.
func Ended(ctx context.Context, r *http.Request, err error) error {
	switch {
	case ctx.Err() == nil:
		return err
	case r.Context().Err() == nil:
		return context.Cause(ctx) // which is answered, or cuts off an answer that has begun
	default:
		Cut(r)
		return nil
	}
}
