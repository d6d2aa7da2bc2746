package forecast

import (
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// maxZoneChecks bounds the jobs that comingSeries examines. The check doubles the cost of a job, and matters only in the
// hours after an upgrade of tzdata has changed the current offset of a zone.
const maxZoneChecks = 5000

// comingSeries is seriesOf without the leading times whose local times were decided under other rules of their zone.
func (f *forecaster) comingSeries(j *catalog.Job, r model.Range) *series {
	s := f.seriesOf(j, r)
	if s == nil || f.zones <= 0 || cronspec.LocalTime(s.first.Block.Schedule, s.first.Time) == 0 {
		return s
	}
	f.zones.Spend(1)
	from := r.To
	for cur := range f.view.Cursors(j.Key) {
		block := s.table.Block(cur.Schedule)
		if block == nil || cur.Rewound || cur.Decided >= s.first.Time || cur.Next == s.first.Time {
			return s
		}
		next := r.From
		if cur.Local != 0 {
			next, _ = cronspec.Locate(block.Schedule, cur)
		}
		if first := block.First(model.Range{From: max(next, r.From), To: r.To}); first != 0 {
			from = min(from, first)
		}
	}
	if from <= s.first.Time {
		return s
	}
	return f.seriesOf(j, model.Range{From: from, To: r.To})
}
