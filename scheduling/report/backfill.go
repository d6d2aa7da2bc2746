package report

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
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

var errTooMany = model.Reason("too_many_times").Errorf("%w: the range has more than %d times to run for: ask for a part of it", model.ErrInvalid, maxTimes)

// pastTimesByJob collects the times of a request for many jobs.
type pastTimesByJob map[model.JobKey]*PastTimes

func (plan pastTimesByJob) of(key model.JobKey) *PastTimes {
	if plan[key] == nil {
		plan[key] = &PastTimes{BackfilledJob: api.BackfilledJob{JobKey: key}}
	}
	return plan[key]
}

// eachTimeOfRows visits the times of the rows that match a query and are chosen. A row has one reason for all its times,
// so it leaves out the days that a calendar excludes, unless withDaysOff is true. It notes in plan the times that it
// cannot determine.
func (s *State) eachTimeOfRows(q catalog.FireQuery, chosen func(*model.Fire) bool, withDaysOff bool, plan pastTimesByJob, visit func(*model.Fire, fsm.BackfillTime)) error {
	room := maxTimes
	for f := range s.Catalog().Fires(q) {
		row := f.Row()
		if !chosen(row) {
			continue
		}
		times, count := s.timesOf(row, q.Range, room+1)
		room -= count
		if room < 0 {
			return errTooMany
		}
		if unknown := count - len(times); unknown > 0 {
			p := plan.of(row.JobKey())
			p.LeftOut, p.Note = p.LeftOut+unknown, s.text("the version that had some of the times is no longer kept: see rota backfill")
		}
		if row.Until != 0 && !withDaysOff {
			times = withoutSkips(times, s.timetableOfRow(row), model.ReasonCalendar)
		}
		jitter := s.jitterOfRow(row)
		for _, t := range times {
			visit(row, fsm.BackfillTime{Time: t, Row: f.At, Jitter: jitter})
		}
	}
	return nil
}

// finishAll finishes the times of each job, and returns them in the order of the jobs.
func (s *State) finishAll(plan pastTimesByJob, params map[string]string) []*PastTimes {
	all := slices.SortedFunc(maps.Values(plan), func(a, b *PastTimes) int { return catalog.CompareKeys(a.JobKey, b.JobKey) })
	for _, p := range all {
		s.finish(p, params)
	}
	return all
}

// jitterOfRow returns the amount by which jitter has delayed the times of a row. If the row's version is no longer
// kept, the current version stands in for it.
func (s *State) jitterOfRow(f *model.Fire) model.Duration {
	block, latest := s.ScheduleOf(f), s.LatestVersion(f.JobKey())
	switch {
	case f.Upstream != nil:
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
	s.leaveOutNotified(p, params)
	if len(p.Times) > 0 {
		p.First, p.Last = p.Times[0].Time, p.Times[len(p.Times)-1].Time
	}
	switch err := s.CheckBackfill(p.JobKey, params); {
	case s.Job(p.JobKey) == nil:
		p.LeftOut, p.Times, p.Note = p.LeftOut+len(p.Times), nil, s.text("the job is deleted")
	case err != nil:
		p.LeftOut, p.Times, p.Note = p.LeftOut+len(p.Times), nil, s.whyNoBackfill(p.JobKey, err)
	case len(p.Times) > model.MaxBackfills:
		p.LeftOut, p.Times, p.Note = p.LeftOut+len(p.Times), nil, s.text("a job takes at most %d times: ask for a part", model.MaxBackfills)
	case s.Job(p.JobKey).Paused:
		p.Note = cmp.Or(p.Note, s.text("the job is paused: they run once it is resumed"))
	}
	s.noteMoves(p)
	s.noteSchedules(p)
}

// whyNoBackfill describes an error of [fsm.View.CheckBackfill] for a job that exists.
func (s *State) whyNoBackfill(key model.JobKey, err error) string {
	if missing, ok := errors.AsType[*model.MissingParamError](err); ok {
		return s.text("param %q of job %s has no default and must be given", missing.Param, key)
	}
	if s.Job(key).Shadow {
		return s.text(`job %s is in shadow mode: "rota shadow release" activates it`, key)
	}
	return err.Error()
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
func (s *State) ToBackfill(req MakeUpRequest, parallel int) (*MakeUps, error) {
	key := model.JobKey{Namespace: req.Jobs.Namespace, Name: req.Jobs.Name}
	job, err := s.timesToBackfill(key, req, parallel)
	if err != nil {
		return nil, err
	}
	selected := len(job.Times)
	if req.Again && len(req.Answer.FromTasks) > 0 {
		if err := cmp.Or(s.LatestVersion(key).CheckTasks(req.Answer.FromTasks), s.keepTimesOfPart(job, req)); err != nil {
			return nil, err
		}
	}
	p := &makeUpPlanner{
		pastState: &pastState{state: s, memory: s, knowsRestore: map[model.JobKey]bool{}}, MakeUpRequest: req, verb: "backfill",
		redo: s.RedoPlanner(), plan: pastTimesByJob{key: job}, found: map[model.JobKey][]undoneTime{},
	}
	notDone := selected - len(job.Times)
	job.Times = slices.DeleteFunc(job.Times, func(t fsm.BackfillTime) bool {
		row, b := cmp.Or(s.Fire(key, t.Time), s.Fire(key, t.Row)), s.Backfill(key, t.Time)
		hasRun := row != nil && !row.Healable() || b != nil && (b.Queued || b.Counted().RunID != "")
		if !hasRun && !req.Again { // otherwise Apply leaves the time out, or the request has answered all doubts
			p.add(undoneTime{BackfillTime: t, job: key, way: wayNotRun, row: row, request: b})
		}
		return !hasRun && !req.Again
	})
	plan, err := p.finish(nil, false)
	if err == nil && req.Again {
		plan.Undecided += notDone
		s.limitWindows(job, req)
	}
	return plan, err
}

// timesToBackfill returns the times for ToBackfill, before they are planned.
func (s *State) timesToBackfill(key model.JobKey, req MakeUpRequest, parallel int) (*PastTimes, error) {
	r, again := req.Range, req.Again
	if err := s.CheckBackfill(key, req.Params); err != nil {
		return nil, err
	}
	j := s.Catalog().Job(key)
	if spec := j.Version.Spec(); len(spec.Schedules)+len(spec.After) == 0 && fsm.First(s.Fires(key)) == nil {
		return nil, model.Reason("no_schedule").Errorf(`%w: job %s has no schedule to take times from; "rota run" starts it`, model.ErrInvalid, key)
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
	s.addFollowerTimes(p, r)
	return p, nil
}

// withoutSkips removes the times that a timetable skips for the given reason.
func withoutSkips(times []model.Time, table cronspec.Timetable, reason string) []model.Time {
	return slices.DeleteFunc(times, func(t model.Time) bool { return table.At(t).Skip() == reason })
}

func checkParallel(spec *model.JobSpec, parallel int) error {
	if parallel > 1 && spec.Exclusive() {
		return model.Reason("not_parallel").Errorf(`%w: parallel %d: job %s runs one at a time; leave it out, or set overlap = "allow"`, model.ErrInvalid, parallel, spec.Key())
	}
	return nil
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
