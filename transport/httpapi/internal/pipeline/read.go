package pipeline

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Views holds the two views of the state that a read uses. Watch records what is read, so that a blocking request can wait
// for changes. Now records nothing, and is at least as new as Watch. A listing watches a few whole tables and reads its rows
// from Now, to avoid a watch channel for every row. Both show only the namespaces that the caller may read.
type Views struct{ Watch, Now *fsm.View }

// Index returns a log index up to which the response reflects all changes.
func (v Views) Index() uint64 { return v.Watch.Index() }

// Reply is the result of a read.
type Reply struct {
	Body any
	// Newest is the log index of the latest change to anything in Body. Dated is true if every change to Body raises
	// Newest, so that a blocking read can detect changes just by comparing Newest with the client's index.
	Newest uint64
	Dated  bool
}

// Reader computes the response to a read. A blocking request calls it again after each change.
type Reader func(v Views) (Reply, error)

// Read returns the handler for a GET route. The handler calls parse once to validate a request and obtain its Reader.
func (a *Pipeline) Read(parse func(*http.Request) (Reader, error)) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		q := r.URL.Query()
		consistent, err := decode.FlagOf(q, "consistent")
		if err != nil {
			return err
		}
		if consistent && !a.cfg.Cluster.IsLeader() {
			return a.forward(w, r)
		}
		if err := a.Replayed(r.Context()); err != nil {
			return err
		}
		if since := a.cfg.Cluster.NoLeader().Since; !since.IsZero() {
			w.Header().Set(api.HeaderNoLeader, since.UTC().Format(time.RFC3339))
		}
		read, err := parse(r)
		if err != nil {
			return err
		}
		block, err := blockOf(q)
		if err != nil {
			return err
		}
		if consistent {
			if err := a.confirm(r.Context()); err != nil {
				return err
			}
		}
		result, index, err := a.evaluate(r, read, block)
		if err != nil {
			return err
		}
		respond.SetIndex(w, index)
		respond.SendJSON(w, http.StatusOK, result)
		return nil
	}
}

// evaluate runs a read and returns the encoded result. A request for a large page may first have to wait for others.
func (a *Pipeline) evaluate(r *http.Request, read Reader, b block) (body []byte, index uint64, err error) {
	release, err := a.admitPage(r, b)
	if err != nil {
		return nil, 0, err
	}
	defer release()
	result, index, err := a.compute(r, inTurn(r.Context(), read), b)
	if err != nil {
		return nil, 0, err
	}
	err = limits.Hold(r.Context(), func() (err error) {
		body, err = respond.EncodeJSON(result.Body)
		if scope := auth.CallerOf(r).Scope(); scope != nil {
			body = []byte(scope.HideHolders(string(body)))
		}
		return err
	})
	return body, index, err
}

// inTurn returns a Reader that takes a turn for each call of read.
func inTurn(ctx context.Context, read Reader) Reader {
	return func(v Views) (reply Reply, err error) {
		err = limits.Hold(ctx, func() (err error) {
			reply, err = read(v)
			return err
		})
		return reply, err
	}
}

// Replayed waits at most replayWait for a newly started node to catch up with the log, so that it serves no old state.
func (a *Pipeline) Replayed(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, replayWait)
	defer cancel()
	return a.cfg.Cluster.Replayed(ctx)
}

// replayWait is how long a read waits for a newly started node to catch up with the log.
const replayWait = 5 * time.Second

// confirm waits until this node's store reflects every write that was acknowledged before the call.
func (a *Pipeline) confirm(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, a.Limits.Propose)
	defer cancel()
	index, err := a.cfg.Cluster.ReadIndex(ctx)
	if err != nil {
		return err
	}
	return a.cfg.Cluster.WaitApplied(ctx, index)
}

// block holds the query parameters index and wait of a blocking read.
type block struct {
	index uint64
	wait  time.Duration
}

func blockOf(q url.Values) (block, error) {
	v := q.Get("index")
	if v == "" {
		return block{}, nil
	}
	index, err := strconv.ParseUint(v, 10, 64)
	if err != nil {
		return block{}, respond.BadRequest("index=%s: use the number of an %s header", v, api.HeaderIndex)
	}
	wait, err := decode.WaitOf(q)
	return block{index, wait}, err
}

// compute runs a read. For a blocking read, it waits until the result changes or b.wait has passed.
func (a *Pipeline) compute(r *http.Request, read Reader, b block) (Reply, uint64, error) {
	caller := auth.CallerOf(r)
	if b.wait == 0 {
		v := a.views(caller)
		result, err := read(v)
		return result, v.Index(), err
	}
	release, err := a.Take(r, a.Limits.Blocked)
	if err != nil {
		return Reply{}, 0, err
	}
	defer release()
	ctx, cancel := a.Guard.Lasting(r)
	defer cancel()
	timed, stop := context.WithTimeout(ctx, b.wait)
	defer stop()
	result, index, err := a.await(timed, caller, read, b.index)
	if cause := context.Cause(ctx); errors.As(cause, new(*respond.Error)) {
		err = cause // the caller has lost its access
	}
	return result, index, err
}

func (a *Pipeline) views(caller *auth.Caller) Views {
	watch := a.Store.Watch()
	return Views{caller.View(watch), caller.View(a.Store.Read())}
}

// await repeats a read until its result may have changed since the client's log index (after), or until ctx ends.
func (a *Pipeline) await(ctx context.Context, caller *auth.Caller, read Reader, after uint64) (Reply, uint64, error) {
	// woken is set if the result may have changed, even though Reply.Newest does not show it.
	woken := false
	for {
		v := a.views(caller)
		result, err := read(v)
		if err != nil || woken || result.Newest > after || ctx.Err() != nil {
			return result, v.Index(), err
		}
		moved := v.Index() > after && !result.Dated
		changed := a.changed(ctx, v.Watch, result.Dated, moved)
		// If the result cannot show whether it changed since the client's index, send it rather than risk blocking.
		woken = !result.Dated && ((moved && !changed) || (changed && v.Index() >= after))
	}
}

// changed waits until data that was read through v changes, and reports whether it did. It returns false when ctx ends.
// If moved is set (the store is already past the client's index), it waits only briefly. Unless dated is set (see
// Reply), it also returns false when the store's index advances without changing that data.
func (a *Pipeline) changed(ctx context.Context, v *fsm.View, dated, moved bool) bool {
	limit := a.Limits.Recheck
	if moved {
		limit = a.Limits.Pace
	}
	for ctx.Err() == nil {
		if awaitChange(ctx, v, limit) {
			return true
		}
		if moved || (!dated && a.Store.Index() > v.Index()) {
			return false
		}
	}
	return false
}

// awaitChange waits until data that was read through v changes. It returns false if ctx ends or limit passes first.
func awaitChange(ctx context.Context, v *fsm.View, limit time.Duration) bool {
	short, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	return v.Wait(short) == nil
}

// Question returns the handler for a GET route whose response depends on the current time, so changes cannot be watched.
func (a *Pipeline) Question(answer func(r *http.Request, s *report.State) (any, error)) respond.Handler {
	return a.Read(func(r *http.Request) (Reader, error) {
		return func(v Views) (Reply, error) {
			s := a.Lookup.State(v.Now)
			s.Observe = a.Lookup.Observer(r.Context(), v.Now)
			body, err := answer(r, s)
			return Reply{Body: body}, err
		}, nil
	})
}
