package agent

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/cmd/rota/agent/autobackup"
	"github.com/rota-scheduler/rota/cmd/rota/agent/bootstrapclock"
	"github.com/rota-scheduler/rota/cmd/rota/agent/recovery"
	"github.com/rota-scheduler/rota/cmd/rota/agent/replicas"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/worker/relay"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/scheduling/executor/failpoint"
	"github.com/rota-scheduler/rota/scheduling/executor/xxladmin"
	"github.com/rota-scheduler/rota/scheduling/leader/noderequests"
	"github.com/rota-scheduler/rota/scheduling/leader/registrar"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

// nodeService answers the other nodes: the leader their heartbeats, reports and wishes, and any node what it
// knows and how far it is.
type nodeService struct {
	*cluster
	registrar    *registrar.Registrar
	comparer     *replicas.Comparer
	bootstrapper *bootstrapper
	anonymous    func() []api.Caller
	dial         transport.DialFunc
	// hasSession reports whether a worker has a session with this server.
	hasSession func(worker string) bool
	// activity handles a query for an attempt of this server or of one of its workers.
	activity  func(context.Context, activityQuery) (wire.ActivityResult, error)
	copies    *copyService
	history   *archiveService
	executors *xxladmin.Registry
	// asLeader handles the requests that only the leader can.
	asLeader *noderequests.Handler
}

// Paths of calls between nodes.
const (
	pathHeartbeat = "/v1/internal/heartbeat"
	pathReports   = "/v1/internal/reports"
	pathStats     = "/v1/internal/stats"
	pathState     = "/v1/internal/state"
)

// handler serves the calls between nodes.
func (s *nodeService) handler(backups *autobackup.Writer) http.Handler {
	mux := http.NewServeMux()
	post(mux, pathHeartbeat, func(_ context.Context, hb serverHeartbeat) (any, error) { return s.answerHeartbeat(hb) })
	post(mux, pathReports, func(ctx context.Context, batch fsm.ReportAttempts) (any, error) {
		return done, s.asLeader.Report(ctx, batch)
	})
	post(mux, pathClaims, func(ctx context.Context, claims []fsm.Claim) (any, error) { return done, s.asLeader.Claim(ctx, claims) })
	post(mux, pathTrigger, func(ctx context.Context, n model.NoteTrigger) (any, error) {
		return done, s.asLeader.NoteTrigger(ctx, n)
	})
	post(mux, pathTokenUse, func(ctx context.Context, ids []string) (any, error) { return done, s.takeTokenUse(ctx, ids) })
	post(mux, pathExecutors, func(ctx context.Context, r xxladmin.Request) (any, error) { return s.takeExecutorRequest(ctx, &r) })
	post(mux, pathDrain, func(ctx context.Context, r drainRequest) (any, error) {
		return done, s.asLeader.Drain(ctx, r.Node, r.Incarnation)
	})
	post(mux, replicas.DigestPath, func(ctx context.Context, r replicas.DigestRequest) (any, error) {
		return s.comparer.DigestAt(ctx, r.Index)
	})
	post(mux, replicas.VerdictPath, func(_ context.Context, v replicas.Verdict) (any, error) { s.comparer.TakeVerdict(v); return done, nil })
	post(mux, pathProgress, func(_ context.Context, attempts []model.AttemptRef) (any, error) {
		return s.progress.Of(attempts, s.clock.Mono()), nil
	})
	post(mux, pathActivity, func(ctx context.Context, q activityQuery) (any, error) { return s.activity(ctx, q) })
	get(mux, pathLoads, func(*http.Request) (any, error) { return withBoundedErrors(s.store.Read(), s.heardLoads()), nil })
	get(mux, pathContacts, func(*http.Request) (any, error) { return s.heardContacts(), nil })
	get(mux, pathBackups, func(*http.Request) (any, error) { return backups.Report(), nil })
	get(mux, pathLeaderSight, func(*http.Request) (any, error) { return s.leaderSight(), nil })
	get(mux, bootstrapclock.Path, func(*http.Request) (any, error) { return s.bootstrapper.initialTime.Read(), nil })
	get(mux, pathStats, func(*http.Request) (any, error) { return s.statsForLeader() })
	get(mux, recovery.SurvivorPath, func(*http.Request) (any, error) { return s.survivor(), nil })
	get(mux, pathCallers, func(*http.Request) (any, error) { return s.anonymous(), nil })
	get(mux, pathIndex, func(r *http.Request) (any, error) { return s.ReadIndex(r.Context()) })
	get(mux, pathHears, func(r *http.Request) (any, error) { return s.incarnations.Connected(r.FormValue("node")), nil })
	get(mux, pathState, func(*http.Request) (any, error) {
		index, hash := s.store.Hash()
		return replicas.Digest{Index: index, Hash: hash}, nil
	})
	get(mux, relay.ConnectedPath, func(r *http.Request) (any, error) { return s.hasSession(r.FormValue("node")), nil })
	s.serveWorkers(mux)
	s.copies.serve(mux)
	s.history.serve(mux)
	mux.HandleFunc("POST "+transport.DialBackPath, s.dialBack())
	return mux
}

// done answers a call that has nothing to return.
var done = struct{}{}

func get(mux *http.ServeMux, path string, answer func(*http.Request) (any, error)) {
	mux.HandleFunc("GET "+path, func(w http.ResponseWriter, r *http.Request) {
		answerJSON(w, r, nil, func() (any, error) { return answer(r) })
	})
}

func post[In any](mux *http.ServeMux, path string, answer func(context.Context, In) (any, error)) {
	mux.HandleFunc("POST "+path, func(w http.ResponseWriter, r *http.Request) {
		var in In
		answerJSON(w, r, &in, func() (any, error) { return answer(r.Context(), in) })
	})
}

