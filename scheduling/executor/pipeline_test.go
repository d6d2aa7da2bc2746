package executor

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/httpcall"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// The output of the task is read by a later one, but its opener has none.
func TestAnOpenerStartsNoProcess(t *testing.T) {
	bubble(t, func(r *rig) {
		r.runHere(model.JobSpec{Name: "j", Files: []model.File{{Name: "f"}}, Tasks: []model.Task{
			{Name: "list", Command: "x", When: "true"},
			{Name: "each", Command: "x", DependsOn: []string{"list"}, Shards: &model.Shards{ItemsFrom: "list"}},
		}}, nil)
		r.after(time.Second)
		if s := r.store.Read().Shard("run", "list", 0); s.Wait == nil || s.Wait.Kind != model.WaitCondition || r.procs.tries() != 0 || r.Load() != 0 {
			t.Errorf("after %d starts the shard is %+v", r.procs.tries(), s)
		}
	})
}

func TestExitCodesInReports(t *testing.T) {
	const succeeded, failed = model.AttemptSucceeded, model.AttemptFailed
	call := func(codes *model.ExitCodes, poll *model.Poll) model.Task {
		return model.Task{Driver: model.DriverHTTP, HTTP: &model.HTTPCall{}, ExitCodes: codes, Poll: poll}
	}
	for name, tc := range map[string]struct {
		task         model.Task
		outcome      string
		code, status int
		wantOutcome  string
		wantMeaning  model.CodeMeaning
		wantFault    bool
	}{
		"success code":   {model.Task{ExitCodes: &model.ExitCodes{Success: []int{127}}}, failed, 127, 0, succeeded, 0, false},
		"other code":     {model.Task{ExitCodes: &model.ExitCodes{Success: []int{3}}}, failed, 127, 0, failed, model.CodeFails, true},
		"timeout":        {model.Task{ExitCodes: &model.ExitCodes{Success: []int{3}}}, model.AttemptTimeout, 3, 0, model.AttemptTimeout, model.CodeFails, false},
		"not yet":        {model.Task{Poll: &model.Poll{NotYet: []int{127}}}, failed, 127, 0, failed, model.CodeNotYet, false},
		"success status": {call(&model.ExitCodes{Success: []int{409}}, nil), failed, -1, 409, succeeded, 0, false},
		"default status": {call(nil, &model.Poll{}), failed, -1, 404, failed, model.CodeNotYet, false},
		"accepted":       {call(nil, &model.Poll{NotYet: []int{202}}), succeeded, 0, 202, failed, model.CodeNotYet, false},
		"ready":          {call(nil, &model.Poll{NotYet: []int{202}}), succeeded, 0, 200, succeeded, 0, false},
		"skipped status": {call(&model.ExitCodes{Skip: []int{204}}, nil), succeeded, 0, 204, failed, model.CodeSkips, false},
	} {
		r := &fsm.AttemptReport{ExitResult: model.ExitResult{Outcome: tc.outcome, ExitCode: tc.code}}
		if tc.code == model.ExitNotFound {
			r.Fault = model.FaultOfTask
		}
		var answer *httpcall.Result
		if tc.status != 0 {
			answer = &httpcall.Result{Status: tc.status}
		}
		applyExitCodes(r, &tc.task, answer)
		if r.Outcome != tc.wantOutcome || (r.Fault != "") != tc.wantFault || r.Outcome != succeeded && tc.task.MeaningOf(&r.ExitResult) != tc.wantMeaning {
			t.Errorf("%s: report %+v", name, r)
		}
	}
}

func TestAWholeResponseIsPassedOn(t *testing.T) {
	bubble(t, func(r *rig) {
		const body = "{\n\"a\": 1\n}\n"
		r.listen(true, false) // the test reports for the call, which is never made because its secret is missing
		r.runHere(model.JobSpec{Name: "j", Tasks: []model.Task{
			{Name: "get", Driver: model.DriverHTTP, HTTP: &model.HTTPCall{URL: "http://127.0.0.1:1/${secrets.none}"}},
			{Name: "use", Command: "x", DependsOn: []string{"get"}, Args: []string{"${tasks.get.body}", "${tasks.get.output}"}},
		}}, nil)
		collect := func(body string) fsm.AttemptReport {
			report := fsm.AttemptReport{AttemptRef: firstAttempt("get"), Kind: fsm.ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}}
			r.collectOutput(&report, &httpcall.Result{Status: 200, Body: []byte(body)})
			return report
		}
		for body, want := range map[string]string{"\xff": "is not UTF-8", strings.Repeat("x\n", model.MaxOutput): "at most"} {
			if report := collect(body); report.Outcome != model.AttemptFailed || !strings.Contains(report.Error, want) {
				t.Errorf("outcome %s, error %q, want %q", report.Outcome, report.Error, want)
			}
		}
		r.apply(model.OpReportAttempts, fsm.ReportAttempts{At: r.clock.Now(), Node: self, Incarnation: incarnation, Reports: []fsm.AttemptReport{collect(body)}})
		r.armPending()
		if got := r.request("use", 0).Argv; !slices.Equal(got, []string{"x", body, "}"}) {
			t.Errorf("argv %q", got)
		}
	})
}

