package report

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/redo"
)

// This file plans a backfill that repeats times which have had their run.

// keepTimesOfPart removes the times for which some tasks cannot be repeated alone, because the others are not done. It fails if
// the inputs of those tasks are gone for any time.
func (s *State) keepTimesOfPart(job *PastTimes, req MakeUpRequest) error {
	past := s.withPastTimes(catalog.FireQuery{Jobs: req.Jobs, Range: req.Range}, maxTimes)
	planner, kept := past.memory.RedoPlanner(), job.Times[:0]
	var part *fsm.PlannedPart
	for _, t := range job.Times {
		found := undoneTime{BackfillTime: t, job: job.JobKey, row: past.state.Fire(job.JobKey, t.Time), request: past.state.Backfill(job.JobKey, t.Time)}
		planned, err := planner.PartOfTime(redo.Time{Job: job.JobKey, Row: found.row, Requested: found.request, OnlyArchived: past.isArchived(found.request)}, req.Answer)
		switch {
		case errors.Is(err, redo.ErrNotDone):
			job.LeftOut++
			job.Note = s.text("times whose other tasks have not succeeded are left out: make them up with heal or a plain backfill")
		case err != nil:
			return fmt.Errorf("for %s: %w", t.Time.Seconds(), err)
		default:
			part, kept = planned, append(kept, t)
		}
	}
	job.Times = kept
	if part != nil {
		job.Part = planner.DescribePart(job.JobKey, part)
	}
	return nil
}

// limitWindows makes the loads of each time begin no later than the time before it, so that the request reloads its whole period
// even if other runs have loaded parts of it in between.
func (s *State) limitWindows(job *PastTimes, req MakeUpRequest) {
	if len(job.Times) == 0 || !s.Settings().Supports(model.FeatureRunParts) {
		return
	}
	from := req.From.WholeSeconds()
	for i := range job.Times {
		t := &job.Times[i]
		t.LoadsFrom, from = from, t.Time.Add(-t.Jitter).WholeSeconds()
	}
	first := fsm.LoadsOfNewRun(s.View, job.JobKey, job.Times[0], req.Params)
	if first == nil {
		return
	}
	values := slices.Collect(maps.Values(first.TaskLastSuccess))
	if first.ReadsLastSuccess {
		values = append(values, first.LastSuccess)
	}
	note := s.text("loads the data from %s to %s", slices.Min(values).Seconds(), from.Seconds())
	if slices.Min(values) == 0 {
		note = s.text("loads ALL data up to %s, because no success before the first time is known", from.Seconds())
	}
	job.Note = strings.TrimSuffix(note+s.text("; ")+job.Note, s.text("; "))
}
