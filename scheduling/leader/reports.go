package leader

import (
	"context"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxPreviewedReports is the size of the largest batch whose effects are planned in advance. A node sends larger batches
// only when the cluster is busy. Commands then share log entries anyway, and applying each report twice would slow it down.
const maxPreviewedReports = 4

// CommitReports commits a node's reports, and returns the result of that command.
//
// The end of an attempt often lets another shard start, such as the next task of its run. If that shard were placed only
// after the report has been committed, it would wait for two log entries. So the leader plans for the state that the
// reports will produce, and writes the placements into the same entry. Apply checks them like any other placements.
func (l *Leader) CommitReports(ctx context.Context, batch fsm.ReportAttempts) (value any, err error) {
	if placements := l.takeTurnAfter(batch); len(placements) > 0 {
		defer func() {
			l.previewed.Add(1)
			<-l.turn
		}()
		// The placements are a decision of this term, and keep the turn until their fate is known, even if ctx ends earlier.
		arm := fsm.ArmShards{At: l.Clock.Now(), Placements: placements}
		value, _, err = l.ProposeBefore(l.term, model.OpReportAttempts, batch, model.OpArmShards, arm) //nolint:contextcheck // see above
		return value, err
	}
	value, _, err = l.Proposer.Propose(ctx, model.OpReportAttempts, batch)
	return value, err
}

// takeTurnAfter returns the placements that can follow a batch of reports. If there are any, the caller has l.turn.
func (l *Leader) takeTurnAfter(batch fsm.ReportAttempts) []fsm.Placement {
	isEnd := func(r fsm.AttemptReport) bool { return r.Kind == fsm.ReportEnded }
	if l.ProposeBefore == nil || len(batch.Reports) > maxPreviewedReports || !slices.ContainsFunc(batch.Reports, isEnd) {
		return nil
	}
	select {
	case l.turn <- struct{}{}:
	default:
		return nil
	}
	command := fsm.Encode(model.OpReportAttempts, batch)
	fsm.Stamp(command, l.Store.Clock())
	placements := l.planner.PlanAfter(command).Placements
	if len(placements) == 0 {
		<-l.turn
	}
	return placements
}
