package model

import (
	"bytes"
	"slices"
)

// Pin fixes when one original time of a schedule is due, so that a change of the schedule's calendar neither repeats
// nor loses it. An original time is a time of the schedule before otherwise moves it.
type Pin struct {
	// Original is the wall-clock reading of the original time, encoded as if the schedule's zone were UTC.
	Original Time `codec:"o"`
	// Due is when it is or was due, before jitter.
	Due Time `codec:"d"`
	// Skipped means that it was skipped at Due because only_on excluded the day.
	Skipped bool `codec:"s,omitempty"`
}

// PinBasis is the state from which the proposer of a job computed its pins. Apply refuses the job with [ErrPinsStale]
// if that state has changed.
type PinBasis struct {
	// Version is the latest version of the job, or 0 if it had none.
	Version uint64 `codec:"v"`
	// Vacated is the earliest undecided time of that version which the new version moves; unset if there is none.
	Vacated Time `codec:"t,omitempty"`
}

// Moves reports whether the schedule has times that are due on another day than their own.
func (s Schedule) Moves() bool {
	return s.Otherwise == OtherwiseNext || s.Otherwise == OtherwisePrevious || s.hasPins()
}

func (s Schedule) hasPins() bool { return len(s.Pins) > 0 }

// HasPins reports whether a schedule of the job has pins.
func (s *JobSpec) HasPins() bool { return slices.ContainsFunc(s.Schedules, Schedule.hasPins) }

// SameButForCalendars reports whether two versions differ at most in the parts that the cluster maintains: the copies
// of their calendars, and their pins.
func (v *JobVersion) SameButForCalendars(other *JobVersion) bool {
	if v.InheritsZone != other.InheritsZone {
		return false
	}
	written := func(v *JobVersion) []byte {
		spec := *v.Spec()
		spec.Schedules = slices.Clone(spec.Schedules)
		for i := range spec.Schedules {
			spec.Schedules[i].Calendar, spec.Schedules[i].Pins = nil, nil
		}
		return Marshal(&spec)
	}
	return v.SameSpec(other) || bytes.Equal(written(v), written(other))
}
