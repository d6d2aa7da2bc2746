package fsm

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestADryRunDescribesTheRepeatedCall(t *testing.T) {
	params := func(values map[string]string) func(job, child *model.JobSpec) {
		return func(job, _ *model.JobSpec) { job.Tasks[1].Other = &model.OtherJob{Job: "child", Params: values} }
	}
	for _, c := range []struct {
		name string
		// change makes the new versions, for a retry with an update.
		change func(job, child *model.JobSpec)
		// byHand retries the called run first, so that it is active.
		byHand bool
		from   []string
		want   string
	}{
		{name: "a plain retry", want: "it failed; run CHILD resumes"},
		{name: "an active run", byHand: true, want: "the result of run CHILD counts"},
		{name: "an earlier task is repeated", from: []string{"fetch"}, want: "a new run of job child starts from the beginning"},
		{name: "another value", change: params(map[string]string{"p": "y"}), want: "because the parameters have changed"},
		{name: "no parameters", change: params(nil), want: "because the parameters have changed"},
		{name: "a value that is evaluated", change: params(map[string]string{"p": "${run.id}"}), want: "evaluates to a different value"},
		{name: "the called job gains a workspace", change: func(_, child *model.JobSpec) { child.Workspace = true }, want: "but with an empty workspace"},
		{name: "a new pattern", want: `"x" does not match the pattern "d")`, change: func(_, child *model.JobSpec) {
			child.Params[0].Pattern = "d"
		}},
		{name: "a new pattern for a new run", from: []string{"call"}, want: `does not match the pattern "d")`, change: func(_, child *model.JobSpec) {
			child.Params[0].Pattern = "d"
		}},
		{name: "another job", want: "a new run of job other starts from the beginning", change: func(job, child *model.JobSpec) {
			child.Name, child.Params[0].Pattern = "other", "d"
			job.Tasks[1].Other = &model.OtherJob{Job: "other", Params: map[string]string{"p": "${run.id}"}}
		}},
		{name: "an active run with a refused default", byHand: true, want: `"d" does not match the pattern "e")`, change: func(_, child *model.JobSpec) {
			child.Params[1].Default, child.Params[1].Pattern = new("e"), "e"
		}},
		{name: "the called job reads an output", want: "which was not collected: add --from-task first)", change: func(_, child *model.JobSpec) {
			child.Tasks[1].Env = map[string]string{"X": "${tasks.first.output}"}
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			jobs := func() (job, child model.JobSpec) {
				job, child = spec("j", 0, process("fetch"), calling("call", "child", "fetch")), spec("child", 0, process("first"), process("last", "first"))
				job.Tasks[1].Other.Params, child.Params = map[string]string{"p": "x"}, []model.Param{{Name: "p", Default: new("d")}, {Name: "q", Default: new("d")}}
				return job, child
			}
			job, child := jobs()
			l := pipelineLab(t, job, child)
			l.exit("r", "fetch", "n1", 0)
			call := l.view().decisionOn(l.view().Shard("r", "call", 0), WaitCall)
			call.Params = job.Tasks[1].Other.Params
			l.took(l.one(model.OpDecideWaits, DecideWaits{At: l.now, Decisions: []WaitDecision{call}}))
			called := l.view().Task("r", "call").Child
			l.exit(called, "first", "n1", 0)
			l.exit(called, "last", "n1", 1)
			l.took(l.decideWait("r", "call", WaitCollect))
			if c.byHand {
				l.took(l.resumeWith(called, false))
			}
			cmd := RetryRunWithOptions{RetryRun: RetryRun{At: l.now, ID: "r", Number: 1}, From: c.from}
			if c.change != nil {
				job, child = jobs()
				c.change(&job, &child)
				l.put(child)
				cmd.Version = l.put(job).Version
			}
			plan, err := l.view().PlanRetry(&cmd)
			l.took(err)
			if got := strings.ReplaceAll(plan.Tasks[1].Reason, called, "CHILD"); !strings.HasSuffix(got, c.want) {
				t.Errorf("the reason is %q, want it to end with %q", got, c.want)
			}
		})
	}
}

func TestARefusedParameterOfACalledRunStaysMasked(t *testing.T) {
	const secret = `hunter"2`
	for name, param := range map[string]model.Param{"type": {Name: "p", Type: model.ParamNumber, Required: true}, "pattern": {Name: "p", Pattern: "[0-9]+", Required: true}} {
		l := callLab(t, func(call *model.Task, child *model.JobSpec) {
			call.Other.Params, child.Params = map[string]string{"p": "${run.id}"}, []model.Param{{Name: "p", Required: true}}
		})
		call := l.view().decisionOn(l.view().Shard("r", "call", 0), WaitCall)
		call.Params = map[string]string{"p": secret}
		call.Masked = &model.MaskedParams{Exact: call.Params, Shown: map[string]string{"p": "***"}, Secrets: []string{secret}}
		l.took(l.one(model.OpDecideWaits, DecideWaits{At: l.now, Decisions: []WaitDecision{call}}))
		called := l.view().Task("r", "call").Child
		l.exit(called, "first", "n1", 1)
		l.took(l.decideWait("r", "call", WaitCollect))
		stricter := spec("child", 0, process("first"))
		stricter.Params = []model.Param{param}
		l.put(stricter)

		plan, err := l.view().PlanRetry(&RetryRunWithOptions{RetryRun: RetryRun{At: l.now, ID: "r", Number: 1}, Version: 1})
		l.took(err)
		update := &RetryRunWithOptions{RetryRun: RetryRun{At: l.now, ID: called}, Version: 2}
		texts := []string{plan.Tasks[0].Reason, fmt.Sprint(l.view().CheckRetry(l.view().Run(called), update))}
		if name == "type" { // Apply does not check patterns
			texts = append(texts, fmt.Sprint(l.resumeWith(called, true)))
		}
		for _, text := range texts {
			if strings.Contains(text, "hunter") || !strings.Contains(text, `"***"`) {
				t.Errorf("%s: %s", name, text)
			}
		}
	}
}
