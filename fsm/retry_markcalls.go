package fsm

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Marking a call as done abandons the runs that it has called. If such a run stopped between "stop" and "start", the
// mark would leave a service stopped although the operator has repaired only one step. A mark therefore passes steps
// that never ran only on request.

// maxSurveyedRows bounds the tasks and shards of called runs that one retry reads to find their unfinished steps.
const maxSurveyedRows = 50_000

// callSurvey collects the unfinished steps of called runs, including those of nested calls.
type callSurvey struct {
	v    *View
	rows int
	// unstarted has the steps that never ran.
	unstarted []model.UnstartedStep
	// stops has the runs in which a step has failed or was interrupted. A nested call is represented by its own runs.
	stops []stoppedRun
}

// stoppedRun is a called run, and the steps at which it has stopped.
type stoppedRun struct {
	run   *model.Run
	steps []string
}

// addCalls surveys the unsuccessful runs that a task has called, and reports whether there are any.
func (s *callSurvey) addCalls(rt *model.RunTask) (found bool) {
	s.rows += rt.Made
	for call := range s.v.OpenCalls(rt) {
		s.addRun(call.Child)
		found = true
	}
	return found
}

func (s *callSurvey) addRun(id string) {
	run := s.v.Run(id)
	if run == nil {
		s.unstarted = append(s.unstarted, model.UnstartedStep{RunID: id})
		return
	}
	stop := stoppedRun{run: run}
	step := model.UnstartedStep{RunID: id, Job: run.Job, For: s.v.labelOfCall(run)}
	for rt := range s.v.Tasks(id) {
		s.rows++
		if s.rows > maxSurveyedRows {
			s.unstarted = append(s.unstarted, step)
			return
		}
		if rt.State == model.TaskSucceeded || rt.State == model.TaskSkipped {
			continue
		}
		unstarted := step
		unstarted.Task = rt.Name
		if rt.State != model.TaskFailed && rt.StartedAt == 0 || rt.State == model.TaskUpstreamFailed {
			s.unstarted = append(s.unstarted, unstarted)
			continue
		}
		unstarted.Shards = s.v.unstartedShards(rt)
		if unstarted.Shards > 0 {
			s.unstarted = append(s.unstarted, unstarted)
		}
		if !s.addCalls(rt) {
			stop.steps = append(stop.steps, rt.Name)
		}
	}
	if len(stop.steps) > 0 {
		s.stops = append(s.stops, stop)
	}
}

// unstartedShards counts the shards of a task that never ran, although the task itself has begun.
func (v *View) unstartedShards(rt *model.RunTask) int {
	if rt.Shards <= 1 {
		return 0
	}
	return rt.Shards - rt.Done - rt.Skipped - len(v.unfinishedShards(rt))
}

// labelOfCall returns the name of the shard that has called a run, such as a node or an item, or "".
func (v *View) labelOfCall(run *model.Run) string {
	if run.Caller == nil {
		return ""
	}
	if s := v.Shard(run.UpstreamRunID, run.Caller.Task, run.Caller.Shard); s != nil {
		return s.Label
	}
	return ""
}

// addMarked surveys the runs that a step of a retry abandons. The shards that the retry still runs are not among them.
func (s *callSurvey) addMarked(run string, step *retryStep) {
	if rt := s.v.Task(run, step.task.Name); rt != nil && step.action == model.RetryMarks {
		s.addCalls(rt)
	}
	for _, shard := range step.markedShards {
		if shard.Child != "" {
			s.addRun(shard.Child)
		}
	}
}

// checkUnstarted records in each marked step of a plan the steps of called runs that it would pass although they never
// ran. It refuses the plan if there are any, unless allowed is set.
func (v *View) checkUnstarted(p *retryPlan, allowed bool) error {
	rows := 0
	for i := range p.steps {
		step, survey := &p.steps[i], callSurvey{v: v, rows: rows}
		survey.addMarked(p.run.ID, step)
		step.unstarted, rows = survey.unstarted, survey.rows
		if len(step.unstarted) > 0 && !allowed {
			return p.errNotMarked(step.task.Name, survey.describeUnstarted()+". "+survey.advice(p.run.ID)+
				". To pass the steps that never ran, add --mark-unstarted (mark_unstarted in the API)")
		}
	}
	return nil
}

func (s *callSurvey) describeUnstarted() string {
	names := make([]string, len(s.unstarted))
	for i, step := range s.unstarted {
		names[i] = step.String()
	}
	return "that would also pass steps that never ran: " + few(names)
}

// advice says how to continue the called runs, and then their caller.
func (s *callSurvey) advice(caller string) string {
	if len(s.stops) == 0 {
		return fmt.Sprintf(`To run them, use "rota retry %s"`, caller)
	}
	stop := s.stops[0]
	text := fmt.Sprintf(`The called run %s has stopped at %s. If you have done that work by hand, use "rota retry %[1]s --mark-done %[3]s"`,
		stop.run.ID, few(stop.steps), strings.Join(stop.steps[:min(len(stop.steps), auditNames)], " --mark-done "))
	if len(s.stops) > 1 {
		text += ", do the same for the other failed runs"
	}
	return text + fmt.Sprintf(`, and then "rota retry %s"`, caller)
}

// hintAtCalledStep returns an addition to the error for an unknown task if a run that the given run has called, directly
// or indirectly, has stopped at a step of that name. Otherwise it returns "".
func (v *View) hintAtCalledStep(run *model.Run, name string) string {
	survey := callSurvey{v: v}
	for rt := range v.Tasks(run.ID) {
		if rt.State.Failed() && survey.rows <= maxSurveyedRows {
			survey.addCalls(rt)
		}
	}
	survey.stops = slices.DeleteFunc(survey.stops, func(stop stoppedRun) bool { return !slices.Contains(stop.steps, name) })
	if len(survey.stops) == 0 {
		return ""
	}
	survey.stops[0].steps = []string{name}
	return ". " + survey.advice(run.ID)
}
