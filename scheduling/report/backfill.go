package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// PastTimes is what one job is asked to run for. Apply leaves out those that have had their run.
type PastTimes struct {
	api.BackfilledJob
	// Times are in their order.
	Times []fsm.BackfillTime
}

// maxTimes bounds one request.
const maxTimes = 100_000

var errTooMany = fmt.Errorf("%w: the range has more than %d times to run for: ask for a part of it", model.ErrInvalid, maxTimes)

// ToHeal returns, by job, the past times of a range that were skipped for one of the reasons. Without any, it
// takes the times whose work is owed; see [model.SkipKind].
func (s *State) ToHeal(jobs model.Selector, r model.Range, reasons []string) ([]*PastTimes, error) {
	skipped := func(c model.Class) bool {
		return c.Outcome() == model.OutcomeSkipped && (slices.Contains(reasons, c.Reason()) || len(reasons) == 0 && model.SkipKindOf(c.Reason()).Owed)
	}
	byJob, room := map[model.JobKey]*PastTimes{}, maxTimes
	of := func(key model.JobKey) *PastTimes {
		if byJob[key] == nil {
			byJob[key] = &PastTimes{BackfilledJob: api.BackfilledJob{JobKey: key}}
		}
		return byJob[key]
	}
	for f := range s.Catalog().Fires(catalog.FireQuery{Jobs: jobs, Range: r, Class: skipped}) {
		row := f.Row()
		times, count := s.timesOf(row, r, room+1)
		if room -= count; room < 0 {
			return nil, errTooMany
		}
		p := of(row.JobKey())
		unknown, jitter := count-len(times), s.jitterOfRow(row)
		if row.Until != 0 && !slices.Contains(reasons, model.ReasonCalendar) { // the row has one reason for all its times
			times = withoutSkips(times, s.timetableOfRow(row), model.ReasonCalendar)
		}
		for _, t := range times {
			p.Times = append(p.Times, fsm.BackfillTime{Time: t, Row: f.At, Jitter: jitter})
		}
		if unknown > 0 {
			p.LeftOut, p.Note = p.LeftOut+unknown, "the version that had some of the times is no longer kept: see rota backfill"
		}
	}
	for j := range s.Catalog().Jobs(jobs, model.JobKey{}) {
		j.Sums().Count(r.From, r.To, func(c model.Class, _ int) {
			if j.Row != nil && skipped(c) {
				of(j.Key).Note = "up to " + j.Sums().Until.Seconds() + " only daily sums are kept, so what was skipped then is not healed"
			}
		})
	}
	all := slices.SortedFunc(maps.Values(byJob), func(a, b *PastTimes) int { return catalog.CompareKeys(a.JobKey, b.JobKey) })
	for _, p := range all {
		s.finish(p, nil)
	}
	return all, nil
}

// jitterOfRow returns the amount by which jitter has delayed the times of a row. If the row's version is no longer
// kept, the current version stands in for it.
func (s *State) jitterOfRow(f *model.Fire) model.Duration {
	block, latest := s.ScheduleOf(f), s.LatestVersion(f.JobKey())
	switch {
	case block != nil:
		return model.Duration(cronspec.Offset(f.JobKey(), block.Jitter))
	case latest != nil && len(latest.Spec().Schedules) == 1:
		return model.Duration(cronspec.Offset(f.JobKey(), jitterOf(latest)))
	case jitterOf(latest) != 0:
		return timetable(latest).At(f.ScheduledAt).Jitter()
	}
	return 0
}

// finish orders the times of a job, and notes any reason why they cannot run. params are those of the request.
func (s *State) finish(p *PastTimes, params map[string]string) {
	// A time that several rows share belongs to the newest, as in the account.
	slices.SortFunc(p.Times, func(a, b fsm.BackfillTime) int { return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(b.Row, a.Row)) })
	p.Times = slices.CompactFunc(p.Times, func(a, b fsm.BackfillTime) bool { return a.Time == b.Time })
	if len(p.Times) > 0 {
		p.First, p.Last = p.Times[0].Time, p.Times[len(p.Times)-1].Time
	}
	switch err := s.CheckBackfillWith(p.JobKey, params); {
	case s.Job(p.JobKey) == nil:
		p.LeftOut, p.Times, p.Note = p.LeftOut+len(p.Times), nil, "the job is deleted"
	case err != nil:
		p.LeftOut, p.Times, p.Note = p.LeftOut+len(p.Times), nil, err.Error()
	case len(p.Times) > model.MaxBackfills:
		p.LeftOut, p.Times, p.Note = p.LeftOut+len(p.Times), nil, fmt.Sprintf("a job takes at most %d times: ask for a part", model.MaxBackfills)
	case s.Job(p.JobKey).Paused:
		p.Note = cmp.Or(p.Note, "the job is paused: they run once it is resumed")
	}
	s.noteMoves(p)
	s.noteSchedules(p)
	s.noteRestored(p)
}

