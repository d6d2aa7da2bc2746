package fsm

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestOutputOfTheLastAttempt: one that prints nothing hands on nothing, whatever those
// before it printed.
func TestOutputOfTheLastAttempt(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("j", 0))
	l.took(l.start("j", "m1"))
	end := func(outcome, output string) {
		l.took(l.arm(l.view().Shard("m1", "main", 0), "n1"))
		l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{{
			AttemptRef: l.view().Shard("m1", "main", 0).Ref(), Kind: ReportEnded, ExitResult: model.ExitResult{Outcome: outcome}, Output: output,
		}}}))
		if got := l.view().Task("m1", "main").Output; got != output {
			t.Errorf("the output is %q, want %q", got, output)
		}
	}
	end(model.AttemptFailed, "error: disk full")
	l.must(model.OpRetryRun, RetryRun{At: l.now, ID: "m1", Number: 1})
	end(model.AttemptSucceeded, "")
}

// TestOutputsCountAsHistory, which is bounded by bytes.
func TestOutputsCountAsHistory(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("j", 0, task("a"), task("b", "a")))
	l.took(l.start("j", "m1"))
	for _, name := range []string{"a", "b"} {
		l.took(l.arm(l.view().Shard("m1", name, 0), "n1"))
		l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{{
			AttemptRef: l.view().Shard("m1", name, 0).Ref(), Kind: ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded},
			Output: strings.Repeat("x", model.MaxOutput),
		}}}))
	}
	if r := l.view().Run("m1"); r.State != model.RunSucceeded || r.Bytes < 2*model.MaxOutput {
		t.Errorf("the run %s, with %d bytes", r.State, r.Bytes)
	}
}
