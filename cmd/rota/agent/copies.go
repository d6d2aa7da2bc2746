package agent

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/scheduling/executor/objectstore"
	"github.com/rota-scheduler/rota/scheduling/executor/outputcopy"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

// newSender makes the sender of this node's output. It must be called before openExecutor.
func (r *runner) newSender(output outputcopy.Output, holder *outputcopy.Holder, send func(context.Context, *outputcopy.Request) (outputcopy.Response, error)) {
	if r.seams.Stores == nil && !r.seams.NoDiskWatch { // a simulated node has no disk
		r.sender = outputcopy.NewSender(outputcopy.SenderConfig{
			Output: output, Dir: r.cfg.OutputDir(), StateFile: filepath.Join(r.cfg.DataDir, "copied.json"), Holder: holder, Send: send, Logger: r.log.Slog(),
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
func (r *runner) outputEnded(o outputfs.Attempt, ran time.Duration) {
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
	return o.executor.MaskedOutput(outputfs.Attempt(n))
}

func (o ownOutput) Running(ref model.AttemptRef) bool { return o.executor.Running(ref) }

func (o ownOutput) Live() (names []outputcopy.Name) {
	for _, attempt := range o.executor.LiveAttempts() {
		names = append(names, outputcopy.Name(attempt))
	}
	return names
}

// serverOutput is like ownOutput, but also masks the output of archived runs.
type serverOutput struct {
	ownOutput
	agent *Agent
}

func (o serverOutput) Files(n outputcopy.Name) proc.Logs {
	if files, ok, err := o.agent.archivedOutput(n.AttemptRef); ok && err == nil {
		return files
	}
	return o.ownOutput.Files(n)
}

// sendToRelay passes a request to the router of the worker's relay.
func (w *Worker) sendToRelay(ctx context.Context, request *outputcopy.Request) (response outputcopy.Response, err error) {
	err = w.uplink.Query(ctx, wire.OpCopyOutput, request, &response)
	return response, err
}

// copyService adapts an outputcopy.Server to HTTP. It implements httpapi.Copies.
type copyService struct {
	*outputcopy.Server
	// store is nil without an output store.
	store *objectstore.Store
}

// openCopies makes the parts of a server that copy output.
func (a *Agent) openCopies() (err error) {
	s := &copyService{Server: &outputcopy.Server{
		Self: a.self.ID, Store: a.store, Call: a.call, Others: a.others, Silent: a.isSilent, Lost: a.isLost,
		Extend: func(timeout time.Duration) time.Duration { return a.raft.Extend(timeout) }, // Raft is opened later
	}}
	if s.store, err = a.cfg.OpenOutputStore(); err != nil {
		return err
	}
	s.Copies = transport.NewCaller(transport.CallerConfig{Link: a.security.Link(), Dial: a.seams.Dial, Cluster: a.identity.ClusterID})
	s.Holder = outputcopy.NewHolder(outputcopy.HolderConfig{
		Dir: a.cfg.CopiesDir(), MaxAge: a.cfg.OutputMaxAge, MaxBytes: a.cfg.CopiesMaxSize, Rate: a.cfg.CopiesRate, Archived: s.store != nil, Logger: a.logger,
		Exempt: a.keepsCopies,
	})
	s.Router = &outputcopy.Router{
		Self: a.self.ID, Store: a.store, CaughtUp: a.hasReplayed, Reachable: a.reachable, Archives: s.store != nil, Archived: a.archivedRun, Now: a.clock.Now,
		Deliver: s.Deliver,
	}
	if s.store != nil {
		s.Archiver = outputcopy.NewArchiver(outputcopy.ArchiverConfig{Holder: s.Holder, Store: s.store, Running: s.Running, Leads: a.IsLeader, Logger: a.logger})
	}
	a.copies, a.holder, a.archiver = s, s.Holder, s.Archiver
	a.newSender(serverOutput{ownOutput{&a.runner}, a}, s.Holder, func(ctx context.Context, r *outputcopy.Request) (outputcopy.Response, error) {
		return s.Router.Route(ctx, a.self.ID, r)
	})
	return nil
}

func (s *copyService) close() {
	s.Copies.Close()
	if s.store != nil {
		s.store.Close()
	}
}

// reachable reports whether another server is believed to be up.
func (c *cluster) reachable(server string) bool {
	m, known := c.member(server)
	return known && m.Status == membership.StatusAlive && !c.isLost(server)
}

func (s *copyService) serve(mux *http.ServeMux) {
	post(mux, outputcopy.Path, func(ctx context.Context, r outputcopy.Request) (any, error) {
		response, err := s.Holder.Receive(ctx, &r)
		if err != nil {
			err = fmt.Errorf("%w: %w", model.ErrConflict, err) // so that the sender learns the cause
		}
		return response, err
	})
	get(mux, outputcopy.Path, func(r *http.Request) (any, error) {
		name, _ := outputcopy.ParseName(r.FormValue("name")) // an invalid name has no copy
		return s.Availability(name), nil
	})
}

// Open implements httpapi.Copies.
func (s *copyService) Open(ctx context.Context, ref model.AttemptRef, runIndex uint64) (httpapi.Copy, error) {
	name := outputcopy.Name{AttemptRef: ref, RunIndex: runIndex}
	files, state, release, err := s.Holder.Open(ctx, name)
	if err != nil {
		return httpapi.Copy{}, err
	}
	if state != outputcopy.Complete && s.Archiver != nil {
		err = s.Archiver.Fetch(ctx, name)
		state = s.Holder.State(name)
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
