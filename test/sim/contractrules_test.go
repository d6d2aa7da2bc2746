package sim

import (
	"context"
	"errors"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// contract holds the rules of TestSupervisorContract. The numbers refer to docs/design/protocol.md.
var contract = map[string]func(s *subject){
	"a result is delivered and listed": func(s *subject) {
		began := s.mono()
		for code, outcome := range map[int]string{0: model.AttemptSucceeded, 3: model.AttemptFailed} {
			s.runToEnd(outcome, code)
			r := s.wantResult(outcome, outcome, "")
			if r.ExitCode != code || r.StartedAt == 0 || r.StartedMono < began || r.EndedMono < r.StartedMono || r.EndedMono > s.mono() {
				s.t.Errorf("the result of exit code %d: %+v", code, r)
			}
			awaitTrue(s.t, "the agent is notified", func() bool { _, ok := s.notice(outcome); return ok })
			if notice, _ := s.notice(outcome); !cmp.Equal(notice, r) {
				s.t.Errorf("the notice differs from the list:\n%s", cmp.Diff(r, notice))
			}
		}
	},

	// Rules 10 and 24.
	"a known attempt is neither started nor declined again": func(s *subject) {
		s.run(s.request("live"))
		s.runToEnd("ended", 0)
		s.want(s.Tombstone(s.ctx, "declined", []byte("first")), nil)
		for id, starts := range map[string]int{"live": 1, "ended": 1, "declined": 0} {
			s.want(s.Start(s.ctx, s.request(id)), proc.ErrRepeated)
			s.want(s.Tombstone(s.ctx, id, []byte("second")), proc.ErrRepeated)
			s.wantStarts(id, starts)
		}
		s.wantList("declined declined", "ended ended", "live running")
		if note := s.status("declined").Note; string(note) != "first" {
			s.t.Errorf("the note is %q", note)
		}
	},

	// Rules 9 to 11.
	"a refused start leaves nothing": func(s *subject) {
		expired, lapsed, empty := s.request("a"), s.request("a"), s.request("a")
		expired.Expiry = s.mono()
		lapsed.ContactBase, lapsed.StopAfter = s.mono(), time.Millisecond
		empty.Argv = nil
		s.awaitMono(lapsed.ContactBase + int64(lapsed.StopAfter))
		s.want(s.Start(s.ctx, expired), proc.ErrExpired)
		s.want(s.Start(s.ctx, lapsed), proc.ErrExpired)
		s.want(s.Start(s.ctx, empty), proc.ErrInvalid)
		s.wantList()
		s.runToEnd("a", 0)
		s.wantStarts("a", 1)
		s.want(s.Start(s.ctx, expired), proc.ErrExpired) // the expiry is checked first
		s.wantList("a ended")
	},

	"a start that is read after its expiry is refused": func(s *subject) {
		s.freeze()
		req, answer := s.request("a"), make(chan error, 1)
		req.Expiry = s.mono() + int64(moment)
		go func() { answer <- s.Start(s.ctx, req) }()
		s.awaitMono(req.Expiry)
		s.thaw()
		s.want(<-answer, proc.ErrExpired)
		s.wantList()
		s.wantStarts("a", 0)
	},

	"a start that is given up fails only if nothing has started": func(s *subject) {
		ctx, cancel := context.WithCancel(s.ctx)
		cancel()
		if err := s.Start(ctx, s.request("a")); err == nil {
			s.wantList("a running")
		} else {
			s.wantList()
			s.wantStarts("a", 0)
		}
	},

	"results and tombstones are kept until they are forgotten": func(s *subject) {
		s.run(s.request("live"))
		s.runToEnd("ended", 0)
		s.runToEnd("kept", 0)
		s.want(s.Tombstone(s.ctx, "declined", nil), nil)
		s.want(s.Forget(s.ctx, "live", "ended", "declined", "unknown"), proc.ErrAlive)
		s.wantList("kept ended", "live running")
		s.want(s.Forget(s.ctx, "ended"), nil)
		s.runToEnd("ended", 0)
		s.wantStarts("ended", 2)
	},

	"the reason of a kill decides the outcome": func(s *subject) {
		for reason, outcome := range map[string]string{
			proc.ReasonCancelled: model.AttemptCancelled, proc.ReasonTimeout: model.AttemptTimeout, proc.ReasonLost: model.AttemptKilled,
		} {
			req := s.request(reason)
			req.Grace = never
			s.run(req)
			s.want(s.Kill(s.ctx, reason, ""), proc.ErrInvalid)
			s.want(s.Kill(s.ctx, reason, reason), nil)
			if r := s.wantResult(reason, outcome, reason); r.Signal != "SIGTERM" || r.ExitCode != -1 {
				s.t.Errorf("the result of a kill: %+v", r)
			}
		}
		s.want(s.Kill(s.ctx, "unknown", proc.ReasonCancelled), proc.ErrUnknown)
	},

	"a kill changes neither a result nor a tombstone": func(s *subject) {
		s.runToEnd("ended", 0)
		s.want(s.Tombstone(s.ctx, "declined", nil), nil)
		s.want(s.Kill(s.ctx, "ended", proc.ReasonCancelled), nil)
		s.want(s.Kill(s.ctx, "declined", proc.ReasonCancelled), nil)
		s.wantResult("ended", model.AttemptSucceeded, "")
		s.wantList("declined declined", "ended ended")
	},

	"a program that ignores SIGTERM is killed after the grace, for the first reason": func(s *subject) {
		req := s.request("a")
		req.Argv, req.Grace = s.command("a", true), moment
		s.run(req)
		killed := s.mono()
		s.want(s.Kill(s.ctx, "a", proc.ReasonCancelled), nil)
		s.want(s.Kill(s.ctx, "a", proc.ReasonLost), nil)
		if r := s.wantResult("a", model.AttemptCancelled, proc.ReasonCancelled); r.Signal != "SIGKILL" || r.EndedMono < killed+int64(req.Grace) {
			s.t.Errorf("%s after the kill: %+v", time.Duration(r.EndedMono-killed), r)
		}
	},

	"a timeout ends an attempt": func(s *subject) {
		req, began := s.request("a"), s.mono()
		req.Timeout = moment
		s.want(s.Start(s.ctx, req), nil)
		if r := s.wantResult("a", model.AttemptTimeout, proc.ReasonTimeout); r.EndedMono < began+int64(req.Timeout) {
			s.t.Errorf("it has timed out after %s", time.Duration(r.EndedMono-began))
		}
	},

	"only a running attempt has an activity": func(s *subject) {
		s.run(s.request("a"))
		_, err := s.Activity(s.ctx, "a")
		s.want(err, nil)
		_, err = s.Activity(s.ctx, "unknown")
		s.want(err, proc.ErrUnknown)
	},

	// Rules 27 and 34.
	"a lapse kills only the attempts whose stop_after has passed": func(s *subject) {
		unfenced := s.request("unfenced")
		unfenced.StopAfter = time.Millisecond
		s.run(unfenced)
		s.startFenced("patient", never, 0)
		req := s.startFenced("fenced", moment, 0)
		s.wantFenced("fenced", req.ContactBase+int64(req.StopAfter))
		s.wantList("fenced ended", "patient running", "unfenced running")
	},

	"contact postpones a lapse, and never moves back": func(s *subject) {
		req := s.startFenced("a", 3*moment, 0)
		s.awaitMono(req.ContactBase + int64(moment))
		base := s.renew(req, req.ContactBase)
		s.want(s.Contact(s.ctx, req.ContactBase), nil)
		s.wantFenced("a", base+int64(req.StopAfter))
	},

	"the start of another attempt counts as contact": func(s *subject) {
		req := s.startFenced("a", 3*moment, 0)
		s.awaitMono(req.ContactBase + int64(moment))
		base := s.startFenced("b", never, 0).ContactBase
		if s.mono() >= req.ContactBase+int64(req.StopAfter) {
			base = req.ContactBase // it may have come too late
		}
		s.wantFenced("a", base+int64(req.StopAfter))
	},

	"contact in the future counts as now": func(s *subject) {
		req := s.startFenced("a", moment, 0)
		s.want(s.Contact(s.ctx, s.mono()+int64(never)), nil)
		s.wantFenced("a", req.ContactBase+int64(req.StopAfter))
	},

	"stop_after grows with the age up to its upper bound": func(s *subject) {
		req := s.startFenced("a", 2*moment, 4*moment)
		started, base := s.mono(), req.ContactBase
		for base < started+int64(req.StopAfterUpper) {
			s.awaitMono(base + int64(moment/2))
			renewed := s.renew(req, base)
			if renewed == base {
				break
			}
			base = renewed
		}
		s.wantFenced("a", base+int64(min(max(time.Duration(base-started), req.StopAfter), req.StopAfterUpper)))
	},

	"contact after a lapse saves nothing": func(s *subject) {
		req := s.startFenced("a", moment, never)
		s.freeze()
		s.awaitMono(req.ContactBase + int64(req.StopAfter))
		s.thaw()
		awaitTrue(s.t, "it ends despite the contact", func() bool {
			s.want(s.Contact(s.ctx, s.mono()), nil)
			return s.status("a").State == proc.Ended
		})
		s.wantFenced("a", req.ContactBase+int64(req.StopAfter))
	},

	"a lapse kills without an agent": func(s *subject) {
		req := s.startFenced("a", 3*moment, 0)
		s.disconnect()
		s.awaitMono(req.ContactBase + int64(req.StopAfter))
		awaitTrue(s.t, "the program ends", func() bool { return !s.alive("a") })
		s.nextAgent()
		s.wantFenced("a", req.ContactBase+int64(req.StopAfter))
	},

	// Rule 10.
	"a success that the supervisor has not noticed yet survives a kill": func(s *subject) {
		s.run(s.request("a"))
		s.freeze()
		answer := make(chan error, 1)
		go func() { answer <- s.Kill(s.ctx, "a", proc.ReasonLost) }()
		s.exit("a", 0)
		awaitTrue(s.t, "the program ends", func() bool { return !s.alive("a") })
		s.thaw()
		s.want(<-answer, nil)
		s.wantResult("a", model.AttemptSucceeded, "")
	},

	// Rule 13.
	"the next agent finds all attempts": func(s *subject) {
		s.run(s.request("live"))
		s.run(s.request("ended"))
		s.want(s.Tombstone(s.ctx, "declined", nil), nil)
		previous := s.Processes
		s.disconnect()
		s.exit("ended", 3)
		s.nextAgent()
		s.wantResult("ended", model.AttemptFailed, "")
		if previous.Start(s.ctx, s.request("late")) == nil {
			s.t.Error("the previous agent has started an attempt")
		}
		s.wantList("declined declined", "ended ended", "live running")
		s.want(s.Start(s.ctx, s.request("live")), proc.ErrRepeated)
		s.exit("live", 0)
		awaitTrue(s.t, "the new agent is notified", func() bool { _, ok := s.notice("live"); return ok })
	},

	// Rule 12.
	"an unanswered start is listed for the next agent, or never happens": func(s *subject) {
		s.freeze()
		previous, answer := s.Processes, make(chan error, 1)
		go func() { answer <- previous.Start(s.ctx, s.request("a")) }()
		s.awaitMono(s.mono() + int64(moment))
		s.disconnect()
		if <-answer == nil {
			s.t.Error("a frozen supervisor has responded")
		}
		s.thaw()
		s.nextAgent()
		listed := s.status("a").ID != ""
		if err := s.Start(s.ctx, s.request("a")); listed != errors.Is(err, proc.ErrRepeated) {
			s.t.Errorf("listed: %t, but the second start returns %v", listed, err)
		}
		awaitTrue(s.t, "the program runs", func() bool { return s.starts("a") > 0 })
		s.wantStarts("a", 1)
	},

	// Rule 29.
	"the supervisor's death kills its programs and keeps its records": func(s *subject) {
		s.run(s.request("live"))
		s.runToEnd("ended", 3)
		s.runToEnd("forgotten", 0)
		s.want(s.Forget(s.ctx, "forgotten"), nil)
		s.want(s.Tombstone(s.ctx, "declined", []byte("note")), nil)
		s.restart()
		s.nextAgent()
		s.wantList("declined declined", "ended ended", "live ended")
		s.wantResult("live", model.AttemptKilled, proc.ReasonRestarted)
		if r, note := s.wantResult("ended", model.AttemptFailed, ""), s.status("declined").Note; r.ExitCode != 3 || string(note) != "note" {
			s.t.Errorf("the result is %+v, and the note %q", r, note)
		}
		s.want(s.Start(s.ctx, s.request("live")), proc.ErrRepeated)
	},

	// Rule 7.
	"a stop ends all attempts with their grace, and refuses new ones": func(s *subject) {
		req := s.request("a")
		req.Argv, req.Grace = s.command("a", true), moment
		s.run(req)
		closed := s.mono()
		s.want(s.Close(s.ctx), nil)
		if _, ok := s.notice("a"); !ok {
			s.t.Error("Close has returned before the result was delivered")
		}
		if r := s.wantResult("a", model.AttemptKilled, proc.ReasonClosed); r.EndedMono < closed+int64(req.Grace) {
			s.t.Errorf("it was killed after %s", time.Duration(r.EndedMono-closed))
		}
		s.want(s.Start(s.ctx, s.request("b")), proc.ErrClosed)
		s.want(s.Tombstone(s.ctx, "b", nil), proc.ErrClosed)
		s.want(s.Forget(s.ctx, "a"), nil)
	},
}

// renew reports contact now, and returns its base. If the previous contact of the attempt may have lapsed first, it returns
// previous instead.
func (s *subject) renew(req proc.StartRequest, previous int64) int64 {
	s.t.Helper()
	base := s.mono()
	s.want(s.Contact(s.ctx, base), nil)
	if s.mono() >= previous+int64(req.StopAfter) {
		return previous
	}
	return base
}
