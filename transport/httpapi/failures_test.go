package httpapi

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// failWith runs the next scheduled time of a job, which fails with an error line.
func (w *world) failWith(job, line string) (run string) {
	w.t.Helper()
	run = w.fire(job, 1)
	at := w.store.Read().Run(run).ScheduledAt
	result := model.ExitResult{Outcome: model.AttemptFailed, ExitCode: 1}
	w.report(run, fsm.AttemptReport{Kind: fsm.ReportEnded, StartedAt: at, EndedAt: at + 1, ExitResult: result, ErrorLine: line})
	return run
}

func TestFailuresAreGroupedByCause(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	w.node(1)
	for _, name := range []string{"a", "b", "c", "d"} {
		w.putJob(spec(name), time.Hour)
	}
	w.failWith("a", "status 503")
	w.ended(w.fire("a", 1))
	w.failWith("b", "status 503")
	w.ended(w.fire("b", 1))
	w.failWith("b", "tenant is locked")
	w.failWith("c", "02:10:00 too many clients")
	w.failWith("c", "02:20:00 too many clients")
	w.failWith("d", "02:30:00 too many clients")

	const period = "from=-1d&to=%2B1d"
	var got []string
	for _, group := range get[api.Failures](w, "/v1/failures?"+period).Groups {
		text := group.ErrorLine[max(len(group.ErrorLine)-16, 0):]
		for _, job := range group.Jobs {
			text += fmt.Sprintf(", %s %d %t", job.Job, job.Runs, job.Failing)
			if own := get[api.Run](w, "/v1/runs/"+job.RunID).ErrorLine; job.ErrorLine != own {
				t.Errorf("job %s is listed with the error %q, but has printed %q", job.Job, job.ErrorLine, own)
			}
			if row := get[api.Job](w, "/v1/jobs/"+job.Job); (row.FailureGroup == group.ID) != job.Failing {
				t.Errorf("job %s is in the group %q, and its failure in %q", job.Job, row.FailureGroup, group.ID)
			}
		}
		got = append(got, text)
		if runs := get[api.List[model.Run]](w, "/v1/runs?by=ended&failure_group="+group.ID+"&"+period).Items; len(runs) != group.Runs {
			t.Errorf("%s: %d runs are listed, and %d counted", text, len(runs), group.Runs)
		}
	}
	want := []string{"too many clients, c 2 true, d 1 true", "tenant is locked, b 1 true", "status 503, a 1 false, b 1 false"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}

func TestFailedRunsCountForTheTimeOfTheirEnd(t *testing.T) {
	w := newWorld(t)
	w.node(1)
	w.putJob(spec("a"), time.Hour)
	run := w.fire("a", 1)
	due := w.store.Read().Run(run).ScheduledAt
	result := model.ExitResult{Outcome: model.AttemptFailed, ExitCode: 1}
	w.report(run, fsm.AttemptReport{Kind: fsm.ReportEnded, StartedAt: due, EndedAt: due + 1, ExitResult: result})
	end := w.store.Read().Run(run).EndedAt
	period := "from=" + end.Time().Format(time.RFC3339Nano) + "&to=%2B1d"
	for query, want := range map[string]int{"failure_group=any&by=ended": 1, "state=failed": 0} {
		if got := len(get[api.List[model.Run]](w, "/v1/runs?"+query+"&"+period).Items); got != want {
			t.Errorf("%s: %d runs, want %d", query, got, want)
		}
	}
	if got := get[api.Failures](w, "/v1/failures?"+period).Runs; got != 1 {
		t.Errorf("%d failures, want 1", got)
	}
}

func TestErrorLineOfARun(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: int(model.FeatureErrorLines) - 1})
	w.node(1)
	w.putJob(spec("a"), time.Hour)
	lineOf := func(run string) string { return get[api.Run](w, "/v1/runs/"+run).ErrorLine }
	if line := lineOf(w.failWith("a", "refused")); line != "" {
		t.Errorf("a cluster with an older format has stored %q", line)
	}
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	run := w.failWith("a", "re\x1bfused")
	if line := lineOf(run); line != "re fused" {
		t.Errorf("the line is %q", line)
	}
	answer[api.Run](t, w.call("POST", "/v1/runs/"+run+"/retry", nil), http.StatusOK)
	if line := lineOf(run); line != "" {
		t.Errorf("the retried run still has the line %q", line)
	}
}