func TestShellAndRunTime(t *testing.T) {
	bubble(t, func(r *rig) {
		r.runHere(model.JobSpec{Name: "j", Timezone: "Asia/Tokyo", Tasks: []model.Task{{Name: "t", Driver: model.DriverShell, Shell: "/bin/bash", Command: "true"}}}, nil)
		req := r.request("t", 0)
		if !slices.Equal(req.Argv, []string{"/bin/bash", "-c", "true"}) || !slices.Contains(req.Env, "ROTA_RUN_TIME=2000-01-01T09:00:00+09:00") {
			t.Errorf("argv %q, environment %q", req.Argv, req.Env)
		}
	})
}

func TestAnErrorInAnExpressionIsNotRetried(t *testing.T) {
	bubble(t, func(r *rig) {
		r.runHere(model.JobSpec{Name: "j", Params: []model.Param{{Name: "p"}}, Tasks: []model.Task{{
			Name: "t", Command: "x", Args: []string{"${expr.0}"}, Retry: model.Retry{Attempts: 5},
			Exprs: []model.Expr{{Source: "jsondecode(params.p).missing", Reads: []string{"params.p"}, Copies: []string{"params.p"}}},
		}}}, map[string]string{"p": "{}"})
		if s := r.store.Read().Shard("run", "t", 0); s.State != model.ShardFailed || len(s.Past) > 0 || !strings.Contains(s.Reason, "missing") {
			t.Errorf("%s after %d earlier attempts: %s", s.State, len(s.Past), s.Reason)
		}
	})
}

func TestASecretChosenByAnExpressionIsMasked(t *testing.T) {
	const secret = "s3cret-default-test"
	for _, restarted := range []bool{false, true} {
		bubble(t, func(r *rig) {
			names := []string{"secrets.db", "secrets.test"}
			r.runHere(model.JobSpec{Name: "j", Params: []model.Param{{Name: "p"}}, Tasks: []model.Task{{
				Name: "t", Command: "x", Env: map[string]string{"PASSWORD": "${expr.0}"},
				Exprs: []model.Expr{{Source: `params.p == "test" ? secret("test") : secret("db")`, Reads: append([]string{"params.p"}, names...), Copies: names}},
			}}}, map[string]string{"p": "test"})
			if req := r.request("t", 0); !slices.Contains(req.Env, "PASSWORD="+secret) || !slices.Contains(req.Secrets, secret) {
				t.Fatalf("environment %q, secrets %q: %s", req.Env, req.Secrets, r.store.Read().Shard("run", "t", 0).Reason)
			}
			r.Engine.mu.Lock()
			r.attempts[firstAttempt("t")].prepared = !restarted
			r.Engine.mu.Unlock()
			r.procs.endWith(firstAttempt("t"), proc.Result{ExitResult: model.ExitResult{Outcome: model.AttemptFailed, ExitCode: 1}, Tail: []byte("bad: " + secret)})
			r.after(time.Second)
			if tail := string(r.store.Read().Shard("run", "t", 0).Current.Tail); !strings.HasPrefix(tail, "bad: ") || strings.Contains(tail, secret) {
				t.Errorf("restarted = %t: the tail is %q", restarted, tail)
			}
		})
	}
}

func TestTheMeaningOfAnUnexpectedBody(t *testing.T) {
	for want, task := range map[model.CodeMeaning]model.Task{
		model.CodeNotYet: {Poll: &model.Poll{}},
		model.CodeSkips:  {Poll: &model.Poll{}, ExitCodes: &model.ExitCodes{Skip: []int{204}}},
		model.CodeFails:  {ExitCodes: &model.ExitCodes{Skip: []int{410}}},
	} {
		r := &fsm.AttemptReport{ExitResult: model.ExitResult{Outcome: model.AttemptFailed, ExitCode: -1}}
		applyExitCodes(r, &task, &httpcall.Result{Status: 204, BodyMismatch: true})
		if got := task.MeaningOf(&r.ExitResult); got != want {
			t.Errorf("the meaning is %d, want %d", got, want)
		}
	}
}
