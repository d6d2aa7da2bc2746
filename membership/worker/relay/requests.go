package relay

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/transport"
)

const (
	// maxRequests is how many requests of one session may be in progress.
	maxRequests = 5
	// requestIntervals is how many heartbeat intervals a request may take.
	requestIntervals = 10
	// copyTimeout replaces that limit for a copy of output, which may have to try several servers.
	copyTimeout = 25 * time.Second
	// maxCopyRequest limits the body of such a request.
	maxCopyRequest = 4 << 20
	// maxNote limits the body of a report on a trigger, which contains the path.
	maxNote = 8 * model.MaxTriggerPath
)

// startRequest handles a request without delaying the session's heartbeats.
func (s *session) startRequest(request wire.Request) {
	slots := s.requests
	if request.Operation == wire.OpClaim {
		slots = s.claims
	}
	select {
	case slots <- struct{}{}:
	default:
		s.conn.Send(wire.KindResponse, wire.Response{Number: request.Number, Error: "too many requests are in progress"})
		return
	}
	s.running.Go(func() {
		response := wire.Response{Number: request.Number}
		var err error
		if response.Body, err = s.respond(&request); err != nil {
			response.Error, response.Refused = model.ClipWhole(trimKind(err), model.MaxErrorText), isRefusal(err)
		}
		<-slots
		s.conn.Send(wire.KindResponse, response)
	})
}

// isRefusal reports whether repeating a request would fail again.
func isRefusal(err error) bool {
	if response, ok := errors.AsType[*transport.APIError](err); ok {
		return response.Status == http.StatusConflict || response.Status == http.StatusUnprocessableEntity
	}
	return errors.Is(err, model.ErrInvalid) || errors.Is(err, model.ErrConflict) || errors.Is(err, model.ErrStale) || errors.Is(err, errForeignAttempt)
}

// respond handles a request, and returns its result if it has one.
func (s *session) respond(request *wire.Request) ([]byte, error) {
	if refusal := s.checkAccess(s.relay.cfg.Store.Read().Node(s.node)); refusal != nil {
		return nil, fmt.Errorf("%w: %w", model.ErrConflict, refusal)
	}
	if request.Operation == wire.OpClaim {
		return nil, s.forwardClaims(request.Body)
	}
	if request.Operation == wire.OpCopyOutput && s.relay.cfg.CopyOutput != nil {
		return s.copyOutput(request.Body)
	}
	ctx, cancel := context.WithTimeout(s.relay.ctx, requestIntervals*s.relay.cfg.Interval)
	defer cancel()
	if request.Operation == wire.OpKeptRuns {
		return s.keptRuns(ctx, request.Body)
	}
	return nil, s.forward(ctx, request)
}

// keptRuns handles wire.OpKeptRuns. It uses the budget for copies, so that it cannot delay reports.
func (s *session) keptRuns(ctx context.Context, body []byte) ([]byte, error) {
	if err := s.relay.copyBudgets.spend(ctx, s.node, len(body)); err != nil {
		return nil, err
	}
	var runs []model.RunRef
	if err := decodeBody(body, &runs); err != nil {
		return nil, err
	}
	if len(runs) > wire.MaxKeptRuns {
		return nil, fmt.Errorf("%w: the request names %d runs, at most %d are allowed", model.ErrInvalid, len(runs), wire.MaxKeptRuns)
	}
	if err := s.relay.cfg.Ready(ctx); err != nil {
		return nil, err
	}
	return json.Marshal(query.RunsThatKeepOutput(s.relay.cfg.Store.Read(), runs))
}

// copyOutput handles a copy of output. Copies have a budget of their own, so that they cannot hold up reports.
func (s *session) copyOutput(body []byte) ([]byte, error) {
	if len(body) > maxCopyRequest {
		return nil, fmt.Errorf("%w: the copy of output has %d bytes, at most %d are allowed", model.ErrInvalid, len(body), maxCopyRequest)
	}
	ctx, cancel := context.WithTimeout(s.relay.ctx, copyTimeout)
	defer cancel()
	if err := s.relay.copyBudgets.spend(ctx, s.node, len(body)/copyBudgetFactor); err != nil {
		return nil, err
	}
	return s.relay.cfg.CopyOutput(ctx, s.node, func(into any) error { return decodeBody(body, into) })
}

// forward passes a request to the leader. The node and the incarnation always come from the session (rule W7).
func (s *session) forward(ctx context.Context, request *wire.Request) error {
	leader := s.relay.cfg.Leader
	if err := s.relay.budgets.spend(ctx, s.node, len(request.Body)); err != nil {
		return err
	}
	switch request.Operation {
	case wire.OpReport:
		var reports []fsm.AttemptReport
		if err := decodeBody(request.Body, &reports); err != nil {
			return err
		}
		return s.forwardReports(ctx, reports)
	case wire.OpTrigger:
		var note model.NoteTrigger
		if len(request.Body) > maxNote {
			return fmt.Errorf("%w: the report on a trigger has %d bytes, at most %d are allowed", model.ErrInvalid, len(request.Body), maxNote)
		}
		if err := decodeBody(request.Body, &note); err != nil {
			return err
		}
		note.Node, note.Age = s.node, max(note.Age, 0)
		if !s.relay.cfg.Source.WatchesJob(s.relay.cfg.Store.Read(), s.node, note.Job) {
			return fmt.Errorf("%w: this worker does not watch the triggers of job %s", model.ErrStale, model.Clip(note.Job.String(), 2*model.MaxNameLength))
		}
		return leader.NoteTrigger(ctx, note)
	case wire.OpDrain:
		return leader.Drain(ctx, s.node, s.worker.Incarnation)
	case wire.OpLeave:
		return leader.Leave(ctx, s.node, s.worker.Incarnation)
	}
	return fmt.Errorf("%w: server %s does not know the operation %q: upgrade the servers", model.ErrInvalid, s.relay.cfg.Self.Name, model.Clip(string(request.Operation), 40))
}

func decodeBody(body []byte, into any) error {
	err := input.CheckJSONSize(body, into)
	if err == nil {
		err = json.Unmarshal(body, into)
	}
	if err != nil {
		return fmt.Errorf("%w: the body of the request: %w", model.ErrInvalid, err)
	}
	return nil
}
