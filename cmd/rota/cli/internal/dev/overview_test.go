package dev

import (
	"fmt"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

var present = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

func at(d time.Duration) model.Time { return model.At(present.Add(d)) }

// tickRun is a run of the job tick that was due that long from the present.
func tickRun(index uint64, due time.Duration, state model.RunState) model.Run {
	run := model.Run{
		ID: fmt.Sprintf("RUN%d", due/time.Millisecond), Namespace: model.DefaultNamespace, Job: "tick",
		State: state, ScheduledAt: at(due), ModifyIndex: index,
	}
	if state != model.RunPending {
		run.StartedAt = at(due + 2*time.Millisecond)
	}
	if state.Ended() {
		run.EndedAt = at(due + 3*time.Millisecond)
	}
	return run
}

func TestPutRun(t *testing.T) {
	m := newOverview(present)
	steps := []struct {
		name    string
		run     model.Run
		node    string
		changed bool
		wantRow runRow
	}{
		{"new", tickRun(1, 0, model.RunPending), "", true, runRow{tickRun(1, 0, model.RunPending), ""}},
		{"the same again", tickRun(1, 0, model.RunPending), "", false, runRow{tickRun(1, 0, model.RunPending), ""}},
		{"started", tickRun(3, 0, model.RunRunning), "n1", true, runRow{tickRun(3, 0, model.RunRunning), "n1"}},
		{"an older state late", tickRun(2, 0, model.RunPending), "", false, runRow{tickRun(3, 0, model.RunRunning), "n1"}},
		{"ended, node unknown", tickRun(4, 0, model.RunSucceeded), "", true, runRow{tickRun(4, 0, model.RunSucceeded), "n1"}},
		{"another node", tickRun(4, 0, model.RunSucceeded), "n1,n2", true, runRow{tickRun(4, 0, model.RunSucceeded), "n1,n2"}},
	}
	for _, s := range steps {
		row, changed := m.putRun(s.run, s.node)
		if changed != s.changed || row.node != s.wantRow.node || row.run.State != s.wantRow.run.State {
			t.Errorf("%s: %v %s on %q", s.name, changed, row.run.State, row.node)
		}
	}
	if m.ended[model.RunSucceeded] != 1 || len(m.late) != 1 || m.late[0] != 2*time.Millisecond {
		t.Errorf("counted %v, %v", m.ended, m.late)
	}
}

func TestModelIsBounded(t *testing.T) {
	m := newOverview(present)
	for i := range maxSamples + maxRuns {
		m.putRun(tickRun(uint64(i), time.Duration(i)*time.Second, model.RunSucceeded), "n1")
		m.addNotice(present, "text")
	}
	if len(m.runs) != maxRuns || len(m.late) != maxSamples || len(m.notices) != maxNotices {
		t.Errorf("%d runs, %d samples, %d notices", len(m.runs), len(m.late), len(m.notices))
	}
	if got := m.ended[model.RunSucceeded]; got != maxSamples+maxRuns {
		t.Errorf("counted %d", got)
	}
	if newest := m.sorted()[0].run.ScheduledAt; newest != at((maxSamples+maxRuns-1)*time.Second) {
		t.Errorf("the newest is of %s", newest)
	}
}

// TestBoundKeepsActiveRuns: old as it may be, what runs is still shown.
func TestBoundKeepsActiveRuns(t *testing.T) {
	m := newOverview(present)
	m.putRun(tickRun(1, -time.Hour, model.RunRunning), "n1")
	for i := range maxRuns + 10 {
		m.putRun(tickRun(uint64(i), time.Duration(i)*time.Second, model.RunSucceeded), "n1")
	}
	if m.runs[tickRun(1, -time.Hour, "").ID] == nil {
		t.Error("the running one was dropped")
	}
}

func TestPutFire(t *testing.T) {
	m := newOverview(present)
	m.putRun(tickRun(1, 0, model.RunPending), "")
	m.putRun(tickRun(2, time.Second, model.RunPending), "")
	fire := model.Fire{Namespace: model.DefaultNamespace, Job: "tick", ScheduledAt: at(0), Outcome: model.OutcomeRan}
	if m.putFire(fire) || len(m.runs) != 2 {
		t.Error("a fire that ran is told by its run")
	}
	fire.Outcome, fire.Reason = model.OutcomeSkipped, model.ReasonOverlap
	if !m.putFire(fire) || len(m.runs) != 1 {
		t.Error("a skipped fire ends its run")
	}
	fire.ScheduledAt, fire.Reason, fire.Count = at(time.Minute), model.ReasonMissed, 40
	m.putFire(fire)
	if m.skipped[model.ReasonOverlap] != 1 || m.skipped[model.ReasonMissed] != 40 {
		t.Errorf("counted %v", m.skipped)
	}
}

func TestLateness(t *testing.T) {
	m := newOverview(present)
	if _, _, ok := m.lateness(); ok {
		t.Error("there was no fire")
	}
	for i := 1; i <= 100; i++ {
		m.late = append(m.late, time.Duration(i))
	}
	if p50, p99, _ := m.lateness(); p50 != 51 || p99 != 100 {
		t.Errorf("p50 %d, p99 %d", p50, p99)
	}
}

// TestManualRunHasNoLateness: nobody said when it was due.
func TestManualRunHasNoLateness(t *testing.T) {
	m := newOverview(present)
	run := tickRun(1, 0, model.RunRunning)
	run.ScheduledAt = 0
	row, _ := m.putRun(run, "n1")
	if len(m.late) != 0 || row.late() != "" {
		t.Errorf("late %v %q", m.late, row.late())
	}
}

// picture is an overview with something of everything.
func picture() *overview {
	m := newOverview(present.Add(-42 * time.Second))
	m.members = []memberInfo{{"n1", 101, "http://127.0.0.1:7700"}, {"n2", 0, "http://127.0.0.1:7710"}, {"n3", 103, "http://127.0.0.1:7720"}}
	m.nodes = []api.Node{
		{Node: model.Node{Name: "n1", Status: model.NodeReady}, Voter: true, Armed: 3},
		{Node: model.Node{Name: "n2", Status: model.NodeReady}, Voter: true},
		{Node: model.Node{Name: "n3", Status: model.NodeReady}, Voter: true, Leader: true, Running: 1},
	}
	m.addNotice(present.Add(-time.Second), "n2 (pid 102) is gone: signal: killed. It is started again in 2s.")
	m.putRun(tickRun(1, 3*time.Second, model.RunPending), "")
	m.putRun(tickRun(2, -time.Second, model.RunRunning), "n3")
	m.putRun(tickRun(3, -2*time.Second, model.RunSucceeded), "n1")
	failed := tickRun(4, -3*time.Second, model.RunFailed)
	failed.Reason = "exit code 1"
	m.putRun(failed, "n1,n3")
	m.putFire(model.Fire{Job: "slow", Outcome: model.OutcomeSkipped, Reason: model.ReasonOverlap})
	return m
}
