package relay

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/wire"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
)

const (
	// maxRequests is how many requests of one session may be in progress.
	maxRequests = 4
	// requestIntervals is how many heartbeat intervals a request may take.
	requestIntervals = 10
	// maxReports limits the reports of one request. The executor sends at most 500.
	maxReports = 1000
)

// errForeignAttempt means that a worker has reported on an attempt that was placed on another node.
var errForeignAttempt = errors.New("the attempt was not placed on this worker")

// startRequest handles a request without delaying the session's heartbeats.
func (s *session) startRequest(request wire.Request) {
	select {
	case s.requests <- struct{}{}:
	default:
		s.conn.Send(wire.KindResponse, wire.Response{Number: request.Number, Error: "too many requests are in progress"})
		return
	}
	s.running.Go(func() {
		ctx, cancel := context.WithTimeout(s.relay.ctx, requestIntervals*s.relay.cfg.Interval)
		defer cancel()
		response := wire.Response{Number: request.Number}
		if err := s.forward(ctx, &request); err != nil {
			response.Error, response.Refused = model.ClipWhole(trimKind(err), model.MaxErrorText), isRefusal(err)
		}
		<-s.requests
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

// forward passes a request to the leader. The node and the incarnation always come from the session (rule W7).
func (s *session) forward(ctx context.Context, request *wire.Request) error {
	leader := s.relay.cfg.Leader
	if refusal := s.checkAccess(s.relay.cfg.Store.Read().Node(s.node)); refusal != nil {
		return fmt.Errorf("%w: %w", model.ErrConflict, refusal)
	}
	switch request.Operation {
	case wire.OpReport:
		var reports []fsm.Report
		if err := decodeBody(request.Body, &reports); err != nil {
			return err
		}
		return s.forwardReports(ctx, reports)
	case wire.OpTrigger:
		var note model.NoteTrigger
		if err := decodeBody(request.Body, &note); err != nil {
			return err
		}
		note.Node = s.node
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

// forwardReports forwards the reports on the worker's own attempts. Apply would ignore the others as well, but silently,
// because it cannot tell them from reports that are only late.
func (s *session) forwardReports(ctx context.Context, reports []fsm.Report) error {
	if len(reports) > maxReports {
		return fmt.Errorf("%w: %d reports, at most %d are allowed", model.ErrInvalid, len(reports), maxReports)
	}
	v := s.relay.cfg.Store.Read()
	own := fsm.ReportAttempts{Node: s.node, Incarnation: s.worker.Incarnation}
	var foreign error
	for i := range reports {
		ref := reports[i].AttemptRef
		if isForeign(v, s.node, ref) {
			foreign = fmt.Errorf("the report on attempt %s was refused: %w", ref, errForeignAttempt)
			continue
		}
		own.Reports = append(own.Reports, reports[i])
	}
	if foreign != nil {
		if _, ok := s.relay.repeats.Pass(s.node, time.Now()); ok {
			s.relay.cfg.Logger.Warn("a worker has reported on the attempt of another node; if that recurs, remove the worker", "worker", s.worker.Name, "remote", s.remote, "error", foreign)
		}
	}
	if len(own.Reports) > 0 {
		if err := s.relay.cfg.Leader.Report(ctx, own); err != nil {
			return err
		}
	}
	return foreign
}

// isForeign reports whether the log shows an attempt on another node than the given one.
func isForeign(v *fsm.View, node string, ref model.AttemptRef) bool {
	shard := v.Shard(ref.RunID, ref.Task, ref.Shard)
	if shard == nil {
		return false
	}
	attempt := shard.Attempt(ref.Attempt)
	return attempt != nil && attempt.Node != node
}
