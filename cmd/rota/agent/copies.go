package agent

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"path/filepath"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/scheduling/executor"
	"github.com/rota-scheduler/rota/scheduling/executor/objectstore"
	"github.com/rota-scheduler/rota/scheduling/executor/outputcopy"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

const (
	// pathCopies is where a server takes copies of output (POST), and reports whether it has one (GET).
	pathCopies = "/v1/internal/copies"
	// findCopyTimeout limits the search for the server that has a copy.
	findCopyTimeout = 2 * time.Second
)

// newSender makes the sender of this node's output. It must be called before openExecutor.
func (r *runner) newSender(holder *outputcopy.Holder, send func(context.Context, *outputcopy.Request) (outputcopy.Response, error)) {
	if r.seams.Stores == nil && !r.seams.NoDiskWatch { // a simulated node has no disk
		r.sender = outputcopy.NewSender(outputcopy.SenderConfig{
			Output: ownOutput{r}, Dir: r.cfg.OutputDir(), StateFile: filepath.Join(r.cfg.DataDir, "copied.json"), Holder: holder, Send: send, Logger: r.log.Slog(),
			Applied: func() uint64 { return r.state.Read().Index() },
		})
	}
}

// sendCopies runs the sender once the executor knows which attempts are running.
func (r *runner) sendCopies(ctx context.Context) error {
	if r.sender == nil {
		return nil
	}
	select {
	case <-r.executor.Adopted():
		return r.sender.Run(ctx)
	case <-ctx.Done():
		return nil
	}
}

// outputEnded is the executor's OutputEnded.
func (r *runner) outputEnded(o executor.RunAttempt, ran time.Duration) {
	if r.sender != nil {
		r.sender.Ended(outputcopy.Name(o), ran)
	}
}

// flushCopies waits until this node's output is copied, copying fails, or ctx ends.
func (r *runner) flushCopies(ctx context.Context) {
	if r.sender == nil || r.endLoops == nil {
		return
	}
	r.followDrain()
	if r.sender.Flush(ctx) {
		return
	}
	if status := r.sender.Status(false); status.Waiting > 0 {
		r.log.Slog().Warn("some output has no copy on another node yet; it is copied when this node starts again", "attempts", status.Waiting, "error", status.Error)
	}
}

// followDrain returns the status of this node, and notifies the sender if the node is about to be
// removed. That excludes a node that drains only in order to restart.
func (r *runner) followDrain() model.NodeStatus {
	self := r.state.Read().Self()
	if self == nil {
		return ""
	}
	if r.sender != nil {
		r.sender.SetLeaving(self.Status == model.NodeDraining && (self.StatusLife == 0 || r.cfg.LeaveOnStop))
	}
	return self.Status
}

// reportCopies adds the state of the copies to a heartbeat.
func (r *runner) reportCopies(load *model.NodeLoad) {
	nodeStatus := r.followDrain()
	drained := nodeStatus.Drains() && r.held() == 0
	status := model.OutputCopies{Finished: drained}
	if r.sender != nil {
		status = r.sender.Status(drained)
	}
	if status.Finished {
		status.NodeStatus = nodeStatus
	}
	if r.archiver != nil {
		r.archiver.Status(&status)
	}
	if status != (model.OutputCopies{}) {
		load.Copies = &status
	}
}

// ownOutput implements outputcopy.Output.
type ownOutput struct{ *runner }

func (o ownOutput) Files(n outputcopy.Name) proc.Logs {
	return o.executor.MaskedOutput(executor.RunAttempt(n))
}

func (o ownOutput) Running(ref model.AttemptRef) bool { return o.executor.Running(ref) }

func (o ownOutput) Live() (names []outputcopy.Name) {
	for _, attempt := range o.executor.LiveAttempts() {
		names = append(names, outputcopy.Name(attempt))
	}
	return names
}

