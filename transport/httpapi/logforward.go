package httpapi

import (
	"context"
	"fmt"
	"maps"
	"math"
	"net/http"
	"net/url"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

// heldLogPath is where a node serves the logs that it holds itself. It asks
// nobody's state: the one who asks knows the attempt.
const heldLogPath = "/v1/internal/logs/{run}/{task}/{shard}/{attempt}"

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

// forwardLog asks the node that holds the log. The error is errNodeGone or
// model.ErrNotFound if nothing was answered yet.
func (a *API) forwardLog(w http.ResponseWriter, r *http.Request, ref model.AttemptRef, l logQuery, nodeID string) error {
	node := a.cfg.Store.Read().Node(nodeID)
	if node == nil || node.Status == model.NodeDown || node.Status == model.NodeLeft {
		return errNodeGone
	}
	if l.part && !model.FeatureLogRanges.InFormat(node.Format) {
		return &answerError{http.StatusConflict, api.ErrorBody{
			Code: api.CodeUpgrading, Message: "node " + node.Name + " holds the log, and its version knows no offset, limit or format: leave them out, or upgrade it",
		}}
	}
	return a.passTo(w, r, a.limits.logs, node, &url.URL{
		Path: fmt.Sprintf("/v1/internal/logs/%s/%s/%d/%d", ref.RunID, ref.Task, ref.Shard, ref.Attempt),
		// Only what was understood here is passed on.
		RawQuery: l.values().Encode(),
	})
}

// passTo has another node answer a request for a log that it holds, by a path between nodes.
// The error is as that of forwardLog.
func (a *API) passTo(w http.ResponseWriter, r *http.Request, limit slots, node *model.Node, held *url.URL) error {
	release, err := limit.take()
	if err != nil {
		return err
	}
	defer release()
	ctx, cancel := a.lasting(r)
	defer cancel()
	to := &target{addr: transport.IdentifiedAddr(node.ID, node.HTTPAddr)}
	out := r.Clone(context.WithValue(ctx, targetKey{}, to))
	out.URL = held
	out.Header.Del("Authorization") // the other node takes this one's word
	answer := &missWriter{ResponseWriter: w, header: http.Header{}}
	a.cfg.ForwardNode.ServeHTTP(answer, out)
	if to.err != nil && ctx.Err() != nil {
		return ended(ctx, r, to.err)
	}
	if to.err != nil {
		a.cfg.Logger.Debug("the node that holds a log cannot be asked", "peer", node.Name, "path", held.Path, "error", to.err)
		return errNodeGone
	}
	if answer.missed {
		return model.ErrNotFound
	}
	return nil
}

// heldLogs serves heldLogPath.
func (a *API) heldLogs(w http.ResponseWriter, r *http.Request) error {
	l, err := logQueryOf(r)
	if err != nil {
		return err
	}
	ref := model.AttemptRef{RunID: r.PathValue("run"), Task: r.PathValue("task")}
	// They become parts of a file's path.
	if err := model.CheckID(ref.RunID); err != nil {
		return badRequest("run: %s", err)
	}
	if err := model.CheckName(ref.Task); err != nil {
		return badRequest("task: %s", err)
	}
	for name, n := range map[string]*int{"shard": &ref.Shard, "attempt": &ref.Attempt} {
		v, err := strconv.ParseUint(r.PathValue(name), 10, 31)
		if err != nil || v > math.MaxInt32 {
			return badRequest("%s %q: want a number", name, r.PathValue(name))
		}
		*n = int(v)
	}
	nameAttempt(w, ref) // an older node that asks does not
	return a.serveLog(w, r, ref, l)
}

// missWriter passes an answer on, unless it is 404: that is swallowed, so that
// another answer can be given.
type missWriter struct {
	http.ResponseWriter
	header http.Header
	begun  bool
	missed bool
}

func (w *missWriter) Header() http.Header { return w.header }

func (w *missWriter) WriteHeader(status int) {
	if w.begun || status < http.StatusOK {
		return
	}
	w.begun = true
	if w.missed = status == http.StatusNotFound; w.missed {
		return
	}
	h := w.ResponseWriter.Header()
	h.Del(transport.NodeHeader)
	maps.Copy(h, w.header)
	w.ResponseWriter.WriteHeader(status)
}

func (w *missWriter) Write(b []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	if w.missed {
		return len(b), nil
	}
	return w.ResponseWriter.Write(b)
}

// FlushError implements what http.ResponseController looks for.
func (w *missWriter) FlushError() error {
	if !w.begun || w.missed {
		return nil
	}
	return http.NewResponseController(w.ResponseWriter).Flush()
}
