package fsmtest

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Numbers of tables in a snapshot, which never change.
const (
	tableSettings = 1
	tableJobs     = 3
	tableVersions = 4
	tableCursors  = 5
	tableStats    = 6
	tableFires    = 7
	tableRuns     = 8
	tableTasks    = 9
	tableShards   = 10
)

// Size is that of a large state: so many daily jobs, each with outcomes for so many days, and the runs of the
// last of those.
type Size struct{ Jobs, Days, Runs int }

// Large returns a state of jobs that are named job-0000000 and so on.
// They have one of 100 values of the label team. One time in fifty was missed, and one failed. None was due
// in the last minute, or is in the next half hour. It is read as a snapshot: commands would take minutes.
func Large(tb testing.TB, size Size, now model.Time) *fsm.Store {
	tb.Helper()
	var s snapshot
	s.put(map[string]int{"v": 1, "i": size.Jobs + 1})
	s.row(tableSettings, &model.Settings{Format: model.Format})
	for i := range size.Jobs {
		s.job(i, size, model.At(now.Time().Truncate(time.Minute).Add(time.Duration(31+i%1400)*time.Minute)))
	}
	return s.restore(tb)
}

// Failed returns a state with one job that has no schedule, and with a failed run for each range. The run was due and
// started at the beginning of its range, and ended at its end. The ranges must be in order.
func Failed(tb testing.TB, name string, runs ...model.Range) *fsm.Store {
	tb.Helper()
	const ns = model.DefaultNamespace
	var s snapshot
	s.put(map[string]int{"v": 1, "i": len(runs) + 1})
	s.row(tableSettings, &model.Settings{Format: model.Format})
	spec, created := Spec(name), runs[0].From.Add(-model.Day)
	version := &model.JobVersion{Namespace: ns, Name: name, Version: 1, CreatedAt: created}
	version.SetSpec(&spec)
	s.row(tableVersions, version)
	s.row(tableJobs, &model.Job{Namespace: ns, Name: name, Version: 1, CreatedAt: created, UpdatedAt: created})
	for i, r := range runs {
		f := outcome(name, r.From, failedDraw)
		f.EndedAt = r.To
		s.row(tableFires, f)
		s.run(f, uint64(i+1), "n1")
	}
	s.row(tableStats, &model.JobStats{Namespace: ns, Job: name, Fires: len(runs), Runs: len(runs), LastEndedAt: runs[len(runs)-1].To})
	return s.restore(tb)
}

type snapshot struct{ bytes.Buffer }

// restore ends the snapshot, and returns a store that has read it.
func (s *snapshot) restore(tb testing.TB) *fsm.Store {
	tb.Helper()
	s.WriteByte(0)
	store := fsm.NewStore(func(err error) { tb.Error(err) })
	if err := store.Restore(io.NopCloser(s)); err != nil {
		tb.Fatal(err)
	}
	return store
}

func (s *snapshot) put(v any) {
	b := model.Marshal(v)
	s.Write(binary.AppendUvarint(nil, uint64(len(b))))
	s.Write(b)
}

func (s *snapshot) row(table byte, v any) {
	s.WriteByte(table)
	s.put(v)
}

func (s *snapshot) job(i int, size Size, next model.Time) {
	const ns = model.DefaultNamespace
	name, created := fmt.Sprintf("job-%07d", i), next.Add(-model.Duration(size.Days)*model.Day-1)
	spec := Spec(name, model.Schedule{Cron: next.Time().Format("4 15 * * *")})
	spec.Labels, spec.History = map[string]string{"team": fmt.Sprint("t", i%100)}, model.History{Outcomes: 400 * model.Day}
	version := &model.JobVersion{Namespace: ns, Name: name, Version: 1, CreatedAt: created}
	version.SetSpec(&spec)
	s.row(tableVersions, version)
	s.row(tableJobs, &model.Job{Namespace: ns, Name: name, Version: 1, CreatedAt: created, UpdatedAt: created})
	s.row(tableCursors, &model.Cursor{Namespace: ns, Job: name, Version: 1, Next: next, Decided: next.Add(-model.Day)})
	var f *model.Fire
	stats := &model.JobStats{Namespace: ns, Job: name, Fires: size.Days}
	for day := size.Days; day > 0; day-- {
		f = outcome(name, next.Add(-model.Duration(day)*model.Day), i+day)
		s.row(tableFires, f)
		if f.RunID != "" && day <= size.Runs {
			s.run(f, uint64(i+1), fmt.Sprint("n", i%3+1))
			stats.Runs++
		}
	}
	if stats.LastEndedAt = f.EndedAt; f.Result == model.RunFailed {
		stats.FailedInRow, stats.FailingSince = 1, f.EndedAt
	}
	if f.RunID == "" {
		stats.MissedAt = f.ScheduledAt
	}
	s.row(tableStats, stats)
}

// run writes the run of a fire with its task and its shard, which has written a line.
func (s *snapshot) run(f *model.Fire, index uint64, node string) {
	s.row(tableRuns, &model.Run{
		ID: f.RunID, Namespace: f.Namespace, Job: f.Job, Version: 1, State: f.Result, Trigger: model.TriggerSchedule, Failure: f.Failure, Opened: true,
		ScheduledAt: f.ScheduledAt, StartedAt: f.StartedAt, EndedAt: f.EndedAt, CreateIndex: index, Nodes: []string{node},
		Overlap: model.OverlapForbid, Gate: "main", TasksTotal: 1, TasksDone: 1,
	})
	s.row(tableTasks, &model.RunTask{RunID: f.RunID, Name: "main", State: model.TaskState(f.Result), Shards: 1, Done: 1, StartedAt: f.StartedAt, EndedAt: f.EndedAt})
	s.row(tableShards, &model.Shard{
		RunID: f.RunID, Task: "main", Namespace: f.Namespace, Job: f.Job, Version: 1, State: model.ShardState(f.Result), Weight: 1, Known: true,
		Current: model.Attempt{
			Number: 1, Node: "00000000-0000-4000-8000-0000000000" + node, Incarnation: 1, Fence: index, StartedAt: f.StartedAt, EndedAt: f.EndedAt,
			ExitResult: model.ExitResult{Outcome: string(f.Result)}, Tail: []byte("read 48,213 rows, wrote 48,213 rows\n"),
		},
	})
}

// failedDraw is the draw, modulo 50, for which outcome returns a failure.
const failedDraw = 25

func outcome(job string, at model.Time, draw int) *model.Fire {
	f := &model.Fire{Namespace: model.DefaultNamespace, Job: job, ScheduledAt: at, Version: 1}
	if draw%50 == 0 {
		f.Outcome, f.Reason, f.Cause = model.OutcomeSkipped, model.ReasonMissed, model.Outage{From: at, Until: at + 60e9}.Cause()
		return f
	}
	f.Outcome, f.RunID, f.Result, f.StartedAt, f.EndedAt = model.OutcomeRan, fsm.FireRunID(f.JobKey(), 1, at), model.RunSucceeded, at+3e6, at+5e9
	if draw%50 == failedDraw {
		f.Result, f.Failure = model.RunFailed, &model.Cause{Kind: model.CauseExit, Text: "task main on n1: exit code 1", Task: "main", Node: "n1", ExitCode: 1}
	}
	return f
}
