package leader

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

const (
	// defaultMisfireLimit is how many missed instants misfire = "all" makes up for.
	defaultMisfireLimit = 10
	// maxMissedRows: beyond it, one row of the ledger stands for the oldest.
	maxMissedRows = 1000
	// maxPassedRows is the same for what a change of cluster time has passed over: the rows
	// must not push the job's history out of its ledger.
	maxPassedRows = 100
	// maxSplitOutage is the longest time that gets rows of its own for each period of allowed or excluded days.
	maxSplitOutage = 366 * 24 * time.Hour
	// misfireSpacing spreads the runs that make up for missed instants.
	misfireSpacing = time.Second
)

// due is one instant of a schedule, ready to be decided.
type due struct {
	instant, next model.Time
	skip          string
	until         model.Time
	count         int
	notBefore     model.Time
	// local is the local time of next.
	local model.Time
}

// decider decides the times of one schedule, including those that the cluster has missed.
type decider struct {
	*cronspec.Block
	// job is the row of its job: a pause skips instants. nil stands for no pause.
	job *model.Job
	// clock is what was made of cluster time.
	clock model.Clock
}

// decideInstant says what is to become of a cursor's next instant: usually that
// one instant runs. When the cluster has missed it, the answer covers every
// instant up to now, by the schedule's misfire policy. It never returns an
// instant that is not after the cursor's decided one.
func (s *decider) decideInstant(cur *model.Cursor, now model.Time, timing Timing) ([]due, error) {
	if s.job != nil && s.job.SkippedByRestore(cur.Next) && !cur.Rewound {
		return s.decideRestored(cur.Next, min(now, s.job.RestoredAt))
	}
	next, err := nextInstant(s.Schedule, cur.Next)
	if err != nil {
		return nil, err
	}
	if cur.Rewound { // it stands on no due time, and only next counts
		return []due{{instant: cur.Next, next: next, skip: model.ReasonSuperseded}}, nil
	}
	if s.passed(cur.Next) && (s.clock.Skip || now.Sub(cur.Next) > timing.Misfire) {
		return s.decideMissed(cur.Next, s.clock.To, max(maxPassedRows, s.Spec.MisfireLimit))
	}
	if now.Sub(cur.Next) <= timing.Misfire {
		return []due{{instant: cur.Next, next: next, skip: s.Skip(cur.Next)}}, nil // Apply knows of pauses
	}
	return s.decideMissed(cur.Next, now, maxMissedRows)
}

// passed reports whether the last change of cluster time has passed over an instant.
func (s *decider) passed(t model.Time) bool { return t > s.clock.From && t <= s.clock.To }

// decideRestored accounts by one row for what was due between a backup and its restore: it
// was the business of another cluster, and nobody wants a run for it.
func (s *decider) decideRestored(first, until model.Time) ([]due, error) {
	return s.oneRow(first, until, model.ReasonRestored)
}

// oneRow skips the times in [first, until] by one row. A pause that includes them all takes precedence, except over
// the calendar and a restore. The times that a restore skips may have run, whereas heal runs paused times by default.
func (s *decider) oneRow(first, until model.Time, reason string) ([]due, error) {
	row := due{instant: first, skip: reason}
	last := first
	if t, ok, err := s.Latest(first.Time(), until.Time()); err != nil {
		return nil, err
	} else if ok {
		last = model.At(t)
		_, more, err := s.Between(first.Time(), until.Time(), 0)
		if err != nil {
			return nil, err
		}
		row.until, row.count = last, more+1
	}
	if reason != model.ReasonCalendar && reason != model.ReasonRestored && s.paused(first) && s.paused(last) {
		row.skip = model.ReasonPaused
	}
	var err error
	row.next, err = nextInstant(s.Schedule, last)
	return []due{row}, err
}

// unwanted returns why the owner of the job wants nothing to run for an instant; "" if
// something is to run.
func (s *decider) unwanted(t model.Time) string {
	reason := s.Skip(t)
	if reason != model.ReasonCalendar && s.paused(t) {
		return model.ReasonPaused
	}
	return reason
}

func (s *decider) paused(t model.Time) bool { return s.job != nil && s.job.SkippedByPause(t) }

// decideMissed accounts for every instant in [first, now]. The oldest that do
// not fit into so many rows of the ledger become one.
func (s *decider) decideMissed(first, now model.Time, rows int) ([]due, error) {
	_, more, err := s.Between((first - 1).Time(), now.Time(), 0)
	if err != nil {
		return nil, err
	}
	if more <= rows || s.Spec.OnlyOn == "" || now.Sub(first) > maxSplitOutage {
		return s.decideRows(first, now, now, rows, s.runLimit(first))
	}
	// A row has one reason, so this goes from one change between allowed and excluded days to the next.
	until, excluded := s.endOfDays(first, now)
	if excluded {
		return s.oneRow(first, until, model.ReasonCalendar)
	}
	limit := s.runLimit(first)
	for t := until.Time(); limit > 0; limit-- { // later times come first
		var ok bool
		t, ok, err = s.Schedule.NextRun(t)
		if !ok || model.At(t) > now {
			break
		}
	}
	if err == nil && limit == 0 && until < now {
		return s.oneRow(first, until, model.ReasonMissed)
	}
	decided, failed := s.decideRows(first, until, now, rows, limit)
	return decided, cmp.Or(err, failed)
}

