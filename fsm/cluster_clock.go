package fsm

import (
	"errors"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// maxEras are kept; the ledger alone protects what was decided in older ones.
	maxEras = 64
	// committedAhead is more than how far ahead of its time any fire is committed.
	committedAhead = model.Duration(60e9)
	// endOfTime is where schedules end.
	endOfTime = model.Time(7258118400e9) // 2200-01-01
)

// ErrClockSet: cluster time was set between the making of a command and its place in the
// log, so that the times in it are those of another clock.
var ErrClockSet = fmt.Errorf("%w: cluster time was set at the same moment: repeat the request", model.ErrConflict)

// SetClock changes the correction of cluster time. What is under way keeps the time that is
// left to it; what the change passes over is decided as missed, and what comes a second time
// does not run again.
type SetClock struct {
	// At is cluster time before the change.
	At model.Time `codec:"at"`
	By string     `codec:"by,omitempty"`
	// Was is the correction that the caller has seen.
	Was        model.Duration `codec:"w,omitempty"`
	Correction model.Duration `codec:"c,omitempty"`
	// Skip: what is passed over does not run, whatever the jobs' misfire policies say.
	Skip bool `codec:"s,omitempty"`
	// Repeat: what comes a second time runs a second time.
	Repeat bool `codec:"r,omitempty"`
}

// CheckClock refuses a cluster time at which no schedule could be due.
func CheckClock(t model.Time) error {
	if t <= 0 || t >= endOfTime {
		return fmt.Errorf("%w: cluster time %s is out of range: use the years 1970 to 2199", model.ErrInvalid, t)
	}
	return nil
}

// MaxRepeatedOutcomes is the most recorded outcomes that one SetClock with Repeat may discard. They are removed in one
// entry, during which no work starts.
const MaxRepeatedOutcomes = 200_000

// CheckRepeat refuses to repeat the times between to and now if more than limit outcomes are recorded for them. The
// leader calls it before it lets the leases lapse.
func (v *View) CheckRepeat(to, now model.Time, limit int) error {
	outcomes := 0
	for job := range v.Jobs(model.JobKey{}) {
		for range v.firesBetween(job.Key(), to, now) {
			if outcomes++; outcomes > limit {
				return fmt.Errorf("%w: cannot repeat the times since %s, because more than %d outcomes would have to be discarded at once; "+
					"pause the jobs and set cluster time back in smaller steps, or omit --repeat", model.ErrInvalid, to.Seconds(), limit)
			}
		}
	}
	return nil
}

// applySetClock answers with the Clock that holds then.
func applySetClock(c *change, cmd *SetClock) (any, error) {
	s := *c.Settings()
	old := s.ClockOrZero()
	if cmd.Was != old.Correction {
		return nil, fmt.Errorf("%w: cluster time was set in the meantime, by %s: check it and repeat the change", model.ErrConflict, old.SetBy)
	}
	by := cmd.Correction - old.Correction
	to := cmd.At.Add(by)
	if err := errors.Join(CheckClock(cmd.At), CheckClock(to)); err != nil {
		return nil, err
	}
	next := model.Clock{
		Correction: cmd.Correction, Changes: old.Changes + 1, Index: c.index, From: cmd.At, To: to,
		SetBy: c.clip(cmd.By, model.MaxStatusBy), Skip: cmd.Skip,
	}
	next.Eras = old.Eras
	addEra(&next, eraOf(&old, cmd.At, c.index))
	if cmd.Repeat && by < 0 {
		forgetEras(&next, to-1, cmd.At) // what is due at to itself comes again
		for _, job := range slices.Collect(c.Jobs(model.JobKey{})) {
			forgetFires(c, job.Key(), to-1, cmd.At, func() bool { return false })
		}
	}
	s.Clock = &next
	s.Outages = slices.DeleteFunc(slices.Clone(s.Outages), func(o model.Outage) bool { return o.Until > to }) // those times come again
	forgetRaftHistoryAfter(&s, to)
	c.putSettings(&s)
	shiftTimes(c, cmd.At, by)
	recordClusterEvent(c, model.ClusterEvent{At: to, Kind: model.ClusterEventClockSet, From: cmd.At.String()})
	if by < 0 {
		rewindJobs(c, to)
	}
	syncAllRepeats(c, to)
	return next, nil
}

// eraOf returns the era of a clock that began with the last change, and ends at a time and an
// index. What that change has passed over is decided in it too.
func eraOf(c *model.Clock, to model.Time, until uint64) model.Era {
	return model.Era{From: min(c.From, c.To), To: to, Since: c.Index, Until: until}
}

// addEra adds the latest era.
func addEra(c *model.Clock, e model.Era) {
	c.Eras = append(slices.Clone(c.Eras), e)
	c.Eras = c.Eras[max(0, len(c.Eras)-maxEras):]
}

// forgetEras has what was decided for due times after one time, up to another, count no more. What lies
// outside of that does not come a second time by this change, and stays as it is.
func forgetEras(c *model.Clock, after, until model.Time) {
	eras := c.Eras
	c.Eras = nil
	for _, e := range eras {
		before, behind := e, e
		before.To, behind.From = min(e.To, after), max(e.From, until+1)
		for _, part := range []model.Era{before, behind} {
			if part.From <= part.To {
				addEra(c, part)
			}
		}
	}
}

// Correction returns what the state that v shows adds to the leader's time.
func (v *View) Correction() model.Duration {
	if clock := v.Settings().Clock; clock != nil {
		return clock.Correction
	}
	return 0
}

// TimeReached returns a time that cluster time has reached, or 0 if the state records none. It visits all schedules.
func (v *View) TimeReached() (reached model.Time) {
	for cursor := range v.Due() {
		reached = max(reached, cursor.Decided)
	}
	for node := range v.Nodes() {
		reached = max(reached, node.JoinedAt)
	}
	return max(reached.Add(-committedAhead), 0)
}

// Stamp marks an entry with the clock that its times were read from. Apply refuses it once
// cluster time has been set since: see [ErrClockSet].
func Stamp(entry []byte, c model.Clock) { entry[stampAt] = byte(c.Changes) }

// checkStamp refuses a command whose times are those of another clock.
func (v *View) checkStamp(stamp byte) error {
	if stamp != byte(v.Settings().ClockOrZero().Changes) {
		return ErrClockSet
	}
	return nil
}

// Outlived reports whether what the log has noted at t is older than keep by now. Right
// after a change of cluster time nobody can tell: everything counts as new until keep has
// passed since.
func (v *View) Outlived(t, now model.Time, keep model.Duration) bool {
	before := now.Add(-keep)
	clock := v.Settings().Clock
	if clock == nil {
		return t < before
	}
	return before >= clock.To && (t < before || t > now.Add(committedAhead))
}

// AheadOf returns the job's first fire after t that lies further ahead than any is
// committed: one from before cluster time was set back. nil if there is none.
func (v *View) AheadOf(k model.JobKey, t model.Time) *model.Fire {
	if v.Settings().Clock == nil {
		return nil
	}
	for f := range from[model.Fire](v, tableFires, indexID, rowkey.Fire(k, t.Add(committedAhead))) {
		if f.JobKey() == k {
			return f
		}
		break
	}
	return nil
}
