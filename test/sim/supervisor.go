package sim

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// Outcome is what a made-up process comes to.
type Outcome struct {
	After    time.Duration
	ExitCode int
	// Linger is how long it takes to die once it is told to, at most its grace.
	Linger time.Duration
	// Delay is how long its start is on the way before the supervisor sees it.
	Delay time.Duration
	// Refusal, if not nil, is the answer to its start.
	Refusal error
}

// Workload says what the process of a start request does.
type Workload func(req proc.StartRequest) Outcome

// Supervisor stands for a node's supervisor and what it started. It outlives the
// node's agents, each of which has a [Session] with it. All methods may be called
// concurrently. TestSupervisorContract checks that it follows the rules of the real one.
type Supervisor struct {
	node      string
	mono      func() int64
	stopAfter time.Duration
	work      Workload
	record    *Recorder
	trace     *Trace
	ice       *gate // shut while the agent is frozen
	stopped   gate  // shut while the supervisor itself is frozen

	mu      sync.Mutex
	procs   map[string]*process
	contact int64
	session *Session
	frozen  bool
	closed  bool     // the agent has called Close
	broken  error    // see Break
	late    []func() // what it would have done meanwhile
}

type process struct {
	status proc.Status
	req    proc.StartRequest
	out    Outcome
	// timer is the process's own end, fence the lapse of its contact; dying, the
	// end after it was told to die; timeout, the end of the time that its request allows.
	timer, fence, dying, timeout *time.Timer
	entry                        *Start
	// delivered is closed once the agent was given the result.
	delivered chan struct{}
	// gone: it has ended, and the supervisor may not know yet.
	gone bool
	// changed is when the supervisor last wrote about it.
	changed time.Time
}

func newSupervisor(n *Node, stopAfter time.Duration, work Workload) *Supervisor {
	return &Supervisor{
		node: n.Name, mono: n.mono, stopAfter: stopAfter, work: work, record: n.cluster.Record, trace: n.cluster.Trace,
		ice: &n.ice, procs: map[string]*process{},
	}
}

// Break has every start and every tombstone refused with an error; nil mends it.
func (s *Supervisor) Break(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.broken = err
}

// Session is what one agent has of its supervisor: what the agent had sent when
// it died and was not read yet is thrown away.
type Session struct {
	*Supervisor
	onEnd func(proc.Result)
	dead  chan struct{}
	once  sync.Once
}

// Open begins the session of a new agent.
func (s *Supervisor) Open(onEnd func(proc.Result)) *Session {
	s.Hangup()
	session := &Session{Supervisor: s, onEnd: onEnd, dead: make(chan struct{})}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.session, s.closed = session, false // the service starts a new supervisor after a stop
	return session
}

// Hangup ends the session of an agent that died.
func (s *Supervisor) Hangup() {
	s.mu.Lock()
	session := s.session
	s.session = nil
	s.mu.Unlock()
	if session != nil {
		session.once.Do(func() { close(session.dead) })
	}
}

