package outputcopy

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport"
)

const (
	// Path is where a server takes copies of output (POST), and reports whether it has one (GET).
	Path = "/v1/internal/copies"
	// locateTimeout limits the search for the server that has a copy.
	locateTimeout = 2 * time.Second
)

// Server is a server's part in copying output. It delivers copies to other servers, and finds them for readers.
// It is safe for concurrent use.
type Server struct {
	// Self is the ID of this server.
	Self   string
	Store  *fsm.Store
	Holder *Holder
	Router *Router
	// Archiver is nil without an output store.
	Archiver *Archiver
	// Copies has connections of its own, so that copies cannot delay a heartbeat. Call sends all other requests.
	Copies *transport.Caller
	Call   func(ctx context.Context, m membership.Member, method, path string, in, out any) error
	// Others returns the other servers that are alive.
	Others func() []membership.Member
	// Silent reports whether a server has stopped sending to this one, and Lost whether the leader cannot reach it either.
	Silent, Lost func(server string) bool
	// Extend adapts a timeout to the latency of the cluster.
	Extend func(time.Duration) time.Duration
}

// Running reports whether an attempt may still be running.
func (s *Server) Running(ref model.AttemptRef) bool {
	shard := s.Store.Read().Shard(ref.RunID, ref.Task, ref.Shard)
	return !s.Router.CaughtUp() || shard != nil && shard.State.Held() && shard.Current.Number == ref.Attempt
}

func (s *Server) ranOn(ref model.AttemptRef, node string) bool {
	shard := s.Store.Read().Shard(ref.RunID, ref.Task, ref.Shard)
	return shard != nil && shard.Attempt(ref.Attempt) != nil && shard.Attempt(ref.Attempt).Node == node
}

// Deliver passes a request to the holder of a server, which may be this one.
func (s *Server) Deliver(ctx context.Context, server *model.Node, r *Request) (response Response, err error) {
	if server.ID == s.Self {
		return s.Holder.Receive(ctx, r)
	}
	err = s.Copies.Call(ctx, transport.IdentifiedAddr(server.ID, server.HTTPAddr), http.MethodPost, Path, r, &response)
	if refusal, ok := errors.AsType[*transport.APIError](err); ok {
		err = errors.New(refusal.Message)
	} else if errors.Is(err, transport.ErrUnreachable) || errors.Is(err, model.ErrUnknownFate) {
		err = errors.New("it is unreachable or does not respond")
	}
	return response, err
}

// FromWorker handles the request of a worker that has a session with this server.
func (s *Server) FromWorker(ctx context.Context, worker string, decode func(into any) error) ([]byte, error) {
	var request Request
	if err := decode(&request); err != nil {
		return nil, err
	}
	response, err := s.Router.Route(ctx, worker, &request)
	if err != nil {
		return nil, err
	}
	return json.Marshal(response)
}

// Availability is a server's response to the question whether it has a copy.
type Availability struct {
	State State `json:"state"`
	// HasStore is true if the server can look in the output store.
	HasStore bool `json:"has_store,omitempty"`
}

// usefulness orders the servers that a reader could ask. A server with a store may find a complete copy there.
func (a Availability) usefulness() int {
	switch {
	case a.State == Complete:
		return 4
	case a.State == Partial && a.HasStore:
		return 3
	case a.State == Partial:
		return 2
	case a.HasStore:
		return 1
	}
	return 0
}

// Availability reports what this server has of the named output.
func (s *Server) Availability(name Name) Availability {
	return Availability{State: s.Holder.State(name), HasStore: s.Archiver != nil}
}

// Locate returns the ID of the server that is most likely to have all of an attempt's output, or "" if none has any. It
// asks the other servers concurrently, and returns at the first complete copy.
func (s *Server) Locate(ctx context.Context, ref model.AttemptRef, runIndex uint64) string {
	name := Name{AttemptRef: ref, RunIndex: runIndex}
	type found struct {
		server string
		Availability
	}
	best := found{s.Self, s.Availability(name)}
	if best.State == Complete {
		return best.server
	}
	// The reader has just waited for the attempt's own node, which rarely has a copy.
	others := slices.DeleteFunc(s.Others(), func(m membership.Member) bool { return s.Lost(m.ID) || s.ranOn(ref, m.ID) && s.Silent(m.ID) })
	responses := make(chan found, len(others))
	for _, m := range others {
		go func() { // not canceled after the first result, because that would close its connection
			ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.Extend(locateTimeout))
			defer cancel()
			var has Availability // a server that does not respond has nothing to offer
			_ = s.Call(ctx, m, http.MethodGet, Path+"?name="+url.QueryEscape(name.String()), nil, &has)
			responses <- found{m.ID, has}
		}()
	}
	for i := 0; i < len(others) && best.State != Complete; i++ {
		if next := <-responses; next.usefulness() > best.usefulness() {
			best = next
		}
	}
	if best.usefulness() == 0 {
		return ""
	}
	return best.server
}