// noteRestored warns if a restore has skipped some of the times.
func (s *State) noteRestored(p *PastTimes) {
	if slices.ContainsFunc(p.Times, func(t fsm.BackfillTime) bool { return s.Fire(p.JobKey, t.Row).MayHaveRun() }) {
		p.Note = strings.TrimSuffix("times that a restore skipped may have run before it: check that before you repeat them; "+p.Note, "; ")
	}
}

// noteMoves records how far a calendar has moved each time. The schedule that made the time due decides if it is still
// known, and otherwise the current version.
func (s *State) noteMoves(p *PastTimes) {
	if len(p.Times) == 0 {
		return
	}
	current := timetable(s.LatestVersion(p.JobKey))
	for i := range p.Times {
		t := &p.Times[i]
		due := current.At(t.Time)
		if f := s.Fire(p.JobKey, cmp.Or(t.Row, t.Time)); f != nil {
			due = cmp.Or(s.timetableOfRow(f).At(t.Time), due)
		}
		t.Moved = cmp.Or(t.Moved, due.Moved())
	}
}

// ToBackfill returns the times that a job's schedules, as they are now, have in a past range. That includes times from
// before the job existed, but none that not_before, not_after, a blackout or only_on excludes. Without again it also
// leaves out the times of which it is not known whether they ran.
func (s *State) ToBackfill(key model.JobKey, r model.Range, parallel int, again bool) (*PastTimes, error) {
	return s.ToBackfillWith(key, r, parallel, again, nil)
}

// ToBackfillWith is like ToBackfill for a request that gives parameters to the runs.
func (s *State) ToBackfillWith(key model.JobKey, r model.Range, parallel int, again bool, params map[string]string) (*PastTimes, error) {
	if err := s.CheckBackfillWith(key, params); err != nil {
		return nil, err
	}
	j := s.Catalog().Job(key)
	if len(j.Version.Spec().Schedules) == 0 {
		return nil, fmt.Errorf(`%w: job %s has no schedule to take times from; "rota run" starts it`, model.ErrInvalid, key)
	}
	if err := checkParallel(j.Version.Spec(), parallel); err != nil {
		return nil, err
	}
	for cur := range s.Cursors(key) {
		r = within(r, model.Range{To: cur.Next}) // the rest is the schedule's to decide
	}
	table := timetable(j.Version)
	times, count := table.Times(r, maxTimes)
	if count > len(times) {
		return nil, errTooMany
	}
	p := &PastTimes{BackfilledJob: api.BackfilledJob{JobKey: key}}
	if slices.ContainsFunc(j.Version.Spec().Schedules, func(b model.Schedule) bool { return b.NotBefore != 0 || b.NotAfter != 0 }) {
		_, all := timetable(j.Version, cronspec.Unbounded).Times(r, maxTimes)
		p.Excluded.Bounds = all - count
	}
	times = withoutSkips(times, table, model.ReasonCalendar)
	p.Excluded.Calendar = count - len(times)
	times = withoutSkips(times, table, model.ReasonBlackout)
	p.Excluded.Blackout = count - p.Excluded.Calendar - len(times)
	rows, wasDue := s.rowsFor(key, r, times), s.wasDue(j)
	for i, t := range times {
		switch f := rows[i]; {
		case !again && (f == nil && wasDue(t) || f != nil && f.Reason == model.ReasonRestored):
			p.LeftOut++
		case f != nil:
			p.Times = append(p.Times, fsm.BackfillTime{Time: t, Row: f.ScheduledAt, Jitter: table.At(t).Jitter()})
		default:
			p.Times = append(p.Times, fsm.BackfillTime{Time: t, Jitter: table.At(t).Jitter()})
		}
	}
	s.finish(p, params)
	return p, nil
}