// enter waits until the agent and then the supervisor move, and reports whether the
// call may go on.
func (s *Session) enter(ctx context.Context) error {
	if s.ice.pass(s.dead, ctx.Done()) && s.stopped.pass(s.dead, ctx.Done()) {
		return nil
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return errDead
}

// Start implements proc.Processes.
func (s *Session) Start(ctx context.Context, req proc.StartRequest) error {
	out := s.work(req)
	if out.Delay > 0 {
		select {
		case <-time.After(out.Delay):
		case <-s.dead:
		}
	}
	if err := s.enter(ctx); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.session != s {
		return errDead
	}
	now := s.mono()
	if err := s.admit(req, now); err != nil {
		s.trace.attempt(s.node, req.ID, "start refused: %v", err)
		return err
	}
	if err := cmp.Or(s.broken, out.Refusal); err != nil {
		return fmt.Errorf("start %s: %w", req.ID, err)
	}
	s.fork(req, out, now)
	return nil
}

// admit returns the reason to refuse a start, or nil. The caller holds the lock.
func (s *Supervisor) admit(req proc.StartRequest, now int64) error {
	if len(req.Argv) == 0 {
		return proc.ErrInvalid
	}
	if req.Expiry != 0 && now >= req.Expiry {
		return fmt.Errorf("%w %s ago", proc.ErrExpired, time.Duration(now-req.Expiry))
	}
	s.renew(req.ContactBase)
	if req.ContactBase != 0 && now >= req.ContactBase+int64(cmp.Or(req.StopAfter, s.stopAfter)) {
		return fmt.Errorf("%w: its contact has lapsed", proc.ErrExpired)
	}
	return s.checkNew(req.ID)
}

// checkNew returns the reason why no record with this ID can be added, or nil. The caller holds the lock.
func (s *Supervisor) checkNew(id string) error {
	switch {
	case s.closed:
		return proc.ErrClosed
	case s.procs[id] != nil:
		return proc.ErrRepeated
	}
	return nil
}

// fork makes a process. The caller holds the lock.
func (s *Supervisor) fork(req proc.StartRequest, out Outcome, now int64) {
	p := &process{
		status: proc.Status{ID: req.ID, State: proc.Running, StartedAt: time.Now().UnixNano(), StartedMono: now},
		req:    req, out: out, changed: time.Now(), delivered: make(chan struct{}),
		entry: s.record.start(s.node, req, time.Now()),
	}
	s.procs[req.ID] = p
	p.timer = time.AfterFunc(out.After, func() { s.exit(req.ID, resultOfExit(out.ExitCode)) })
	if req.Timeout > 0 {
		p.timeout = s.killAfter(req.Timeout, p, proc.ReasonTimeout)
	}
	s.setFence(p)
	s.trace.attempt(s.node, req.ID, "started")
}

// resultOfExit returns the result of a process that has exited by itself.
func resultOfExit(code int) proc.Result {
	outcome := model.AttemptSucceeded
	if code != 0 {
		outcome = model.AttemptFailed
	}
	return proc.Result{ExitResult: model.ExitResult{Outcome: outcome, ExitCode: code}}
}

// exit is the end of a process by itself. A supervisor that is frozen learns of it
// later.
func (s *Supervisor) exit(id string, r proc.Result) {
	s.mu.Lock()
	if p := s.procs[id]; p != nil && !p.gone {
		p.gone = true
		s.record.end(p.entry, r.Outcome, time.Now())
	}
	s.mu.Unlock()
	s.act(func() { s.end(id, r) })
}

// end gives a process its result, once.
func (s *Supervisor) end(id string, r proc.Result) {
	s.mu.Lock()
	p := s.procs[id]
	if p == nil || p.status.State != proc.Running {
		s.mu.Unlock()
		return
	}
	for _, t := range []*time.Timer{p.timer, p.fence, p.dying, p.timeout} {
		if t != nil {
			t.Stop()
		}
	}
	r.ID, r.StartedAt, r.StartedMono = id, p.status.StartedAt, p.status.StartedMono
	r.EndedAt, r.EndedMono = time.Now().UnixNano(), s.mono()
	p.status.State, p.status.Result, p.changed = proc.Ended, &r, time.Now()
	if !p.gone {
		p.gone = true
		s.record.end(p.entry, r.Outcome, time.Now())
	}
	session := s.session
	s.trace.attempt(s.node, id, "ended: %s %s", r.Outcome, r.Reason)
	s.mu.Unlock()
	if session != nil && session.onEnd != nil {
		session.onEnd(r)
	}
	close(p.delivered)
}

// Tombstone implements proc.Processes.
func (s *Session) Tombstone(ctx context.Context, id string, note []byte) error {
	if err := s.enter(ctx); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := cmp.Or(s.checkNew(id), s.broken); err != nil {
		return err
	}
	s.procs[id] = &process{status: proc.Status{ID: id, State: proc.Tombstoned, Note: slices.Clone(note)}, gone: true, changed: time.Now()}
	s.trace.attempt(s.node, id, "declined: %s", note)
	return nil
}

// List implements proc.Processes.
func (s *Session) List(ctx context.Context) ([]proc.Status, error) {
	if err := s.enter(ctx); err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	var list []proc.Status
	for _, p := range s.procs {
		list = append(list, p.status)
	}
	slices.SortFunc(list, func(a, b proc.Status) int { return cmp.Compare(a.ID, b.ID) })
	return list, nil
}

// Forget implements proc.Processes.
func (s *Session) Forget(ctx context.Context, ids ...string) error {
	if err := s.enter(ctx); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	var err error
	for _, id := range ids {
		if p := s.procs[id]; p != nil && p.status.State == proc.Running {
			err = proc.ErrAlive
			continue
		}
		delete(s.procs, id)
	}
	return err
}

// Close implements agent.Processes. It ends all processes, whose grace lasts at most until ctx ends.
func (s *Session) Close(ctx context.Context) error {
	if ctx.Err() != nil {
		return nil // the agent was killed, so it sends no request
	}
	s.mu.Lock()
	s.closed = true
	var running []*process
	for _, p := range s.procs {
		if p.status.State == proc.Running {
			s.kill(p, proc.ReasonClosed)
			running = append(running, p)
		}
	}
	s.mu.Unlock()
	for _, p := range running {
		select {
		case <-p.delivered:
		case <-ctx.Done():
		}
	}
	s.endAll(proc.ReasonClosed)
	return nil
}

// alive reports whether the process of an attempt lives.
func (s *Supervisor) alive(id string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	p := s.procs[id]
	return p != nil && !p.gone
}

// stop ends the timers, so that the bubble can end.
func (s *Supervisor) stop() { s.endAll(proc.ReasonClosed) }

// Activity is part of proc.Processes. No output is observed.
func (s *Session) Activity(_ context.Context, id string) (model.Activity, error) {
	if !s.alive(id) {
		return model.Activity{}, proc.ErrUnknown
	}
	return model.Activity{}, nil
}

// Updates is part of proc.Processes. No attempt reports progress.
func (*Session) Updates(context.Context) ([]proc.Update, error) { return nil, nil }
