package report

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
)

// leaveOutFullLoads removes the times for which a new run of an incremental job would load all data again. params are
// those of the request.
func (s *State) leaveOutFullLoads(p *PastTimes, params map[string]string) {
	before := len(p.Times)
	p.Times = slices.DeleteFunc(p.Times, func(t fsm.BackfillTime) bool { return fsm.LacksLastSuccess(s.View, p.JobKey, t, params) })
	if len(p.Times) == before {
		return
	}
	p.LeftOut, p.First, p.Last = p.LeftOut+before-len(p.Times), 0, 0
	if len(p.Times) > 0 {
		p.First, p.Last = p.Times[0].Time, p.Times[len(p.Times)-1].Time
	}
	p.Note = strings.TrimSuffix(s.text("times whose last success is not known are left out, because they would load all data again: if that is intended, add --again")+
		s.text("; ")+p.Note, s.text("; "))
}

// whyFullLoad explains why a new run for a time of an incremental job would load all data again, or returns "".
func (p *makeUpPlanner) whyFullLoad(t undoneTime) string {
	if current := p.state.LatestVersion(t.job); current != nil && current.Spec().HasScheduleParams() {
		if p.schedules[t.job] == nil {
			p.schedules[t.job] = newPastSchedules(current)
		}
		t.Schedules, _ = p.schedules[t.job].at(t.Time, p.state.versionOfRow(t.job, t.Row))
	}
	if fsm.LacksLastSuccess(p.state.View, t.job, t.BackfillTime, p.Params) {
		return p.state.text("no success before that time is known, and later times have been loaded, so a run would load all data again")
	}
	return ""
}