// withoutSkips removes the times that a timetable skips for the given reason.
func withoutSkips(times []model.Time, table cronspec.Timetable, reason string) []model.Time {
	return slices.DeleteFunc(times, func(t model.Time) bool { return table.At(t).Skip() == reason })
}

func checkParallel(spec *model.JobSpec, parallel int) error {
	if parallel > 1 && spec.Exclusive() {
		return fmt.Errorf(`%w: parallel %d: job %s runs one at a time; leave it out, or set overlap = "allow"`, model.ErrInvalid, parallel, spec.Key())
	}
	return nil
}

// ToRepeat returns the times of a job in a range whose latest run has failed. It reads the ledger and the earlier
// requests, which outlive the runs, and it does not consult the schedules.
func (s *State) ToRepeat(key model.JobKey, r model.Range, parallel int) (*PastTimes, error) {
	return s.ToRepeatWith(key, r, parallel, nil)
}

// ToRepeatWith is like ToRepeat for a request that gives parameters to the runs.
func (s *State) ToRepeatWith(key model.JobKey, r model.Range, parallel int, params map[string]string) (*PastTimes, error) {
	if err := s.CheckBackfillWith(key, params); err != nil {
		return nil, err
	}
	j := s.Catalog().Job(key)
	if err := checkParallel(j.Version.Spec(), parallel); err != nil {
		return nil, err
	}
	p := &PastTimes{BackfilledJob: api.BackfilledJob{JobKey: key}}
	for b := range s.Backfills(key, r.From) {
		if !r.Has(b.Time) || !s.LastRunFailed(key, b.Time) {
			continue
		}
		if b.HadParams && len(params) == 0 {
			return nil, fmt.Errorf(`%w: the failed run for %s was given params, and a new run would get the defaults instead: `+
				`give them again with --param, or use "rota retry %s"`, model.ErrConflict, b.Time.Seconds(), b.RunID)
		}
		p.Times = append(p.Times, fsm.BackfillTime{Time: b.Time, Row: b.Row, Jitter: b.Jitter, Moved: b.Moved})
	}
	failed := func(c model.Class) bool { return c.Result() == model.RunFailed }
	for f := range s.Catalog().Fires(catalog.FireQuery{Jobs: model.Selector{Namespace: key.Namespace, Name: key.Name}, Range: r, Class: failed}) {
		if s.LastRunFailed(key, f.At) {
			p.Times = append(p.Times, fsm.BackfillTime{Time: f.At, Jitter: s.jitterOfRow(f.Row())})
		}
	}
	j.Sums().Count(r.From, r.To, func(c model.Class, _ int) {
		if failed(c) {
			p.Note = "up to " + j.Sums().Until.Seconds() + " only daily sums are kept, so earlier failures are not found: use --again with their range"
		}
	})
	s.finish(p, params)
	return p, nil
}

// rowsFor returns the ledger row that covers each of the sorted times, or nil. If several rows cover a time, it picks
// the newest row whose schedule includes the time or is unknown, and otherwise the newest row.
func (s *State) rowsFor(key model.JobKey, r model.Range, times []model.Time) []*model.Fire {
	rows, owned := make([]*model.Fire, len(times)), make([]bool, len(times))
	for f := range s.rows(key, r) {
		var table cronspec.Timetable
		if f.Until != 0 {
			table = s.timetableOfRow(f)
		}
		for i, _ := slices.BinarySearch(times, f.ScheduledAt); i < len(times) && f.Covers(times[i]); i++ {
			if owns := table == nil || table.At(times[i]).Time != 0; owns || !owned[i] {
				rows[i], owned[i] = f, owns
			}
		}
	}
	return rows
}

// wasDue returns the test of whether a job had a time due, or may have by a version that is forgotten.
func (s *State) wasDue(j *catalog.Job) func(model.Time) bool {
	tenures := s.tenures(j)
	tables := make([]cronspec.Timetable, len(tenures))
	for i, t := range tenures {
		tables[i] = timetable(t.version)
	}
	return func(at model.Time) bool {
		if i := slices.IndexFunc(tenures, func(t tenure) bool { return t.Has(at) }); i >= 0 {
			slack := model.Duration(0)
			if then, now := jitterOf(tenures[i].version), jitterOf(j.Version); then != now {
				slack = max(then, now) // it is the same time, moved
			}
			return tables[i].First(model.Range{From: at.Add(-slack), To: at.Add(slack + 1)}).Time != 0
		}
		return at > j.Row.CreatedAt
	}
}
