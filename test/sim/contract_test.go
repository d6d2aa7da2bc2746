package sim

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/cmd/rota/agent"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// TestSupervisorContract checks the rules that the executor relies on, against the simulated supervisor in virtual time,
// and against the real one with real processes. No rule depends on how quickly something happens.
func TestSupervisorContract(t *testing.T) {
	for name, rule := range contract {
		t.Run(name+"/simulated", func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { rule(newSubject(t, newSimulatedHost(t))) })
		})
		t.Run(name+"/real", func(t *testing.T) {
			t.Parallel()
			rule(newSubject(t, newRealHost(t)))
		})
	}
}

// A supervisorHost is a machine with one implementation of the supervisor.
type supervisorHost interface {
	// connect starts the next agent, and disconnect kills it.
	connect(onEnd func(proc.Result)) agent.Processes
	disconnect()
	// restart kills the supervisor with its agent, and starts another one on the same data.
	restart()
	// freeze stops the supervisor, but not its processes, until thaw is called.
	freeze()
	thaw()
	mono() int64

	// command returns the arguments of a program that runs until exit is called for its ID.
	command(id string, ignoresTerm bool) []string
	exit(id string, code int)
	// starts and alive report what the programs of an ID have done, without asking the supervisor.
	starts(id string) int
	alive(id string) bool
}

const (
	// moment is a duration that a rule waits out, and never is one that no test outlasts.
	moment = 100 * time.Millisecond
	never  = time.Hour
	// hangLimit only detects that something does not happen at all.
	hangLimit = 2 * time.Minute
)

// subject is a supervisor under test, as its current agent sees it.
type subject struct {
	supervisorHost
	agent.Processes
	t   *testing.T
	ctx context.Context

	mu        sync.Mutex
	delivered map[string]proc.Result
}

func newSubject(t *testing.T, host supervisorHost) *subject {
	ctx, cancel := context.WithTimeout(t.Context(), 2*hangLimit)
	t.Cleanup(cancel)
	s := &subject{supervisorHost: host, t: t, ctx: ctx, delivered: map[string]proc.Result{}}
	s.nextAgent()
	return s
}

func (s *subject) nextAgent() {
	s.Processes = s.connect(func(r proc.Result) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.delivered[r.ID] = r
	})
}

// awaitTrue polls a condition, in virtual or in real time.
func awaitTrue(t *testing.T, what string, condition func() bool) {
	t.Helper()
	poll, limit := time.NewTicker(5*time.Millisecond), time.After(hangLimit)
	defer poll.Stop()
	for !condition() {
		select {
		case <-poll.C:
		case <-limit:
			t.Fatalf("this never happened: %s", what)
		}
	}
}

// awaitMono waits until the host's monotonic clock has passed a time.
func (s *subject) awaitMono(at int64) {
	awaitTrue(s.t, "time passes", func() bool { return s.mono() > at })
}

func (s *subject) request(id string) proc.StartRequest {
	return proc.StartRequest{ID: id, Argv: s.command(id, false), Env: []string{"PATH=/bin:/usr/bin"}}
}

// run starts an attempt, and waits until its program runs.
func (s *subject) run(req proc.StartRequest) {
	s.t.Helper()
	before := s.starts(req.ID)
	s.want(s.Start(s.ctx, req), nil)
	awaitTrue(s.t, req.ID+" runs", func() bool { return s.starts(req.ID) > before })
}

// runToEnd runs an attempt that exits with a code.
func (s *subject) runToEnd(id string, code int) {
	s.t.Helper()
	s.run(s.request(id))
	s.exit(id, code)
	s.result(id)
}

// startFenced starts an attempt under contact, and returns it with its base. On a slow machine, the contact can lapse
// before the fork, so it tries again with twice the bounds.
func (s *subject) startFenced(id string, lower, upper time.Duration) proc.StartRequest {
	s.t.Helper()
	req := s.request(id)
	for req.StopAfter, req.StopAfterUpper = lower, upper; ; req.StopAfter, req.StopAfterUpper = 2*req.StopAfter, 2*req.StopAfterUpper {
		req.ContactBase = s.mono()
		if err := s.Start(s.ctx, req); !errors.Is(err, proc.ErrExpired) && !errors.Is(err, proc.ErrKilled) || req.StopAfter > hangLimit {
			s.want(err, nil)
			return req
		}
	}
}

func (s *subject) want(got, want error) {
	s.t.Helper()
	if !errors.Is(got, want) {
		s.t.Fatalf("got the error %v, want %v", got, want)
	}
}

func (s *subject) list() []proc.Status {
	s.t.Helper()
	list, err := s.List(s.ctx)
	s.want(err, nil)
	return list
}

func (s *subject) status(id string) proc.Status {
	s.t.Helper()
	list := s.list()
	if i := slices.IndexFunc(list, func(st proc.Status) bool { return st.ID == id }); i >= 0 {
		return list[i]
	}
	return proc.Status{}
}

// wantList checks the list against lines of the form "ID STATE".
func (s *subject) wantList(want ...string) {
	s.t.Helper()
	var got []string
	for _, st := range s.list() {
		got = append(got, st.ID+" "+string(st.State))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		s.t.Fatalf("the list (-want +got):\n%s", diff)
	}
}

// result waits until an attempt is listed as ended, by which time its program must be gone.
func (s *subject) result(id string) proc.Result {
	s.t.Helper()
	awaitTrue(s.t, id+" ends", func() bool { return s.status(id).State == proc.Ended })
	if s.alive(id) {
		s.t.Errorf("%s is listed as ended, but its program runs", id)
	}
	return *s.status(id).Result
}

func (s *subject) wantResult(id, outcome, reason string) proc.Result {
	s.t.Helper()
	r := s.result(id)
	if r.Outcome != outcome || r.Reason != reason {
		s.t.Errorf("%s has the outcome %q and the reason %q, want %q and %q", id, r.Outcome, r.Reason, outcome, reason)
	}
	return r
}

// wantFenced checks that an attempt is killed for a lapse of contact, but not before the given time.
func (s *subject) wantFenced(id string, lapse int64) {
	s.t.Helper()
	if r := s.wantResult(id, model.AttemptKilled, proc.ReasonFenced); r.EndedMono < lapse {
		s.t.Errorf("%s was killed %s before its contact lapsed", id, time.Duration(lapse-r.EndedMono))
	}
}

func (s *subject) wantStarts(id string, want int) {
	s.t.Helper()
	if got := s.starts(id); got != want {
		s.t.Errorf("the program of %s has started %d times, want %d", id, got, want)
	}
}

func (s *subject) notice(id string) (proc.Result, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r, ok := s.delivered[id]
	return r, ok
}