// sendToRelay passes a request to the router of the worker's relay.
func (w *Worker) sendToRelay(ctx context.Context, request *outputcopy.Request) (response outputcopy.Response, err error) {
	err = w.uplink.Query(ctx, wire.OpCopyOutput, request, &response)
	return response, err
}

// copyService is a server's part in copying output. It implements httpapi.Copies.
type copyService struct {
	*cluster
	holder *outputcopy.Holder
	router *outputcopy.Router
	// store and archiver are nil without an output store.
	store    *objectstore.Store
	archiver *outputcopy.Archiver
	// calls has connections of its own, so that copies cannot delay a heartbeat.
	calls *transport.Caller
}

// openCopies makes the parts of a server that copy output.
func (a *Agent) openCopies() (err error) {
	s := &copyService{cluster: a.cluster}
	if s.store, err = a.cfg.OpenOutputStore(); err != nil {
		return err
	}
	s.calls = transport.NewCaller(transport.CallerConfig{Link: a.security.Link(), Dial: a.seams.Dial, Cluster: a.identity.ClusterID})
	s.holder = outputcopy.NewHolder(outputcopy.HolderConfig{
		Dir: a.cfg.CopiesDir(), MaxAge: a.cfg.OutputMaxAge, MaxBytes: a.cfg.CopiesMaxSize, Rate: a.cfg.CopiesRate, Archived: s.store != nil, Logger: a.logger,
		Exempt: a.keepsCopies,
	})
	s.router = &outputcopy.Router{Self: a.self.ID, Store: a.store, CaughtUp: a.hasReplayed, Reachable: s.reachable, Archives: s.store != nil, Deliver: s.deliver}
	if s.store != nil {
		s.archiver = outputcopy.NewArchiver(outputcopy.ArchiverConfig{Holder: s.holder, Store: s.store, Running: s.running, Leads: a.IsLeader, Logger: a.logger})
	}
	a.copies, a.holder, a.archiver = s, s.holder, s.archiver
	a.newSender(s.holder, func(ctx context.Context, r *outputcopy.Request) (outputcopy.Response, error) {
		return s.router.Route(ctx, a.self.ID, r)
	})
	return nil
}

func (s *copyService) close() {
	s.calls.Close()
	if s.store != nil {
		s.store.Close()
	}
}

func (s *copyService) reachable(server string) bool {
	m, known := s.member(server)
	return known && m.Status == membership.StatusAlive && !s.isLost(server)
}

func (s *copyService) ranOn(ref model.AttemptRef, node string) bool {
	shard := s.cluster.store.Read().Shard(ref.RunID, ref.Task, ref.Shard)
	return shard != nil && shard.Attempt(ref.Attempt) != nil && shard.Attempt(ref.Attempt).Node == node
}

// running reports whether an attempt may still be running.
func (s *copyService) running(ref model.AttemptRef) bool {
	shard := s.cluster.store.Read().Shard(ref.RunID, ref.Task, ref.Shard)
	return !s.hasReplayed() || shard != nil && shard.State.Held() && shard.Current.Number == ref.Attempt
}

func (s *copyService) deliver(ctx context.Context, server *model.Node, r *outputcopy.Request) (response outputcopy.Response, err error) {
	if server.ID == s.self.ID {
		return s.holder.Receive(ctx, r)
	}
	err = s.calls.Call(ctx, transport.IdentifiedAddr(server.ID, server.HTTPAddr), http.MethodPost, pathCopies, r, &response)
	if refusal, ok := errors.AsType[*transport.APIError](err); ok {
		err = errors.New(refusal.Message)
	} else if errors.Is(err, transport.ErrUnreachable) || errors.Is(err, model.ErrUnknownFate) {
		err = errors.New("it is unreachable or does not respond")
	}
	return response, err
}

