package fsm

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestResultsAreCarriedWhole: what a node reports of an end stands in the attempt and in
// the event, whether it ended by itself or was killed. Before format 3 nothing is kept of
// what older programs do not know.
func TestResultsAreCarriedWhole(t *testing.T) {
	full := model.ExitResult{
		Outcome: model.AttemptFailed, ExitCode: 7, Signal: "SIGKILL", OOM: true, OutputError: "no space left on device", Note: "left 2 processes behind",
	}
	old := full
	old.OutputError, old.Note = "", ""
	for _, c := range []struct {
		name    string
		format  int
		kind    ReportKind
		event   string
		outcome string
		want    model.ExitResult
	}{
		{"ended", 3, ReportEnded, model.EventFailure, model.AttemptFailed, full},
		{"killed", 3, ReportKilled, model.EventLost, model.AttemptKilled, full},
		{"ended, of format 2", 2, ReportEnded, model.EventFailure, model.AttemptFailed, old},
		{"killed, of format 2", 2, ReportKilled, model.EventLost, model.AttemptKilled, model.ExitResult{}},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := emptyLab(t)
			l.must(model.OpRaiseFormat, RaiseFormat{Format: c.format})
			l.node("n1", 1)
			s := spec("j", 0)
			s.Notify = []model.Notify{{Kind: model.NotifyWebhook, On: []string{c.event}, URL: "http://127.0.0.1/"}}
			l.put(s)
			l.took(l.start("j", "r1"))
			l.took(l.arm(l.view().Shard("r1", "main", 0), "n1"))
			l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{{
				AttemptRef: l.view().Shard("r1", "main", 0).Ref(), Kind: c.kind, ExitResult: full, Tail: []byte("the end"),
			}}}))
			shard := l.view().Shard("r1", "main", 0)
			c.want.Outcome = c.outcome
			if diff := cmp.Diff(c.want, shard.LastAttempt().ExitResult); diff != "" {
				t.Errorf("the attempt (-want +got):\n%s", diff)
			}
			for n := range l.view().Notifications(0) {
				if diff := cmp.Diff(c.want, n.EventAttempt.ExitResult); diff != "" {
					t.Errorf("the event (-want +got):\n%s", diff)
				}
				return
			}
			t.Error("nothing was told")
		})
	}
}
