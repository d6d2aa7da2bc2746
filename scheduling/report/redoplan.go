package report

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/redo"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/transport/api"
)

// This file passes single runs to scheduling/redo, together with what the archive knows about them.

// PlannedRetry is the plan for the retry of a run.
type PlannedRetry struct {
	*redo.Plan
	// Question covers the doubts and the notes of the plan. It is nil if there are none.
	Question *model.Question
}

// PlanRedo plans the retry of a run.
func (s *State) PlanRedo(run *model.Run, retry redo.Retry) (PlannedRetry, error) {
	retry.Unknown = s.whyRunIsUnknown(run)
	planner := s.RedoPlanner()
	plan, err := planner.Run(run, retry)
	if err != nil {
		return PlannedRetry{}, err
	}
	return PlannedRetry{plan, planner.AskAboutRun(plan)}, nil
}

// whyRunIsUnknown is [redo.Request.Unknown] for a run that has ended.
func (s *State) whyRunIsUnknown(run *model.Run) string {
	if s.losses().RestoredAt < run.EndedAt || !run.State.Ended() {
		return ""
	}
	if t := run.FireTime(); t != 0 && !run.Side {
		past, found := s.pastTime(run.JobKey(), fsm.BackfillTime{Time: t})
		if !past.isArchived(found.request) && !run.Failure.Is(model.CauseRestored) {
			return past.whyUnknown(found)
		}
	}
	return s.text("run %s may have done more work between a backup and its restore", run.ID)
}

// pastTime returns the records of one time of a job, including those in the archive.
func (s *State) pastTime(key model.JobKey, t fsm.BackfillTime) (*pastState, undoneTime) {
	past := s.withPastTimes(catalog.FireQuery{Jobs: selectorOf(key), Range: model.Range{From: t.Time, To: t.Time + 1}}, maxTimes)
	found := undoneTime{BackfillTime: t, job: key, request: past.state.Backfill(key, t.Time)}
	found.row = cmp.Or(past.state.Fire(key, t.Time), past.state.FireCovering(key, t.Time))
	found.Archived = past.verdictFor(found)
	return past, found
}

// CheckRunForTime refuses a new run for a past time of a job if the planner has doubts about it. It adds the basis of that
// decision to the command.
func (s *State) CheckRunForTime(cmd *fsm.StartRun) error {
	if cmd.For == nil || cmd.Again || cmd.Selection != nil {
		return nil
	}
	if cmd.Part != nil {
		return s.checkLoadsOfPart(cmd)
	}
	past, t := s.pastTime(cmd.Job, *cmd.For)
	t.Schedules = cmd.Schedules
	request := redo.Request{Unknown: past.whyUnknown(t)}
	plan := past.state.RedoPlanner().NewRun(redo.Time{Job: t.job, Due: t.BackfillTime, Row: t.row, Requested: t.request}, cmd.Params, request)
	// A request for a new run answers the doubt about a skipped task.
	doubts := plan.Without(model.DoubtSkipped)
	if len(doubts) == 0 {
		cmd.Basis = plan.Basis
		return nil
	}
	var missing string
	if fsm.UndoneAs(past.state.View, t.row, t.request) != "" {
		missing = fmt.Sprintf(`; to run only what is missing, use "%s"`, healCommand(translation.ArgumentOf(cmd.Job), t.Time))
	}
	return model.Reason("needs_again").Errorf("%w: job %s was not started for %s, because %s; to run every task anyway, add --again%s",
		model.ErrConflict, cmd.Job, cmd.Time.Seconds(), doubts[0].Text, missing)
}

// checkLoadsOfPart refuses to repeat a part of a time if one of its tasks would load all data again.
func (s *State) checkLoadsOfPart(cmd *fsm.StartRun) error {
	t := *cmd.For
	t.Schedules = cmd.Schedules
	run := fsm.LoadsOfNewRun(s.View, cmd.Job, t, cmd.Params)
	if run == nil {
		return nil
	}
	spec := s.Version(cmd.Job, cmd.Version).Spec()
	selected, _ := cmd.Part.Selected(spec)
	for _, reader := range model.LoadsOf(spec, model.IsSuccessReference).Readers {
		if selected[reader.Name] && run.SuccessUnknown {
			return fmt.Errorf(`%w: %w, which "rota backfill" accepts together with --from-task`, model.ErrConflict, run.UnknownSuccessError())
		}
	}
	return nil
}

// Refusal returns the error for a retry whose doubts have not been answered, or nil if it has none.
func (r PlannedRetry) Refusal() error {
	if len(r.Doubts) == 0 {
		return nil
	}
	commands := make([]string, len(r.Question.Choices))
	for i, c := range r.Question.Choices {
		commands[i] = `"` + c.Command + `"`
	}
	return model.Reason(api.ReasonNeedsAnswer).Errorf("%w: the run was not retried, because %s; decide what may run again: %s",
		model.ErrConflict, r.Doubts[0].Text, strings.Join(commands, " or "))
}
