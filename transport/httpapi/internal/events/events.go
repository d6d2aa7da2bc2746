package events

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// LastEventHeader is sent by clients of event streams whose connection broke.
const LastEventHeader = "Last-Event-ID"

// leaderPoll is how often a stream looks who leads: a leader's loss is in no log.
const leaderPoll = 250 * time.Millisecond

// Events serves GET /v1/events: what changes from now on, or, with ?index= or
// Last-Event-ID, also what has changed since. An event may come twice, and one
// that is overtaken by the next change may be left out.
func (a *API) Events(w http.ResponseWriter, r *http.Request) error {
	since, resumed, err := resumeAt(r)
	if err != nil {
		return err
	}
	if err := a.Replayed(r.Context()); err != nil {
		return err
	}
	v := a.View(r)
	filter, err := eventFilterOf(r.URL.Query(), v)
	if err != nil {
		return err
	}
	release, err := a.Take(r, a.Limits.Events)
	if err != nil {
		return err
	}
	defer release()
	ctx, cancel := a.Guard.Lasting(r)
	defer cancel()
	w.Header().Set("Content-Type", "text/event-stream")
	w.Header().Set("Cache-Control", "no-store")
	respond.SetIndex(w, v.Index())
	w.WriteHeader(http.StatusOK)
	if r.Method == http.MethodHead {
		return nil
	}
	s := &eventStream{w: w, ctl: http.NewResponseController(w), filter: filter, caller: auth.CallerOf(r), next: v.Index() + 1}
	if resumed {
		s.next = min(s.next, since)
	} else {
		// With an id from the beginning, a client whose connection breaks before the
		// first event misses none.
		s.write(fmt.Appendf(nil, ": watching\nid: %d\n\n", v.Index()))
		s.shown = v
	}
	a.stream(ctx, s)
	return pipeline.Ended(ctx, r, nil)
}

// resumeAt returns the index from which on the client wants to hear. An event of
// the index itself may be the one at which the connection broke.
func resumeAt(r *http.Request) (since uint64, resumed bool, err error) {
	v := cmp.Or(r.Header.Get(LastEventHeader), r.URL.Query().Get("index"))
	if v == "" {
		return 0, false, nil
	}
	if since, err = strconv.ParseUint(v, 10, 64); err != nil {
		return 0, false, respond.BadRequest("index %.40q: use the id of an event", v)
	}
	return since, true, nil
}

// stream sends what changes, until ctx ends or the client does not read.
func (a *API) stream(ctx context.Context, s *eventStream) {
	heartbeat := time.NewTicker(a.Limits.Beat)
	defer heartbeat.Stop()
	var poll <-chan time.Time
	if slices.Contains(s.filter.kinds, api.EventLeader) {
		poll = time.Tick(leaderPoll)
	}
	for {
		c := a.Store.ChangesFrom(s.next)
		err := limits.Hold(ctx, func() error {
			s.advance(c.Restrict(s.caller.View))
			return nil
		})
		if err != nil {
			return
		}
		if poll != nil {
			s.sendLeader(a.Lookup.Cluster.Leader())
		}
		if s.err != nil || pipeline.Flush(s.ctl) != nil {
			return
		}
		throttle := time.After(a.Limits.EventPause) // a busy log is sent in batches
		select {
		case <-c.More:
		case <-c.Replaced:
		case <-poll:
		case <-heartbeat.C:
			s.sendHeartbeat()
		case <-ctx.Done():
		}
		select {
		case <-throttle:
		case <-ctx.Done():
		}
		if ctx.Err() != nil {
			return
		}
	}
}

// eventStream writes server-sent events.
type eventStream struct {
	w      http.ResponseWriter
	ctl    *http.ResponseController
	filter eventFilter
	caller *auth.Caller
	// next is the first index that the client has not heard of. shown is the state before it, if that is known.
	next  uint64
	shown *fsm.View
	// leader is the one that was sent last; nil before the first.
	leader *api.Leader
	err    error // the first; the client is gone
}

// advance brings the client up to the state that the changes lead to.
func (s *eventStream) advance(c fsm.Changes) {
	switch {
	case !c.Lost:
		s.send(s.filter.events(c.Rows)...)
	case !s.filter.plain:
		s.write([]byte("event: " + api.EventReset + "\n"))
		s.send(api.Event{Index: c.View.Index(), Kind: api.EventReset})
	case s.shown == nil:
		s.send(changedSince(c.View, s.next)...)
	default:
		s.send(Changes(s.shown, c.View)...)
	}
	s.next, s.shown = c.View.Index()+1, c.View
}

// sendLeader sends who leads, if that is news.
func (s *eventStream) sendLeader(leader api.Leader, known bool) {
	e := api.Event{Index: s.shown.Index(), Kind: api.EventLeader, Leader: &leader}
	if !known {
		e.Leader, leader = nil, api.Leader{}
	}
	if s.leader == nil || *s.leader != leader {
		s.leader = &leader
		s.send(e)
	}
}

// sendHeartbeat gives a client with a filter a new id too: that of its last event may be past the ring.
func (s *eventStream) sendHeartbeat() {
	if !s.filter.plain {
		s.write(fmt.Appendf(nil, "id: %d\n", s.shown.Index()))
	}
	s.write([]byte(": beat\n\n"))
}

func (s *eventStream) send(events ...api.Event) {
	for i := 0; i < len(events) && s.err == nil; i++ {
		var data []byte
		data, s.err = json.Marshal(&events[i])
		s.write(fmt.Appendf(nil, "id: %d\ndata: %s\n\n", events[i].Index, s.caller.Scope().HideHolders(string(data))))
	}
}

func (s *eventStream) write(b []byte) {
	if s.err == nil {
		_, s.err = s.w.Write(b)
	}
}
