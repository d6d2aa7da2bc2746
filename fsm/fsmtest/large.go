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
)

// Large returns a state of daily jobs, job-0000000 and so on, each with outcomes for so many days and its latest
// run. They have one of 100 values of the label team. One time in fifty was missed, and one failed. None was due
// in the last minute, or is in the next half hour. It is read as a snapshot: commands would take minutes.
func Large(tb testing.TB, jobs, days int, now fsm.Time) *fsm.Store {
	tb.Helper()
	var s snapshot
	s.put(map[string]int{"v": 1, "i": jobs + 1})
	s.row(tableSettings, &fsm.Settings{Format: fsm.Format})
	for i := range jobs {
		s.job(i, days, model.At(now.Time().Truncate(time.Minute).Add(time.Duration(31+i%1400)*time.Minute)))
	}
	s.WriteByte(0)
	store := fsm.NewStore(func(err error) { tb.Error(err) })
	if err := store.Restore(io.NopCloser(&s)); err != nil {
		tb.Fatal(err)
	}
	return store
}

type snapshot struct{ bytes.Buffer }

func (s *snapshot) put(v any) {
	b := model.Marshal(v)
	s.Write(binary.AppendUvarint(nil, uint64(len(b))))
	s.Write(b)
}

func (s *snapshot) row(table byte, v any) {
	s.WriteByte(table)
	s.put(v)
}

func (s *snapshot) job(i, days int, next fsm.Time) {
	const ns = fsm.DefaultNamespace
	name, created := fmt.Sprintf("job-%07d", i), next.Add(-fsm.Duration(days)*model.Day-1)
	spec := Spec(name, fsm.Schedule{Cron: next.Time().Format("4 15 * * *")})
	spec.Labels, spec.History = map[string]string{"team": fmt.Sprint("t", i%100)}, fsm.History{Outcomes: 400 * model.Day}
	version := &fsm.JobVersion{Namespace: ns, Name: name, Version: 1, CreatedAt: created}
	version.SetSpec(&spec)
	s.row(tableVersions, version)
	s.row(tableJobs, &fsm.Job{Namespace: ns, Name: name, Version: 1, CreatedAt: created, UpdatedAt: created})
	s.row(tableCursors, &fsm.Cursor{Namespace: ns, Job: name, Version: 1, Next: next, Decided: next.Add(-model.Day)})
	var f *fsm.Fire
	for day := days; day > 0; day-- {
		f = outcome(name, next.Add(-fsm.Duration(day)*model.Day), i+day)
		s.row(tableFires, f)
	}
	stats := &fsm.JobStats{Namespace: ns, Job: name, Fires: days, LastEndedAt: f.EndedAt}
	if f.Result == fsm.RunFailed {
		stats.FailedInRow, stats.FailingSince = 1, f.EndedAt
	}
	if stats.MissedAt = f.ScheduledAt; f.RunID != "" {
		stats.Runs, stats.MissedAt = 1, 0
		s.row(tableRuns, &fsm.Run{
			ID: f.RunID, Namespace: ns, Job: name, Version: 1, State: f.Result, Trigger: fsm.TriggerSchedule, Failure: f.Failure, Opened: true,
			ScheduledAt: f.ScheduledAt, StartedAt: f.StartedAt, EndedAt: f.EndedAt, CreateIndex: uint64(i + 1), Nodes: []string{fmt.Sprint("n", i%3+1)},
		})
	}
	s.row(tableStats, stats)
}

func outcome(job string, at fsm.Time, draw int) *fsm.Fire {
	f := &fsm.Fire{Namespace: fsm.DefaultNamespace, Job: job, ScheduledAt: at, Version: 1}
	if draw%50 == 0 {
		f.Outcome, f.Reason, f.Cause = fsm.OutcomeSkipped, fsm.ReasonMissed, model.Outage{From: at, Until: at + 60e9}.Cause()
		return f
	}
	f.Outcome, f.RunID, f.Result, f.StartedAt, f.EndedAt = fsm.OutcomeRan, fsm.FireRunID(f.JobKey(), 1, at), fsm.RunSucceeded, at+3e6, at+5e9
	if draw%50 == 25 {
		f.Result, f.Failure = fsm.RunFailed, &model.Cause{Kind: model.CauseExit, Text: "task main on n1: exit code 1", Task: "main", Node: "n1", ExitCode: 1}
	}
	return f
}
