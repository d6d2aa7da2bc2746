package model

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// SkipKind describes one reason for skipping a scheduled time.
type SkipKind struct {
	Reason string
	// Intended is true if the owner of the job has asked for the skip, so that it is not a problem.
	Intended bool
	// Owed is true if the work of the time is known to be outstanding. By default, heal runs only such times.
	Owed bool
	// Elsewhere is true if another cluster or another scheduler may have run the time.
	Elsewhere bool
}

// skipKinds is in the order of precedence; see [CompareSkips].
var skipKinds = []SkipKind{
	{Reason: ReasonMissed, Owed: true},
	{Reason: ReasonSuperseded, Owed: true},
	{Reason: ReasonOverlap, Owed: true},
	{Reason: ReasonPaused, Intended: true, Owed: true},
	{Reason: ReasonBlackout, Intended: true, Owed: true},
	{Reason: ReasonCalendar, Intended: true},
	{Reason: ReasonRestored, Elsewhere: true},
	{Reason: ReasonShadow, Intended: true, Elsewhere: true},
}

func skipIndex(reason string) int {
	return slices.IndexFunc(skipKinds, func(kind SkipKind) bool { return kind.Reason == reason })
}

// SkipKindOf returns the properties of a reason. An empty or unknown reason has none.
func SkipKindOf(reason string) SkipKind {
	if i := skipIndex(reason); i >= 0 {
		return skipKinds[i]
	}
	return SkipKind{}
}

// Routine reports whether the skip is part of a job's normal operation: it is intended, and leaves no work undone.
func (k SkipKind) Routine() bool { return k.Intended && !k.Owed }

// CompareSkips orders the reasons that several schedules give for the same time. The least one is the outcome. The
// empty reason comes first, so the time runs if any schedule asks for a run.
func CompareSkips(a, b string) int { return cmp.Compare(skipIndex(a), skipIndex(b)) }

// HealCommand returns the command that runs the times from first to last that were skipped for the fire's reason. job
// names the job on the command line. The result is "" if these times have run elsewhere or before.
func (f *Fire) HealCommand(job string, first, last Time) string {
	if !f.Healable() || f.Reason == ReasonShadow {
		return ""
	}
	return fmt.Sprintf("rota heal %s --reason %s --from %s --to %s", job, f.Reason, first.Seconds(), last.Add(Duration(time.Second)).Seconds())
}

// MaySkip reports whether the schedule has a calendar or a blackout, which can skip its times.
func (s Schedule) MaySkip() bool { return s.OnlyOn != "" || len(s.Blackout) > 0 }
