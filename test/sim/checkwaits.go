package sim

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/check"
)

// brokenWait is the kind of the violations that checkWaits finds.
const brokenWait = "a wait or a workspace was not honored"

// checkWaits compares the runs of jobs that wait with the processes that were recorded. skew is how far cluster time
// may be off.
func checkWaits(v *fsm.View, all []Start, skew time.Duration) (found []check.Violation) {
	starts := map[string][]Start{}
	for _, s := range all {
		starts[s.Ref.RunID] = append(starts[s.Ref.RunID], s)
	}
	for _, job := range []string{pipelineJob, callee} {
		for run := range v.Runs(jobNamed(job)) {
			if v.Spec(run) == nil {
				continue
			}
			problems := slices.Concat(wrongStarts(v, run, starts[run.ID], skew), wrongResults(v, run, starts[run.ID]))
			for _, problem := range problems {
				found = append(found, check.Violation{Kind: brokenWait, Job: run.JobKey(), At: run.ScheduledAt, Detail: "run " + run.ID + ": " + problem})
			}
		}
	}
	return found
}

// wrongStarts finds processes that started although their task had to wait.
func wrongStarts(v *fsm.View, run *model.Run, starts []Start, skew time.Duration) (problems []string) {
	for i, s := range starts {
		task := v.Spec(run).Task(s.Ref.Task)
		switch {
		case task.When == waitFalse:
			problems = append(problems, fmt.Sprintf("%s started although its condition is false", s))
		case run.Trigger == model.TriggerDelayed && run.Retries == 0 && s.Begin.Add(skew).Before(run.NotBefore.Time()):
			problems = append(problems, fmt.Sprintf("%s started before %s", s, run.NotBefore))
		case slices.Contains(task.DependsOn, waitTask) && v.Task(run.ID, waitTask).State != model.TaskSucceeded:
			problems = append(problems, fmt.Sprintf("%s started although the wait before it has not succeeded", s))
		}
		for _, before := range starts[:i] {
			shard := v.Shard(run.ID, s.Ref.Task, s.Ref.Shard)
			if before.Ref.Task != s.Ref.Task || before.Ref.Shard != s.Ref.Shard || shard == nil || run.Retries > 0 {
				continue
			}
			if a := shard.Attempt(before.Ref.Attempt); a != nil && a.Outcome == model.AttemptNotYet && s.Begin.Add(skew).Sub(before.End) < time.Duration(task.Poll.Every) {
				problems = append(problems, fmt.Sprintf("%s polled too soon after %s", s, before))
			}
		}
	}
	return problems
}

// wrongResults finds tasks that count as succeeded without a reason, or that succeeded outside their run's workspace.
func wrongResults(v *fsm.View, run *model.Run, starts []Start) (problems []string) {
	for s := range v.Shards(run.ID) {
		if s.State != model.ShardSucceeded {
			continue
		}
		rt := v.Task(run.ID, s.Task)
		var justified bool
		switch v.Spec(run).Task(s.Task).Driver {
		case model.DriverApproval:
			justified = rt.Approval != nil && rt.Approval.Approved
		case model.DriverJob:
			justified = slices.ContainsFunc(slices.Collect(v.Runs(jobNamed(callee))), func(child *model.Run) bool {
				return child.UpstreamRunID == run.ID && child.State == model.RunSucceeded
			})
		case model.DriverWait:
			fire := v.Fire(jobNamed(probe), run.RunTime())
			justified = fire != nil && fire.Result == model.RunSucceeded
		default:
			justified = slices.ContainsFunc(starts, func(start Start) bool {
				inPlace := !s.InWorkspace || run.Workspace != nil && filepath.Base(start.Workspace) == "run-"+run.Workspace.ID
				return start.Ref.Task == s.Task && start.Ref.Shard == s.Index && start.Outcome == model.AttemptSucceeded && inPlace
			})
		}
		if !justified {
			problems = append(problems, fmt.Sprintf("nothing justifies the success of shard %d of task %s", s.Index, s.Task))
		}
	}
	return problems
}

// workspaceDir returns the directory in which the host's agent keeps workspaces.
func (n *Node) workspaceDir() string { return (&config.Config{DataDir: n.dir}).Workspaces() }

// workspaces returns the names of the workspaces on the host's disk.
func (n *Node) workspaces() (names []string) {
	entries, _ := os.ReadDir(n.workspaceDir()) // it does not exist before the first workspace
	for _, entry := range entries {
		if entry.IsDir() {
			names = append(names, entry.Name())
		}
	}
	return names
}

// checkWorkspacesRemoved finds workspaces that no run needs. Call it when no job with a workspace is active.
func (c *Cluster) checkWorkspacesRemoved() (found []check.Violation) {
	if !slices.ContainsFunc(c.hosts(), func(n *Node) bool { return len(n.workspaces()) > 0 }) {
		return nil
	}
	c.Run(time.Second)
	v := c.freshest().Read()
	for _, n := range c.hosts() {
		if n.wiped || !n.Up() {
			continue
		}
		left := n.workspaces()
		for run := range v.WorkspaceRuns(n.running().ID()) {
			left = slices.DeleteFunc(left, func(name string) bool { return name == "run-"+run.Workspace.ID })
		}
		if len(left) > 0 {
			found = append(found, check.Violation{Kind: brokenWait, Detail: fmt.Sprintf("%s keeps the workspaces %v, which no run needs", n.Name, left)})
		}
	}
	return found
}
