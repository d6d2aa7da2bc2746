package warn

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// maxRowsBack bounds the search of the ledger for a job's last run.
const maxRowsBack = 1000

// ofTimes compares the old and the new timetable of each job whose schedules change.
func (w *warnings) ofTimes(s *state) (changes []model.TimeChange) {
	formerVersion := s.renames()
	for i := range s.Jobs {
		key := s.Jobs[i].Spec.Key()
		spec := s.spec(key)
		if spec == nil || !s.changes(key) {
			continue
		}
		latest := cmp.Or(formerVersion(spec), s.before.LatestVersion(key))
		if latest == nil || latest.JobKey() == key && equal(latest.Spec().Schedules, spec.Schedules) {
			continue
		}
		if w.outOfTime() {
			break
		}
		c := newComparison(s.before, latest, spec, s.At)
		c.recorded = s.Jobs[i].Passed
		changes = append(changes, c.summary())
		if s.inShadow(key) {
			continue
		}
		for _, text := range c.warnings() {
			if c.job != key {
				text = fmt.Sprintf("if it replaces job %s, %s", c.job, text)
			}
			w.addf("job %s: %s", key, text)
		}
	}
	return changes
}

// PassedTimes returns the times that an update of a job moves from the future into the past, and the times for which it
// undoes such a move.
func PassedTimes(before *fsm.View, spec *model.JobSpec, now model.Time) []model.PassedTime {
	job := before.Job(spec.Key())
	if job == nil || job.Shadow || len(spec.Schedules) == 0 {
		return nil
	}
	latest := before.Version(job.Key(), job.Version)
	if equal(latest.Spec().Schedules, spec.Schedules) {
		return nil
	}
	c := newComparison(before, latest, spec, now)
	c.warnings()
	return c.passed
}

// renames returns a function that finds the deleted job that a new job probably replaces, or nil. That job has the same
// tasks and params, or the same schedules with times that depend on the name, and preferably both.
func (s *state) renames() func(*model.JobSpec) *model.JobVersion {
	type fingerprint struct{ work, schedules string }
	fingerprintOf := func(spec *model.JobSpec) fingerprint {
		tasks := slices.Clone(spec.Tasks)
		for i := range tasks {
			tasks[i].Other = nil // the jobs that it uses may be renamed with it
		}
		return fingerprint{string(model.Marshal(tasks)) + string(model.Marshal(spec.Params)), string(model.Marshal(spec.Schedules))}
	}
	deleted := map[fingerprint]*model.JobVersion{}
	for _, key := range s.Deleted {
		version := s.before.LatestVersion(key)
		if version == nil || len(version.Spec().Schedules) == 0 {
			continue
		}
		f := fingerprintOf(version.Spec())
		deleted[f], deleted[fingerprint{work: f.work}] = version, version
		if slices.ContainsFunc(cronspec.Of(version.Spec()), dependsOnName) {
			deleted[fingerprint{schedules: f.schedules}] = version
		}
	}
	return func(spec *model.JobSpec) *model.JobVersion {
		if len(deleted) == 0 || s.before.Job(spec.Key()) != nil {
			return nil
		}
		f := fingerprintOf(spec)
		return cmp.Or(deleted[f], deleted[fingerprint{work: f.work}], deleted[fingerprint{schedules: f.schedules}])
	}
}

func dependsOnName(b cronspec.Block) bool { return b.Hashed() || b.Spec.Jitter != 0 }

// equal compares values by their encodings, in which nil and empty lists are the same.
func equal[T any](a, b []T) bool {
	return len(a)+len(b) == 0 || bytes.Equal(model.Marshal(a), model.Marshal(b))
}

// comparison is the replacement of a job's timetable at the time now.
type comparison struct {
	view *fsm.View
	// job has the history, and name is the job after the edit. They differ after a rename.
	job, name model.JobKey
	now       model.Time
	old, next cronspec.Timetable
	// stopped is true if the old times would not have run either, because the job is deleted or stays paused by its file.
	// A pause during a rename is meant to be short, and does not count.
	stopped bool
	// passed is filled by warnings. recorded has the times that the edit records as missed, which need no warning.
	passed, recorded []model.PassedTime
}

func newComparison(v *fsm.View, latest *model.JobVersion, spec *model.JobSpec, now model.Time) *comparison {
	c := &comparison{view: v, job: latest.JobKey(), name: spec.Key(), now: now, old: cronspec.Of(latest.Spec()), next: cronspec.Of(spec)}
	c.stopped = v.Job(c.job) == nil || c.job == c.name && latest.Spec().Paused && spec.Paused
	return c
}

