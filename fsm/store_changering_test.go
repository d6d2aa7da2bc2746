package fsm

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestChangeRingIsBounded(t *testing.T) {
	for name, tt := range map[string]struct {
		row  any
		kept int
	}{
		"by rows":  {&model.Job{}, maxRingRows},
		"by bytes": {&model.Run{Params: map[string]string{"p": strings.Repeat("x", 1<<20)}}, 15},
	} {
		t.Run(name, func(t *testing.T) {
			const entries, each = maxRingRows, 7
			s := NewStore(nil)
			for i := range uint64(entries * each) {
				s.state.Load().ring.record(1+i/each, nil, tt.row)
			}
			s.state.Load().index.Store(entries)
			whole := tt.kept / each
			first := uint64(entries - whole + 1)
			if c := s.ChangesFrom(first); c.Lost || len(c.Rows) != whole*each || c.Rows[0].Index != first || c.Rows[len(c.Rows)-1].Index != entries {
				t.Errorf("from %d on: lost %t, %d rows, want %d", first, c.Lost, len(c.Rows), whole*each)
			}
			if !s.ChangesFrom(first - 1).Lost {
				t.Error("a part of an entry passes for all of it")
			}
		})
	}
}

// TestChangeRingMarksEnds: a run that is written again after its end has not ended twice.
func TestChangeRingMarksEnds(t *testing.T) {
	s, running, failed := NewStore(nil), &model.Run{State: model.RunRunning}, &model.Run{State: model.RunFailed}
	for i, c := range []struct {
		before, after any
		ended         bool
	}{{nil, running, false}, {running, failed, true}, {failed, failed, false}, {failed, running, false}, {nil, failed, true}, {running, nil, false}} {
		index := uint64(i + 1)
		s.state.Load().ring.record(index, c.before, c.after)
		s.state.Load().index.Store(index)
		if got := s.ChangesFrom(index).Rows[0].Ended; got != c.ended {
			t.Errorf("change %d: ended is %t", index, got)
		}
	}
}

// BenchmarkChangeRing is what Apply pays for an entry that changes one run.
func BenchmarkChangeRing(b *testing.B) {
	ring, run := &newState().ring, &model.Run{}
	for b.Loop() {
		ring.record(1, run, run)
		ring.announce()
	}
}

func TestATrackerIsBounded(t *testing.T) {
	s := NewStore(nil)
	tracker := s.Track()
	tracker.Next()
	for range maxTrackedRows + 10 {
		s.state.Load().record(0, nil, &model.Shard{})
	}
	if _, deltas, complete := tracker.Next(); complete || len(deltas) > 0 {
		t.Errorf("complete is %t, with %d changes", complete, len(deltas))
	}
	if _, _, complete := tracker.Next(); !complete {
		t.Error("the tracker has not resumed")
	}
}
