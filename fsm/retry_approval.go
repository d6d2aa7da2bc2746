package fsm

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A person approves a question and the tasks after it. If a new version of the run changes either, the approval is
// renewed: it is asked again, but the tasks after it that have succeeded are not repeated. Those tasks no longer pass
// the wait on to their dependents, so every descendant checks the run's renewed approvals before it is released.

// outdatedApprovals returns, for each approval of a run that does not cover a new version, the reason why.
func (v *View) outdatedApprovals(run *model.Run, old, now *model.JobSpec) map[string]string {
	if !v.supports(model.FeatureRenewedApprovals) || !slices.ContainsFunc(now.Tasks, func(t model.Task) bool { return t.IsApproval() }) {
		return nil
	}
	before, outdated := model.NewGraph(old).Tasks, map[string]string{}
	contextChanged := !bytes.Equal(contextOfTasks(old), contextOfTasks(now))
	changedAfter := map[string]string{} // a changed descendant of each task that has one
	for _, t := range slices.Backward(model.InOrder(now)) {
		was, rt, changed := before[t.Name], v.Task(run.ID, t.Name), changedAfter[t.Name]
		switch {
		case !t.IsApproval() || !was.IsApproval() || rt.State != model.TaskSucceeded:
		case was.Show(was.Message) != t.Show(t.Message):
			outdated[t.Name] = "its question has changed"
		case !slices.Equal(was.Approvers, t.Approvers) || was.ExcludeStarter != t.ExcludeStarter:
			outdated[t.Name] = "its approvers have changed"
		case changed != "":
			outdated[t.Name] = "task " + changed + ", which it guards, has changed"
		}
		if taskChanged(was, t, contextChanged) || run.State.Ended() && was.CallsJob() && v.updatesChild(rt) {
			changed = t.Name
		}
		for _, d := range t.DependsOn {
			changedAfter[d] = cmp.Or(changed, changedAfter[d])
		}
	}
	return outdated
}

// taskChanged reports whether a task is new or differs from its old definition. contextChanged is set if the
// contextOfTasks of the two versions differs.
func taskChanged(was, t *model.Task, contextChanged bool) bool {
	return was == nil || !bytes.Equal(contentOfTask(was), contentOfTask(t)) || contextChanged
}

// contextOfTasks encodes the attributes of a job that decide what its tasks do, and where.
func contextOfTasks(s *model.JobSpec) []byte {
	zone, _ := s.Zone()
	var params []model.Param // a run keeps its values, so only a new or removed parameter matters
	for i := range s.Params {
		params = append(params, model.Param{Name: s.Params[i].Name})
	}
	slices.SortFunc(params, func(a, b model.Param) int { return cmp.Compare(a.Name, b.Name) })
	return model.Marshal(&model.JobSpec{
		Files: s.Files, Workspace: s.Workspace, Timezone: cmp.Or(zone, "UTC"), Params: params,
		Region: s.Region, RegionPolicy: s.RegionPolicy, Placing: model.Placing{Constraints: s.Constraints},
	})
}

// updatesChild reports whether a retry with an update gives another version to the job that a task has called.
func (v *View) updatesChild(rt *model.RunTask) bool {
	for call := range v.OpenCalls(rt) {
		if child := v.Run(call.Child); child != nil && call.State.Failed() {
			if job := v.Job(child.JobKey()); job != nil && job.Version != child.Version {
				return true
			}
		}
	}
	return false
}

// renewApprovals prepares the update of an active run: it adds the outdated approvals to r, and marks them in stand as
// not begun. It refuses the update if the next attempt of a changed task would not wait for the new decision.
func (v *View) renewApprovals(r *model.Run, old, now *model.JobSpec, stand map[string]progress) error {
	outdated := slices.Sorted(maps.Keys(v.outdatedApprovals(r, old, now)))
	r.Renewed = slices.Concat(r.Renewed, outdated)
	if len(r.Renewed) == 0 {
		return nil
	}
	after := model.NewGraph(now).Tasks
	slices.Sort(r.Renewed)
	r.Renewed = slices.DeleteFunc(slices.Compact(r.Renewed), func(name string) bool { return !after[name].IsApproval() })
	for _, name := range outdated {
		stand[name] = placed
	}
	before, contextChanged := model.NewGraph(old).Tasks, !bytes.Equal(contextOfTasks(old), contextOfTasks(now))
	guard := map[string]string{} // an approval before each task that awaits a new decision
	for _, t := range model.InOrder(now) {
		for _, d := range t.DependsOn {
			guard[t.Name] = cmp.Or(guard[t.Name], guard[d])
		}
		underWay := stand[t.Name] >= begun && !v.Task(r.ID, t.Name).State.Ended()
		if guard[t.Name] != "" && underWay && taskChanged(before[t.Name], t, contextChanged) {
			return fmt.Errorf(`%w: run %s cannot be updated: task %s has begun, and the approval %s does not cover its changes: `+
				`cancel the run, then run "rota retry %[2]s --update", which asks again`, model.ErrConflict, r.ID, t.Name, guard[t.Name])
		}
		if _, renewed := slices.BinarySearch(r.Renewed, t.Name); renewed {
			guard[t.Name] = t.Name
		}
	}
	return nil
}

// renewedBefore returns the states of the renewed approvals among the ancestors of a task.
func (c *change) renewedBefore(run *model.Run, t *model.Task) (d dependencies) {
	for _, name := range run.Renewed {
		if c.graphs.approvalsOf(c.Version(run.JobKey(), run.Version)).Before(t, name) {
			d.add(c.Task(run.ID, name))
		}
	}
	return d
}

// endRenewal lets the tasks continue that wait for an ended task, if that is a renewed approval. The caller puts the run.
// An approval that was not given stays in the list, so that a retry asks again without repeating its descendants.
func endRenewal(c *change, r *model.Run, rt *model.RunTask) {
	i := slices.Index(r.Renewed, rt.Name)
	if i < 0 {
		return
	}
	if rt.State == model.TaskSucceeded {
		r.Renewed = slices.Concat(r.Renewed[:i], r.Renewed[i+1:])
	}
	c.postpone(backlogRun, model.JobKey{}, r.ID)
}
