package try

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// rewrite returns the jobs as they are applied to a node, and a warning for each task that loses a limit there.
func (t *Trial) rewrite(node *model.Node) (jobs []model.JobSpec, warnings []string) {
	for _, written := range t.jobs {
		job := *written
		// The zone and the overlap policy may come from the schedules or the triggers.
		job.Timezone, _ = written.Zone()
		job.RunOverlap = written.WithDefaults().Overlap()
		job.Schedules, job.Triggers, job.After, job.AfterWhen, job.AfterTimezone, job.Paused = nil, nil, nil, "", "", false
		job.Notify, job.Receivers = nil, nil
		job.Region, job.RegionPolicy, job.Placing = "", "", model.Placing{}
		job.History = model.History{Runs: model.MaxHistoryRuns} // a called run must remain until its output has been printed
		job.Tasks = make([]model.Task, len(written.Tasks))
		for i := range job.Tasks {
			job.Tasks[i] = t.rewriteTask(&written.Tasks[i])
			if dropped := dropLimits(&job, &job.Tasks[i], node); len(dropped) > 0 {
				warnings = append(warnings, fmt.Sprintf("task %s runs without %s, which cannot be enforced here", t.nameOf(written, &job.Tasks[i]), strings.Join(dropped, ", ")))
			}
		}
		jobs = append(jobs, job)
	}
	return jobs, warnings
}

func (t *Trial) rewriteTask(written *model.Task) model.Task {
	if s := t.stubs[written]; s != nil {
		return s.replace(written)
	}
	task := *written
	task.User, task.Placing = "", model.Placing{}
	task.Pools = slices.DeleteFunc(slices.Clone(task.Pools), func(use model.PoolUse) bool {
		return !slices.ContainsFunc(t.pools, func(pool model.PutPool) bool { return pool.Name == use.Name })
	})
	if task.CallsJob() && task.Retry.Attempts > 1 && t.failsInCalledJob() {
		task.Retry.Backoff, task.Retry.MaxBackoff = model.Duration(time.Millisecond), model.Duration(time.Millisecond)
	}
	return task
}

// failsInCalledJob reports whether --fail names a task of a called job. The backoff of a call is then useless.
func (t *Trial) failsInCalledJob() bool {
	for task, s := range t.stubs {
		if s.fails && t.jobs[0].Task(task.Name) != task {
			return true
		}
	}
	return false
}

// dropLimits removes the limits and the isolation that a node cannot give to a task, and returns their names.
func dropLimits(job *model.JobSpec, task *model.Task, node *model.Node) (dropped []string) {
	if task.CPU != 0 && !strings.Contains(node.Limits, "cpu") {
		task.CPU, dropped = 0, append(dropped, "cpu")
	}
	if task.Memory != 0 && !strings.Contains(node.Limits, "memory") {
		task.Memory, dropped = 0, append(dropped, "memory")
	}
	if task.Pids != 0 && !strings.Contains(node.Limits, "pids") {
		task.Pids, dropped = 0, append(dropped, "pids")
	}
	if task.Isolation != "" && task.Isolation != node.Isolation {
		task.Isolation, dropped = "", append(dropped, "isolation")
	}
	canMount := task.Isolation != "" || os.Geteuid() == 0 && node.Isolation != ""
	worksInTmp := job.UsesWorkspace(task) || len(job.FilesOf(task)) > 0 // the node's directory is a temporary one
	if task.PrivateTmp && (!canMount || worksInTmp) {
		task.PrivateTmp, dropped = false, append(dropped, "private_tmp")
	}
	return dropped
}
