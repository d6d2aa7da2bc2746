package placement

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// obstacle is what a pending shard waits for besides its time and room on a node.
type obstacle int

const (
	noObstacle obstacle = iota
	// runEnds: its run is being cancelled, or is gone.
	runEnds
	// firesRetract: fires that are committed already come after its run, once their nodes
	// have given them back.
	firesRetract
	// runsBefore: earlier runs of its job have to end first. Most shards wait for them on their nodes instead.
	runsBefore
	// jobPaused: its run is held until the job is resumed, or waits for the end of a binding pause.
	jobPaused
	// noExecutor: it calls an app that has no registered executor.
	noExecutor
)

// readiness returns the time from which on a pending shard of a run may start, now or
// later, and what it waits for besides. run may be nil.
func readiness(v *fsm.View, run *model.Run, s *model.Shard, now model.Time) (start model.Time, what obstacle) {
	if run == nil || run.Cancelling {
		return 0, runEnds
	}
	start = max(now, run.StartFrom(s))
	switch {
	case v.WaitsForResume(run):
		return start, jobPaused
	case len(run.WaitsFor) > 0:
		return start, firesRetract
	case v.WaitsBeforePlacement(run, s):
		return start, runsBefore
	case v.LacksExecutor(s):
		return start, noExecutor
	}
	return start, noObstacle
}

// outcomeUnplaced returns how a gate that no node holds ends without a start: missed, past
// its start deadline; skipped, by the overlap policy; "" if it may still start. What may
// have started before is neither (rule 20).
func outcomeUnplaced(v *fsm.View, run *model.Run, s *model.Shard, now model.Time) fsm.ReportKind {
	switch {
	case run.Opened || run.Held || s.Maybe:
		return ""
	case run.StartDeadline != 0 && now > run.StartDeadline:
		return fsm.ReportMissed
	case run.OverlapPolicy().Skips && now >= run.NotBefore && !v.ConditionMet(run):
		return fsm.ReportSkipped
	}
	return ""
}
