package proc

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// recover takes over the attempts of the previous Manager, and kills their processes. An attempt is listed as running
// until all its processes are gone, so that the cluster does not repeat it meanwhile.
func (m *Manager) recover(ctx context.Context, records []record) error {
	open := make(map[string]record)
	for _, rec := range records {
		m.replay(rec, open)
	}
	search := newSurvivors(m.boot, open, records, m.killTimeout)
	left, err := search.killAll(ctx)
	if err != nil {
		return err
	}
	held := make(map[*attempt]record)
	for id, rec := range open {
		a := &attempt{id: id, state: Running, dir: rec.Dir, keepsExact: rec.Dir != "", startedAt: rec.At, startedMono: rec.Mono, log: m.log, killTimeout: m.killTimeout}
		m.attempts[id] = a
		if pids := left[rec.Mark]; len(pids) > 0 {
			a.setUnkillable(pids)
			held[a] = rec
			continue
		}
		a.end(m.restartedResult(rec))
		err := m.journal.append(record{Op: opEnd, ID: id, Dir: rec.Dir, Result: a.result})
		if IsFull(err) { // not fatal: after a restart, the same result is derived from the start record
			m.log.Warn("the disk is full, so the supervisor cannot save that its last stop interrupted an attempt; free some space; it saves that when the service next starts",
				"attempt", id, "error", err)
		} else if err != nil {
			return err
		}
	}
	m.ticker.Go(func() { m.awaitSurvivors(search, held) })
	return nil
}

// awaitSurvivors ends each attempt of the previous Manager once its unkillable processes are gone. It returns at Close,
// and the next Manager continues the wait.
func (m *Manager) awaitSurvivors(search *survivors, held map[*attempt]record) {
	for len(held) > 0 {
		select {
		case <-m.quit:
			return
		case <-time.After(tickEvery):
		}
		left, _, err := search.kill()
		if err != nil {
			continue
		}
		for a, rec := range held {
			if pids := left[rec.Mark]; len(pids) > 0 {
				a.setUnkillable(pids)
				continue
			}
			m.log.Info("the processes that could not be killed have ended", "attempt", a.id)
			m.publish([]*attempt{a}, []*Result{m.restartedResult(rec)})
			delete(held, a)
		}
	}
}

func (m *Manager) restartedResult(start record) *Result {
	r := &Result{
		ID: start.ID, ExitResult: model.ExitResult{Outcome: model.AttemptKilled, ExitCode: -1}, Reason: ReasonRestarted,
		Error:     "the supervisor stopped before the attempt ended; the attempt may have started",
		StartedAt: start.At, StartedMono: start.Mono,
		EndedAt: wall(), EndedMono: Mono(),
	}
	m.describeOutput(start.Dir, r)
	return r
}

// replay applies one journal record. open holds the start records of the attempts that have not ended.
func (m *Manager) replay(rec record, open map[string]record) {
	if rec.Op == opLogin {
		return
	}
	delete(open, rec.ID)
	delete(m.attempts, rec.ID)
	switch rec.Op {
	case opStart:
		open[rec.ID] = rec
	case opTombstone:
		m.attempts[rec.ID] = &attempt{id: rec.ID, state: Tombstoned, note: rec.Note}
	case opEnd:
		if r := rec.Result; r != nil {
			m.attempts[rec.ID] = &attempt{
				id: rec.ID, state: Ended, dir: rec.Dir, result: r,
				startedAt: r.StartedAt, startedMono: r.StartedMono,
			}
		}
	}
}

// describeOutput sets the output fields of r from the files that remain in dir.
func (m *Manager) describeOutput(dir string, r *Result) {
	if dir == "" {
		return
	}
	logs := OpenLogs(dir)
	for _, s := range []Stream{Stdout, Stderr} {
		first, end, err := logs.Size(s)
		if err == nil {
			var tail Chunk
			tail, err = logs.Tail(s, TailBytes/2)
			r.Tail = append(r.Tail, tail.Data...)
		}
		if err != nil {
			m.log.Warn("cannot read the output of an attempt that the supervisor's last stop interrupted; its result is reported without that output",
				"attempt", r.ID, "error", err)
		}
		r.OutputBytes += end
		r.Truncated = r.Truncated || first > 0
	}
}
