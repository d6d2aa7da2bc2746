package fsm

import (
	"cmp"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestCauses has something happen to a fire whose node holds it, and reads the ledger.
func TestCauses(t *testing.T) {
	outage := func(l *lab, until model.Time) {
		l.must(model.OpNoteOutage, NoteOutage{model.Outage{From: start, Until: until}})
	}
	pool := func(l *lab, r *model.Run) {
		l.must(model.OpNoteWaits, NoteWaits{[]Wait{{r.ID, model.Cause{Kind: model.CausePool}}}})
	}
	for _, c := range []struct {
		want   string
		report AttemptReport
		before func(*lab, *model.Run)
	}{
		{model.CauseNodeLate, AttemptReport{Kind: ReportMissed}, func(l *lab, r *model.Run) { outage(l, r.ScheduledAt-1) }},
		{model.CauseCapacity, AttemptReport{Kind: ReportMissed, NoRoom: true}, func(*lab, *model.Run) {}},
		{model.CausePool, AttemptReport{Kind: ReportMissed}, pool},
		{model.CausePool, AttemptReport{Kind: ReportStarted}, func(l *lab, r *model.Run) { pool(l, r); outage(l, r.ScheduledAt+second) }},
		{model.CauseNoLeader, AttemptReport{Kind: ReportStarted}, func(l *lab, r *model.Run) { pool(l, r); outage(l, l.now-second) }},
		{"", AttemptReport{Kind: ReportStarted, StartedAt: start + 10*second}, pool},
		{model.CausePaused, AttemptReport{Kind: ReportNever}, func(l *lab, _ *model.Run) { l.pause("a", true) }},
		{model.CauseReplaced, AttemptReport{Kind: ReportNever}, func(l *lab, _ *model.Run) { l.must(model.OpReplaceRuns, ReplaceRuns{l.now, l.fired("a", nil).ID}) }},
		{model.CauseNodeLost, AttemptReport{Kind: ReportStarted}, func(l *lab, r *model.Run) {
			l.took(l.displace(l.gate(r), DisplaceLose))
			l.took(l.arm(l.gate(r), "n1"))
		}},
	} {
		l, s := newLab(t), spec("a", 1)
		s.RunOverlap = model.OverlapReplace
		l.node("n1", 1)
		l.put(s)
		run := l.fired("a", on("n1"))
		l.now += 60 * second
		c.before(l, run)
		c.report.AttemptRef = l.gate(run).Ref()
		l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{c.report}}))
		if got := cmp.Or(l.view().Fire(key("a"), run.ScheduledAt).Cause, &model.Cause{}); got.Kind != c.want {
			t.Errorf("%s: %s (%s), want %s", c.report.Kind, got.Kind, got, c.want)
		}
	}
}
