package leader

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/tick"
)

// recheckHorizons is the number of horizons after which the leader checks new cursors, even if its own rules have not
// changed. A restore, for example, brings cursors that were computed with other rules.
const recheckHorizons = 10

// applyZoneChanges moves the cursors that were computed with other rules for their zones than this leader has. The firing
// loop does the same for a cursor that is due, but that is too late for a time that has become earlier.
func (l *Leader) applyZoneChanges(ctx context.Context) error {
	var correct map[*model.Cursor]bool
	var rules uint64
	for wait := 0; ctx.Err() == nil; wait-- {
		tick.Sleep(ctx, l.Timing.Horizon)
		if current := cron.ZoneChanges(); current != rules {
			rules, correct, wait = current, nil, 0
		}
		v := l.Store.Read()
		if wait > 0 {
			continue
		}
		var moves []fsm.FireDecision
		moves, correct = cursorMoves(ctx, v, correct)
		if l.commitMoves(ctx, moves) {
			wait = recheckHorizons
		}
	}
	return nil
}

// cursorMoves returns the moves that cursors need, and the cursors that need none. Rows are immutable, so it does not
// evaluate the cursors that are known to be correct.
func cursorMoves(ctx context.Context, v *fsm.View, known map[*model.Cursor]bool) (moves []fsm.FireDecision, correct map[*model.Cursor]bool) {
	correct = make(map[*model.Cursor]bool, len(known))
	decoded := map[model.Timetable][]model.Schedule{}
	for cur := range v.Due() {
		if ctx.Err() != nil {
			return nil, nil
		}
		if !known[cur] {
			if move, needed := checkCursor(v, cur, decoded); needed {
				moves = append(moves, move)
				continue
			}
		}
		correct[cur] = true
	}
	return moves, correct
}

// checkCursor reports whether a cursor needs a move. It decodes no spec, and caches the schedules in decoded, because
// many jobs share them.
func checkCursor(v *fsm.View, cur *model.Cursor, decoded map[model.Timetable][]model.Schedule) (move fsm.FireDecision, needed bool) {
	version, job := v.Version(cur.JobKey(), cur.Version), v.Job(cur.JobKey())
	if version == nil || job == nil || job.Deleting || cur.Rewound {
		return move, false
	}
	timetable := version.Outline().Schedules
	if decoded[timetable] == nil {
		decoded[timetable] = timetable.Decode()
	}
	block := &decoded[timetable][cur.Schedule]
	if block.Timezone == "" {
		return move, false
	}
	compiled, err := cronspec.Compile(cur.JobKey(), block)
	if err != nil { // the firing loop reports it
		return move, false
	}
	move = moveOf(v, cur, compiled)
	return move, move.Next != cur.Next || move.Local != cur.Local
}

// commitMoves reports whether all moves were applied.
func (l *Leader) commitMoves(ctx context.Context, moves []fsm.FireDecision) bool {
	complete := true
	for part := range slices.Chunk(moves, maxDecisions) {
		value, ok := l.commit(ctx, model.OpDecideFires, fsm.DecideFires{At: l.Clock.Now(), Decisions: part}, "cannot adapt schedules to the changed time zone rules; trying again")
		if !ok {
			return false
		}
		complete = complete && errors.Join(itemErrors(value)...) == nil
	}
	return complete
}

// moveOf returns the decision that puts a cursor where the rules of compiled have its local time.
func moveOf(v *fsm.View, cur *model.Cursor, compiled *cron.Schedule) fsm.FireDecision {
	next, local := cronspec.Locate(compiled, cur)
	for next != 0 && next < cur.Next && v.Fire(cur.JobKey(), next) != nil {
		next = next.Add(model.Duration(time.Second)) // another schedule has used that time for another local time
	}
	return fsm.FireDecision{Job: cur.JobKey(), Version: cur.Version, Schedule: cur.Schedule, Instant: cur.Next, Next: next, Local: local, Move: true}
}

// followRules adapts the decisions about a schedule if its cursor was computed with other rules for its zone.
func (s *decidedSchedule) followRules(v *fsm.View, compiled *cron.Schedule) {
	cur, first := s.cur, &s.instants[0]
	if !cur.Rewound {
		if move := moveOf(v, cur, compiled); move.Next != cur.Next {
			s.move = &move
		}
	} else if cur.Local != 0 && cur.Decided < cur.Next-1 {
		// Cluster time was not set back past the last outcome, so the same local time is still the next one.
		next, _ := cronspec.Locate(compiled, &model.Cursor{Next: first.next, Local: cur.Local, Decided: cur.Decided})
		first.next = max(first.next, next)
	}
	for i := range s.instants {
		s.instants[i].local = cronspec.LocalTime(compiled, s.instants[i].next)
	}
}

// setLocalTimes adds the local times of its first times to a job that is about to be applied.
func setLocalTimes(job *model.PutJob) error {
	job.Local = nil
	if !slices.ContainsFunc(job.Spec.Schedules, func(s model.Schedule) bool { return s.Timezone != "" }) {
		return nil
	}
	for i, next := range job.Next {
		compiled, err := CompileSchedule(job.Spec.Key(), &job.Spec.Schedules[i])
		if err != nil {
			return err
		}
		var local model.Time
		// The rules may have changed since next was computed. The leader then finds the local time.
		if again, _ := nextInstant(compiled, next-1); again == next {
			local = cronspec.LocalTime(compiled, next)
		}
		job.Local = append(job.Local, local)
	}
	return nil
}
