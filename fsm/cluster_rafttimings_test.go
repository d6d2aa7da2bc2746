package fsm

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// noteRaft records timings, an election or a slow disk.
func (a *author) noteRaft(v *View) (model.Opcode, any) {
	s := v.Settings()
	switch a.rng.IntN(3) {
	case 0:
		cmd := farTimings(a.now, 0)
		if s.MeasuredTimings != nil {
			cmd.Previous = s.MeasuredTimings.Since
		}
		return model.OpSetRaftTimings, cmd
	case 1:
		return model.OpNoteElection, NoteElection{model.Election{Term: a.rng.Uint64N(100), At: a.now}}
	}
	disk := model.SlowDisk{LogWrite: model.SlowLogWrite, From: a.now}
	for n := range v.Nodes() {
		disk.Node = n.ID
	}
	if n := len(s.SlowDisks); n > 0 && s.SlowDisks[n-1].Until == 0 {
		disk = s.SlowDisks[n-1]
		disk.Until = a.now
	}
	return model.OpNoteSlowDisk, NoteSlowDisk{disk}
}

func farTimings(since, previous model.Time) SetRaftTimings {
	return SetRaftTimings{Timings: model.MeasuredTimings{RaftTimings: model.RaftTimingsFor(250e6, 0), Since: since}, Previous: previous}
}

func TestRaftTimingsIgnoreLateAndInvalidCommands(t *testing.T) {
	l := newLab(t)
	index := l.view().Settings().ModifyIndex
	l.must(model.OpSetRaftTimings, farTimings(1, 0))
	l.must(model.OpSetRaftTimings, farTimings(2, 1))
	if err := l.apply(model.OpSetRaftTimings, farTimings(1, 0)).Err; !errors.Is(err, model.ErrConflict) {
		t.Errorf("a late command: %v", err)
	}
	if err := l.apply(model.OpSetRaftTimings, SetRaftTimings{Timings: model.MeasuredTimings{Since: 3}, Previous: 2}).Err; !errors.Is(err, model.ErrInvalid) {
		t.Errorf("timeouts of zero: %v", err)
	}
	if s := l.view().Settings(); s.MeasuredTimings.Since != 2 || s.ModifyIndex != index {
		t.Errorf("timings since %d at index %d, want 2 and %d", s.MeasuredTimings.Since, s.ModifyIndex, index)
	}
}

func TestAnOperatorsTimeoutReplacesTheAutomaticTimings(t *testing.T) {
	l := newLab(t)
	l.must(model.OpSetRaftTimings, farTimings(1, 0))
	for _, tc := range []struct {
		set, want model.Duration
		err       error
	}{{5e9, 5e9, nil}, {299e6, 5e9, model.ErrInvalid}, {5001e6, 5e9, model.ErrInvalid}, {300e6, 300e6, nil}, {0, 1200e6, nil}} {
		err := l.apply(model.OpPutSettings, PutSettings{Settings: model.ClusterSettings{RaftTimeout: tc.set}}).Err
		if got := l.store.RaftTimings(); !errors.Is(err, tc.err) || got != (model.RaftTimings{Heartbeat: tc.want, Election: tc.want}) {
			t.Errorf("after setting %s: %+v, %v", tc.set, got, err)
		}
	}
}

func TestRecordsOfElectionsAndSlowDisksAreBoundedAndSafeToRepeat(t *testing.T) {
	l := newLab(t)
	l.node("a", 1)
	l.node("b", 1)
	open := model.SlowDisk{Node: "b", From: 1}
	l.must(model.OpNoteSlowDisk, NoteSlowDisk{open})
	l.must(model.OpNoteSlowDisk, NoteSlowDisk{model.SlowDisk{Node: "b", From: 2}}) // by a leader that has not seen the first
	for i := range uint64(100) {
		at := model.Time(10 * (i + 1))
		for range 2 {
			l.must(model.OpNoteElection, NoteElection{model.Election{Term: i + 1, At: at}})
			l.must(model.OpNoteSlowDisk, NoteSlowDisk{model.SlowDisk{Node: "a", From: at}})
			l.must(model.OpNoteSlowDisk, NoteSlowDisk{model.SlowDisk{Node: "a", From: at, Until: at + 5}})
		}
	}
	s := l.view().Settings()
	if len(s.Elections) != maxElections || s.Elections[0].Term != 101-maxElections {
		t.Errorf("%d elections from term %d", len(s.Elections), s.Elections[0].Term)
	}
	want := []model.SlowDisk{open}
	for at := model.Time(10 * (102 - maxSlowDisks)); at <= 1000; at += 10 {
		want = append(want, model.SlowDisk{Node: "a", From: at, Until: at + 5})
	}
	if diff := cmp.Diff(want, s.SlowDisks); diff != "" {
		t.Errorf("slow disks (-want +got):\n%s", diff)
	}
}

func TestARecoveredClusterForgetsTheTimingsOfItsLostVoters(t *testing.T) {
	l := newLab(t)
	l.must(model.OpSetRaftTimings, farTimings(1, 0))
	l.must(model.OpNoteElection, NoteElection{model.Election{Term: 9, At: l.now}})
	l.store.BeginCluster("new", "a", l.now)
	if s := l.view().Settings(); s.MeasuredTimings != nil || s.Elections != nil {
		t.Errorf("timings %+v, elections %v", s.MeasuredTimings, s.Elections)
	}
}