// fromWorker handles the request of a worker that has a session with this server.
func (s *copyService) fromWorker(ctx context.Context, worker string, decode func(into any) error) ([]byte, error) {
	var request outputcopy.Request
	if err := decode(&request); err != nil {
		return nil, err
	}
	response, err := s.router.Route(ctx, worker, &request)
	if err != nil {
		return nil, err
	}
	return json.Marshal(response)
}

// copyReport is a server's response to the question whether it has a copy.
type copyReport struct {
	State outputcopy.State `json:"state"`
	// HasStore is true if the server can look in the output store.
	HasStore bool `json:"has_store,omitempty"`
}

// usefulness orders the servers that a reader could ask. A server with a store may find a complete copy there.
func (r copyReport) usefulness() int {
	switch {
	case r.State == outputcopy.Complete:
		return 4
	case r.State == outputcopy.Partial && r.HasStore:
		return 3
	case r.State == outputcopy.Partial:
		return 2
	case r.HasStore:
		return 1
	}
	return 0
}

func (s *copyService) report(name outputcopy.Name) copyReport {
	return copyReport{State: s.holder.State(name), HasStore: s.store != nil}
}

func (s *copyService) serve(mux *http.ServeMux) {
	post(mux, pathCopies, func(ctx context.Context, r outputcopy.Request) (any, error) {
		response, err := s.holder.Receive(ctx, &r)
		if err != nil {
			err = fmt.Errorf("%w: %w", model.ErrConflict, err) // so that the sender learns the cause
		}
		return response, err
	})
	get(mux, pathCopies, func(r *http.Request) (any, error) {
		name, _ := outputcopy.ParseName(r.FormValue("name")) // an invalid name has no copy
		return s.report(name), nil
	})
}

// Locate implements httpapi.Copies. It asks the other servers concurrently, and returns at the first complete copy.
func (s *copyService) Locate(ctx context.Context, ref model.AttemptRef, runIndex uint64) string {
	name := outputcopy.Name{AttemptRef: ref, RunIndex: runIndex}
	type found struct {
		server string
		copyReport
	}
	best := found{s.self.ID, s.report(name)}
	if best.State == outputcopy.Complete {
		return best.server
	}
	// The reader has just waited for the attempt's own node, which rarely has a copy.
	others := slices.DeleteFunc(s.others(), func(m membership.Member) bool { return s.isLost(m.ID) || s.ranOn(ref, m.ID) && s.isSilent(m.ID) })
	reports := make(chan found, len(others))
	for _, m := range others {
		go func() { // not canceled after the first result, because that would close its connection
			ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.raft.Extend(findCopyTimeout))
			defer cancel()
			report, _ := fetch[copyReport](ctx, s.cluster, m, pathCopies+"?name="+url.QueryEscape(name.String()))
			reports <- found{m.ID, report}
		}()
	}
	for i := 0; i < len(others) && best.State != outputcopy.Complete; i++ {
		if next := <-reports; next.usefulness() > best.usefulness() {
			best = next
		}
	}
	if best.usefulness() == 0 {
		return ""
	}
	return best.server
}

// Open implements httpapi.Copies.
func (s *copyService) Open(ctx context.Context, ref model.AttemptRef, runIndex uint64) (httpapi.Copy, error) {
	name := outputcopy.Name{AttemptRef: ref, RunIndex: runIndex}
	files, state, release, err := s.holder.Open(ctx, name)
	if err != nil {
		return httpapi.Copy{}, err
	}
	if state != outputcopy.Complete && s.archiver != nil {
		err = s.archiver.Fetch(ctx, name)
		state = s.holder.State(name)
	}
	if state == outputcopy.Missing {
		release()
		if err != nil {
			return httpapi.Copy{}, fmt.Errorf("%w: %w", httpapi.ErrStoreUnavailable, err)
		}
		return httpapi.Copy{}, model.ErrNotFound
	}
	return httpapi.Copy{Output: logs{copied: &files}, Partial: state == outputcopy.Partial, Release: release}, nil
}
