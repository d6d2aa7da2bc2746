package report

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
)

const (
	// maxObserved is how many running attempts of a run are described.
	maxObserved = 2
	// An attempt floods its output if it is still printing, and fills its output_limit within floodFills.
	floodFills   = 10 * time.Minute
	floodSilence = model.Duration(5 * time.Second)
)

// Observation is what a node reports about a running attempt, or why that is unknown.
type Observation struct {
	model.Activity
	Err error
}

// running describes what the running attempts of a run are printing.
func (e *explanation) running(r *model.Run) {
	spec := e.state.Spec(r)
	if spec != nil && len(spec.Apps()) > 0 {
		e.calls(r)
	}
	if e.state.Observe == nil || spec == nil {
		return
	}
	shards, tasks, total := e.observedShards(r, spec)
	for i, o := range e.state.Observe(shards) {
		e.observation(shards[i], tasks[shards[i].Task], &o)
	}
	if total > len(shards) && e.depth == 0 {
		e.detail("%d attempts are running in all. To see them: rota status %s", total, r.ID)
	}
}

// failedShard describes the first failure in a run that is still running.
func (e *explanation) failedShard(r *model.Run) {
	s, task, _ := scan.FailedShard(e.state.View, r)
	if s == nil {
		return
	}
	a := s.LastAttempt()
	name, reason := e.shardName(s), s.Reason
	if a.Node != "" {
		name = e.text("%s on %s", name, e.state.NodeName(a.Node))
	}
	if reason == "" || reason == a.WhyEnded() {
		reason = e.whyEnded(a)
	}
	e.line("The run continues, but %s has failed: %s", name, reason)
	if task.Failed > 1 {
		e.line("%d of the task's %d shards have failed", task.Failed, task.Shards)
	}
	e.quoteErrorLine(a)
	if task.State == model.TaskRunning {
		e.suggest("To retry the failed shards now: rota retry %s --task %s", r.ID, s.Task)
	}
}

// observedShards chooses the running processes that are most likely to be stuck: first those that have reached their
// idle_timeout, then the oldest. It also returns the tasks that start processes, and the number of running processes.
func (e *explanation) observedShards(r *model.Run, spec *model.JobSpec) (shards []*model.Shard, tasks map[string]*model.Task, total int) {
	tasks = map[string]*model.Task{}
	for i := range spec.Tasks {
		if t := &spec.Tasks[i]; t.DriverKind().Process {
			tasks[t.Name] = t
		}
	}
	chosen := scan.Shortlist[*model.Shard]{Size: maxObserved}
	if e.depth > 0 {
		chosen.Size = 1
	}
	for s := range e.state.Shards(r.ID) {
		switch {
		case s.State != model.ShardRunning || s.Opener || tasks[s.Task] == nil:
		case s.Current.WasIdle:
			chosen.Add(0, s)
		default:
			chosen.Add(s.Current.StartedAt, s)
		}
	}
	for _, s := range chosen.All() {
		shards = append(shards, s)
	}
	return shards, tasks, chosen.Total
}

func (e *explanation) observation(s *model.Shard, task *model.Task, o *Observation) {
	where := e.text("%s is running on %s", e.shardName(s), e.state.NodeName(s.Current.Node))
	if o.Err != nil {
		e.line("%s; its output is unknown: %v", where, o.Err)
		return
	}
	if o.Progress != nil {
		where += e.text(" (%s)", o.Progress)
	}
	silent := translation.Lasted(0, model.Time(o.Silent))
	switch {
	case o.Unkillable != "":
		e.line("%s, although it was killed: the kernel cannot end %s. Check that node for a hung disk or mount", where, o.Unkillable)
	case task.AlertsWhenIdle() && o.Silent >= task.IdleTimeout:
		cause := e.causef(causeSlow, "%s and has been silent for %s, which exceeds its idle_timeout of %s", where, silent, task.IdleTimeout)
		cause.Task, cause.Node = s.Task, e.state.NodeName(s.Current.Node)
		e.causeLine(e.text("Idle"), cause)
		e.suggest("To stop it: rota cancel %s", s.RunID)
	case o.Printed == 0:
		e.line("%s and has printed nothing in %s", where, silent)
	case isFlood(&o.Activity):
		e.line("%s and is flooding its output with %s per second; older output is being dropped to keep its output_limit of %s",
			where, input.RoundedSize(o.Rate), input.RoundedSize(o.DroppedAt))
	default:
		e.line("%s and has been silent for %s", where, silent)
	}
	if o.LastLine != "" {
		e.quoteOutput(e.text("Last output of %s: %s", e.shardName(s), o.LastLine))
	}
}

// shardName is the translation of Shard.Name.
func (e *explanation) shardName(s *model.Shard) string {
	if e.locale == nil {
		return s.Name()
	}
	name := e.text("task %s", s.Task)
	if s.Count > 1 {
		name += e.text(", shard %d", s.Index)
	}
	if s.Count > 1 && s.Label != "" {
		name += e.text(" (%s)", s.Label)
	}
	return name
}

// whyEnded is Attempt.WhyEnded with a translation of a plain exit code. Error messages stay as they are.
func (e *explanation) whyEnded(a *model.Attempt) string {
	if e.locale != nil && a.Outcome == model.AttemptFailed && a.ExitCode > 0 && a.Signal == "" && !a.OOM {
		return e.text("exit code %d", a.ExitCode)
	}
	if a.Outcome == model.AttemptLost && a.Error == "" { // a restore has ended it
		return e.text("no result was reported")
	}
	return a.WhyEnded()
}

func isFlood(a *model.Activity) bool {
	return a.DroppedAt > 0 && a.Silent < floodSilence && float64(a.Rate)*floodFills.Seconds() >= float64(a.DroppedAt)
}
