package report

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// addFollowerTimes adds the times of a range for which a job has followed other jobs. Only its ledger knows them.
func (s *State) addFollowerTimes(p *PastTimes, r model.Range) {
	for f := range s.rows(p.JobKey, r) {
		if f.Upstream != nil {
			p.Times = append(p.Times, fsm.BackfillTime{Time: f.ScheduledAt, Row: f.ScheduledAt})
		}
	}
	if j := s.Catalog().Job(p.JobKey); len(j.Version.Spec().Schedules) == 0 && (len(p.Times) == 0 || j.Sums() != nil && j.Sums().Until >= r.From) {
		p.Note = s.text(`a job without a schedule has only the times that "rota fires" lists and that are still in memory: for others, backfill the job that it follows, or use "rota run --time"`)
	}
}

// leaveOutNotified removes the times whose runs got params from a notify block, unless the request gives params too.
func (s *State) leaveOutNotified(p *PastTimes, params map[string]string) {
	p.Times = slices.DeleteFunc(p.Times, func(t fsm.BackfillTime) bool {
		f := s.Fire(p.JobKey, t.Time)
		if !f.HadParams() || len(params) > 0 {
			return false
		}
		p.LeftOut++
		p.Note = s.text(`a notify block gave params to the run for %s: repeat it with "rota retry %s", or give them to "rota backfill --again" with --param`,
			t.Time.Seconds(), f.RunID)
		return true
	})
}
