package model

// Outcomes of a fire. An empty outcome means that the instant is committed but
// nothing is known to have come of it yet.
const (
	OutcomeRan     = "ran"
	OutcomeSkipped = "skipped"
)

// Reasons of an outcome.
const (
	ReasonOverlap    = "overlap"
	ReasonMissed     = "missed"
	ReasonPaused     = "paused"
	ReasonBlackout   = "blackout"
	ReasonSuperseded = "superseded"
	// ReasonLost belongs to "ran": the fire may have started on a node that was
	// lost, nobody knows.
	ReasonLost = "lost"
	// ReasonRestored: the cluster was restored from a backup that does not have the outcome of
	// the fire. It belongs to "skipped", and to "ran" where the fire may have started by then.
	ReasonRestored = "restored"
	// ReasonCalendar: the schedule's only_on excludes the day.
	ReasonCalendar = "calendar"
	// ReasonShadow: the job is in shadow mode, in which it starts nothing.
	ReasonShadow = "shadow"
)

// Fire is one due instant of a job. Its key is (job, ScheduledAt).
type Fire struct {
	Namespace   string `codec:"ns" json:"namespace"`
	Job         string `codec:"j" json:"job"`
	ScheduledAt Time   `codec:"t" json:"scheduled_at"`
	// Version is that of the job, Schedule the place of the schedule block that made it due, from 0.
	Version  uint64 `codec:"v" json:"version"`
	Schedule int    `codec:"s,omitempty" json:"schedule"`
	// Outcome is ran or skipped; empty while it is undecided.
	Outcome string `codec:"o,omitempty" json:"outcome"`
	Reason  string `codec:"r,omitempty" json:"reason,omitempty"`
	RunID   string `codec:"id,omitempty" json:"run_id,omitempty"`
	// Until and Count are set where one row stands for many missed fire times:
	// Count of them, from ScheduledAt to Until.
	Until Time `codec:"u,omitempty" json:"until,omitempty"`
	Count int  `codec:"c,omitempty" json:"count,omitempty"`
	// Own is how many of those no other row stands for, where the leader had to count them.
	Own *int `codec:"ow,omitempty" json:"-"`
	// Cause is why it was skipped, or started late.
	Cause *Cause `codec:"ca,omitempty" json:"cause,omitempty"`
	// StartedAt, EndedAt, Result and Failure are those of its run, and stay when that is forgotten.
	StartedAt Time     `codec:"st,omitempty" json:"started_at,omitzero"`
	EndedAt   Time     `codec:"e,omitempty" json:"ended_at,omitzero"`
	Result    RunState `codec:"re,omitempty" json:"result,omitempty"`
	Failure   *Cause   `codec:"fa,omitempty" json:"failure,omitempty"`
	// Healed counts the times of a skipped row for which a run has succeeded since. HealedBy is the latest
	// run for one of them, HealResult how it ended.
	Healed     int      `codec:"h,omitempty" json:"healed,omitempty"`
	HealedBy   string   `codec:"hb,omitempty" json:"healed_by,omitempty"`
	HealResult RunState `codec:"hr,omitempty" json:"heal_result,omitempty"`
}

// Last returns the last time that the row stands for.
func (f *Fire) Last() Time { return max(f.ScheduledAt, f.Until) }

// Times returns for how many times the row stands; 1 if that is not known.
func (f *Fire) Times() int {
	if f.Own != nil {
		return *f.Own
	}
	return max(f.Count, 1)
}

// Covers reports whether t is the row's time, or lies between its first and its last.
func (f *Fire) Covers(t Time) bool { return f.ScheduledAt <= t && t <= f.Last() }

// Late reports whether its run started late.
func (f *Fire) Late() bool { return f.StartedAt > f.ScheduledAt.Add(LateAfter) }

// Healable reports whether the schedule has run nothing for the row. A time that came twice was decided before.
func (f *Fire) Healable() bool { return f.Outcome == OutcomeSkipped && !f.Cause.Is(CauseRepeated) }

// Cursor is how far the leader has decided one schedule of a job.
type Cursor struct {
	Namespace string `codec:"ns" json:"namespace"`
	Job       string `codec:"j" json:"job"`
	Schedule  int    `codec:"s" json:"schedule"`
	Version   uint64 `codec:"v" json:"version"`
	// Next is the next instant to decide; unset when the schedule has none left.
	Next Time `codec:"n" json:"next"`
	// Decided is the last instant that was decided. Nothing at or before it is
	// ever decided again under this version.
	Decided Time `codec:"d,omitempty" json:"decided"`
	// Rewound: cluster time was set back to Next, and the leader has yet to say what is due
	// after that.
	Rewound bool `codec:"rw,omitempty" json:"-"`
}

// JobKey returns the name of the fire's job.
func (f *Fire) JobKey() JobKey { return JobKey{f.Namespace, f.Job} }

// JobKey returns the name of the cursor's job.
func (c *Cursor) JobKey() JobKey { return JobKey{c.Namespace, c.Job} }
