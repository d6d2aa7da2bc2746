package fsm

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// stoppedRollout has the failed run "r", which calls stop, install and start for the hosts a, b and c. It returns the
// called run of host b, whose step install has failed.
func stoppedRollout(t *testing.T) (l *lab, child string) {
	rule := model.Shards{Items: []string{"a", "b", "c"}, MaxParallel: 1, MaxFailures: new(0)}
	l = shardedCallLab(t, rule, process("stop"), process("install", "stop"), process("start", "install"))
	l.wantCalls("1install", "0stop 0install 0start 1stop 1install")
	return l, l.view().Shard("r", "each", 1).Child
}

// unstartedOf lists the steps that the dry run of a mark with MarkUnstarted reports.
func (l *lab) unstartedOf(run, task string) string {
	l.t.Helper()
	plan, err := l.view().PlanRetry(&RetryRunWithOptions{RetryRun: RetryRun{At: l.now, ID: run}, MarkDone: []string{task}, MarkUnstarted: true})
	l.took(err)
	var steps []string
	for _, step := range plan.Unstarted[task] {
		steps = append(steps, step.String())
	}
	return strings.Join(steps, "; ")
}

func (l *lab) markUnstarted(run, task string) error {
	l.t.Helper()
	_, err := l.markWith(run, RetryRunWithOptions{MarkDone: []string{task}, MarkUnstarted: true})
	return err
}

func TestMarkingACallNamesTheFailedStep(t *testing.T) {
	l, child := stoppedRollout(t)
	advice := fmt.Sprintf(`use "rota retry %s --mark-done install", and then "rota retry r"`, child)
	l.wantRefusal(l.markDone("r", "install"), advice)
	l.wantRefusal(l.markDone("r", "each"), advice)
	l.wantRefusal(l.markDone("r", "each"), "never ran: start in run "+child+" (job steps, for b).")
	if err := l.markDone("r", "start"); err == nil || strings.Contains(err.Error(), child) {
		t.Errorf("marking a step that has not failed returns %v", err)
	}
	l.took(l.markDone(child, "install"))
	l.took(l.resumeWith("r", false))
	l.wantCalls("", "1start 2stop 2install 2start")
}

func TestMarkUnstartedAbandonsTheCalledRun(t *testing.T) {
	l, child := stoppedRollout(t)
	if got, want := l.unstartedOf("r", "each"), "start in run "+child+" (job steps, for b)"; got != want {
		t.Errorf("the dry run lists %q, want %q", got, want)
	}
	l.took(l.markUnstarted("r", "each"))
	l.wantCalls("2start", "2stop 2install 2start")
	l.took(l.markDone("r", "each")) // the last step has failed, so no step is passed
}

func TestUnstartedStepsCannotBePassedByAnUpdateOrDuringAPause(t *testing.T) {
	l, _ := stoppedRollout(t)
	l.pause("steps", true)
	l.put(spec("steps", 0, process("install")))
	_, err := l.markWith("r", RetryRunWithOptions{MarkDone: []string{"each"}, Version: l.view().Job(key("j")).Version})
	l.wantRefusal(err, "never ran: start")
}

func TestMarkingANestedCall(t *testing.T) {
	rolling := process("install")
	rolling.Shards = &model.Shards{Count: 3, MaxParallel: 1, MaxFailures: new(0)}
	l := pipelineLab(t, spec("j", 0, calling("call", "middle")),
		spec("inner", 0, rolling), spec("middle", 0, calling("call", "inner"), process("start", "call")))
	l.open("r")
	middle := l.call()
	l.open(middle)
	inner := l.decideShard(l.view().Shard(middle, "call", 0), WaitCall).Wait.RunID
	l.exit(inner, "install", "n1", 1)
	l.took(l.decideWait(middle, "call", WaitCollect))
	l.took(l.decideWait("r", "call", WaitCollect))
	l.wantRefusal(l.markDone("r", "call"), fmt.Sprintf(`"rota retry %s --mark-done install", and then "rota retry r"`, inner))
	want := fmt.Sprintf("2 shards of install in run %s (job inner); start in run %s (job middle)", inner, middle)
	if got := l.unstartedOf("r", "call"); got != want {
		t.Errorf("the dry run lists %q, want %q", got, want)
	}
}

func TestMarkingACancelledCall(t *testing.T) {
	for _, started := range []bool{true, false} {
		l := pipelineLab(t, spec("j", 0, calling("call", "child")), spec("child", 0, process("stop"), process("start", "stop")))
		l.open("r")
		child := l.call()
		if started {
			l.exit(child, "stop", "n1", 0)
		}
		l.must(model.OpCancelRun, CancelRun{l.now, child})
		l.took(l.decideWait("r", "call", WaitCollect))
		l.wantRefusal(l.markDone("r", "call"), `To run them, use "rota retry r"`)
		if got := l.unstartedOf("r", "call"); !strings.Contains(got, "start in") || strings.Contains(got, "stop in") == started {
			t.Errorf("stop has run: %t; the dry run lists %q", started, got)
		}
	}
}

func TestMarkingACallWhoseRunIsGone(t *testing.T) {
	l, _ := stoppedRollout(t)
	s := *l.view().Shard("r", "each", 1)
	s.Child = "gone"
	l.putRow(tableShards, &s)
	l.wantRefusal(l.markDone("r", "each"), "in run gone (no longer kept)")
	l.took(l.markUnstarted("r", "each"))
}

// An entry of an earlier format must keep its result. The dry run, which the API makes first, refuses the mark anyway.
func TestUnstartedStepsBeforeTheFeature(t *testing.T) {
	l, _ := stoppedRollout(t)
	l.withoutFeature(model.FeatureMarkUnstarted)
	cmd := RetryRunWithOptions{RetryRun: RetryRun{At: l.now, ID: "r", Number: 1}, MarkDone: []string{"each"}}
	_, err := l.view().PlanRetry(&cmd)
	l.wantRefusal(err, "never ran")
	l.took(l.apply(model.OpRetryRunWithOptions, cmd).Err)
}

// withoutFeature lowers the log format to the newest one that lacks a feature.
func (l *lab) withoutFeature(f model.Feature) {
	settings := *l.view().Settings()
	settings.Format = f.Format() - 1
	l.putRow(tableSettings, &settings)
}
