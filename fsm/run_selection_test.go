package fsm

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func selecting(names ...string) *model.RunSelection {
	return &model.RunSelection{NodeSelection: model.NodeSelection{Names: names}}
}

func TestARunOnSelectedNodesIsASideRunOnlyInAJobThatStartsByItself(t *testing.T) {
	for schedules, wantSide := range []bool{false, true} {
		l := newLab(t)
		l.node("n1", 1)
		l.put(spec("a", schedules))
		follower := spec("b", 0)
		follower.After = []string{"a"}
		l.put(follower)
		run := l.byHand(StartRun{Selection: selecting("n1")}, nil)
		if followed := len(l.runsOf("b")) > 0; run.Side != wantSide || followed == wantSide {
			t.Errorf("with %d schedules: side is %v, and followed is %v", schedules, run.Side, followed)
		}
	}
}

func TestASuccessOnOtherNodesEndsNoFailure(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("a", 0))
	fails := map[string]int{"main": 1}
	l.byHand(StartRun{Selection: selecting("n1", "n2")}, fails)
	l.byHand(StartRun{Selection: selecting("n1")}, nil)
	l.wantFailing("a", true)
	l.byHand(StartRun{Selection: selecting("n1", "n2")}, nil)
	l.wantFailing("a", false)

	l.byHand(StartRun{Selection: selecting("n2")}, fails)
	l.byHand(StartRun{Selection: selecting("n1")}, fails)
	l.byHand(StartRun{Selection: selecting("n1")}, nil)
	l.wantFailing("a", true)
	l.byHand(StartRun{Selection: selecting("n2")}, nil)
	l.wantFailing("a", false)

	l.byHand(StartRun{}, fails)
	l.byHand(StartRun{Selection: selecting("n1")}, nil)
	l.wantFailing("a", true)
	l.byHand(StartRun{}, nil)
	l.wantFailing("a", false)
}

func TestARunOnSelectedNodesMovesNoLastSuccess(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("a", 0, model.Task{Name: "main", Command: "load", Args: []string{"${run.last_success}"}}))
	whole := l.byHand(StartRun{}, nil)
	l.byHand(StartRun{Selection: selecting("n1")}, nil)
	l.wantLastSuccess(l.byHand(StartRun{}, nil).ID, whole.RunTime())
}

func TestARunReplacesOnlyRunsOnTheSameNodes(t *testing.T) {
	all, one, other := &model.Run{}, &model.Run{Selection: selecting("n1")}, &model.Run{Selection: selecting("n2")}
	if one.DoesWorkOf(all) || one.DoesWorkOf(other) || !one.DoesWorkOf(one) || !all.DoesWorkOf(one) {
		t.Error("a run does the work of another one only if it covers its nodes")
	}
}

// adHocCommand returns the command "uptime" with the given ID. selection may be nil.
func adHocCommand(id string, at model.Time, selection *model.RunSelection) RunCommand {
	job := spec("command-"+id, 0)
	return RunCommand{Start: StartRun{At: at, ID: id, Job: job.Key(), Selection: selection}, Spec: job, Line: "uptime"}
}

func TestAnAdHocCommandLeavesNoJob(t *testing.T) {
	for name, end := range map[string]func(*lab){
		"success": func(l *lab) { l.play("c1", nil) },
		"failure": func(l *lab) { l.play("c1", map[string]int{"main": 1}) },
		"cancel":  func(l *lab) { l.must(model.OpCancelRun, CancelRun{At: l.now, ID: "c1"}) },
		"restore": func(l *lab) { l.moveToNewCluster(model.RestoreOptions{}) },
	} {
		t.Run(name, func(t *testing.T) {
			l := newLab(t)
			l.node("n1", 1)
			receiver := model.ReceiverSpec{Name: "chat", Kind: "slack", URL: "https://host/"}
			receiver.Complete(model.DefaultNamespace)
			l.putReceivers(receiver)
			cmd := adHocCommand("c1", l.now, selecting("n1"))
			l.must(model.OpRunCommand, cmd)
			end(l)
			l.finishBacklog()
			if job := l.view().Job(cmd.Start.Job); job != nil || len(l.waitingFor("chat")) > 0 {
				t.Errorf("the job is %+v, and the receiver gets %v", job, l.waitingFor("chat"))
			}
			if err := l.apply(model.OpRunCommand, cmd).Err; !errors.Is(err, model.ErrConflict) {
				t.Errorf("a late repeat of the command: %v", err)
			}
		})
	}
}

func TestTheJobOfAnAdHocCommandCannotBeUsedAgain(t *testing.T) {
	l := newLab(t)
	cmd := adHocCommand("c1", l.now, selecting("n1"))
	cmd.Line = strings.Repeat("x", MaxCommandLine)
	if rows := l.auditedBy(model.OpRunCommand, cmd); !slices.Equal(rows, []string{"[default] run c1 on n1 as the node's job_user: " + cmd.Line}) {
		t.Errorf("the audit log has %.200q", rows)
	}
	put := l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: cmd.Spec}}}).Err
	if start := l.start("command-c1", "again"); !errors.Is(start, model.ErrConflict) || !errors.Is(put, model.ErrConflict) {
		t.Errorf("another run: %v; an apply: %v", start, put)
	}
}

func TestABindingPauseRefusesAnAdHocCommand(t *testing.T) {
	l := newLab(t)
	l.must(model.OpPauseMany, PauseMany{At: l.now, Paused: true, Binding: true})
	cmd := adHocCommand("c1", l.now, nil)
	if err := l.apply(model.OpRunCommand, cmd).Err; err == nil || l.view().Job(cmd.Start.Job) != nil {
		t.Errorf("the command was not refused as a whole: %v", err)
	}
}

func TestRetriesInAnyOrderEndTheFailuresOnSeveralNodes(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("a", 0))
	first, second := l.byHand(StartRun{Selection: selecting("n1")}, map[string]int{"main": 1}), l.byHand(StartRun{Selection: selecting("n2")}, map[string]int{"main": 1})
	for _, run := range []*model.Run{second, first} {
		l.wantFailing("a", true)
		l.must(model.OpRetryRun, RetryRun{At: l.now, ID: run.ID, Number: 1})
		l.play(run.ID, nil)
	}
	l.wantFailing("a", false)
}

func TestACallOnSelectedNodesIsASideRunOfAScheduledJob(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("b", 1))
	l.put(spec("a", 0, model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "b"}}))
	run := l.byHand(StartRun{Selection: selecting("n1")}, nil)
	l.took(l.decideWait(run.ID, "main", WaitCall))
	if child := l.runsOf("b")[0]; run.Side || !child.Side || !child.Selection.Equal(run.Selection.Chosen()) {
		t.Errorf("the called run is %+v", child)
	}
}

func TestAFollowerKnowsWhoHasStartedItsUpstreamRun(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	upstream, own, other := spec("a", 0), spec("b", 0), spec("b", 0)
	upstream.SharedWith, own.After, other.After, other.Namespace = []string{"qa"}, []string{"a"}, []string{"default/a"}, "qa"
	for _, job := range []model.JobSpec{upstream, own, other} {
		l.put(job)
	}
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "ann", At: l.now}
	l.byHand(StartRun{}, nil)
	if inside, outside := First(l.view().Runs(own.Key())), First(l.view().Runs(other.Key())); !slices.Equal(inside.RequestedBy, []string{"ann"}) || outside.RequestedBy != nil {
		t.Errorf("the followers were requested by %v and %v", inside.RequestedBy, outside.RequestedBy)
	}
}