// endOfDays reports whether the calendar excludes the day of first, and returns until when that stays so, now at most.
func (s *decider) endOfDays(first, now model.Time) (until model.Time, excluded bool) {
	start, end, ok := s.NextExcluded(first.Time(), now.Time())
	switch {
	case !ok:
		return now, false
	case model.At(start) > first:
		return model.At(start) - 1, false
	}
	for ok && model.At(end) <= now { // a change of the clock ends a period, and the next follows without a gap
		var further time.Time
		_, further, ok = s.NextExcluded(end, end.Add(1))
		if ok {
			end = further
		}
	}
	return min(model.At(end)-1, now), true
}

// decideRows accounts for every time in [first, until], and makes up for the newest of them, at most limit.
func (s *decider) decideRows(first, until, now model.Time, rows, limit int) ([]due, error) {
	var decided []due
	c := s.Schedule
	start := first - 1
	missed, more, err := c.Between(start.Time(), until.Time(), rows)
	if err != nil {
		return nil, err
	}
	if more > 0 {
		// Keep the newest as rows of their own: find where they begin.
		if decided, missed, err = summarise(c, first, until, more, rows); err != nil {
			return nil, err
		}
		if row := &decided[0]; s.paused(row.instant) && s.paused(row.until) {
			row.skip = model.ReasonPaused
		}
	} else if len(missed) == 0 || model.At(missed[0]) != first {
		// The cursor stands on an instant that the schedule no longer has: the
		// zone's rules were updated, say. It is due all the same, or the cursor
		// would never move again.
		missed = slices.Insert(missed, 0, first.Time())
	}
	for i, t := range missed {
		d := due{instant: model.At(t), skip: s.unwanted(model.At(t))}
		if i+1 < len(missed) {
			d.next = model.At(missed[i+1])
		} else if d.next, err = nextInstant(c, d.instant); err != nil {
			return nil, err
		}
		decided = append(decided, d)
	}
	s.applyMisfire(decided, now, limit)
	return decided, nil
}

// summarise makes one row of the oldest instants in [first, now], so that
// so many remain.
func summarise(c *cron.Schedule, first, now model.Time, more, rows int) ([]due, []time.Time, error) {
	low, high := first, now // the last instant of the summary lies in [low, high)
	for high-low > 1 {
		mid := low + (high-low)/2
		rest, extra, err := c.Between(mid.Time(), now.Time(), 1)
		if err != nil {
			return nil, nil, err
		}
		if len(rest)+extra >= rows {
			low = mid
		} else {
			high = mid
		}
	}
	last, ok, err := c.Latest((first - 1).Time(), low.Time())
	if err != nil {
		return nil, nil, err
	}
	if !ok {
		return nil, nil, fmt.Errorf("no scheduled time between %s and %s", first, low)
	}
	rest, _, err := c.Between(last, now.Time(), rows+1)
	if err != nil {
		return nil, nil, err
	}
	if len(rest) == 0 {
		return nil, nil, fmt.Errorf("no scheduled time between %s and %s", last, now)
	}
	row := due{
		instant: first, until: model.At(last), next: model.At(rest[0]),
		skip: model.ReasonMissed, count: more + rows - len(rest),
	}
	return []due{row}, rest, nil
}

// runLimit returns how many of the times that were missed from first on are made up for.
func (s *decider) runLimit(first model.Time) int {
	switch {
	case s.Spec.Misfire == model.MisfireSkip, s.clock.Skip && s.passed(first):
		return 0
	case s.Spec.Misfire == model.MisfireAll:
		return cmp.Or(s.Spec.MisfireLimit, defaultMisfireLimit)
	}
	return 1
}

// applyMisfire marks which missed times run. Those that a calendar, a blackout or a
// pause covers were not missed: they would not have run. What is made up for waits for the end
// of a blackout, as long as its deadline allows.
func (s *decider) applyMisfire(decided []due, now model.Time, limit int) {
	from := model.At(s.FreeFrom(now.Time()))
	var run []int
	for i := len(decided) - 1; i >= 0; i-- {
		d := &decided[i]
		if d.skip != "" {
			continue
		}
		if s.Spec.StartDeadline > 0 && from > d.instant.Add(s.Spec.StartDeadline) {
			d.skip = model.ReasonMissed
			continue
		}
		if len(run) == limit {
			d.skip = model.ReasonSuperseded
			if s.runLimit(decided[0].instant) == 0 {
				d.skip = model.ReasonMissed
			}
			continue
		}
		run = append(run, i)
	}
	for n := range run {
		i := run[len(run)-1-n] // oldest first
		decided[i].notBefore = from.Add(model.Duration(n) * model.Duration(misfireSpacing))
	}
}
