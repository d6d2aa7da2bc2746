package cronspec

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Timetable is the scheduled times of a job. A time that several blocks share is one time, and it runs unless all of
// them skip it. A Timetable is immutable and safe for concurrent use.
type Timetable []Block

// Due is one time of a timetable, with the block that decides its outcome. The zero value means that there is no time.
type Due struct {
	Time  model.Time
	Block *Block
}

// Skip returns the reason why the timetable skips the time, or "".
func (d Due) Skip() string {
	if d.Block == nil {
		return ""
	}
	return d.Block.Skip(d.Time)
}

// Runs reports whether there is a time, and the timetable does not skip it.
func (d Due) Runs() bool { return d.Time != 0 && d.Skip() == "" }

// Jitter returns the amount by which jitter has delayed the time.
func (d Due) Jitter() model.Duration {
	if d.Block == nil {
		return 0
	}
	return model.Duration(d.Block.Offset())
}

// Moved returns the amount by which a calendar has moved the time.
func (d Due) Moved() model.Duration {
	if d.Block == nil {
		return 0
	}
	return model.Duration(d.Block.Moved(d.Time.Time()))
}

// NewTimetable compiles the schedules of a job. A schedule that cannot be compiled, for example because this machine
// lacks its zone, does not fire. The timetable therefore has the other schedules even if there is an error.
func NewTimetable(job model.JobKey, schedules []model.Schedule) (t Timetable, err error) {
	for i := range schedules {
		compiled, bad := Compile(job, &schedules[i])
		if bad != nil {
			err = cmp.Or(err, fmt.Errorf("job %s, schedule[%d]: %w", job, i, bad))
			continue
		}
		t = append(t, Block{compiled, &schedules[i], i})
	}
	return t, err
}

// Of returns the timetable that a job would have after the given changes to each of its schedules. It leaves errors to
// the firing loop, which reports them.
func Of(spec *model.JobSpec, changes ...func(*model.Schedule)) Timetable {
	schedules := slices.Clone(spec.Schedules)
	for i := range schedules {
		for _, change := range changes {
			change(&schedules[i])
		}
	}
	t, _ := NewTimetable(spec.Key(), schedules)
	return t
}

// Unbounded is a change for [Of] that removes not_before and not_after.
func Unbounded(s *model.Schedule) { s.NotBefore, s.NotAfter = 0, 0 }

// Block returns the block with the given index among the job's schedules, or nil if it could not be compiled.
func (t Timetable) Block(index int) *Block {
	if i := slices.IndexFunc(t, func(b Block) bool { return b.Index == index }); i >= 0 {
		return &t[i]
	}
	return nil
}

// choose returns the earliest of the times that the blocks offer, with the block that decides it.
func (t Timetable) choose(offer func(*Block) model.Time) (best Due) {
	for i := range t {
		due := Due{offer(&t[i]), &t[i]}
		switch {
		case due.Time == 0:
		case best.Time == 0 || due.Time < best.Time:
			best = due
		case due.Time == best.Time && model.CompareSkips(due.Skip(), best.Skip()) < 0:
			best = due
		}
	}
	return best
}

// First returns the first time in a range, even if it is skipped.
func (t Timetable) First(r model.Range) Due {
	return t.choose(func(b *Block) model.Time { return b.First(r) })
}

// At returns the given time if the timetable has it.
func (t Timetable) At(at model.Time) Due { return t.First(model.Range{From: at, To: at + 1}) }

// NextRun returns the first later time that is neither skipped nor spent. See [Block.NextRun].
func (t Timetable) NextRun(after model.Time, spent ...model.Range) Due {
	return t.choose(func(b *Block) model.Time { return b.NextRun(after, spent...) })
}

// ForRunTime returns the time whose run has the given run.time, which excludes jitter. It prefers a time that runs.
func (t Timetable) ForRunTime(runTime model.Time) (best Due) {
	for i := range t {
		due := t[i : i+1].At(runTime.Add(model.Duration(t[i].Offset())))
		if due.Time != 0 && (best.Time == 0 || model.CompareSkips(due.Skip(), best.Skip()) < 0) {
			best = due
		}
	}
	return best
}

// FirstRunTimes returns the first two values of run.time in a range, which tell whether it has exactly one.
func (t Timetable) FirstRunTimes(r model.Range) (times []model.Time) {
	var jitter model.Duration
	for i := range t {
		jitter = max(jitter, model.Duration(t[i].Offset()))
	}
	for due := range t.All(model.Range{From: r.From, To: r.To.Add(jitter)}) {
		if at := due.Time.Add(-due.Jitter()); r.Has(at) {
			times = append(times, at)
		}
		if len(times) == 2 {
			break
		}
	}
	return times
}

// RunTimeOfDate returns the run.time that a date refers to. start is the beginning of that day, and times are the
// job's first two times in it.
func RunTimeOfDate(job model.JobKey, start model.Time, times []model.Time) (model.Time, error) {
	if len(times) > 1 && times[0] != start {
		return 0, fmt.Errorf("%w: job %s has several times on that day: name one of them, such as %s or %s", model.ErrInvalid, job, times[0].Seconds(), times[1].Seconds())
	}
	return append(times, start)[0], nil
}

// All yields the times in a range in order, including the skipped ones.
func (t Timetable) All(r model.Range) iter.Seq[Due] {
	return func(yield func(Due) bool) {
		for due := t.First(r); due.Time != 0 && yield(due); {
			due = t.First(model.Range{From: due.Time + 1, To: r.To})
		}
	}
}

// Last returns the last time in a range, or 0 if there is none.
func (t Timetable) Last(r model.Range) (last model.Time) {
	for _, b := range t {
		if at, ok, _ := b.Latest(justBefore(r.From), justBefore(r.To)); ok { // ok is false after an error
			last = max(last, model.At(at))
		}
	}
	return last
}

// Times returns the first times in a range, and the number of all its times. Beyond the limit, a time that several
// blocks share counts for each of them; [Timetable.Tally] is exact.
func (t Timetable) Times(r model.Range, limit int) (times []model.Time, count int) {
	for _, b := range t {
		some, more, _ := b.Between(justBefore(r.From), justBefore(r.To), limit) // there are none after an error
		for _, at := range some {
			times = append(times, model.At(at))
		}
		count += more
	}
	slices.Sort(times)
	times = slices.Compact(times)
	return times[:min(limit, len(times))], count + len(times)
}
