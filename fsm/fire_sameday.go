package fsm

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Success is a run of an upstream job that has succeeded.
type Success struct {
	RunID string `codec:"r"`
	// For is the run's WorkTime, At when it ended.
	For model.Time `codec:"f"`
	At  model.Time `codec:"at"`
	// Day is that of For in the follower's zone, as 2026-03-01. Apply knows no zones: it is empty until the leader has set it.
	Day string `codec:"d,omitempty"`
	// Nodes is set if the run was limited to some nodes, and is of the follower's namespace.
	Nodes *model.NodeSelection `codec:"no,omitempty"`
}

// maxDays bounds the successes that are kept of one upstream job: a backfill of a year fits.
const maxDays = 400

// addSuccess notes a success in a copy of a row. It takes the place of an earlier one of its day.
func (f *Follow) addSuccess(s Success) {
	f.Days = slices.DeleteFunc(slices.Clone(f.Days), func(old Success) bool { return s.Day != "" && old.Day == s.Day })
	f.Days = append(f.Days[max(0, len(f.Days)+1-maxDays):], s)
}

// successOn returns the success of a day, or nil.
func (f *Follow) successOn(day string) *Success {
	if i := slices.IndexFunc(f.Days, func(s Success) bool { return s.Day == day }); i >= 0 && day != "" {
		return &f.Days[i]
	}
	return nil
}

func (f *Follow) undatedKey() []byte {
	if slices.ContainsFunc(f.Days, func(s Success) bool { return s.Day == "" }) {
		return f.key()
	}
	return nil
}

// Undated yields the entries with a success that has no day yet.
func (v *View) Undated() iter.Seq[*Follow] { return scan[Follow](v, tableFollows, byPending, nil) }

func (v *View) followsByDay(key model.JobKey) bool {
	spec := v.currentSpec(key)
	return spec != nil && spec.AfterWhen == model.AfterSameDay
}

// renoted returns an entry with its successes in the form that a new after_when or after_timezone needs.
func (v *View) renoted(old *Follow, spec *model.JobSpec) *Follow {
	f := &Follow{Namespace: old.Namespace, Upstream: old.Upstream, Job: old.Job, GapFrom: old.GapFrom, GapUntil: old.GapUntil}
	successes := old.Days
	if old.RunID != "" {
		successes = []Success{{RunID: old.RunID, For: cmp.Or(v.workTimeOf(old.RunID), old.For, old.At), At: old.At, Nodes: old.Nodes}}
	}
	for _, s := range successes {
		if s.Day = ""; spec.AfterWhen == model.AfterSameDay {
			f.Days = append(f.Days, s)
		} else if s.At >= f.At {
			f.RunID, f.At, f.Nodes = s.RunID, s.At, s.Nodes
			if v.supports(model.FeatureFollowerTimes) {
				f.For = s.For
			}
		}
	}
	return f
}

// commonDay returns the latest success of the earliest day that all jobs of an after list have one for; nil if there is none.
func (v *View) commonDay(spec *model.JobSpec) *Success {
	if spec.AfterWhen != model.AfterSameDay {
		return nil
	}
	type tally struct {
		jobs   int
		latest Success
	}
	days := map[string]tally{}
	var found *Success
	for _, name := range spec.After {
		for _, s := range v.Follow(spec.Key(), name).Days {
			t := days[s.Day]
			nodes := cmp.Or(s.Nodes, t.latest.Nodes) // a choice of nodes in any of the runs limits the follower
			if t.jobs++; s.At >= t.latest.At {
				t.latest = s
			}
			t.latest.Nodes = nodes
			if days[s.Day] = t; s.Day != "" && t.jobs == len(spec.After) && (found == nil || s.Day < found.Day) {
				found = &t.latest
			}
		}
	}
	return found
}

// hasDay reports whether all jobs of an after list have an unconsumed success for a day.
func (v *View) hasDay(spec *model.JobSpec, day string) bool {
	return !slices.ContainsFunc(spec.After, func(name string) bool { return v.Follow(spec.Key(), name).successOn(day) == nil })
}

// useDay forgets the successes of a day, and returns the entries as they were.
func useDay(c *change, spec *model.JobSpec, day string) (before []*Follow) {
	for _, name := range spec.After {
		old := c.Follow(spec.Key(), name)
		f := *old
		f.Days = slices.DeleteFunc(slices.Clone(old.Days), func(s Success) bool { return s.Day == day })
		c.putFollow(&f)
		before = append(before, old)
	}
	return before
}

// startDays starts a run for each day that all upstream jobs have succeeded for, the earliest first, until the
// overlap policy allows no more.
func startDays(c *change, job *model.Job, spec *model.JobSpec, at model.Time) {
	for day := c.commonDay(spec); day != nil; day = c.commonDay(spec) {
		if c.yieldJob(backlogStart, job.Key()) {
			return
		}
		before := useDay(c, spec, day.Day)
		if job.Shadow || startFollower(c, job, spec, day, false, at) {
			continue
		}
		for _, f := range before {
			c.putFollow(f)
		}
		return
	}
}

// DateSuccesses gives successes their days, and starts the followers for which a day is complete by that.
type DateSuccesses struct {
	At    model.Time `codec:"at"`
	Dates []Date     `codec:"d"`
}

// Date is the day of a time in the zone of a follower.
type Date struct {
	Job      model.JobKey `codec:"j"`
	Upstream string       `codec:"u"`
	// Zone is the follower's after_timezone that Day was found by.
	Zone string     `codec:"z,omitempty"`
	For  model.Time `codec:"f"`
	Day  string     `codec:"d"`
}

func applyDateSuccesses(c *change, cmd *DateSuccesses) (any, error) {
	for _, d := range cmd.Dates {
		if c.mustYield() {
			break // the leader finds the remaining successes again
		}
		old := c.Follow(d.Job, d.Upstream)
		if old == nil || len(d.Day) != len(time.DateOnly) || c.currentSpec(d.Job).AfterTimezone != d.Zone {
			continue
		}
		f := *old
		f.Days = nil
		for _, s := range old.Days {
			if s.Day == "" && s.For == d.For {
				s.Day = d.Day
				f.addSuccess(s)
			} else if f.successOn(s.Day) == nil {
				f.Days = append(f.Days, s)
			}
		}
		c.putFollow(&f)
		if c.supports(model.FeatureStalls) && d.For > cmd.At.Add(-model.Day) && c.hasDay(c.currentSpec(d.Job), d.Day) { // not a backfill
			countDueEvent(c, d.Job, cmd.At)
		}
		startIfDue(c, d.Job, "", cmd.At)
		c.chargeFollower(old)
		c.chargeReads(len(old.Days) * len(old.Days) / readsPerWrite)
	}
	return nil, nil
}
