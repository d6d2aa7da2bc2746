package logs

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
)

// WorkerLogs is a worker's side of the connections over which servers read its logs. It authorizes nothing: the server
// has checked its client's rights.
type WorkerLogs struct {
	// Name is the name of the worker, and Log the log of its agent.
	Name string
	Log  AgentLog
	// Output returns the output of the run that was created at a log index.
	Output func(runIndex uint64) Output
	// Processors is shared by all connections of the worker.
	Processors *limits.Processors
}

// Serve responds to a server's requests until the connection or ctx ends. It closes the connection.
func (s *WorkerLogs) Serve(ctx context.Context, conn io.ReadWriteCloser) {
	ctx, cancel := context.WithCancel(ctx)
	requests := make(chan workerRequest)
	go func() { // it keeps reading during a response, to notice that the server has closed the connection
		defer close(requests)
		defer cancel()
		for {
			var request workerRequest
			if readMessage(conn, &request) != nil {
				return
			}
			select {
			case requests <- request:
			case <-ctx.Done():
			}
		}
	}()
	defer conn.Close()
	defer cancel()
	for request := range requests {
		turns := s.Processors.Admit(ctx, "", fmt.Sprint(request.Operation))
		send := func(r workerResponse) error {
			defer limits.Send(turns)()
			return writeMessage(conn, r)
		}
		last, err := s.respond(turns, &request, send)
		if err != nil {
			last = workerResponse{Error: err.Error(), NotFound: errors.Is(err, model.ErrNotFound)}
		}
		if ctx.Err() != nil || send(last) != nil {
			return
		}
	}
}

// respond returns the last response to a request, and passes the earlier ones to send.
func (s *WorkerLogs) respond(ctx context.Context, r *workerRequest, send func(workerResponse) error) (workerResponse, error) {
	if r.Operation == opMonitor {
		return workerResponse{}, s.monitor(ctx, r, send)
	}
	if err := r.check(); err != nil {
		return workerResponse{}, err
	}
	output := newLocalSource(s.Output(r.RunIndex))
	switch r.Operation {
	case opPart:
		var response workerResponse
		err := limits.Do(ctx, func() error {
			part, err := output.Part(r.Attempt, r.Starts[0], r.Limit)
			response = partResponse(&part)
			return err
		})
		return response, err
	case opStart:
		offset, err := output.findStart(ctx, r.Attempt, r.Starts[0])
		return workerResponse{Range: api.LogRange{Offset: offset}}, err
	case opLocate:
		offset, err := output.locate(ctx, r.Attempt, r.Starts[0], r.Selection)
		return workerResponse{Range: api.LogRange{Offset: offset}}, err
	case opSearch:
		found, err := output.search(ctx, r.Attempt, r.Starts[0], r.Pattern)
		return workerResponse{Range: found.LogRange, Lines: found.Lines}, err
	case opMissingOutput:
		return workerResponse{Missing: output.MissingOutputReason(ctx, r.Attempt)}, nil
	case opChunks:
		copyTo, err := output.Chunks(r.Attempt, r.Starts, r.Follow)
		if err == nil {
			err = send(workerResponse{})
		}
		if err != nil {
			return workerResponse{}, err
		}
		return workerResponse{End: true}, copyTo(ctx, func(c api.LogChunk) error {
			return send(workerResponse{Range: api.LogRange{Stream: c.Stream, Offset: c.Offset}, Data: c.Data})
		})
	}
	return workerResponse{}, fmt.Errorf("its version does not know the operation %q: upgrade the worker", r.Operation)
}

// check validates the values that become parts of a file's path.
func (r *workerRequest) check() error {
	unknown := slices.ContainsFunc(r.Starts, func(s StreamStart) bool { return !slices.Contains(logStreams[:], s.Stream) })
	if unknown || len(r.Starts) == 0 && r.Operation != opMissingOutput {
		return errors.New("the request names no valid stream")
	}
	return errors.Join(model.CheckID(r.Attempt.RunID), model.CheckName(r.Attempt.Task))
}

// partResponse returns a part with the times of the lines that addLines can return.
func partResponse(p *LogPart) workerResponse {
	r := workerResponse{Range: p.LogRange, Data: p.Data}
	from := nextRune(p.Data, 0)
	offset := p.Offset + int64(from)
	for line := range bytes.Lines(p.Data[from:]) {
		if len(r.Times) == MaxLogLines || p.TimeOf == nil {
			break
		}
		if at := int64(p.TimeOf(offset)); len(r.Times) == 0 || at != r.Times[len(r.Times)-1] {
			r.Offsets, r.Times = append(r.Offsets, offset), append(r.Times, at)
		}
		offset += int64(len(line))
	}
	return r
}

// monitor sends the agent's log until ctx ends.
func (s *WorkerLogs) monitor(ctx context.Context, r *workerRequest, send func(workerResponse) error) error {
	unread := &unreadLines{filled: make(chan struct{}, 1)}
	defer s.Log.Follow(lineHandler(unread, r.Level, s.Name, r.JSON))()
	for next := (workerResponse{}); ; {
		if err := send(next); err != nil {
			return err
		}
		select {
		case <-unread.filled:
		case <-ctx.Done():
			return ctx.Err()
		}
		lines, dropped := unread.take()
		text := bytes.NewBuffer(lines)
		reportDropped(slog.New(lineHandler(text, slog.LevelWarn, s.Name, r.JSON)), dropped)
		next.Data = text.Bytes()
	}
}
