package fsm

import (
	"errors"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func (l *lab) putShadow(s model.JobSpec) model.PutResult {
	l.t.Helper()
	return l.must(model.OpApplyDeclared, l.declaring(nil, model.PutJob{Spec: s, Shadow: true})).(model.ApplyResult).Jobs[0]
}

func TestShadowModeRecordsAndStartsNothing(t *testing.T) {
	l := labWithNodes(t)
	l.put(spec("first", 1))
	s := watching("j", "")
	s.Schedules, s.After = spec("", 1).Schedules, []string{"first"}
	l.putShadow(s)
	reasonOf := func(skip string) string {
		cur := l.view().cursor(key("j"), 0)
		l.took(l.one(model.OpDecideFires, DecideFires{At: l.now, Decisions: []FireDecision{{
			Job: key("j"), Version: cur.Version, Instant: cur.Next, Next: cur.Next + 10*second, Skip: skip, Arm: on("n1"),
		}}}))
		return l.view().Fire(key("j"), cur.Next).Reason
	}
	for skip, want := range map[string]string{"": model.ReasonShadow, model.ReasonMissed: model.ReasonShadow, model.ReasonRestored: model.ReasonShadow, model.ReasonBlackout: model.ReasonBlackout} {
		if got := reasonOf(skip); got != want {
			t.Errorf("a time that the leader skips as %q has the reason %q, want %q", skip, got, want)
		}
	}
	l.took(l.report(l.gate(l.fired("first", on("n1"))), ReportEnded, model.AttemptSucceeded))
	l.happens("j", "n1", inbox)
	if err := l.view().CheckBackfill(key("j"), nil); !errors.Is(err, model.ErrConflict) {
		t.Errorf("a backfill: %v", err)
	}
	if s.Description = "changed"; !l.put(s).Shadow {
		t.Error("an apply has released it")
	}

	l.now = l.view().cursor(key("j"), 0).Next + 5*second // one time is due and not decided
	l.must(model.OpReleaseJob, ReleaseJob{l.now, key("j")})
	l.pause("j", true)
	l.pause("j", false)
	if got := reasonOf(""); got != model.ReasonShadow {
		t.Errorf("a time before the release has the reason %q", got)
	}
	l.wantActive("j")
	l.fired("j", on("n1"))
	if s.Description = "again"; l.putShadow(s).Shadow {
		t.Error("a job that was real is in shadow mode again")
	}
}

func TestPausedInTheFile(t *testing.T) {
	l := labWithNodes(t)
	put := func(description string, paused, want bool) {
		t.Helper()
		s := spec("j", 1)
		s.Description, s.Paused = description, paused
		if got := l.put(s).Paused; got != want {
			t.Fatalf("%s: paused is %v", description, got)
		}
	}
	put("new", true, true)
	l.pause("j", false)
	put("resumed by hand", true, false)
	put("dropped", false, false)
	put("added", true, true)
	put("dropped again", false, false)
	l.pause("j", true)
	put("paused by hand", false, true)
	put("added once more", true, true)
	l.must(model.OpPauseMany, PauseMany{At: l.now, Paused: true})
	put("dropped while all are paused", false, true)
	l.must(model.OpPauseMany, PauseMany{At: l.now})
	put("all resumed", false, false)
}
