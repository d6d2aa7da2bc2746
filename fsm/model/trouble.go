package model

import (
	"cmp"
	"slices"
)

// Trouble records that the latest runs of a job, or of one of its groups, have failed or were missed. A stored value never
// changes.
type Trouble struct {
	Group ParamGroup `codec:"g"`
	// FailedInRow, FailingSince and FailedFor are as in [JobStats]. RunID is the latest of the failed runs, if it is known.
	FailedInRow  int    `codec:"fr,omitempty"`
	FailingSince Time   `codec:"fs,omitempty"`
	FailedFor    Time   `codec:"ff,omitempty"`
	RunID        string `codec:"r,omitempty"`
	// MissedAt is the latest scheduled time that was missed, and MissedReason the reason of its event. MissedFor is
	// the least Recency of a success that ends it; unlike MissedAt, it follows cluster time when that is set back.
	MissedAt     Time   `codec:"ma,omitempty"`
	MissedFor    Time   `codec:"mf,omitempty"`
	MissedReason string `codec:"mr,omitempty"`
	// UndoneFrom is the earliest scheduled time that has failed or was missed since the trouble began.
	UndoneFrom Time `codec:"uf,omitempty"`
	// Tasks lists the first tasks that have failed or timed out, and have not succeeded since.
	Tasks []FailedTask `codec:"t,omitempty"`
	// Parts is set if only partial runs have failed; see [Run.IsPartial]. The failure ends when each part has succeeded.
	Parts []FailedPart `codec:"pa,omitempty"`
	// Unfinished has a digest of each per_node task and node on which the failed runs have left work, so that runs on only
	// those nodes can end the failure. It is empty if that work is not known.
	Unfinished []string `codec:"un,omitempty"`
}

// FailedTask is a task that must succeed for a failure to recover.
type FailedTask struct {
	Name string `codec:"n"`
	// For is the least [Run.Recency] of a run in which its success counts. The FailedFor of the trouble
	// applies if that is earlier.
	For Time `codec:"f"`
}

// IsOver reports whether neither a failure nor a missed time is left.
func (t *Trouble) IsOver() bool { return t.FailedInRow == 0 && t.MissedAt == 0 }

// Troubles returns the job's troubles, ordered by the IDs of their groups. The caller must not modify them. Older log
// formats have recorded only the job as a whole. s may be nil.
func (s *JobStats) Troubles() []*Trouble {
	switch {
	case s == nil:
		return nil
	case len(s.Troubled) > 0 || s.FailedInRow == 0 && s.MissedAt == 0:
		return s.Troubled
	}
	return []*Trouble{{FailedInRow: s.FailedInRow, FailingSince: s.FailingSince, FailedFor: s.FailedFor, MissedAt: s.MissedAt, MissedFor: s.MissedAt}}
}

// SetTroubles stores the troubles that are not over, and derives the fields that describe the job as a whole. It takes
// ownership of the slice.
func (s *JobStats) SetTroubles(troubles []*Trouble) {
	s.Troubled = slices.DeleteFunc(troubles, (*Trouble).IsOver)
	if len(s.Troubled) == 0 {
		s.Troubled = nil
	}
	s.FailedInRow, s.FailingSince, s.FailedFor, s.MissedAt = 0, 0, 0, 0
	for _, t := range s.Troubled {
		s.FailedInRow, s.FailingSince = max(s.FailedInRow, t.FailedInRow), Earliest(s.FailingSince, t.FailingSince)
		s.FailedFor, s.MissedAt = max(s.FailedFor, t.FailedFor), max(s.MissedAt, t.MissedAt)
	}
}

// TroubleOf returns a copy of the trouble under which a failure of a group is counted. It may be a new one. s may be nil.
func (s *JobStats) TroubleOf(g ParamGroup) Trouble {
	troubles := s.Troubles()
	i, found := findTrouble(troubles, g.ID)
	if !found && g.ID != "" && len(troubles) >= MaxTroubledGroups {
		g = ParamGroup{ID: OtherGroups}
		i, found = findTrouble(troubles, g.ID)
	}
	if found {
		return *troubles[i]
	}
	return Trouble{Group: g}
}

// PutTrouble adds a trouble, or replaces that of the same group.
func (s *JobStats) PutTrouble(t Trouble) {
	troubles := slices.Clone(s.Troubles())
	if i, found := findTrouble(troubles, t.Group.ID); found {
		troubles[i] = &t
	} else {
		troubles = slices.Insert(troubles, i, &t)
	}
	s.SetTroubles(troubles)
}

func findTrouble(troubles []*Trouble, id string) (int, bool) {
	return slices.BinarySearchFunc(troubles, id, func(t *Trouble, id string) int { return cmp.Compare(t.Group.ID, id) })
}

// Ways in which the work of a scheduled time can be left undone by accident.
const (
	UndoneFailed    = "failed"
	UndoneCancelled = "cancelled"
	UndoneMissed    = "missed"
	// UndoneQueued means that such a time has been requested again, and its run has not ended.
	UndoneQueued = "queued"
)

// Undone counts scheduled times whose work has not been done, although nobody has asked to skip them.
type Undone struct {
	// Failed is the number of times whose latest run has failed.
	Failed int `json:"failed"`
	// Cancelled is the number of times whose latest run was cancelled on request.
	Cancelled int `json:"cancelled"`
	// Missed is the number of times that had no run.
	Missed int `json:"missed"`
	// Queued is the number of further times that have been requested again, and whose runs have not ended.
	Queued int `json:"queued,omitempty"`
	// From is the first of the times.
	From Time `json:"from"`
	// Until is the last of the times.
	Until Time `json:"until"`
	// Partial is true if there may be further times that were not counted.
	Partial bool `json:"partial,omitempty"`
}

// Count returns the number of all times. u may be nil.
func (u *Undone) Count() int {
	if u == nil {
		return 0
	}
	return u.Failed + u.Cancelled + u.Missed + u.Queued
}

// Add counts some times from first to last that are undone in the given way.
func (u *Undone) Add(way string, count int, first, last Time) {
	switch way {
	case UndoneFailed:
		u.Failed += count
	case UndoneCancelled:
		u.Cancelled += count
	case UndoneQueued:
		u.Queued += count
	default:
		u.Missed += count
	}
	u.From, u.Until = Earliest(u.From, first), max(u.Until, last)
}

// Describe lists the numbers that are not zero, as in "1 failed" and "2 missed". sprintf translates and fills in a format.
func (u *Undone) Describe(sprintf func(format string, args ...any) string) (parts []string) {
	add := func(format string, count int) {
		if count > 0 {
			parts = append(parts, sprintf(format, count))
		}
	}
	add("%d failed", u.Failed)
	add("%d cancelled", u.Cancelled)
	add("%d missed", u.Missed)
	add("%d being made up", u.Queued)
	return parts
}

// NeedsRequest reports whether some of the times are not queued yet. u may be nil.
func (u *Undone) NeedsRequest() bool { return u != nil && u.Count() > u.Queued }

// Command returns the command that previews a run for each of the times. jobs selects their jobs on the command line.
func (u *Undone) Command(jobs string) string {
	if jobs != "" {
		jobs += " "
	}
	return "rota heal " + jobs + "--undone --from " + u.From.Seconds()
}

// FailedPart identifies the parameters and the nodes of a partial run that has failed.
type FailedPart struct {
	// Digest is empty in the part that stands for all those beyond the limit. Only a regular run ends that one.
	Digest string `codec:"d,omitempty"`
	// For is the recency of the run.
	For Time `codec:"f"`
}
