package fsm

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// idleLab has run r, whose task work has an idle_timeout of a minute and is running with all of its shards.
func idleLab(t *testing.T, onIdle string, shards int) *lab {
	l := labWithNodes(t)
	work := model.Task{Name: "work", Command: "/bin/work"}
	work.IdleTimeout, work.OnIdle, work.Retry, work.Shards = model.Duration(minute), onIdle, model.Retry{Attempts: 2}, &model.Shards{Count: shards}
	s := spec("j", 0, work)
	if onIdle == model.OnIdleAlert {
		s.Notify = []model.Notify{{Kind: model.NotifyWebhook, On: []string{model.EventSlow}, URL: "http://host/"}}
	}
	l.put(s)
	l.took(l.start("j", "r"))
	for i := range shards {
		l.took(l.report(l.armedShard("r", "work", i), ReportStarted, ""))
	}
	t.Cleanup(func() { checkInvariants(t, l.view()) })
	return l
}

func (l *lab) armedShard(run, task string, index int) *model.Shard {
	l.t.Helper()
	l.took(l.arm(l.view().Shard(run, task, index), "n1"))
	return l.view().Shard(run, task, index)
}

func TestIdleShardsAndRetriesCauseOneAlert(t *testing.T) {
	l := idleLab(t, model.OnIdleAlert, 5)
	l.putReceivers(model.ReceiverSpec{Namespace: model.DefaultNamespace, Name: "ops", Kind: "webhook", URL: "http://host/", On: []string{model.EventSlow}})
	shard := func(i int) *model.Shard { return l.view().Shard("r", "work", i) }
	for i := range 5 {
		l.took(l.report(shard(i), ReportIdle, ""))
		if s := shard(i); !s.Current.WasIdle || s.State != model.ShardRunning {
			t.Errorf("shard %d: %+v", i, s)
		}
	}
	if err := l.report(shard(0), ReportIdle, ""); !errors.Is(err, model.ErrStale) {
		t.Errorf("a repeated report: %v", err)
	}
	l.took(l.report(shard(0), ReportEnded, model.AttemptFailed))
	l.now += minute
	l.took(l.report(l.armedShard("r", "work", 0), ReportStarted, ""))
	l.took(l.report(shard(0), ReportIdle, ""))

	e := l.wantEvents("ops", "slow j")[0]
	if e.Reason != "task work has printed nothing for 1m0s" || !strings.HasSuffix(e.Cause, " is still running on n1") || strings.Contains(e.Cause, "idle_timeout") {
		t.Errorf("reason %q, cause %q", e.Reason, e.Cause)
	}
	if events := l.tellings(); !slices.Equal(events, []string{model.EventSlow}) {
		t.Errorf("the notify block gets %q", events)
	}
}

func TestAnAttemptThatIsStoppedForSilenceIsRetriedAndExplained(t *testing.T) {
	l := idleLab(t, model.OnIdleStop, 1)
	s := l.view().Shard("r", "work", 0)
	if l.took(l.report(s, ReportIdle, "")); l.view().Task("r", "work").IdleAlerted {
		t.Error("there is an alert for a task that does not ask for one")
	}
	stop := func(s *model.Shard) {
		result := model.ExitResult{Outcome: model.AttemptTimeout, ExitCode: -1, Signal: "SIGTERM", IdleTimeout: model.Duration(minute)}
		l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{{AttemptRef: s.Ref(), Kind: ReportEnded, ExitResult: result}}}))
	}
	stop(s)
	l.now += minute
	stop(l.armedShard("r", "work", 0))
	const want = "on n1: stopped because it printed nothing for 1m0s (idle_timeout), after 2 tries"
	if run := l.view().Run("r"); run.State != model.RunFailed || !run.Failure.Is(model.CauseTimeout) || !strings.HasSuffix(run.Failure.Text, want) {
		t.Errorf("the run is %s: %+v", run.State, run.Failure)
	}
}
