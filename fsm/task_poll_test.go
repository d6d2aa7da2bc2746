package fsm

import (
	"errors"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAPollTimesOutInEveryState(t *testing.T) {
	abandon := func(l *lab) {
		l.now = First(l.view().DueShards()).DueAt() - 1
		if err := l.decideWait("r", "a", WaitExpire); !errors.Is(err, model.ErrStale) {
			l.t.Errorf("before the deadline: %v", err)
		}
		l.now++
		l.took(l.decideWait("r", "a", WaitExpire))
	}
	for name, play := range map[string]func(*lab){
		"hung check": func(l *lab) {
			s := l.armed("r", "a", "n1")
			l.took(l.report(s, ReportStarted, ""))
			l.now += 25 * second
			l.took(l.report(s, ReportEnded, model.AttemptTimeout))
		},
		"no node":      func(l *lab) { l.exit("r", "a", "n1", 1); l.expire("r", "a"); abandon(l) },
		"long backoff": func(l *lab) { l.exit("r", "a", "n1", 2); abandon(l) },
	} {
		t.Run(name, func(t *testing.T) {
			poll := polling("a")
			poll.Retry = model.Retry{Attempts: 5, Backoff: model.Day}
			l := pipelineLab(t, spec("j", 0, poll))
			limit := l.now.Add(poll.Poll.Timeout + model.LastPollTime)
			play(l)
			if run := l.view().Run("r"); !run.Failure.Is(model.CausePoll) || !strings.Contains(run.Failure.Text, "timed out after 25s") || l.now > limit {
				t.Errorf("at %s, the run is %s: %v", l.now, run.State, run.Failure)
			}
		})
	}
}

func TestTheLastPollIsMadeAfterAnOutage(t *testing.T) {
	l := pipelineLab(t, spec("j", 0, polling("a")))
	l.exit("r", "a", "n1", 1)
	l.now += 60 * minute
	l.took(l.decideWait("r", "a", WaitExpire))
	s := l.view().Shard("r", "a", 0)
	if timeout := new(polling("a")).TimeoutOf(s, l.now); s.DueAt() <= l.now || timeout != model.LastPollTime {
		t.Errorf("the last poll must start by %s, and may take %s", s.DueAt(), timeout)
	}
}
