package warn

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
)

// maxRowsBack bounds the search of the ledger for a job's last run.
const maxRowsBack = 1000

// ofTimes compares the old and the new timetable of each job whose schedules change.
func (w *warnings) ofTimes(s *state) (changes []model.TimeChange) {
	for i := range s.Jobs {
		key := s.Jobs[i].Spec.Key()
		spec, latest := s.spec(key), s.before.LatestVersion(key)
		if spec == nil || latest == nil || !s.changes(key) || equal(latest.Spec().Schedules, spec.Schedules) {
			continue
		}
		if w.outOfTime() {
			break
		}
		c := comparison{view: s.before, job: key, now: s.At, old: cronspec.Of(latest.Spec()), next: cronspec.Of(spec)}
		changes = append(changes, c.summary())
		if text := c.warning(); text != "" && !s.inShadow(key) {
			w.addf("job %s: %s", key, text)
		}
	}
	return changes
}

// equal compares values by their encodings, in which nil and empty lists are the same.
func equal[T any](a, b []T) bool {
	return len(a)+len(b) == 0 || bytes.Equal(model.Marshal(a), model.Marshal(b))
}

// comparison is the replacement of a job's timetable at the time now.
type comparison struct {
	view      *fsm.View
	job       model.JobKey
	now       model.Time
	old, next cronspec.Timetable
}

func (c *comparison) summary() model.TimeChange {
	change := model.TimeChange{Job: c.job, Timezone: c.zone().String(), LastRun: c.lastRun()}
	var spent fsm.SpentTimes
	if job := c.view.Job(c.job); job != nil { // a deleted job has no next time
		spent = c.view.SpentTimes(job, c.now)
		change.OldNext = c.old.NextRun(c.now, spent...).Time
	}
	change.NewNext = c.next.NextRun(c.now, spent...).Time
	return change
}

func (c *comparison) zone() *time.Location {
	if blocks := slices.Concat(c.next, c.old); len(blocks) > 0 {
		return blocks[0].Zone()
	}
	return time.UTC
}

func (c *comparison) lastRun() model.Time {
	read := 0
	for f := range c.view.FiresBack(c.job, c.now) {
		if f.RunID != "" {
			return f.ScheduledAt
		}
		read++
		if read == maxRowsBack {
			break
		}
	}
	return cmp.Or(c.view.Stats(c.job), &model.JobStats{}).LastEndedAt
}

// warning looks for the shortest current period in which the edit both removes and adds times, and so moves a run. It
// describes a move across the present, which gives the period more or fewer runs than either timetable has in it.
func (c *comparison) warning() string {
	for _, wall := range presents(slices.Concat(c.old, c.next), c.now) {
		for _, p := range periodsAt(wall) {
			removed, allRemoved := p.runs(differing(c.old, c.next, p))
			added, allAdded := p.runs(differing(c.next, c.old, p))
			if !allRemoved || !allAdded {
				break
			}
			removed, added = slices.DeleteFunc(removed, c.common), slices.DeleteFunc(added, c.common)
			if len(removed) == 0 || len(added) == 0 {
				continue
			}
			if text := c.describeMove(p, removed, added); text != "" {
				return text
			}
			break
		}
	}
	return ""
}

// differing returns the blocks that others does not have. For periods longer than a day it compares only the recurring
// times, because replacing a past date, holiday or blackout by a future one does not move a run.
func differing(blocks, others cronspec.Timetable, p period) cronspec.Timetable {
	compared := func(b cronspec.Block) []model.Schedule {
		s := *b.Spec
		if p.to.Sub(p.from) > 24*time.Hour {
			s.At, s.Blackout, s.Calendar, s.Pins, s.NotBefore, s.NotAfter = nil, nil, nil, nil, 0, 0
		}
		return []model.Schedule{s}
	}
	return slices.DeleteFunc(slices.Clone(blocks), func(b cronspec.Block) bool {
		return slices.ContainsFunc(others, func(other cronspec.Block) bool { return equal(compared(b), compared(other)) })
	})
}

// common reports whether both timetables ask for a run at a time.
func (c *comparison) common(t model.Time) bool { return c.old.At(t).Runs() && c.next.At(t).Runs() }

// describeMove returns "" if the period has the expected number of runs after the removed times become the added ones.
func (c *comparison) describeMove(p period, removed, added []model.Time) string {
	_, dropped := c.split(removed)
	passed, coming := c.split(added)
	if len(coming) == len(dropped) {
		return ""
	}
	ran := c.runsSoFar(p, removed, passed)
	total := len(ran) + len(coming)
	passed = slices.DeleteFunc(passed, func(t model.Time) bool { return slices.Contains(ran, t) })
	switch {
	case len(coming) > len(dropped) && total > max(len(removed), len(added)):
		return fmt.Sprintf("%s gets an extra run: the job has run for %s, and is due again at %s; to prevent that, set a later not_before in the schedule",
			p, c.format(ran[len(ran)-1]), c.format(coming[0]))
	case len(coming) < len(dropped) && total < min(len(removed), len(added)) && c.view.Job(c.job) != nil:
		lost := passed[len(passed)-1]
		return fmt.Sprintf(`%s loses a run: the job is no longer due at %s, and its new time %s has passed; after the change, start that run with "rota backfill %s --again --from %s --to %s"`,
			p, c.format(dropped[0]), c.format(lost), c.job, lost.Seconds(), lost.Add(model.Duration(time.Second)).Seconds())
	}
	return ""
}

// split divides sorted times at the present.
func (c *comparison) split(times []model.Time) (past, future []model.Time) {
	i, _ := slices.BinarySearch(times, c.now+1)
	return times[:i], times[i:]
}

// runsSoFar returns the past times of a period that have a run, apart from the common ones. It includes the times of
// earlier versions, so that undoing an edit causes no warning.
func (c *comparison) runsSoFar(p period, removed, added []model.Time) []model.Time {
	times := slices.Clone(added)
	for version := range c.view.Versions(c.job) {
		earlier, _ := p.runs(cronspec.Of(version.Spec()))
		times = append(times, earlier...)
	}
	slices.Sort(times)
	times, _ = c.split(slices.Compact(times))
	sums := cmp.Or(c.view.Stats(c.job), &model.JobStats{}).Sums
	return slices.DeleteFunc(times, func(t model.Time) bool {
		fire := c.view.Fire(c.job, t)
		ran := fire != nil && fire.RunID != "" || c.view.Backfill(c.job, t) != nil
		if fire == nil && slices.Contains(removed, t) { // only the total of its day may be left
			sums.Count(t, t+1, func(class model.Class, _ int) { ran = ran || class.Outcome() == model.OutcomeRan })
		}
		return !ran || c.common(t)
	})
}

func (c *comparison) format(t model.Time) string { return t.Time().In(c.zone()).Format(time.RFC3339) }
