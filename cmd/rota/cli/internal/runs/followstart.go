package runs

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// followStart decides where the output of each followed attempt begins. Attempts are printed in turn, so --tail, --lines
// and a duration in --since would otherwise count from the start of a turn, and hide what was printed before it.
type followStart struct {
	query api.LogQuery
	began time.Time
	// printed is true once any attempt has had its turn, and waited once a running attempt has.
	printed, waited bool
	// before holds the attempts that had started when the command began.
	before map[model.AttemptRef]bool
}

// see records the attempts of the first state of the run, and ignores later calls.
func (s *followStart) see(attempts []attempt) {
	if s.before != nil {
		return
	}
	s.before = map[model.AttemptRef]bool{}
	for i := range attempts {
		s.before[attempts[i].ref] = true
	}
}

// queryForHost is like queryFor for attempts that are printed at the same time, and so do not wait for each other.
func (s *followStart) queryForHost(a attempt, now time.Time) api.LogQuery {
	alone := *s
	alone.printed, alone.waited = true, false
	s.printed, s.waited = true, s.waited || !a.ended
	return alone.queryFor(a, s.before[a.ref], now)
}

// followMargin allows for the time that a request takes, and for the clock of the attempt's node.
const followMargin = time.Second

// queryFor returns the query for the next attempt. startedBefore is true if it had started when the command began.
func (s *followStart) queryFor(a attempt, startedBefore bool, now time.Time) api.LogQuery {
	q := s.query
	q.Follow, q.Since = true, keepSince(q.Since, s.began, now)
	if startedBefore && !s.waited && (!s.printed || now.Sub(s.began) < followMargin) {
		s.printed, s.waited = true, !a.ended
		return q
	}
	if startedBefore && a.ended {
		return q
	}
	countsFromEnd := q.Tail != 0 || q.Lines != 0
	q.Tail, q.Lines = 0, 0
	switch since, err := input.Time(s.query.Since, s.began, input.Past); {
	case err == nil && since.After(s.began): // the user has asked to skip that output
	case !startedBefore:
		q.Since = ""
	case countsFromEnd:
		q.Since = signedDuration(s.began.Sub(now) - followMargin)
	}
	return q
}

// keepSince returns a value of --since that selects now what the given value selected at an earlier time. A duration stays
// a duration: it counts from cluster time, so the clock of this machine does not matter.
func keepSince(since string, then, now time.Time) string {
	meant, _ := input.Time(since, then, input.Past)
	if again, _ := input.Time(since, now, input.Past); again.Equal(meant) {
		return since
	}
	return signedDuration(meant.Sub(now))
}

func signedDuration(d time.Duration) string {
	if d > 0 {
		return "+" + d.String()
	}
	return d.String()
}
