package fsm

import (
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// How many elections and periods of slow disks the settings keep.
const (
	maxElections = 64
	maxSlowDisks = 32
)

// SetRaftTimings replaces the automatic Raft timings. Previous is the Since of the timings that it replaces, or zero
// if there are none, so that a repeated or late command changes nothing.
type SetRaftTimings struct {
	Timings  model.MeasuredTimings `codec:"t"`
	Previous model.Time            `codec:"p,omitempty"`
}

// applySetRaftTimings leaves ModifyIndex alone, so that it does not conflict with an operator's change.
func applySetRaftTimings(c *change, cmd *SetRaftTimings) (any, error) {
	s, next := *c.Settings(), cmd.Timings
	if next.Heartbeat < model.MinRaftTimeout || next.Election < next.Heartbeat || next.Election > model.MaxRaftTimeout || next.Since == 0 {
		return nil, fmt.Errorf("%w: Raft timeouts of %s and %s since %d", model.ErrInvalid, next.Heartbeat, next.Election, next.Since)
	}
	var current model.Time
	if s.MeasuredTimings != nil {
		current = s.MeasuredTimings.Since
	}
	if cmd.Previous != current {
		return nil, fmt.Errorf("%w: the Raft timings have changed in the meantime", model.ErrConflict)
	}
	s.MeasuredTimings = &next
	c.putSettings(&s)
	return nil, nil
}

// NoteElection records an election that followed the loss of a leader.
type NoteElection struct {
	model.Election
}

func applyNoteElection(c *change, cmd *NoteElection) (any, error) {
	s := *c.Settings()
	if n := len(s.Elections); n > 0 && s.Elections[n-1].Term >= cmd.Term {
		return nil, nil
	}
	s.Elections = append(slices.Clone(s.Elections[max(len(s.Elections)+1-maxElections, 0):]), cmd.Election)
	c.putSettings(&s)
	return nil, nil
}

// NoteSlowDisk begins a period in which a node's disk is slow. If Until is set, it ends the period that began at From.
type NoteSlowDisk struct {
	model.SlowDisk
}

func applyNoteSlowDisk(c *change, cmd *NoteSlowDisk) (any, error) {
	s := *c.Settings()
	i := slices.IndexFunc(s.SlowDisks, func(d model.SlowDisk) bool {
		return d.Node == cmd.Node && (d.From == cmd.From || d.Until == 0)
	})
	s.SlowDisks = slices.Clone(s.SlowDisks)
	switch {
	case i >= 0 && s.SlowDisks[i].From == cmd.From && s.SlowDisks[i].Until == 0:
		s.SlowDisks[i].Until = cmd.Until
	case i >= 0 || cmd.Until != 0:
		return nil, nil
	case c.Node(cmd.Node) == nil:
		return nil, fmt.Errorf("%w: node %.64s", model.ErrNotFound, cmd.Node)
	case len(s.SlowDisks) < maxSlowDisks:
		s.SlowDisks = append(s.SlowDisks, cmd.SlowDisk)
	default:
		// Only a period that has ended makes room: the leader would record an open period again.
		ended := slices.IndexFunc(s.SlowDisks, func(d model.SlowDisk) bool { return d.Until != 0 })
		if ended < 0 {
			return nil, fmt.Errorf("%w: %d slow disks are recorded already", model.ErrConflict, maxSlowDisks)
		}
		s.SlowDisks = append(slices.Delete(s.SlowDisks, ended, ended+1), cmd.SlowDisk)
	}
	c.putSettings(&s)
	return nil, nil
}

// forgetRaftHistoryAfter drops the records of times that will come again because cluster time is set back.
func forgetRaftHistoryAfter(s *model.Settings, t model.Time) {
	s.Elections = slices.DeleteFunc(slices.Clone(s.Elections), func(e model.Election) bool { return e.At > t })
	s.SlowDisks = slices.DeleteFunc(slices.Clone(s.SlowDisks), func(d model.SlowDisk) bool { return max(d.From, d.Until) > t })
}
