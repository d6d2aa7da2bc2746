package runs

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// GetRun serves GET /v1/runs/{id}. Everything in a run is dated. With brief its
// tasks come without their shards, which may be thousands, and with no_output
// without the 4 KiB that each of those may have printed.
func (a *API) GetRun(r *http.Request) (pipeline.Reader, error) {
	brief, badBrief := decode.FlagOf(r.URL.Query(), "brief")
	noOutput, badOutput := decode.FlagOf(r.URL.Query(), "no_output")
	part, badPart := runPartOf(r.URL.Query())
	if err := cmp.Or(badBrief, badOutput, badPart); err != nil {
		return nil, err
	}
	found, err := lookup.FindAnyRun(a.Lookup.State(a.View(r)), r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	if err := auth.CallerOf(r).MaySeeRun(a.View(r), found); err != nil {
		return nil, err
	}
	id := found.ID
	return func(v pipeline.Views) (pipeline.Reply, error) {
		if v.Watch.Run(id) == nil {
			v.Now = a.Lookup.State(v.Now).WithRun(id).View
			v.Watch = v.Now
		}
		run := v.Watch.Run(id)
		if run == nil {
			return pipeline.Reply{}, model.Reason("no_run").Errorf("run %s: %w", id, model.ErrNotFound)
		}
		if part.UntilEnd && !run.State.Ended() {
			row := headOf(v.Now, run)
			row.Partial = true
			return pipeline.Reply{Body: row, Dated: true}, nil // without Newest, no change ends a wait
		}
		row, newest := runOf(v.Watch, v.Now, run, brief)
		narrow(&row, &part, a.Clock())
		if !brief {
			explainTasks(v.Now, &row)
		}
		a.explain(v.Now, &row)
		a.describeApprovals(r, v.Now, &row)
		a.addProgress(r.Context(), &row)
		if noOutput {
			dropOutput(&row)
		}
		return pipeline.Reply{Body: row, Newest: newest, Dated: true}, nil
	}, nil
}

// addProgress adds the progress that the running shards have reported.
func (a *API) addProgress(ctx context.Context, run *api.Run) {
	var targets lookup.ProgressTargets
	now := a.Clock()
	for t := range run.Tasks {
		for i := range run.Tasks[t].Items {
			if s := &run.Tasks[t].Items[i]; s.State == model.ShardRunning {
				targets.Add(s.Ref(), now.Sub(s.Current.StartedAt), &s.Progress)
			}
		}
	}
	a.Lookup.FillProgress(ctx, &targets)
}

// dropOutput removes what was printed from an answer. The store shares the past attempts with it.
func dropOutput(run *api.Run) {
	for t := range run.Tasks {
		task := &run.Tasks[t]
		task.Output = ""
		for i := range task.Items {
			shard := &task.Items[i]
			shard.Current.Tail, shard.Past = nil, slices.Clone(shard.Past)
			for p := range shard.Past {
				shard.Past[p].Tail = nil
			}
		}
	}
}

// maxExplained is the maximum number of shards for which a response gives the reason for a wait.
const maxExplained = 100

// shardsToExplain returns the first maxExplained shards of a run that have not ended.
func shardsToExplain(run *api.Run) (shards []*api.Shard) {
	for t := range run.Tasks {
		for i := range run.Tasks[t].Items {
			s := &run.Tasks[t].Items[i]
			if !s.State.Ended() {
				shards = append(shards, s)
			}
			if len(shards) == maxExplained {
				return shards
			}
		}
	}
	return shards
}

// explain adds the reason for its wait to each of the shards that shardsToExplain selects.
func (a *API) explain(v *fsm.View, run *api.Run) {
	if run.State.Ended() {
		return
	}
	waiting := func(*model.Shard) string { return "" }
	if a.Lookup.Waiting != nil {
		waiting = a.Lookup.Waiting(v)
	}
	for _, s := range shardsToExplain(run) {
		if s.Wait != nil {
			s.WaitingCause = v.WaitCause(&s.Shard)
		} else {
			s.WaitingCause = report.CauseOfWaiting(&run.Run, waiting(&s.Shard))
		}
		s.Waiting = s.WaitingCause.String()
	}
}

// headOf returns a run without its tasks.
func headOf(v *fsm.View, run *model.Run) api.Run {
	row := api.Run{Run: *run, Time: run.RunTime()}
	if original := run.OriginalTime(); original != row.Time {
		row.OriginalTime = original
	}
	row.Cause = cmp.Or(fsm.DelayCause(run), run.Cause)
	if run.State == model.RunPending {
		row.BindingPause = v.BindingPause(run.JobKey())
		row.ConditionEnded = slices.DeleteFunc(slices.Clone(run.Condition), v.RunActive)
	}
	if run.Workspace != nil && run.Workspace.Node != "" {
		row.WorkspaceNode = v.NodeName(run.Workspace.Node)
	}
	if job := v.Job(run.JobKey()); job != nil && job.Version != run.Version {
		row.CurrentVersion = job.Version
	}
	row.ChangedJobs = changedJobs(v, run.ID)
	return row
}

// runOf gathers a run with its tasks and shards, and the index of its newest
// change. What changes with the run is read from watch, the rest from now. A
// brief one has no shards, and is as new as its run alone.
func runOf(watch, now *fsm.View, run *model.Run, brief bool) (api.Run, uint64) {
	row := headOf(now, run)
	newest := run.ModifyIndex
	shards := map[string][]api.Shard{}
	running := map[string]int{}
	source := watch.Shards(run.ID)
	if brief {
		source = func(func(*model.Shard) bool) {}
	}
	for s := range source {
		newest = max(newest, s.ModifyIndex)
		item := api.Shard{Shard: *s}
		if node := now.Node(s.Current.Node); node != nil {
			item.NodeName = node.Name
		}
		shards[s.Task] = append(shards[s.Task], item)
		if s.State == model.ShardRunning || s.Child != "" && s.Wait.HasChild() {
			running[s.Task]++
		}
	}
	tasks := map[string]*model.RunTask{}
	var names []string
	for t := range watch.Tasks(run.ID) {
		tasks[t.Name] = t
		names = append(names, t.Name)
	}
	depends, waitDrivers := map[string][]string{}, map[string]string{}
	// The version of an old run may be gone; its tasks then stand by name.
	if spec := now.Spec(run); spec != nil {
		names = names[:0]
		row.Timezone = spec.ZoneOfRun(run)
		for i := range spec.Tasks {
			t := &spec.Tasks[i]
			names = append(names, t.Name)
			depends[t.Name] = t.DependsOn
			if t.OnlyWaits() {
				waitDrivers[t.Name] = t.Driver
			}
		}
	}
	for _, name := range names {
		if t := tasks[name]; t != nil {
			task := api.Task{RunTask: *t, DependsOn: depends[name], WaitDriver: waitDrivers[name], Running: running[name], Items: shards[name]}
			task.Output, task.AskedAgain = t.ShownOutput(), slices.Contains(run.Renewed, name)
			task.PerNode = len(t.Nodes) > 0
			task.Duration, _ = t.Took()
			row.Tasks = append(row.Tasks, task)
		}
	}
	if !brief {
		nameNodesWithoutShard(now, run, row.Tasks)
	}
	return row, newest
}

// nameNodesWithoutShard adds the nodes that the per_node tasks of a run have omitted or not reached.
func nameNodesWithoutShard(v *fsm.View, run *model.Run, tasks []api.Task) {
	for i := range tasks {
		task := &tasks[i]
		task.Omitted = report.OmittedNodes(v, run, &task.RunTask)
		for _, id := range task.Nodes[min(len(task.Items), len(task.Nodes)):] {
			task.NotReached = append(task.NotReached, v.NodeName(id))
		}
	}
}

// explainTasks adds the reasons of the tasks that are waiting.
func explainTasks(v *fsm.View, run *api.Run) {
	spec := v.Spec(&run.Run)
	if spec == nil || run.State.Ended() {
		return
	}
	waiting := map[string]*api.Task{}
	for i := range run.Tasks {
		if t := &run.Tasks[i]; t.State == model.TaskWaiting {
			waiting[t.Name] = t
		} else {
			t.Waiting = report.BudgetCause(v, &run.Run, &t.RunTask).String()
		}
	}
	waits := report.NewTaskWaits(v, &run.Run, spec)
	for i := range spec.Tasks {
		if t := waiting[spec.Tasks[i].Name]; t != nil {
			t.Waiting = waits.Reason(&spec.Tasks[i])
		}
	}
}