// answerJSON decodes the body into in, if there is one to decode, and writes
// what answer returns.
func answerJSON(w http.ResponseWriter, r *http.Request, in any, answer func() (any, error)) {
	if in != nil {
		if err := json.NewDecoder(r.Body).Decode(in); err != nil {
			httpapi.WriteError(w, r, fmt.Errorf("%w: body: %w", model.ErrInvalid, err))
			return
		}
	}
	out, err := answer()
	if err != nil {
		httpapi.WriteError(w, r, err)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(out) // the caller is gone
}

// answerHeartbeat is the leader's side of a heartbeat.
func (s *nodeService) answerHeartbeat(hb serverHeartbeat) (heartbeatAnswer, error) {
	if !s.IsLeader() {
		return heartbeatAnswer{}, transport.ErrNoLeader
	}
	if err := errors.Join(s.notCopied(hb.Node, hb.Process), s.nameIsFree(hb.Node), s.checkFormat(hb.Node, hb.Load.FormatHold)); err != nil {
		return heartbeatAnswer{}, err
	}
	hb.Load.ClockOffset = model.Duration(hb.Offset)
	s.loads.Note(hb.Node.ID, hb.Load, s.clock.Mono())
	if s.store.Settings().BelowFloor() {
		return s.withTime(heartbeatAnswer{Blockage: &blockage{Index: s.store.Index(), Reason: s.formats.ExplainFloor()}}), nil
	}
	s.registrar.See(hb.Node, hb.Crashed)
	s.noteProgress(s.store.Read(), hb.Node.ID, hb.Progress)
	// A change of status moves this index too. That only raises the floor of incarnations that
	// this leader has not met.
	registered := s.store.Read().Node(hb.Node.ID).RegisteredAt(hb.Node.Incarnation)
	grant := s.asLeader.Grant(hb.Node.ID, hb.Node.Incarnation, registered, &wire.Heartbeat{Applied: hb.Applied, Offset: hb.Offset, Stopping: hb.Stopping})
	answer := s.withTime(heartbeatAnswer{Grant: grant, HasProgress: s.progress.InUse(s.clock.Mono())})
	if term := s.term.Load(); term != nil && !hb.Stopping {
		answer.Unhealthy = term.RecentlyUnhealthy()
	}
	return answer, nil
}

// withTime adds the leader's time to the response to a heartbeat.
func (s *nodeService) withTime(answer heartbeatAnswer) heartbeatAnswer {
	answer.Now, answer.Source, answer.Restarts = s.clock.Uncorrected().Now(), s.clock.Source(), s.clock.Restarts()
	_, answer.Doubt = s.clock.Offset()
	return answer
}

// ErrNameTaken: a live node of another identity has the same name.
var ErrNameTaken = errors.New("node name is taken")

// nameIsFree refuses a node whose name a live node has: the two would retire
// each other for ever. A node that lost its disk gets its name back as soon as
// its old self has no lease any more; an election counts as contact with all.
func (s *nodeService) nameIsFree(n model.Node) error {
	holder := s.store.Read().NodeByName(n.Name)
	if holder == nil || holder.ID == n.ID {
		return nil
	}
	if s.asLeader.HasLease(holder.ID) || s.keepsName(holder, &n) {
		return fmt.Errorf("%w: %w: %s belongs to the node at %s: start this one with another --name", model.ErrConflict, ErrNameTaken, n.Name, holder.HTTPAddr)
	}
	return nil
}

// notCopied refuses the heartbeats of a copied data dir, whose original runs.
func (s *nodeService) notCopied(n model.Node, process string) error {
	if s.incarnations.Elsewhere(n.ID, process) {
		return fmt.Errorf("%w: %w: node %s is already running elsewhere: empty the data directory of this copy before you start it", model.ErrConflict, transport.ErrCopied, n.Name)
	}
	return nil
}

// checkFormat refuses a node that could not apply what the log may hold.
func (s *nodeService) checkFormat(n model.Node, hold int) error {
	written := s.store.Read().Settings().Format
	if n.Format < written && n.Format == hold {
		return fmt.Errorf(`%w: node %s holds log format %d, but the cluster already writes %d: run "rota upgrade release" there`, model.ErrConflict, n.Name, hold, written)
	}
	if needed := max(written, model.MinFormat); n.Format < needed && n.Format != hold {
		return fmt.Errorf("%w: node %s runs version %s with log format %d, but the leader runs version %s and needs format %d: stop rota on that node, and start the leader's version there",
			model.ErrConflict, n.Name, n.Version, n.Format, s.self.Version, needed)
	}
	return nil
}

// sendReports hands the executor's reports to the leader.
func (s *nodeService) sendReports(ctx context.Context, reports []fsm.AttemptReport) error {
	batch := fsm.ReportAttempts{Node: s.self.ID, Incarnation: s.self.Incarnation, Reports: reports}
	failpoint.Hit(failpoint.ReportDecided)
	err := s.callLeader(ctx, leaderRequest{path: pathReports, in: batch, local: func(ctx context.Context) error {
		return s.asLeader.Report(ctx, batch)
	}})
	failpoint.Hit(failpoint.ReportLogged)
	return err
}

// survivor answers for a node that runs.
func (c *cluster) survivor() recovery.Survivor {
	r := c.raft.Raft()
	leader, _ := c.raft.Leader()
	return recovery.Survivor{
		Node: c.self.ID, Cluster: c.identity.ClusterID(), Term: c.raft.LastLogTerm(), Index: r.LastIndex(), Leader: leader, Heard: r.LastContact(),
		RecoveredFrom: c.store.Read().Settings().RecoveredFrom,
	}
}