func (c *comparison) summary() model.TimeChange {
	change := model.TimeChange{Job: c.name, Timezone: c.zone().String(), LastRun: c.lastRun()}
	var spent fsm.SpentTimes
	if job := c.view.Job(c.job); job != nil { // a deleted job has no next time
		spent = c.view.SpentTimes(job, c.now)
		change.OldNext = c.old.NextRun(c.now, spent...).Time
	}
	change.NewNext = c.next.NextRun(c.now, spent...).Time
	if len(c.recorded) > 0 && !c.recorded[0].Undo {
		change.Missed = c.recorded[0].Time
	}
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

// warnings looks for the shortest current period in which the edit both removes and adds times, and so moves a run. It
// describes a move across the present, which gives the period more or fewer runs than either timetable has in it.
func (c *comparison) warnings() []string {
	for _, wall := range presents(slices.Concat(c.old, c.next), c.now) {
		for _, p := range periodsAt(wall) {
			removed, allRemoved := p.runs(c.differing(c.old, c.next, p))
			added, allAdded := p.runs(c.differing(c.next, c.old, p))
			if !allRemoved || !allAdded {
				break
			}
			removed, added = slices.DeleteFunc(removed, c.common), slices.DeleteFunc(added, c.common)
			if len(removed) == 0 || len(added) == 0 {
				continue
			}
			if found := c.describeMove(p, removed, added); found != nil || c.passed != nil {
				return found
			}
			if c.local(removed[0]).Month() == c.local(added[0]).Month() { // a week can hide a move between two months
				break
			}
		}
	}
	return nil
}

// differing returns the blocks that others does not have. For periods longer than a day it compares only the recurring
// times, because replacing a past date, holiday or blackout by a future one does not move a run.
func (c *comparison) differing(blocks, others cronspec.Timetable, p period) cronspec.Timetable {
	compared := func(b cronspec.Block) []model.Schedule {
		s := *b.Spec
		if p.to.Sub(p.from) > 24*time.Hour {
			s.At, s.Blackout, s.Calendar, s.Pins, s.NotBefore, s.NotAfter = nil, nil, nil, nil, 0, 0
		}
		return []model.Schedule{s}
	}
	return slices.DeleteFunc(slices.Clone(blocks), func(b cronspec.Block) bool {
		movedByName := c.job != c.name && dependsOnName(b)
		return !movedByName && slices.ContainsFunc(others, func(other cronspec.Block) bool { return equal(compared(b), compared(other)) })
	})
}

// common reports whether both timetables ask for a run at a time.
func (c *comparison) common(t model.Time) bool { return c.old.At(t).Runs() && c.next.At(t).Runs() }

// describeMove returns nil if the period has the expected number of runs after the removed times become the added ones, or
// if the edit records the lost runs. It cannot do that if it renames the job.
func (c *comparison) describeMove(p period, removed, added []model.Time) (found []string) {
	before, dropped := c.split(removed)
	passed, coming := c.split(added)
	if len(coming) == len(dropped) {
		return nil
	}
	ran := c.runsSoFar(p, removed, passed)
	total := len(ran) + len(coming)
	if len(coming) > len(dropped) && total > max(len(removed), len(added)) {
		return []string{fmt.Sprintf("%s gets an extra run: the job has run for %s, and is due again at %s; to avoid that, apply the change after that time, or pause the job until then",
			p, c.format(ran[len(ran)-1]), c.format(coming[0]))}
	}
	for _, t := range before {
		if f := c.view.Fire(c.job, t); f.MovedIntoPast() && !slices.Contains(ran, t) && len(c.passed) < len(coming)-len(dropped) {
			c.passed = append(c.passed, model.PassedTime{Time: t, Undo: true})
		}
	}
	passed = slices.DeleteFunc(passed, func(t model.Time) bool { return slices.Contains(ran, t) })
	lost := min(len(dropped)-len(coming), min(len(removed), len(added))-total)
	for i := 0; i < lost && !c.stopped; i++ { // one range for all of them could include times that have run
		t := passed[len(passed)-lost+i]
		schedule := slices.IndexFunc(c.next, func(b cronspec.Block) bool { return cronspec.Timetable{b}.At(t).Runs() })
		c.passed = append(c.passed, model.PassedTime{Time: t, Schedule: schedule})
		if len(c.recorded) > 0 {
			continue
		}
		backfill := fmt.Sprintf("rota backfill %s --again --from %s --to %s", c.name, t.Seconds(), t.Add(model.Duration(time.Second)).Seconds())
		found = append(found, fmt.Sprintf(`%s loses a run: the job is no longer due at %s, and its new time %s has passed; after the change, start that run with "%s"`,
			p, c.format(dropped[i]), c.format(t), backfill))
	}
	return found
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
		ran := hasRun(c.view, c.job, cmp.Or(c.next.At(t), cronspec.Due{Time: t}))
		if c.view.Fire(c.job, t) == nil && slices.Contains(removed, t) { // only the total of its day may be left
			sums.Count(t, t+1, func(class model.Class, _ int) { ran = ran || class.Outcome() == model.OutcomeRan })
		}
		return !ran || c.common(t)
	})
}

// hasRun reports whether a time has a scheduled run, a backfill, or any other kept run with its run.time.
func hasRun(v *fsm.View, job model.JobKey, due cronspec.Due) bool {
	if fire := v.Fire(job, due.Time); fire != nil && fire.RunID != "" || v.Backfill(job, due.Time) != nil {
		return true
	}
	for run := range v.Runs(job) {
		if run.FireTime() == 0 && !run.NeverRan() && run.RunTime() == due.Time.Add(-due.Jitter()) {
			return true
		}
	}
	return false
}

func (c *comparison) local(t model.Time) time.Time { return t.Time().In(c.zone()) }

func (c *comparison) format(t model.Time) string { return c.local(t).Format(time.RFC3339) }
