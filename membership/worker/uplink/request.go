package uplink

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/rota-scheduler/rota/membership/worker/wire"
)

// maxCalls is how many requests may wait for their responses. The server handles no more at a time.
const maxCalls = 5

var errTooManyCalls = errors.New("too many requests wait for the server")

// ErrRequestRefused means that repeating a request would fail again.
var ErrRequestRefused = errors.New("the server has refused the request")

var errSessionEnded = errors.New("the session has ended")

// Call asks the leader for an operation, through the primary. If the primary's session ends first, Call repeats the request
// once through the new primary, so the operation must be safe to repeat. After an error it may have taken effect.
func (u *Uplink) Call(ctx context.Context, operation wire.Operation, body any) error {
	return u.Query(ctx, operation, body, nil)
}

// Query is like Call, and decodes the operation's result into the given value unless that is nil.
func (u *Uplink) Query(ctx context.Context, operation wire.Operation, body, into any) error {
	data, err := json.Marshal(body)
	if err != nil {
		return err
	}
	err = u.queryPrimary(ctx, operation, data, into)
	if errors.Is(err, errSessionEnded) && ctx.Err() == nil {
		err = u.queryPrimary(ctx, operation, data, into)
	}
	return err
}

func (u *Uplink) queryPrimary(ctx context.Context, operation wire.Operation, data []byte, into any) error {
	limit := maxCalls
	if operation == wire.OpClaim {
		limit += wire.MaxClaimRequests
	}
	s, number, result, err := u.beginCall(limit)
	if err != nil {
		return err
	}
	request := wire.Request{Number: number, Operation: operation, Body: data}
	if operation == wire.OpClaim {
		s.conn.Send(wire.KindRequest, request)
	} else {
		s.conn.SendBulk(wire.KindRequest, request, nil)
	}
	// The call keeps its place until the response arrives, even if ctx ends. That limits what is queued on a slow link.
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-s.ended:
		if s.refused.Load() {
			return fmt.Errorf("%w: server %s no longer accepts this worker", ErrRequestRefused, s.server.ServerName)
		}
		return fmt.Errorf("server %s: %w", s.server.ServerName, errSessionEnded)
	case response := <-result:
		switch {
		case response.Refused:
			return fmt.Errorf("%w: %s", ErrRequestRefused, response.Error)
		case response.Error != "":
			return fmt.Errorf("server %s: %s", s.server.ServerName, response.Error)
		case into != nil:
			return json.Unmarshal(response.Body, into)
		}
		return nil
	}
}

func (u *Uplink) beginCall(limit int) (s *session, number uint64, result chan wire.Response, err error) {
	u.mu.Lock()
	defer u.mu.Unlock()
	switch {
	case u.primary == nil:
		return nil, 0, nil, ErrNoSession
	case len(u.primary.calls) >= limit:
		return nil, 0, nil, errTooManyCalls
	}
	u.requests++
	result = make(chan wire.Response, 1)
	u.primary.calls[u.requests] = result
	return u.primary, u.requests, result, nil
}

func (u *Uplink) takeResponse(s *session, response wire.Response) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if result := s.calls[response.Number]; result != nil {
		delete(s.calls, response.Number)
		result <- response
	}
}

// Leave asks the leader to remove the worker. The uplink adopts no new sessions afterwards.
func (u *Uplink) Leave(ctx context.Context) error {
	u.mu.Lock()
	u.closed = true
	u.mu.Unlock()
	err := u.Call(ctx, wire.OpLeave, nil)
	// A relay that sees the removal refuses the worker, possibly before it has responded.
	if errors.Is(err, ErrRequestRefused) {
		return nil
	}
	return err
}
